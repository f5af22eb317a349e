// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/plan.hpp"

#include <algorithm>
#include <map>

namespace hanse::fabric {
namespace {

using Kind = Selector::Kind;

constexpr char kAfterAllKeys = '\xff';  // no collation key begins with it

struct Bound {
  const Json* value = nullptr;  // null if there is no bound
  std::string key;
  bool is_strict = false;
};

// CouchDB intersects bounds by collation even for `_id`, which it otherwise compares as bytes.
struct FieldRange {
  Bound low, high;
  bool is_constant = false;

  bool is_empty() const {
    if (!low.value || !high.value) return false;
    return low.key > high.key || (low.key == high.key && (low.is_strict || high.is_strict));
  }

  void narrow(Kind kind, const Json& operand) {
    const Bound bound{&operand, collation_key(operand), kind == Kind::gt || kind == Kind::lt};
    const auto is_stricter = [&](const Bound& old) { return !old.value || (bound.key == old.key && bound.is_strict); };
    if (kind != Kind::lt && kind != Kind::lte && (is_stricter(low) || bound.key > low.key)) low = bound;
    if (kind != Kind::gt && kind != Kind::gte && (is_stricter(high) || bound.key < high.key)) high = bound;
    is_constant |= kind == Kind::eq;
  }
};
using FieldRanges = std::map<std::string, FieldRange>;

// Collects the comparisons that every match satisfies.
void collect_ranges(const Selector& selector, FieldRanges& ranges) {
  const Kind kind = selector.kind;
  if (kind == Kind::all_of)
    for (const Selector& child : selector.children) collect_ranges(child, ranges);
  if (selector.is_negated || selector.field.empty()) return;
  if (kind == Kind::prefix) ranges.try_emplace(selector.field);
  if (kind == Kind::eq || kind == Kind::lt || kind == Kind::lte || kind == Kind::gt || kind == Kind::gte)
    ranges[selector.field].narrow(kind, selector.operand);
}

bool requires_field(const Selector& selector, const std::string& field) {
  const auto child_requires = [&](const Selector& child) { return requires_field(child, field); };
  if (selector.kind == Kind::all_of) return std::ranges::any_of(selector.children, child_requires);
  if (selector.kind == Kind::any_of) return std::ranges::all_of(selector.children, child_requires);
  return selector.field == field && (selector.kind != Kind::exists || !selector.is_negated);
}

// Only constant fields may come before the sort fields.
bool gives_order(const FieldNames& columns, const FieldNames& sort, const FieldRanges& ranges) {
  if (sort.empty()) return true;
  const auto start = std::ranges::find(columns, sort.front());
  const auto is_constant = [&](const std::string& name) {
    return ranges.contains(name) && ranges.at(name).is_constant;
  };
  return std::all_of(columns.begin(), start, is_constant) &&
         std::mismatch(sort.begin(), sort.end(), start, columns.end()).first == sort.end();
}

bool has_required_fields(const RichQuery& query, const FieldNames& columns) {
  return std::ranges::all_of(columns, [&](const std::string& name) {
    return name == kIdField || std::ranges::count(query.sort, name) > 0 || requires_field(query.selector, name);
  });
}

bool is_requested(const RichQuery& query, const IndexDefinition& index) {
  const std::vector<std::string>& names = query.use_index;
  if (names.empty() || names.front().empty()) return false;
  return names.front() == index.design_document && (names.size() == 1 || names.back() == index.name);
}

// Counts the leading columns that the selector compares with a value.
std::ptrdiff_t prefix_length(const FieldNames& columns, const FieldRanges& ranges) {
  return std::ranges::find_if_not(columns, [&](const std::string& name) { return ranges.contains(name); }) -
         columns.begin();
}

const IndexDefinition* choose_index(const RichQuery& query, std::span<const IndexDefinition> indexes,
                                    const FieldNames& order, const FieldRanges& ranges) {
  const auto rank = [&](const IndexDefinition& index) {
    return std::tuple(!is_requested(query, index), -prefix_length(index.field_names, ranges), index.field_names.size(),
                      index.design_document, index.name);
  };
  const IndexDefinition* best = nullptr;
  for (const IndexDefinition& index : indexes) {
    if (!index.filter.empty() && !is_requested(query, index)) continue;
    if (!has_required_fields(query, index.field_names) || !gives_order(index.field_names, order, ranges)) continue;
    if (!best || rank(index) < rank(*best)) best = &index;
  }
  return best;
}

std::string join_bounds(const FieldNames& columns, const FieldRanges& ranges, Bound FieldRange::* side) {
  std::string keys;
  for (const std::string& name : columns) {
    const auto found = ranges.find(name);
    if (found == ranges.end() || !(found->second.*side).value) break;
    keys += (found->second.*side).key;
  }
  return keys;
}

ScanRange entry_range(const FieldNames& columns, const FieldRanges& ranges) {
  ScanRange range{.first = join_bounds(columns, ranges, &FieldRange::low)};
  if (const std::string high = join_bounds(columns, ranges, &FieldRange::high); !high.empty())
    range.end = high + kAfterAllKeys;
  return range;
}

ScanRange key_range(const FieldRanges& ranges) {
  ScanRange range;
  if (!ranges.contains(kIdField)) return range;
  const FieldRange& id = ranges.at(kIdField);
  if (id.low.value && id.low.value->is_string()) range.first = id.low.value->get<std::string>();
  if (id.high.value && id.high.value->is_string()) range.end = id.high.value->get<std::string>() + '\0';
  return range;
}

}  // namespace

QueryPlan plan_query(const RichQuery& query, std::span<const IndexDefinition> indexes) {
  FieldRanges ranges;
  collect_ranges(query.selector, ranges);
  QueryPlan plan{.index = choose_index(query, indexes, query.sort, ranges)};
  plan.needs_sorting = !plan.index && !query.sort.empty() && query.sort != FieldNames{kIdField};
  if (plan.needs_sorting) plan.index = choose_index(query, indexes, {}, ranges);
  plan.range = plan.index ? entry_range(plan.index->field_names, ranges) : key_range(ranges);
  const auto leading = ranges.find(plan.index ? plan.index->field_names.front() : kIdField);
  if (query.matches_nothing || (leading != ranges.end() && leading->second.is_empty())) plan.range.end = "";
  return plan;
}

std::optional<std::string> sort_position(const FieldNames& sort, const Json& document) {
  std::string keys;
  bool is_after_id = false;
  for (const std::string& name : sort) {
    const Json* value = find_field(document, split_path(name)).value;
    if (!value) return std::nullopt;
    is_after_id |= name == kIdField;
    if (!is_after_id) keys += collation_key(*value);
  }
  return keys + document[kIdField].get_ref<const std::string&>();
}

}  // namespace hanse::fabric
