// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies batches of P-256 signatures with the process-wide tables of repeat_signers.hpp. Thread-safe.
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

// Returns for each sum whether it has the expected x coordinate. False is inconclusive: this key, or too many others in
// the batch, may have no table.
std::vector<bool> have_x_together(std::span<const P256Sum> sums, const Engine& engine);

// Records the keys of valid signatures that were verified without these tables.
void count_p256_together(std::span<const PublicKey> keys, const Engine& engine);

}  // namespace hanse::lanes
