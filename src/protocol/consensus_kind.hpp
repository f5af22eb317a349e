// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The kinds of consensus. A group's kind is a feature of its configuration, so a build that lacks it refuses the group.
#pragma once

#include <array>
#include <optional>

#include "protocol/features.hpp"

namespace hanse {

enum class ConsensusKind : std::uint8_t { pbft, raft, rpbft };

inline constexpr std::array<std::string_view, 3> kConsensusNames{"pbft", "raft", "rpbft"};

constexpr std::string_view name_of(ConsensusKind kind) { return kConsensusNames[static_cast<std::size_t>(kind)]; }

constexpr std::optional<ConsensusKind> consensus_named(std::string_view name) {
  for (std::size_t i = 0; i < kConsensusNames.size(); ++i)
    if (kConsensusNames[i] == name) return static_cast<ConsensusKind>(i);
  return std::nullopt;
}

constexpr ConsensusKind consensus_of(Features features) {
  if (features.has(Feature::raft)) return ConsensusKind::raft;
  return features.has(Feature::rpbft) ? ConsensusKind::rpbft : ConsensusKind::pbft;
}

constexpr void choose_consensus(Features& features, ConsensusKind kind) {
  if (kind == ConsensusKind::raft) features.set(Feature::raft);
  if (kind == ConsensusKind::rpbft) features.set(Feature::rpbft);
}

// Returns the tolerated faulty weight: less than half of `total` under Raft, otherwise less than a third.
template <class Sum>
constexpr Sum faulty_weight_max(ConsensusKind kind, Sum total) {
  return total == 0 ? 0 : (total - 1) / (kind == ConsensusKind::raft ? 2 : 3);
}

constexpr std::uint64_t quorum_weight(ConsensusKind kind, std::uint64_t total) {
  return total - faulty_weight_max(kind, total);
}

static_assert(quorum_weight(ConsensusKind::pbft, 4) == 3 && quorum_weight(ConsensusKind::pbft, 6) == 5);
static_assert(quorum_weight(ConsensusKind::raft, 3) == 2 && quorum_weight(ConsensusKind::raft, 4) == 3);

}  // namespace hanse
