// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The compaction filter, the key prefix and the table property of a column family with dated rows (format.hpp).
#pragma once

#include <rocksdb/compaction_filter.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table_properties.h>

#include <algorithm>
#include <atomic>
#include <limits>
#include <memory>

#include "base/bytes.hpp"
#include "storage/kv/rocksdb/hashed_rows.hpp"

namespace hanse::kv {

constexpr std::uint64_t kNoDate = std::numeric_limits<std::uint64_t>::max();

// Returns the number at the end of a dated row's key, or kNoDate if the key is too short.
inline std::uint64_t date_of(BytesView key) {
  const BytesView rest = without_version(key);
  if (rest.size() == key.size()) return kNoDate;
  return read_be<std::uint64_t>(key.data() + rest.size());
}

// Drops dated rows below a number whenever RocksDB writes a table again.
class ForgetDated final : public rocksdb::CompactionFilter {
 public:
  explicit ForgetDated(std::uint64_t below) : below_(below) {}
  const char* Name() const override { return "hanse.forget_dated"; }
  bool Filter(int, const rocksdb::Slice& key, const rocksdb::Slice&, std::string*, bool*) const override {
    return date_of(as_bytes(key.ToStringView())) < below_;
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

// Each SST file records the range of its dates. Files are merged only with their neighbours in time, so the ranges
// hardly overlap, and a read can skip most files.
struct DateRange {
  std::uint64_t first = 0, last = kNoDate;
};
inline const std::string kDatesProperty = "hanse.dates";

// Files of earlier releases lack the property, and may have any date.
inline DateRange dates_in(const rocksdb::TableProperties& table) {
  const auto found = table.user_collected_properties.find(kDatesProperty);
  if (found == table.user_collected_properties.end() || found->second.size() != sizeof(DateRange)) return {};
  const std::uint8_t* bytes = as_bytes(found->second).data();
  return {read_be<std::uint64_t>(bytes), read_be<std::uint64_t>(bytes + sizeof(std::uint64_t))};
}

class DateCollector final : public rocksdb::TablePropertiesCollector {
 public:
  const char* Name() const override { return kDatesProperty.c_str(); }
  rocksdb::Status AddUserKey(const rocksdb::Slice& key, const rocksdb::Slice&, rocksdb::EntryType,
                             rocksdb::SequenceNumber, std::uint64_t) override {
    const std::uint64_t date = date_of(as_bytes(key.ToStringView()));
    dates_ = {std::min(dates_.first, date), std::max(dates_.last, date)};
    return rocksdb::Status::OK();
  }
  rocksdb::Status Finish(rocksdb::UserCollectedProperties* properties) override {
    Bytes value;
    append_be(value, dates_.first);
    append_be(value, dates_.last);
    properties->emplace(kDatesProperty, as_text(value));
    return rocksdb::Status::OK();
  }
  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }

 private:
  DateRange dates_{kNoDate, 0};
};
class DateCollectors final : public rocksdb::TablePropertiesCollectorFactory {
 public:
  const char* Name() const override { return kDatesProperty.c_str(); }
  rocksdb::TablePropertiesCollector* CreateTablePropertiesCollector(Context) override { return new DateCollector; }
};

}  // namespace hanse::kv
