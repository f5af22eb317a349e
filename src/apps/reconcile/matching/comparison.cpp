// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/matching/comparison.hpp"

namespace hanse::reconcile {
namespace {

std::string describe_duration(std::int64_t duration_ms) {
  if (duration_ms >= 2 * kDayMs) return fmt::format("{} days", duration_ms / kDayMs);
  if (duration_ms >= 2 * kHourMs) return fmt::format("{} hours", duration_ms / kHourMs);
  if (duration_ms >= 2 * kMinuteMs) return fmt::format("{} minutes", duration_ms / kMinuteMs);
  return fmt::format("{} s", (duration_ms + kSecondMs - 1) / kSecondMs);
}

}  // namespace

bool is_amount_tolerated(const MatchRule& rule, const Amount& file, const Amount& chain) {
  const Amount distance = (file - chain).abs();
  if (rule.amount_tolerance_billionths == 0) return distance <= rule.amount_tolerance;
  return distance.times(MatchRule::kWholeInBillionths) <= file.abs().times(rule.amount_tolerance_billionths);
}

void Comparison::clear() {
  sides_.fill(SideSummary());
  first_record_.clear();
  other_values_.clear();
}

void Comparison::add(Record record) {
  SideSummary& side = sides_[record.side()];
  side.sum += record.amount();
  side.latest_start_ms = std::max(side.latest_start_ms, record.time().first_ms);
  side.earliest_end_ms = std::min(side.earliest_end_ms, record.time().last_ms);
  if (first_record_.empty()) {
    first_record_ = record.bytes();
    return;
  }
  for (const std::size_t field : rule_.compared)
    if (record.value(field) != Record(first_record_).value(field))
      other_values_.try_emplace(field, record.value(field));
}

std::int64_t Comparison::time_gap_ms() const {
  if (!rule_.time_tolerance_ms) return 0;
  const auto& [file, chain] = sides_;
  return std::max<std::int64_t>(
      {0, file.latest_start_ms - chain.earliest_end_ms, chain.latest_start_ms - file.earliest_end_ms});
}

RowClass Comparison::verdict() const {
  const auto& [file, chain] = sides_;
  if (!other_values_.empty() || time_gap_ms() > rule_.time_tolerance_ms.value_or(0)) return RowClass::different;
  if (file.sum == chain.sum && time_gap_ms() == 0) return RowClass::matched;
  return is_amount_tolerated(rule_, file.sum, chain.sum) ? RowClass::within_tolerance : RowClass::different;
}

std::string Comparison::describe(const Rules& rules) const {
  const auto& [file, chain] = sides_;
  std::vector<std::string> parts;
  if (file.sum != chain.sum)
    parts.push_back(fmt::format("amount: {} in the file, {} on the chain", file.sum.to_text(), chain.sum.to_text()));
  if (time_gap_ms() > 0) parts.push_back(fmt::format("time: {} apart", describe_duration(time_gap_ms())));
  for (const auto& [field, value] : other_values_)
    parts.push_back(fmt::format(R"({}: "{}" and "{}")", rules.fields[field].name,
                                excerpt(Record(first_record_).value(field)), excerpt(value)));
  return parts.empty() ? "" : fmt::format("{}", fmt::join(parts, "; "));
}

}  // namespace hanse::reconcile
