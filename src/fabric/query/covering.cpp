// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/covering.hpp"

#include <algorithm>

namespace hanse::fabric {
namespace {

using Kind = Selector::Kind;
using Bounds = Covering::Bounds;
using Conjunction = Covering::Conjunction;
using Conjunctions = std::vector<Conjunction>;

constexpr std::size_t kExpansionBytesMax = 8U << 20;
constexpr char kIdMark = '\xff';  // Begins the comparison key of a string `_id`.

// Returns the first key after all keys with this prefix.
std::optional<std::string> after_prefix(std::string prefix) {
  while (prefix.ends_with('\xff')) prefix.pop_back();
  if (prefix.empty()) return std::nullopt;
  ++prefix.back();
  return prefix;
}

ScanRange intersect(ScanRange range, const ScanRange& other) {
  range.first = std::max(range.first, other.first);
  if (other.end && (!range.end || *other.end < *range.end)) range.end = other.end;
  return range;
}

// Returns text that every match of the pattern starts with.
std::string literal_prefix(std::string_view pattern) {
  if (!pattern.starts_with('^') || pattern.contains('|')) return "";
  pattern.remove_prefix(1);
  const auto is_literal = [](char c) {
    return c >= ' ' && c <= '~' && !std::string_view(R"(\^$.[]()?*+{})").contains(c);
  };
  std::string prefix(pattern.begin(), std::ranges::find_if_not(pattern, is_literal));
  pattern.remove_prefix(prefix.size());
  const bool may_repeat_last = !pattern.empty() && !std::string_view(".[$").contains(pattern.front());
  if (may_repeat_last && !prefix.empty()) prefix.pop_back();
  return prefix;
}

// Returns bounds of which a matching value satisfies at least one.
std::vector<Bounds> bounds_of(const Selector& leaf) {
  const bool is_id = leaf.field == kIdField;
  const auto after = [&](const std::string& key) { return is_id ? key + '\0' : after_prefix(key); };
  std::vector<Bounds> all;
  if (leaf.kind == Kind::eq || leaf.kind == Kind::in) {
    for (const std::string& key : leaf.keys) all.push_back({{key, after(key)}, true});
    // `$in` also matches the items of an array.
    if (leaf.kind == Kind::in && !is_id) all.push_back({{collation_key(Json::array()), collation_key(Json::object())}});
  } else if (leaf.kind == Kind::gt || leaf.kind == Kind::gte) {
    all.push_back({{leaf.keys.front()}});
  } else if (leaf.kind == Kind::lt || leaf.kind == Kind::lte) {
    all.push_back({{"", after(leaf.keys.front())}});
  } else if (leaf.kind == Kind::prefix || leaf.kind == Kind::regex) {
    const auto& operand = leaf.operand.get_ref<const std::string&>();
    const std::string text = leaf.kind == Kind::prefix ? operand : literal_prefix(operand);
    const std::string prefix = is_id ? kIdMark + text : collation_prefix(text);
    all.push_back({text.empty() ? ScanRange() : ScanRange{prefix, after_prefix(prefix)}});
  } else {
    all.emplace_back();
  }
  return all;
}

std::size_t bytes_in(const Conjunctions& all) {
  std::size_t bytes = 0;
  for (const Conjunction& one : all) {
    bytes += sizeof(Conjunction);
    for (const auto& [field, bounds] : one)
      bytes += sizeof bounds + field.size() + 2 * bounds.range.first.size() + bounds.range.end.value_or("").size();
  }
  return bytes;
}

Conjunction combine(Conjunction both, const Conjunction& other) {
  for (const auto& [field, bounds] : other) {
    Bounds& known = both[field];
    known = {intersect(known.range, bounds.range), known.is_point || bounds.is_point};
  }
  return both;
}

// Returns the disjunctive normal form. That can be exponentially large, so conditions beyond the budget count as true.
Conjunctions expand(const Selector& selector, std::size_t& budget_bytes) {
  Conjunctions all;
  if (selector.kind == Kind::any_of && !selector.children.empty()) {
    for (const Selector& child : selector.children)
      std::ranges::move(expand(child, budget_bytes), std::back_inserter(all));
  } else if (selector.kind == Kind::all_of) {
    all.emplace_back();
    for (const Selector& child : selector.children) {
      if (budget_bytes == 0) break;
      const Conjunctions others = expand(child, budget_bytes);
      const std::size_t bytes = bytes_in(all) * others.size() + bytes_in(others) * all.size();
      budget_bytes -= std::min(budget_bytes, bytes);
      if (budget_bytes == 0) break;
      for (const Conjunction& one : std::exchange(all, {}))
        for (const Conjunction& other : others) all.push_back(combine(one, other));
    }
  } else if (selector.is_negated || selector.field.empty() ||
             selector.keys.size() * selector.field.size() >= budget_bytes) {
    all.emplace_back();
  } else {
    for (Bounds& bounds : bounds_of(selector)) all.push_back({{selector.field, std::move(bounds)}});
    budget_bytes -= std::min(budget_bytes, bytes_in(all));
  }
  return all;
}

// An index collates `_id` and a selector does not, so that column narrows nothing.
const Bounds* find_column(const Conjunction& conjunction, const std::string& name) {
  const auto found = conjunction.find(name);
  return found == conjunction.end() || name == kIdField ? nullptr : &found->second;
}

ScanRange entry_range(const Conjunction& conjunction, const FieldNames& columns) {
  std::string prefix;
  for (const std::string& name : columns) {
    const Bounds* bounds = find_column(conjunction, name);
    if (bounds == nullptr) break;
    const auto& [first, end] = bounds->range;
    if (!bounds->is_point || (end && first >= *end))
      return {prefix + first, end ? prefix + *end : after_prefix(prefix)};
    prefix += first;
  }
  return {prefix, after_prefix(prefix)};
}

// Returns the index with the longest bounded prefix, among those that have an entry for every match.
const IndexDefinition* best_index(const Conjunction& conjunction, std::span<const IndexDefinition> indexes) {
  const auto is_required = [&](const std::string& name) { return name == kIdField || conjunction.contains(name); };
  const IndexDefinition* best = nullptr;
  std::size_t best_size = 0;
  for (const IndexDefinition& index : indexes) {
    if (!index.filter.empty() || !std::ranges::all_of(index.field_names, is_required)) continue;
    const ScanRange range = entry_range(conjunction, index.field_names);
    const std::size_t size = range.first.size() + range.end.value_or("").size();
    if (size <= best_size) continue;
    best = &index;
    best_size = size;
  }
  return best;
}

std::vector<ScanRange> merge(std::vector<ScanRange> ranges, const ScanRange& within) {
  std::ranges::sort(ranges, {}, &ScanRange::first);
  std::vector<ScanRange> merged;
  for (ScanRange& whole : ranges) {
    ScanRange range = intersect(std::move(whole), within);
    if (!range.contains(range.first)) continue;
    if (merged.empty() || !merged.back().contains(range.first)) merged.push_back(std::move(range));
    else if (!range.end || !merged.back().contains(*range.end)) merged.back().end = range.end;
  }
  return merged;
}

}  // namespace

Covering::Covering(const Selector& selector) {
  std::size_t budget_bytes = kExpansionBytesMax;
  conjunctions_ = expand(selector, budget_bytes);
}

std::vector<ScanRange> Covering::entry_ranges(const FieldNames& columns, const ScanRange& within) const {
  std::vector<ScanRange> ranges;
  ranges.reserve(conjunctions_.size());
  for (const Conjunction& one : conjunctions_) ranges.push_back(entry_range(one, columns));
  return merge(std::move(ranges), within);
}

std::vector<ScanRange> Covering::key_ranges(const ScanRange& within) const {
  // The comparison keys of other types sort before those of all state keys.
  const auto to_state_key = [](const std::string& key) { return key.starts_with(kIdMark) ? key.substr(1) : ""; };
  std::vector<ScanRange> ranges;
  for (const Conjunction& one : conjunctions_) {
    const ScanRange id = one.contains(kIdField) ? one.at(kIdField).range : ScanRange();
    ranges.push_back({to_state_key(id.first), id.end.transform(to_state_key)});
  }
  return merge(std::move(ranges), within);
}

std::optional<std::vector<std::vector<ScanRange>>> Covering::split_among(
    std::span<const IndexDefinition> indexes) const {
  std::vector<std::vector<ScanRange>> ranges(indexes.size());
  for (const Conjunction& one : conjunctions_) {
    const IndexDefinition* index = best_index(one, indexes);
    if (index == nullptr) return std::nullopt;
    ranges[index - indexes.data()].push_back(entry_range(one, index->field_names));
  }
  for (auto& of_index : ranges) of_index = merge(std::move(of_index), {});
  return ranges;
}

FieldNames Covering::suggest_index(const FieldNames& sort, std::span<const IndexDefinition> indexes) const {
  const auto unserved = std::ranges::find_if(
      conjunctions_, [&](const Conjunction& one) { return !sort.empty() || best_index(one, indexes) == nullptr; });
  if (unserved == conjunctions_.end()) return {};
  FieldNames points, others = sort;
  for (const auto& [field, bounds] : *unserved)
    if (field != kIdField && !bounds.range.is_unbounded() && std::ranges::count(sort, field) == 0)
      (bounds.is_point ? points : others).push_back(field);
  points.insert(points.end(), others.begin(), others.end());
  return points;
}

}  // namespace hanse::fabric
