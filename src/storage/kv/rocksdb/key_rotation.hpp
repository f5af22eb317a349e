// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The thread with which an open database watches its node's encryption.ini. Write access to that file is enough to
// rotate the keys: the databases of all processes pick up the change without being notified.
#pragma once

#include <thread>

#include "storage/kv/rocksdb/encrypted_files.hpp"

namespace hanse::kv {

// Starts the thread, which `files` must outlive. On an error it writes the cause to KEYS.problem and retries.
std::jthread follow_keys(EncryptedFiles& files, std::string keys_file);

}  // namespace hanse::kv
