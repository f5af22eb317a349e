// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tables of repeat_signers.hpp for keys of P-256, which serve many signatures at once. Any thread.
#pragma once
#include <span>
#include <vector>

#include "base/uint256.hpp"
#include "crypto/simd/engine.hpp"
#include "crypto/suite.hpp"

namespace hanse::lanes {

inline constexpr std::size_t kP256TogetherMin = 16;  // fewer are quicker by known_p256.hpp

struct P256Sum {  // `of_generator` G + `of_key` key should have this x
  PublicKey key;
  U256 of_generator, of_key, x;
};

// One for each. False shows nothing: the key, or too many of the others, may have no table.
std::vector<bool> have_x_together(std::span<const P256Sum> sums, const Engine& engine);

void count_p256_together(std::span<const PublicKey> keys, const Engine& engine);  // of signatures that held otherwise

}  // namespace hanse::lanes
