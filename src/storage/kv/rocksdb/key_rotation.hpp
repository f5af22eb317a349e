// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The thread by which an open store follows its node's encryption.ini. Whoever may write that file may rotate the keys,
// and every store of every process follows, with no message to any of them.
#pragma once

#include <thread>

#include "storage/kv/rocksdb/encrypted_files.hpp"

namespace hanse::kv {

// `files` outlives the thread. What holds it up stands in KEYS.problem, and it tries again.
std::jthread follow_keys(EncryptedFiles& files, std::string keys_file);

}  // namespace hanse::kv
