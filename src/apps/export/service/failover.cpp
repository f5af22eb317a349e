// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/failover.hpp"

namespace hanse::exporter {
namespace {

enum class NodeFitness : std::uint8_t { unusable, stale, current };

NodeFitness query_fitness(const OpenSource& open, const Cursor& cursor) {
  const auto source = open();
  if (!source) return NodeFitness::unusable;
  const auto ledger = (*source)->info();
  const BlockNumber next = cursor.last.exists() ? cursor.last.number + 1 : cursor.from_block;
  if (!ledger || ledger->oldest_block > next || !check_node_is_current(cursor, ledger->head) ||
      !check_same_chain(cursor, *ledger, **source))
    return NodeFitness::unusable;
  return ledger->head_state == HeadState::stale ? NodeFitness::stale : NodeFitness::current;
}

// Returns an index into the fallbacks.
std::optional<std::size_t> find_better_node(const SourceConfig& source, const Cursor& cursor, bool has_timed_out) {
  if (source.fallbacks.empty()) return std::nullopt;
  NodeFitness best = has_timed_out ? NodeFitness::unusable : query_fitness(source.open, cursor);
  std::optional<std::size_t> index;
  for (std::size_t i = 0; i < source.fallbacks.size() && best != NodeFitness::current; ++i) {
    const NodeFitness fitness = query_fitness(source.fallbacks[i].open, cursor);
    if (fitness <= best) continue;
    best = fitness;
    index = i;
  }
  return index;
}

}  // namespace

bool has_better_node(const SourceConfig& source, const Cursor& cursor) {
  return find_better_node(source, cursor, false).has_value();
}

void choose_node(SourceConfig& source, const Cursor& cursor, bool has_timed_out) {
  const auto index = find_better_node(source, cursor, has_timed_out);
  if (!index) return;
  FallbackNode& node = source.fallbacks[*index];
  std::swap(source.description, node.description);
  std::swap(source.group, node.group);
  std::swap(source.open, node.open);
}

}  // namespace hanse::exporter
