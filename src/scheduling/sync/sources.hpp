// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// From whom an observer takes blocks, so that sealers do not serve all of them: the first few ask the sealers, each of
// the others asks one that stands before it in the group's list. So the edges form a tree, and no two wait for one
// another. The candidates of a rotating committee stand before the observers, so the next to enter ask the sealers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

#include "protocol/group_config.hpp"

namespace hanse::sync {

inline constexpr std::size_t kBranches = 4;  // observers that take their blocks from the sealers, or from one observer

// The nearest source has the lowest rank; who has none is asked only for what is overdue. Empty: all are asked alike,
// as sealers and newcomers do.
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

// Whose nearest source this node is: of the first row all sealers are.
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
