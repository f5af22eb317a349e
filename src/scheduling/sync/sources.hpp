// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Assigns each observer the peers that it syncs from, so that sealers need not serve them all. The first few sync from
// the sealers, and each other observer from an earlier one in the group's list. The edges form a tree, so no two wait
// for each other. Rotation candidates precede the observers, so the next entrants sync from the sealers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

#include "protocol/group_config.hpp"

namespace hanse::sync {

inline constexpr std::size_t kBranches = 4;  // observers that take their blocks from the sealers, or from one observer

// Maps peers to ranks, the nearest source lowest. An unranked peer is asked only for overdue blocks. The map is empty
// for sealers and new nodes, which treat all peers equally.
using Sources = std::map<NodeId, std::uint32_t>;

inline std::vector<NodeId> followers_of(const GroupConfig& config) {
  std::vector<NodeId> followers;
  followers.reserve(config.candidates.size() + config.observers.size());
  for (const Sealer& candidate : config.candidates) followers.push_back(candidate.node);
  followers.insert(followers.end(), config.observers.begin(), config.observers.end());
  return followers;
}

inline Sources sources_of(const GroupConfig& config, const NodeId& self) {
  Sources sources;
  const std::vector<NodeId> followers = followers_of(config);
  const auto place = std::ranges::find(followers, self);
  if (place == followers.end()) return sources;
  std::uint32_t rank = 0;
  for (auto at = static_cast<std::size_t>(place - followers.begin()); at >= kBranches; ++rank) {
    at = at / kBranches - 1;
    sources[followers[at]] = rank;
  }
  for (const Sealer& sealer : config.sealers) sources[sealer.node] = rank;
  return sources;
}

// Returns the nodes whose nearest source is `self`. For a sealer, these are the first level of the tree.
inline std::vector<NodeId> listeners_of(const GroupConfig& config, const NodeId& self) {
  const std::vector<NodeId> followers = followers_of(config);
  const auto place = static_cast<std::size_t>(std::ranges::find(followers, self) - followers.begin());
  if (place == followers.size() && !is_sealer(config, self)) return {};
  const std::size_t first = place == followers.size() ? 0 : kBranches * (place + 1);
  std::vector<NodeId> listeners;
  for (std::size_t at = first; at < std::min(first + kBranches, followers.size()); ++at)
    listeners.push_back(followers[at]);
  return listeners;
}

}  // namespace hanse::sync
