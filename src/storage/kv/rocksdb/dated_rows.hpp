// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The compaction filter and the key prefix of a column family with dated rows (format.hpp).
#pragma once

#include <rocksdb/compaction_filter.h>
#include <rocksdb/slice_transform.h>

#include <atomic>
#include <memory>

#include "base/bytes.hpp"
#include "storage/kv/rocksdb/hashed_rows.hpp"

namespace hanse::kv {

// Drops dated rows below a number whenever RocksDB writes a table again.
class ForgetDated final : public rocksdb::CompactionFilter {
 public:
  explicit ForgetDated(std::uint64_t below) : below_(below) {}
  const char* Name() const override { return "hanse.forget_dated"; }
  bool Filter(int, const rocksdb::Slice& key, const rocksdb::Slice&, std::string*, bool*) const override {
    const BytesView row = as_bytes(key.ToStringView()), rest = without_version(row);
    return rest.size() < row.size() && read_be<std::uint64_t>(row.data() + rest.size()) < below_;
  }

 private:
  const std::uint64_t below_;
};
class ForgetDatedNow final : public rocksdb::CompactionFilterFactory {
 public:
  explicit ForgetDatedNow(std::shared_ptr<const std::atomic<std::uint64_t>> below) : below_(std::move(below)) {}
  const char* Name() const override { return "hanse.forget_dated"; }
  std::unique_ptr<rocksdb::CompactionFilter> CreateCompactionFilter(
      const rocksdb::CompactionFilter::Context&) override {
    return std::make_unique<ForgetDated>(*below_);
  }

 private:
  const std::shared_ptr<const std::atomic<std::uint64_t>> below_;
};

// A dated row's key without its number: what the filters of tables know.
class WithoutDate final : public rocksdb::SliceTransform {
 public:
  const char* Name() const override { return "hanse.without_date"; }
  rocksdb::Slice Transform(const rocksdb::Slice& key) const override {
    return as_text(without_version(as_bytes(key.ToStringView())));
  }
  bool InDomain(const rocksdb::Slice& key) const override {
    return without_version(as_bytes(key.ToStringView())).size() < key.size();
  }
};

}  // namespace hanse::kv
