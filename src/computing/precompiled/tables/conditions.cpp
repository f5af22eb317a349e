// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/tables/conditions.hpp"

#include <charconv>

#include "codec/tars.hpp"
#include "computing/precompiled/tables/ordered_keys.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kComparisonGas = 10;        // and one for each eight bytes
constexpr std::uint64_t kSign = 1ull << 63;

bool contains(std::string_view text, std::string_view part) {
  return memmem(text.data(), text.size(), part.data(), part.size()) != nullptr;  // linear, whatever they hold
}

bool holds(Comparison comparison, std::string_view text, std::string_view value) {
  switch (comparison) {
    case Comparison::greater: return text > value;
    case Comparison::at_least: return text >= value;
    case Comparison::less: return text < value;
    case Comparison::at_most: return text <= value;
    case Comparison::equal: return text == value;
    case Comparison::unequal: return text != value;
    case Comparison::starts_with: return text.starts_with(value);
    case Comparison::ends_with: return text.ends_with(value);
    case Comparison::contains: return contains(text, value);
  }
  return false;
}

std::string_view compared_with(const Condition& condition) {
  return condition.order ? *condition.order : condition.value;
}

// Keys outside of it meet no condition.
struct Range {
  std::string first;
  std::optional<std::string> last;
};
Range range_of(const TableInfo& info, const Conditions& conditions) {
  Range range;
  const auto ends_at = [&](std::string last) {
    range.last = range.last ? std::min(*range.last, last) : std::move(last);
  };
  for (const Condition& condition : conditions) {
    const bool is_text = condition.comparison >= Comparison::starts_with;
    if (condition.field > 0 || (is_text && info.is_numeric)) continue;
    const std::string value(compared_with(condition).substr(0, kKeySizeMax + 1));  // no key is longer
    switch (condition.comparison) {
      case Comparison::less:
      case Comparison::at_most:
        ends_at(value);
        break;
      case Comparison::equal:
        ends_at(value);
        [[fallthrough]];
      case Comparison::greater:
      case Comparison::at_least:
        range.first = std::max(range.first, value);
        break;
      case Comparison::starts_with:
        ends_at(value + std::string(kKeySizeMax, '\xff'));
        range.first = std::max(range.first, value);
        break;
      default:
        break;
    }
  }
  return range;
}

Result<bool> holds(Call& call, const Condition& condition, std::string_view text) {
  const std::string_view value = compared_with(condition);
  TRY(call.charge(kComparisonGas + (text.size() + value.size()) / 8));
  return holds(condition.comparison, text, value);
}

// Tells `visit` of each match, with its row where a condition needed that, until it answers false.
using Visit = std::function<Result<bool>(const std::string& order, std::optional<Row>& row)>;
Result<void> visit_matches(Call& call, const Table& table, const Conditions& conditions, const Visit& visit) {
  const Range range = range_of(table.info, conditions);
  return OrderedKeys(call, table.path).walk(range.first, [&](const std::string& order) -> Result<bool> {
    if (range.last && order > *range.last) return false;
    const std::string key = key_of(table.info, order);
    std::optional<Row> row;
    for (const Condition& condition : conditions) {
      if (condition.field > 0 && !row) row = TRY(row_at(call, table, order));
      const std::string& text = condition.field > 0 ? row->values[condition.field - 1] : condition.order ? order : key;
      const auto good = TRY(holds(call, condition, text));
      if (!good) return true;
    }
    return visit(order, row);
  });
}

}  // namespace

Result<std::string> order_of(const TableInfo& info, std::string_view key) {
  if (!info.is_numeric) return std::string(key);
  std::int64_t number = 0;
  const auto read = std::from_chars(key.data(), key.data() + key.size(), number);
  if (read.ec != std::errc() || std::to_string(number) != key)
    return fail(Code::bad_request, "The key cannot be converted to a number(int64)");
  return std::string(as_text(number_key(static_cast<std::uint64_t>(number) ^ kSign)));
}

std::string key_of(const TableInfo& info, std::string_view order) {
  if (!info.is_numeric) return std::string(order);
  return std::to_string(static_cast<std::int64_t>(read_be<std::uint64_t>(as_bytes(order).data()) ^ kSign));
}

Result<std::optional<Row>> row_at(Call& call, const Table& table, std::string_view order) {
  const auto stored = TRY(call.row(table.path, as_bytes(order)));
  TRY(call.charge(kFieldGas * table.info.value_fields.size()));
  if (!stored) return std::nullopt;
  auto row = tars::decode<Row>(*stored);
  if (row) row->values.resize(table.info.value_fields.size());
  return row;
}

Result<std::vector<Match>> matches(Call& call, const Table& table, const Conditions& conditions, Limit limit) {
  std::vector<Match> found;
  if (limit.count == 0) return found;
  std::uint32_t skipped = 0;
  std::size_t size = 0;
  const auto visited = visit_matches(call, table, conditions, [&](const std::string& order, std::optional<Row>& row) -> Result<bool> {
    if (skipped < limit.offset) return ++skipped, true;
    if (!row) row = TRY(row_at(call, table, order));
    for (const std::string& value : row->values) size += value.size();
    if (size > kRowsSizeMax)
      return fail(Code::too_large, "the selected rows exceed {} bytes; request fewer rows", kRowsSizeMax);
    found.push_back({order, std::move(*row)});
    return found.size() < limit.count;
  });
  if (!visited) return pass(visited);
  return found;
}

Result<std::uint32_t> count_matches(Call& call, const Table& table, const Conditions& conditions) {
  std::uint32_t count = 0;
  const auto visited = visit_matches(call, table, conditions, [&](const std::string&, std::optional<Row>&) -> Result<bool> {
    return ++count < std::numeric_limits<std::uint32_t>::max();
  });
  return visited ? Result<std::uint32_t>(count) : pass(visited);
}

}  // namespace hanse::precompiled
