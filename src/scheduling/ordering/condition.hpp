// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a replica takes part in decisions, and if not, why.
#pragma once

#include <cstdint>

namespace hanse::ordering {

enum class Condition : std::uint8_t {
  voting,
  observing,   // It is not a sealer in this epoch.
  dissenting,  // Its result differs from the others', or from its own earlier vote. A decision ends this condition.
  votes_lost,  // Its log is lost. It does not vote until it can no longer contradict an earlier vote.
  halted,      // An operator must intervene.
};

// Returns true if peers should not expect the replica's votes for a while.
constexpr bool is_silent(Condition condition) { return condition >= Condition::votes_lost; }

}  // namespace hanse::ordering
