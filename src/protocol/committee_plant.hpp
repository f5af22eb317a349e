// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Injected bugs (see plant.hpp) in the committee's contracts, which `hanse-sim --whole` must find. They have their own
// table so that adding one does not recompile every core.
#pragma once

#ifndef HANSE_PLANTS

#define PLANTED_IN_COMMITTEE(name) false

#else

#include <cstdint>

#include "base/plant.hpp"

#define PLANTED_IN_COMMITTEE(name) (::hanse::plant::selected_in_committee == ::hanse::plant::CommitteeName::name)

// clang-format off
#define HANSE_COMMITTEE_PLANT_TABLE(plant)                                                                             \
  plant(vote_counted_twice, "a governor's repeated vote is counted twice")                                             \
  plant(absent_votes_ignored, "the threshold is computed from the votes cast, not the total weight")                   \
  plant(expiry_forgotten, "a proposal can be decided after it expires")                                                \
  plant(withdrawn_can_pass, "a proposal that was withdrawn can still be voted through")                                \
  plant(leavers_count, "a removed governor's proposals stay open, and its votes count if it rejoins")                  \
  plant(thresholds_ignored, "vote counting ignores a subject's higher threshold")                                      \
  plant(half_a_proposal, "only the first of several changes is applied")                                               \
  plant(origin_votes, "a contract votes for whoever signed the transaction that called it")                            \
  plant(committee_of_epoch, "a replaced committee keeps its authority until the epoch ends")                           \
  plant(act_signed_twice, "a sealer that signs an act twice counts twice")                                             \
  plant(act_by_few, "more than f sealers are enough for an act, instead of a quorum")
// clang-format on

namespace hanse::plant {

enum class CommitteeName : std::uint8_t {
  none,
#define HANSE_PLANT(name, line) name,
  HANSE_COMMITTEE_PLANT_TABLE(HANSE_PLANT)
#undef HANSE_PLANT
};

using CommitteePlant = PlantOf<CommitteeName>;

inline constexpr CommitteePlant kCommitteePlants[] = {
#define HANSE_PLANT(name, line) {CommitteeName::name, #name, line},
    HANSE_COMMITTEE_PLANT_TABLE(HANSE_PLANT)
#undef HANSE_PLANT
};

inline CommitteeName selected_in_committee = CommitteeName::none;  // written once, before the first block

inline bool select_in_committee(std::string_view text) {
  return select_from(kCommitteePlants, text, selected_in_committee);
}

}  // namespace hanse::plant

#endif
