// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/batch/modulus.hpp"

#ifdef __x86_64__
#include <immintrin.h>
#endif

#include "crypto/simd/arithmetic/scalars.hpp"

namespace hanse::lanes {
namespace {

// gcc keeps a carry in the flags only if it comes from the intrinsic.
[[gnu::always_inline]] inline std::uint64_t add_with_carry(std::uint64_t a, std::uint64_t b, std::uint8_t& carry) {
#ifdef __x86_64__
  unsigned long long total;
  carry = _addcarry_u64(carry, a, b, &total);
#else
  const auto total = static_cast<unsigned __int128>(a) + b + carry;
  carry = static_cast<std::uint8_t>(total >> 64);
#endif
  return static_cast<std::uint64_t>(total);
}

// Adds four words to four words, and returns the carry.
[[gnu::always_inline]] inline std::uint8_t add_words(std::uint64_t* total, const std::uint64_t (&words)[4],
                                                     std::uint8_t carry = 0) {
#pragma GCC unroll 4
  for (int i = 0; i < 4; ++i) total[i] = add_with_carry(total[i], words[i], carry);
  return carry;
}

// Returns a + above 2^256 - b, plus the modulus if that is negative. The result must fit 256 bits.
[[gnu::always_inline]] inline U256 wrapped_difference(U256 a, std::uint64_t above, const U256& b, const U256& modulus) {
  const std::uint8_t fits = add_words(a.limbs, {~b.limbs[0], ~b.limbs[1], ~b.limbs[2], ~b.limbs[3]}, 1);
  const std::uint64_t mask = (fits | above) - 1;
  const auto& m = modulus.limbs;
  add_words(a.limbs, {m[0] & mask, m[1] & mask, m[2] & mask, m[3] & mask});
  return a;
}

// Adds number * factor to six words.
[[gnu::always_inline]] inline void add_multiple(std::uint64_t* total, const U256& number, std::uint64_t factor) {
  std::uint64_t low[4];
  std::uint64_t high[4];
#pragma GCC unroll 4
  for (int i = 0; i < 4; ++i) {
    const auto part = static_cast<unsigned __int128>(number.limbs[i]) * factor;
    low[i] = static_cast<std::uint64_t>(part);
    high[i] = static_cast<std::uint64_t>(part >> 64);
  }
  high[3] += add_words(total, low);  // The high word of a product is at most 2^64 - 2.
  total[5] += add_words(total + 1, high);
}

}  // namespace

Modulus::Modulus(const Words256& modulus)
    : value_(number_of(modulus)), two_to_512_(number_of(shifted({{1}}, 512, modulus))) {
  std::uint64_t inverse = modulus.word[0];  // Each of Newton's steps doubles the number of correct bits.
  for (int i = 0; i < 5; ++i) inverse *= 2 - modulus.word[0] * inverse;
  negated_inverse_ = -inverse;
}

U256 Modulus::add(const U256& a, const U256& b) const {
  U256 total = a;
  const std::uint8_t carry = add_words(total.limbs, b.limbs);
  return wrapped_difference(total, carry, value_, value_);
}

U256 Modulus::subtract(const U256& a, const U256& b) const { return wrapped_difference(a, 0, b, value_); }

U256 Modulus::multiply(const U256& a, const U256& b) const {
  std::uint64_t total[9] = {};
#pragma GCC unroll 4
  for (int i = 0; i < 4; ++i) {
    add_multiple(total + i, b, a.limbs[i]);
    add_multiple(total + i, value_, total[i] * negated_inverse_);
  }
  U256 upper;
#pragma GCC unroll 4
  for (int i = 0; i < 4; ++i) upper.limbs[i] = total[4 + i];
  return wrapped_difference(upper, total[8], value_, value_);
}

U256 Modulus::power(const U256& base, const U256& exponent) const {
  U256 powers[16] = {to_montgomery(1)};
  for (int i = 1; i < 16; ++i) powers[i] = multiply(powers[i - 1], base);
  U256 out = powers[0];
  for (int bit = 252; bit >= 0; bit -= 4) {
    for (int i = 0; i < 4; ++i) out = square(out);
    out = multiply(out, powers[exponent.limbs[bit / 64] >> (bit % 64) & 15]);
  }
  return out;
}

}  // namespace hanse::lanes
