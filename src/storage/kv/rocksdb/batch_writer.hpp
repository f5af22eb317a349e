// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes batches to RocksDB: each row to its column family, and losable rows without the write-ahead log. One thread
// uses it, and none after a write has failed.
#pragma once

#include <rocksdb/db.h>

#include "storage/kv/kv_store.hpp"
#include "storage/kv/rocksdb/families.hpp"

namespace hanse::kv {

class BatchWriter {
 public:
  BatchWriter(rocksdb::DB& db, const Families& families) : db_(db), families_(families) {}
  rocksdb::Status write(const WriteBatch& batch, bool sync);

 private:
  rocksdb::DB& db_;
  const Families& families_;
  rocksdb::WriteBatch rows_;          // The memory of the last write serves the next one.
  std::uint64_t unlogged_count_ = 0;  // The rows written since the last logged batch.
};

}  // namespace hanse::kv
