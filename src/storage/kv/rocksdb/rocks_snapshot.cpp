// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/rocks_snapshot.hpp"

#include "storage/kv/rocksdb/dated_rows.hpp"

namespace hanse::kv {
namespace {

constexpr std::size_t kKeysPerMultiGet = 32;  // RocksDB's own batch size.

BytesView bytes_in(const rocksdb::Slice& slice) { return as_bytes(slice.ToStringView()); }

}  // namespace

Result<std::optional<Bytes>> read_row(rocksdb::DB& db, const Families& families, const rocksdb::ReadOptions& options,
                                      BytesView key, Diagnosis& diagnosis) {
  rocksdb::PinnableSlice value;
  const auto status = db.Get(options, families.of(key), as_text(key), &value);
  if (status.IsNotFound()) return std::nullopt;
  if (!status.ok()) return std::unexpected(diagnosis.error_of_read(status));
  return to_bytes(bytes_in(value));
}

RocksSnapshot::RocksSnapshot(rocksdb::DB& db, const Families& families, Diagnosis& diagnosis,
                             const CompactionPace* pace)
    : db_(db), families_(families), diagnosis_(diagnosis), pace_(pace) {
  options_.snapshot = db.GetSnapshot();
}

RocksSnapshot::~RocksSnapshot() { db_.ReleaseSnapshot(options_.snapshot); }

Result<std::optional<Bytes>> RocksSnapshot::get(BytesView key) const {
  return read_row(db_, families_, options_, key, diagnosis_);
}

Result<Values> RocksSnapshot::get_all(std::span<const Bytes> keys) const {
  Values values(keys.size());
  std::array<rocksdb::Slice, kKeysPerMultiGet> wanted;
  std::array<rocksdb::PinnableSlice, kKeysPerMultiGet> found;
  std::array<rocksdb::Status, kKeysPerMultiGet> statuses;
  for (std::size_t first = 0, count = 0; first < keys.size(); first += count) {
    rocksdb::ColumnFamilyHandle* family = families_.of(keys[first]);
    const std::size_t count_max = std::min(kKeysPerMultiGet, keys.size() - first);
    for (count = 0; count < count_max && families_.of(keys[first + count]) == family; ++count)
      wanted[count] = as_text(keys[first + count]);
    db_.MultiGet(options_, family, count, wanted.data(), found.data(), statuses.data());
    for (std::size_t i = 0; i < count; ++i) {
      if (statuses[i].ok()) values[first + i] = to_bytes(bytes_in(found[i]));
      else if (!statuses[i].IsNotFound()) return std::unexpected(diagnosis_.error_of_read(statuses[i]));
      found[i].Reset();
    }
  }
  return values;
}

Result<void> RocksSnapshot::scan(BytesView first, BytesView last, const Visit& visit) const {
  if (Families::is_dated(first) && date_of(first) < date_of(last) && date_of(last) != kNoDate &&
      equal(without_version(first), without_version(last)))
    return scan_versions(first, last, visit);
  rocksdb::ReadOptions options = options_;
  options.total_order_seek = true;
  for (Bytes from = to_bytes(first); std::ranges::lexicographical_compare(from, last);) {
    Bytes end = families_.end_of(from, last);
    if (!TRY(iterate(options, from, end, visit))) break;
    from = std::move(end);
  }
  return {};
}

Result<void> RocksSnapshot::scan_reverse(BytesView first, BytesView last, const Visit& visit) const {
  const rocksdb::Slice lower = as_text(first), upper = as_text(last);
  rocksdb::ReadOptions options = options_;
  options.total_order_seek = true;
  options.iterate_lower_bound = &lower;
  options.iterate_upper_bound = &upper;
  const std::unique_ptr<rocksdb::Iterator> at(db_.NewIterator(options, families_.of(first)));
  at->SeekToLast();
  while (at->Valid() && visit(bytes_in(at->key()), bytes_in(at->value()))) at->Prev();
  if (!at->status().ok()) return std::unexpected(diagnosis_.error_of_read(at->status()));
  return {};
}

// Callers usually want only the first version. The files that cover the first date are therefore searched first, and
// the newer files only if the scan continues into their dates.
Result<void> RocksSnapshot::scan_versions(BytesView first, BytesView last, const Visit& visit) const {
  if (pace_ != nullptr) pace_->note_dated_read();
  rocksdb::ReadOptions options = options_;
  options.prefix_same_as_start = true;  // Uses the filters, and spares the memtables from being sorted.
  const std::uint64_t first_date = date_of(first);
  std::uint64_t next_date = first_date, skipped_date = kNoDate;
  options.table_filter = [&](const rocksdb::TableProperties& table) {
    const DateRange dates = dates_in(table);
    if (dates.first > first_date) skipped_date = std::min(skipped_date, dates.first);
    return dates.first <= first_date && first_date <= dates.last;
  };
  bool wants_more = true;
  TRY(iterate(options, first, last, [&](BytesView key, BytesView value) {
    if (date_of(key) >= skipped_date) return false;
    next_date = date_of(key) + 1;
    wants_more = visit(key, value);
    return wants_more;
  }));
  next_date = std::max(next_date, skipped_date);
  if (!wants_more || next_date >= date_of(last)) return {};

  Bytes rest = to_bytes(without_version(first));
  append_be(rest, next_date);
  options.table_filter = [&](const rocksdb::TableProperties& table) { return dates_in(table).last >= next_date; };
  TRY(iterate(options, rest, last, visit));
  return {};
}

Result<bool> RocksSnapshot::iterate(rocksdb::ReadOptions options, BytesView first, BytesView last,
                                    const Visit& visit) const {
  const rocksdb::Slice upper = as_text(last);
  options.iterate_upper_bound = &upper;
  const std::unique_ptr<rocksdb::Iterator> at(db_.NewIterator(options, families_.of(first)));
  for (at->Seek(as_text(first)); at->Valid(); at->Next())
    if (!visit(bytes_in(at->key()), bytes_in(at->value()))) return false;
  if (!at->status().ok()) return std::unexpected(diagnosis_.error_of_read(at->status()));
  return true;
}

}  // namespace hanse::kv
