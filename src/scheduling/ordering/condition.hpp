// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a replica takes part in decisions, and if not, why.
#pragma once

#include <cstdint>

namespace hanse::ordering {

enum class Condition : std::uint8_t {
  voting,
  observing,   // it is no sealer in this epoch
  dissenting,  // too many others signed another result than its own; the next decision ends that
  votes_lost,  // its log is gone, and it is silent until it can contradict nothing that it said
  halted,      // a person is needed
};

// Others should not count on its votes for a while.
constexpr bool is_silent(Condition condition) { return condition >= Condition::votes_lost; }

}  // namespace hanse::ordering
