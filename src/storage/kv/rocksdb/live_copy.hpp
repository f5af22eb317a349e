// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Takes a point-in-time copy of an open database. RocksDB's Checkpoint would write through the database's file system,
// in which only one thread may create WALs (ordered_logs.hpp). This code only reads from that file system.
#pragma once

#include <string>

#include "base/result.hpp"

namespace rocksdb {
class DB;
}

namespace hanse::kv {

class EncryptedFiles;

// Creates the target directory, which must be on the same file system. SST files are hard-linked, and other files are
// copied up to their valid size. The last write may be truncated, as after a crash. An encrypted copy includes the data
// keys. Thread-safe. Fails with io, and then leaves nothing behind.
Result<void> copy_live_files(rocksdb::DB& db, EncryptedFiles* encrypted, const std::string& folder);

}  // namespace hanse::kv
