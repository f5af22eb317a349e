// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/leveldb_reader.hpp"

#include <rocksdb/db.h>

namespace hanse::kv {

Result<LevelDbReader> LevelDbReader::open(const std::string& path) {
  rocksdb::Options options;
  options.max_open_files = 256;
  options.skip_stats_update_on_db_open = true;  // LevelDB's tables have no properties.
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
  rocksdb::DB* opened = nullptr;
  if (const rocksdb::Status status = rocksdb::DB::OpenForReadOnly(options, path, &opened); !status.ok())
    return fail(Code::io, "cannot open the LevelDB database {}: {}", path, status.ToString());
  LevelDbReader reader;
  reader.path_ = path;
  reader.database_.reset(opened);
  return reader;
}

Result<void> LevelDbReader::scan(std::string_view prefix, const Visit& visit) const {
  const std::unique_ptr<rocksdb::Iterator> at(database_->NewIterator({}));
  for (at->Seek(prefix); at->Valid() && at->key().starts_with(prefix); at->Next())
    TRY(visit(at->key().ToStringView(), at->value().ToStringView()));
  if (!at->status().ok()) return fail(Code::io, "cannot read {}: {}", path_, at->status().ToString());
  return {};
}

}  // namespace hanse::kv
