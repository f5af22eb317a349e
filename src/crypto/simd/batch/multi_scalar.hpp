// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Multi-scalar multiplication by Pippenger's bucket method. It is arranged so that nearly all additions are independent
// of each other, and an engine can perform them in affine form (pair_sums.hpp).
#pragma once

#include "crypto/simd/batch/serial_curve.hpp"
#include "crypto/simd/engine.hpp"

namespace hanse::lanes {

struct Multiple {
  CurvePoint point;  // Must be on the curve.
  U256 factor;
  bool is_negative = false;
};

// Returns whether the multiples add up to the point at infinity. The result is exact, however the points are related.
bool is_sum_infinite(Group group, std::span<const Multiple> multiples, const Engine& engine);

}  // namespace hanse::lanes
