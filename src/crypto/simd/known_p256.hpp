// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tables of known_signers.hpp for keys of P-256. A key gets one once several of its signatures have held. Any
// thread.
#pragma once
#include "base/uint256.hpp"
#include "crypto/simd/engine.hpp"
#include "crypto/suite.hpp"

namespace hanse::lanes {

// True: `of_generator` G + `of_key` key has that x. False shows nothing: the key may have no table.
bool has_x_by_table(const PublicKey& key, const U256& of_generator, const U256& of_key, const U256& x,
                    const Engine& engine);

void count_p256_signature(const PublicKey& key, const Engine& engine);  // that has held without a table

}  // namespace hanse::lanes
