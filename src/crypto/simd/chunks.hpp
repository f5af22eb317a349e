// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the batches of all curves share: their division into what one call of an engine takes, and the generators' tables.
#pragma once

#include <algorithm>
#include <span>

#include "base/uint256.hpp"
#include "crypto/simd/engine.hpp"

namespace hanse::lanes {

inline constexpr std::size_t kChunk = kLanes * kEightsMax;

// All items, but for a rest that is quicker one by one.
template <class Item, class OnChunk>
void in_chunks(std::span<const Item> items, std::size_t used_min, OnChunk on_chunk) {
  if (items.size() % kLanes < used_min) items = items.first(items.size() / kLanes * kLanes);
  for (; !items.empty(); items = items.subspan(std::min(kChunk, items.size()))) on_chunk(items.first(std::min(kChunk, items.size())));
}

inline void put(EightNumbers& numbers, std::size_t lane, const U256& number) {
  for (std::size_t w = 0; w < 4; ++w) numbers[w][lane] = number.limbs[w];
}

inline U256 number_in(const EightNumbers& numbers, std::size_t lane) {
  U256 number;
  for (std::size_t w = 0; w < 4; ++w) number.limbs[w] = numbers[w][lane];
  return number;
}

// Made once, by whichever engine comes first: it is the same.
const GeneratorTable& generator_table(Group group, const Engine& engine);
const SignerTable& generator_combs(Group group, const Engine& engine);

}  // namespace hanse::lanes
