// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Injected bugs (see plant.hpp) in sealer rotation, which `hanse-sim --whole` must find in rPBFT groups.
#pragma once

#ifndef HANSE_PLANTS

#define PLANTED_IN_ROTATION(name) false

#else

#include <cstdint>

#include "base/plant.hpp"

#define PLANTED_IN_ROTATION(name) (::hanse::plant::selected_in_rotation == ::hanse::plant::RotationName::name)

// clang-format off
#define HANSE_ROTATION_PLANT_TABLE(plant)                                                                              \
  plant(steered_by_leader, "the seed depends on the number of the claim's block")                                      \
  plant(steered_by_entrant, "the seed is a hash of the proof, which the prover can vary")                              \
  plant(seed_kept, "a rotation reuses the previous seed")                                                              \
  plant(seed_not_chained, "the VRF input omits the previous seed")                                                     \
  plant(value_of_any_group, "the VRF input omits the group")                                                           \
  plant(term_weights_ignored, "all candidates have the same chance")                                                   \
  plant(drawn_by_votes, "candidates are drawn by the weight of their votes")                                           \
  plant(forged_value_taken, "a claim with an invalid proof is accepted")                                               \
  plant(replayed_value_taken, "a proof is accepted for any claimed input")                                             \
  plant(foreign_value_taken, "a proof is accepted for any claimed key")                                                \
  plant(early_claim_taken, "a seat can be claimed before the period is over")                                          \
  plant(empty_blocks_rotate, "the empty blocks after a rotation trigger the next one")                                 \
  plant(newest_leaves, "the sealer that entered last gives up its seat")                                               \
  plant(nobody_leaves, "the committee grows with every rotation")                                                      \
  plant(leaver_forgotten, "a sealer that gives up its seat becomes an observer")                                       \
  plant(withholding_is_free, "a candidate that missed its turn is drawn like the others")                              \
  plant(missed_for_ever, "a missed turn is never forgiven")                                                            \
  plant(absent_seated, "an unresponsive candidate still gets its seat")                                                \
  plant(turn_never_ends, "a withheld value stops the rotation")                                                        \
  plant(turn_without_time, "a turn ends on block count alone, ignoring elapsed time")                                  \
  plant(turn_without_leaders, "a turn ends by the clock alone, before every sealer has led")                           \
  plant(claim_pays_gas, "a candidate needs funds to claim its seat")                                                   \
  plant(claim_nonce_open, "anybody can use up the nonce of a claim")                                                   \
  plant(claim_sent_once, "a claim that was lost is not sent again")
// clang-format on

namespace hanse::plant {

enum class RotationName : std::uint8_t {
  none,
#define HANSE_PLANT(name, line) name,
  HANSE_ROTATION_PLANT_TABLE(HANSE_PLANT)
#undef HANSE_PLANT
};

using RotationPlant = PlantOf<RotationName>;

inline constexpr RotationPlant kRotationPlants[] = {
#define HANSE_PLANT(name, line) {RotationName::name, #name, line},
    HANSE_ROTATION_PLANT_TABLE(HANSE_PLANT)
#undef HANSE_PLANT
};

inline RotationName selected_in_rotation = RotationName::none;  // written once, before the first block

inline bool select_in_rotation(std::string_view text) {
  return select_from(kRotationPlants, text, selected_in_rotation);
}

}  // namespace hanse::plant

#endif
