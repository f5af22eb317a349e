// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/batch_writer.hpp"

#include "storage/kv/rocksdb/ordered_logs.hpp"

namespace hanse::kv {

// A flush starts a new log, which syncs the previous one. Losable rows therefore reach the disk after all earlier rows.
rocksdb::Status BatchWriter::write(const WriteBatch& batch, bool sync) {
  constexpr std::size_t kBytesKeptMax = 4u << 20;
  if (rows_.GetDataSize() > kBytesKeptMax) rows_ = rocksdb::WriteBatch(batch.bytes());
  rocksdb::Status status;
  const auto add = [&](BytesView key, const std::optional<BytesView>& value) {
    if (!status.ok()) return;
    rocksdb::ColumnFamilyHandle* family = families_.of(key);
    status = value ? rows_.Put(family, as_text(key), as_text(*value)) : rows_.Delete(family, as_text(key));
  };
  rows_.Clear();
  mark_ordered(rows_, std::exchange(unlogged_count_, 0));
  batch.for_each_durable(add);
  rocksdb::WriteOptions logged;
  logged.sync = sync;
  if (status.ok()) status = db_.Write(logged, &rows_);
  if (!status.ok() || rows_.Count() == batch.count()) return status;

  rows_.Clear();
  batch.for_each_losable(add);
  unlogged_count_ = rows_.Count();
  rocksdb::WriteOptions unlogged;
  unlogged.disableWAL = true;
  return status.ok() ? db_.Write(unlogged, &rows_) : status;
}

}  // namespace hanse::kv
