// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads from a RocksDB database. Any thread may use a snapshot.
#pragma once

#include "storage/kv/kv_store.hpp"
#include "storage/kv/rocksdb/compaction_pace.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/rocksdb/families.hpp"

namespace hanse::kv {

Result<std::optional<Bytes>> read_row(rocksdb::DB& db, const Families& families, const rocksdb::ReadOptions& options,
                                      BytesView key, Diagnosis& diagnosis);

class RocksSnapshot final : public Snapshot {
 public:
  using Visit = std::function<bool(BytesView key, BytesView value)>;

  // `pace` learns of reads of dated rows. A read-only database has none.
  RocksSnapshot(rocksdb::DB& db, const Families& families, Diagnosis& diagnosis, const CompactionPace* pace = nullptr);
  ~RocksSnapshot() override;

  Result<std::optional<Bytes>> get(BytesView key) const override;
  Result<Values> get_all(std::span<const Bytes> keys) const override;
  Result<void> scan(BytesView first, BytesView last, const Visit& visit) const override;
  Result<void> scan_reverse(BytesView first, BytesView last, const Visit& visit) const override;

 private:
  Result<void> scan_versions(BytesView first, BytesView last, const Visit& visit) const;
  // Returns false if `visit` has ended the scan. The range must be within one column family.
  Result<bool> iterate(rocksdb::ReadOptions options, BytesView first, BytesView last, const Visit& visit) const;

  rocksdb::DB& db_;
  const Families& families_;
  Diagnosis& diagnosis_;
  const CompactionPace* const pace_;
  rocksdb::ReadOptions options_;
};

}  // namespace hanse::kv
