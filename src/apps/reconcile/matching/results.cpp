// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/matching/results.hpp"

namespace hanse::reconcile {

Results::Results(std::size_t memory_bytes, bool keeps_only_differences)
    : keeps_only_differences_(keeps_only_differences), lines_(memory_bytes) {
  for (std::size_t i = 0; i < totals_.size(); ++i) totals_[i].row_class = static_cast<RowClass>(i);
}

void Results::add(const Line& line) { store(line, line.row_class == RowClass::already_reconciled); }

void Results::exclude(Record record, std::string_view reason) {
  auto found = exclusions_.find(reason);
  if (found == exclusions_.end()) found = exclusions_.emplace(reason, Tallies()).first;
  found->second[record.side()] += {1, record.amount()};
  if (record.has(kAfterPeriod) && !record.has(kUnbooked)) excluded_after_period_ += record.amount();
  add(RowClass::excluded, record, reason);
}

void Results::add_repeat(Record record, std::string_view detail) {
  repeated_ += {1, record.amount()};
  store({.row_class = RowClass::excluded, .records = {record}, .detail = detail}, true);
}

void Results::store(const Line& line, bool is_repeat) {
  if (const Record row = line.records[kFile]; row && !is_repeat && (row.has(kUnbooked) || row.has(kSignDropped))) {
    const Amount excess = row.amount().abs().times(row.has(kUnbooked) ? 1 : 2);
    Amount& correction = corrections_[row.has(kUnbooked) ? 0 : 1];
    const bool is_withdrawn = line.row_class == RowClass::withdrawn;
    if (!row.is_carried() || is_withdrawn) correction += row.amount().is_negative() != is_withdrawn ? excess : -excess;
  }
  ClassTotal& total = totals_[std::to_underlying(line.row_class)];
  for (const Record record : line.records)
    if (record) total.sides[record.side()] += {1, record.amount()};
  const Record first = line.records[kFile] ? line.records[kFile] : line.records[kChain];
  if (line.row_class == RowClass::excluded && first.side() == kChain) return;
  ++total.lines;
  if (keeps_only_differences_ && !is_difference(line.row_class)) return;

  // Within a class come carried rows, new file rows, new chain rows and then groups.
  std::uint64_t section = first.is_carried() ? 0 : 1 + first.side();
  if (line.group != 0) section = 3;
  const std::uint64_t source = first.side() == kFile && !first.is_carried() ? std::uint64_t{first.index()} << 32 : 0;
  const std::uint64_t order = (line.group != 0 ? line.group : source + first.position()) & ((1ull << 48) - 1);
  item_.clear();
  pack(item_, (std::uint64_t{std::to_underlying(line.row_class)} << 56) | (section << 48) | order);
  pack(item_, line.group);
  item_ += first.bytes().substr(0, Record::kOrderSize);
  for (const Record record : line.records) pack_text(item_, record.bytes());
  for (const std::string_view text : {line.rule, line.detail, line.difference}) pack_text(item_, text);
  lines_.add(item_);
}

void Results::add(RowClass row_class, Record record, std::string_view detail) {
  Line line{.row_class = row_class, .detail = detail};
  line.records[record.side()] = record;
  std::string difference;
  if (is_difference(row_class) && !record.amount_text().empty())
    difference = (record.side() == kFile ? record.amount() : -record.amount()).to_text();
  line.difference = difference;
  add(line);
}

Result<void> Results::for_each(const std::function<Result<void>(const Line&)>& visit) {
  return lines_.for_each([&](std::string_view item) {
    Line line;
    line.row_class = static_cast<RowClass>(unpack<std::uint64_t>(item) >> 56);
    line.group = unpack<std::uint64_t>(item);
    item.remove_prefix(Record::kOrderSize);
    for (Record& record : line.records) record = Record(unpack_text(item));
    line.rule = unpack_text(item);
    line.detail = unpack_text(item);
    line.difference = unpack_text(item);
    return visit(line);
  });
}

}  // namespace hanse::reconcile
