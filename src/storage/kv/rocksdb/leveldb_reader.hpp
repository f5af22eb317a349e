// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a LevelDB database that another program has written. RocksDB understands LevelDB's manifest, journal and
// tables, and in read-only mode it changes nothing in the directory. No program may write to the database meanwhile.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace rocksdb {
class DB;
}  // namespace rocksdb

namespace hanse::kv {

class LevelDbReader {
 public:
  using Visit = std::function<Result<void>(std::string_view key, std::string_view value)>;

  static Result<LevelDbReader> open(const std::string& path);  // Errors: io.

  // Visits the entries whose keys start with `prefix`, in key order. Errors: io, those of `visit`.
  Result<void> scan(std::string_view prefix, const Visit& visit) const;

 private:
  std::string path_;
  std::shared_ptr<rocksdb::DB> database_;  // A shared_ptr allows the incomplete type.
};

}  // namespace hanse::kv
