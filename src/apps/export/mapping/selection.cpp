// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/selection.hpp"

#include <limits>

namespace hanse::exporter::mapping {
namespace {

using BlockRanges = std::set<std::pair<BlockNumber, BlockNumber>>;  // each excludes its end

BlockNumber first_block_outside(const BlockRanges& ranges, BlockNumber block) {
  for (const auto& [first, end] : ranges)
    if (first <= block) block = std::max(block, end);
  return block;
}

bool includes_addresses(const Scope& outer, const Scope& inner) {
  return (outer.has_any_address || !inner.has_any_address) && std::ranges::includes(outer.addresses, inner.addresses) &&
         std::ranges::includes(outer.factories, inner.factories);
}

// Only the announcement that first adds a child is stored. It may be a different one under any other rules, even
// narrower ones, so the contract's factories and all their ancestors must be equal.
bool has_same_children(const Selection& stored, const Selection& wanted, const std::string& name) {
  const auto found = stored.contracts.find(name);
  if (found == stored.contracts.end()) return false;
  const auto& factories = wanted.contracts.at(name).scope.factories;
  if (!factories.empty() && factories != found->second.scope.factories) return false;
  std::set<std::string> visited;
  std::vector<FactoryRule> pending(factories.begin(), factories.end());
  while (!pending.empty()) {
    const std::string parent = pending.back().parent;
    pending.pop_back();
    if (!visited.insert(parent).second) continue;
    const Scope& scope = wanted.contracts.at(parent).scope;
    if (scope != stored.contracts.at(parent).scope) return false;
    pending.insert(pending.end(), scope.factories.begin(), scope.factories.end());
  }
  return true;
}

void add_contract_gaps(const Selection& wanted, const std::string& name, std::span<const Cursor> cursors,
                       std::vector<Gap>& gaps) {
  const auto& [scope, tables] = wanted.contracts.at(name);
  BlockRanges children_ranges;
  std::map<std::string, BlockRanges> table_ranges;
  for (const auto& [stored, next_block] : cursors) {
    if (!has_same_children(stored, wanted, name)) continue;
    const FixedTableSet added = wanted.fixed_tables & ~stored.fixed_tables;
    if (!added[kContracts]) children_ranges.emplace(0, next_block);
    const SelectedContract& contract = stored.contracts.at(name);
    if (added[kUndecodedLogs] || added[kUndecodedCalls] || !includes_addresses(contract.scope, scope)) continue;
    for (const std::string& table : contract.tables) table_ranges[table].emplace(contract.scope.from_block, next_block);
  }
  const bool has_addresses = scope.has_any_address || !scope.addresses.empty();
  BlockNumber earliest = has_addresses ? 0 : std::numeric_limits<BlockNumber>::max();
  for (const FactoryRule& rule : scope.factories) {
    const BlockNumber first = wanted.contracts.at(rule.parent).scope.from_block;
    earliest = std::min(earliest, first);
    gaps.push_back({first_block_outside(children_ranges, first), "the children of " + rule.parent});
  }
  earliest = std::max(earliest, scope.from_block);
  for (const std::string& table : tables)
    gaps.push_back({first_block_outside(table_ranges[table], earliest), "the table " + table});
}

}  // namespace

bool can_name_children(const abi::Type& type) {
  return (type.children.empty() ? type : type.children.front()).kind == abi::Type::Kind::address;
}

bool includes(const Selection& outer, const Selection& inner) {
  if (outer.from_block > inner.from_block || (inner.fixed_tables & ~outer.fixed_tables).any()) return false;
  for (const auto& [name, contract] : inner.contracts) {
    const auto found = outer.contracts.find(name);
    if (found == outer.contracts.end()) return false;
    const auto& [scope, tables] = found->second;
    if (scope.from_block > contract.scope.from_block || !includes_addresses(scope, contract.scope)) return false;
    if (!std::ranges::includes(tables, contract.tables)) return false;
  }
  return true;
}

std::optional<Gap> find_first_gap(const Selection& selection, std::span<const Cursor> cursors) {
  std::vector<Gap> gaps;
  for (std::size_t table = 0; table < kFixedTableNames.size(); ++table) {
    if (!selection.fixed_tables[table] || table == kUndecodedLogs || table == kUndecodedCalls) continue;
    BlockRanges ranges;
    for (const auto& [stored, next_block] : cursors)
      if (stored.fixed_tables[table]) ranges.emplace(stored.from_block, next_block);
    gaps.push_back(
        {first_block_outside(ranges, selection.from_block), fmt::format("the table {}", kFixedTableNames[table])});
  }
  for (const auto& [name, contract] : selection.contracts) add_contract_gaps(selection, name, cursors, gaps);
  if (gaps.empty()) return std::nullopt;
  return *std::ranges::min_element(gaps, {}, &Gap::block);
}

}  // namespace hanse::exporter::mapping
