// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Removes an SST file from a closed database by appending a record to its MANIFEST
// (github.com/facebook/rocksdb/wiki/MANIFEST). RocksDB's own calls either read the file or reject most levels.
#pragma once

#include <rocksdb/env.h>

#include "base/result.hpp"

namespace hanse::kv {

struct TableLocation {
  std::uint32_t family_id = 0;
  int level = 0;
  std::uint64_t file_number = 0;
};

// The change is atomic and durable. RocksDB deletes the file when it next opens the database. Errors: io.
Result<void> remove_from_manifest(rocksdb::Env& env, const std::string& folder, const TableLocation& table);

}  // namespace hanse::kv
