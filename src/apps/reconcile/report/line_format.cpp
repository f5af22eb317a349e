// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/report/line_format.hpp"

namespace hanse::reconcile {
namespace {

const std::string& column_on(Side side, const Field& field) {
  return side == kFile ? field.file_column : field.chain_column;
}

std::string age_in_days(const Line& line, const TimeZone& zone, std::int64_t as_of_ms) {
  if (!is_difference(line.row_class)) return {};
  std::int64_t age = 0;
  for (const Record record : line.records)
    if (record && (record.has(kHasTime) || record.is_carried()))
      age = std::max(age, zone.day_of(as_of_ms) - zone.day_of(record.time().first_ms));
  return std::to_string(age);
}

std::string_view carried_sides(const Line& line) {
  const auto [file, chain] = line.records;
  const bool is_file_carried = file && file.is_carried();
  if (chain && chain.is_carried()) return is_file_carried ? "both" : "chain";
  return is_file_carried ? "file" : "";
}

}  // namespace

TextRow LineFormat::columns() const {
  TextRow names{"class", "rule", "group", "difference", "age_days", "carried", "detail"};
  for (const Side side : {kFile, kChain}) {
    const std::string prefix = side == kFile ? "file" : "chain";
    names.emplace_back(side == kFile ? "file_row" : "block_number");
    if (side == kChain) names.emplace_back("index");
    names.push_back(prefix + "_time");
    names.push_back(prefix + "_amount");
    for (const Field& field : rules.fields)
      if (!column_on(side, field).empty()) names.push_back(prefix + "." + field.name);
    names.emplace_back(side == kFile ? "file_name" : "transaction_hash");
    names.push_back(prefix + "_row_id");
  }
  if (has_proofs) names.emplace_back("proof");
  return names;
}

void LineFormat::format(const Line& line, TextRow& cells) const {
  auto cell = cells.begin();
  *cell++ = name_of(line.row_class);
  *cell++ = line.rule;
  *cell++ = line.group != 0 ? std::to_string(line.group) : "";
  *cell++ = line.difference;
  *cell++ = age_in_days(line, rules.zone, as_of_ms);
  *cell++ = carried_sides(line);
  *cell++ = line.detail;
  for (const Side side : {kFile, kChain}) {
    const Record record = line.records[side];
    *cell++ = record ? std::to_string(record.position()) : "";
    if (side == kChain) *cell++ = record ? std::to_string(record.index()) : "";
    *cell++ = record && record.has(kHasTime) ? rules.zone.format(record.time()) : "";
    *cell++ = record ? record.amount_text() : "";
    for (std::size_t i = 0; i < rules.fields.size(); ++i)
      if (!column_on(side, rules.fields[i]).empty()) *cell++ = record ? record.value(i) : "";
    if (record && side == kFile && record.origin().empty()) *cell++ = file_name;
    else *cell++ = record ? record.origin() : "";
    *cell++ = record ? record.id() : "";
  }
  if (has_proofs) *cell = line.records[kChain] ? proof_file_name(line.records[kChain].origin()) : "";
}

bool is_number_column(std::string_view column) {
  static constexpr std::string_view kNames[] = {"group",       "difference",   "age_days", "file_row",
                                                "file_amount", "block_number", "index",    "chain_amount"};
  return std::ranges::count(kNames, column) > 0;
}

std::string proof_file_name(std::string_view transaction) { return std::string(transaction) + ".json"; }

}  // namespace hanse::reconcile
