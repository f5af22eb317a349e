// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SM3's compression on vectors of words, one message a lane.
#pragma once

#include "crypto/simd/eights.hpp"
#include "crypto/sm3_rounds.hpp"

namespace hanse::lanes {

// Of as many lanes as a Word has, from `lane` on.
template <class Word>
void compress_lanes(Sm3Sixteen& sixteen, std::size_t lane) {
  Word state[8], w[68];
  for (int j = 0; j < 8; ++j) state[j] = Word::load(sixteen.state[j] + lane);
  for (int j = 0; j < 16; ++j) w[j] = Word::load(sixteen.block[j] + lane);
  sm3_compress(state, w, [](std::uint32_t constant) { return Word::all(constant); });
  for (int j = 0; j < 8; ++j) state[j].store(sixteen.state[j] + lane);
}

}  // namespace hanse::lanes
