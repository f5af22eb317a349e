// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Randomised batch verification. Each equation is multiplied by its own random coefficient, and only the sum of the
// equations is checked. Both groups have prime order, so a false equation passes for at most one value of its
// coefficient, whatever the other equations are.
#pragma once

#include <vector>

#include "crypto/simd/batch/multi_scalar.hpp"

namespace hanse::lanes {

// States that both points are on the curve, and that point = of_generator G + of_key key.
struct Claim {
  CurvePoint point, key;
  U256 of_generator, of_key;
};

// Returns numbers of 128 bits from OpenSSL's private random generator.
std::vector<U256> draw_coefficients(std::size_t count);

// Returns true if all claims are true. Otherwise returns false, except with a probability of at most 2^-128.
bool verify_claims(Group group, std::span<const Claim> claims, const Engine& engine);

}  // namespace hanse::lanes
