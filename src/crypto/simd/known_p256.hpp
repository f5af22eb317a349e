// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Speeds up P-256 verification with precomputed tables (known_signers.hpp). A key gets a table after several valid
// signatures. The tables are a process-wide cache, and both functions are thread-safe.
#pragma once
#include "base/uint256.hpp"
#include "crypto/simd/engine.hpp"
#include "crypto/suite.hpp"

namespace hanse::lanes {

// Returns true if the point `of_generator` G + `of_key` `key` has the x coordinate `x`, which is ECDSA's final check.
// False is inconclusive, because the key may have no table: the caller must then verify without tables.
bool has_x_by_table(const PublicKey& key, const U256& of_generator, const U256& of_key, const U256& x,
                    const Engine& engine);

// Records a valid signature that was verified without a table.
void count_p256_signature(const PublicKey& key, const Engine& engine);

}  // namespace hanse::lanes
