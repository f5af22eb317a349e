// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Numbers modulo n, the order of secp256k1's group: what a recovery needs before points are touched. Of public data only:
// the time depends on the values.
#pragma once

#include <span>

#include "base/uint256.hpp"
#include "crypto/simd/arithmetic/curves.hpp"

namespace hanse::lanes {

inline U256 number_of(const Words256& words) {
  U256 out;
  std::ranges::copy(words.word, out.limbs);
  return out;
}

bool is_below_order(const U256& number);
U256 reduced(const U256& number);                     // any number
U256 negated(const U256& number);                     // of a number below n
U256 product(const U256& a, const U256& b);           // of numbers below n
U256 quotient(const U256& a, const U256& b, const U256& modulus);   // an odd one, b with an inverse, both below it
void invert_all(std::span<U256> numbers);             // below n and not 0

// number = part[0] + part[1] * lambda mod n, parts below 2^128.
struct Split {
  struct Part {
    std::uint64_t low = 0, high = 0;
    bool negative = false;
  } part[2];
};
Split split(const U256& number);

}  // namespace hanse::lanes
