// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Arithmetic modulo an odd 256-bit number, one operation at a time, for the sequential steps of batch verification.
// The Montgomery form of x is x 2^256. For public data only.
#pragma once

#include "base/uint256.hpp"
#include "crypto/simd/arithmetic/curves.hpp"

namespace hanse::lanes {

// Arguments and results are below the modulus, except that the first factor of a product may be any number.
class Modulus {
 public:
  explicit Modulus(const Words256& modulus);

  const U256& value() const { return value_; }
  U256 add(const U256& a, const U256& b) const;
  U256 subtract(const U256& a, const U256& b) const;
  U256 multiply(const U256& a, const U256& b) const;  // Returns a b / 2^256.
  U256 square(const U256& a) const { return multiply(a, a); }
  U256 power(const U256& base, const U256& exponent) const;  // The base and the result are in Montgomery form.
  U256 to_montgomery(const U256& a) const { return multiply(a, two_to_512_); }
  U256 from_montgomery(const U256& a) const { return multiply(a, 1); }

 private:
  U256 value_;
  U256 two_to_512_;
  std::uint64_t negated_inverse_;  // -1 / value_ modulo 2^64
};

}  // namespace hanse::lanes
