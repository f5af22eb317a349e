// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/entry.hpp"

#include <algorithm>

#include "base/parse_int.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

template <class Named>
Named& find_or_insert(std::vector<Named>& sorted, std::string_view name) {
  auto at = std::ranges::lower_bound(sorted, name, {}, &Named::name);
  if (at != sorted.end() && at->name == name) return *at;
  at = sorted.emplace(at);
  at->name = name;
  return *at;
}

bool is_negative(const U256& number) { return number.limbs[3] >> 63 != 0; }

U256 negate(const U256& number) {
  U256 negated;
  std::ignore = subtract_from(negated, number);  // Two's complement wraps around.
  return negated;
}

}  // namespace

void set_field(Entry& entry, std::string_view name, std::string_view value) {
  find_or_insert(entry, name).value = value;
}

std::optional<std::string_view> find_field(const Entry& entry, std::string_view name) {
  const auto at = std::ranges::lower_bound(entry, name, {}, &Field::name);
  if (at == entry.end() || at->name != name) return std::nullopt;
  return at->value;
}

void add_comparison(Condition& condition, std::string_view name, Comparison comparison, std::string_view value) {
  Range& range = find_or_insert(condition.ranges, name);
  const Bound bound{comparison, std::string(value)};
  if (comparison != Comparison::lt && comparison != Comparison::le) range.lower = bound;
  if (comparison != Comparison::gt && comparison != Comparison::ge) range.upper = bound;
}

void set_limit(Condition& condition, std::int64_t offset, std::int64_t count) {
  const bool is_limited = offset >= 0 && count >= 0;
  condition.offset = is_limited ? static_cast<std::uint64_t>(offset) : 0;
  condition.count = is_limited ? std::optional(static_cast<std::uint64_t>(count)) : std::nullopt;
}

bool matches(const Range& range, std::string_view value) {
  const Comparison lower = range.lower.comparison;
  const Comparison upper = range.upper.comparison;
  if (lower == Comparison::eq && upper == Comparison::eq) return value == range.lower.value;
  if (lower == Comparison::ne && upper == Comparison::ne) return value != range.lower.value;
  const auto number = parse_int<std::int64_t>(value.empty() ? "0" : value);
  if (!number) return false;
  // The half of an `eq` that was not overwritten includes its value, and that of an `ne` excludes it.
  if (lower != Comparison::none) {
    const auto bound = parse_int<std::int64_t>(range.lower.value);
    const bool is_inclusive = lower == Comparison::ge || lower == Comparison::eq;
    if (!bound || *number < *bound || (*number == *bound && !is_inclusive)) return false;
  }
  if (upper != Comparison::none) {
    const auto bound = parse_int<std::int64_t>(range.upper.value);
    const bool is_inclusive = upper == Comparison::le || upper == Comparison::eq;
    if (!bound || *number > *bound || (*number == *bound && !is_inclusive)) return false;
  }
  return true;
}

std::string format_int256(const U256& number) {
  return is_negative(number) ? "-" + negate(number).to_decimal() : number.to_decimal();
}

std::optional<U256> parse_int256(std::string_view text) {
  const bool has_minus = text.starts_with('-');
  const auto magnitude = U256::from_decimal(text.substr(has_minus ? 1 : 0));
  if (!magnitude) return std::nullopt;
  const U256 number = has_minus ? negate(*magnitude) : *magnitude;
  if (!number.is_zero() && is_negative(number) != has_minus) return std::nullopt;
  return number;
}

}  // namespace hanse::precompiled::fisco2
