// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The curves y^2 = x^3 + a x + b of the lanes: their primes, how a prime's shape shortens a reduction, and their constants.
// A curve and the words that it is computed with are a Field, the first argument of everything above.
//
// secp256k1: p = 2^256 - 2^32 - 977, so what is above 2^256 comes back by one short factor. The other two have no such
// factor, but p + 1 is a multiple of 2^64 and of few powers of two: their numbers x stand as x 2^260 mod p, and a product is
// divided by 2^260 limb by limb, each time by adding the multiple of p that clears the lowest (Montgomery 1985).
#pragma once

#include <cstdint>

namespace hanse::lanes {

inline constexpr std::uint64_t kLimbMask = (1ull << 52) - 1;
inline constexpr std::uint64_t kTopMask = (1ull << 48) - 1;         // limb 4 of a number below 2^256

struct Words256 {                                     // the lowest first
  std::uint64_t word[4];
};
struct Limbs {                                        // of 52 bits
  std::uint64_t limb[5];
};
constexpr Limbs limbs_of(const Words256& n) {
  return {{n.word[0] & kLimbMask, (n.word[0] >> 52 | n.word[1] << 12) & kLimbMask, (n.word[1] >> 40 | n.word[2] << 24) & kLimbMask,
           (n.word[2] >> 28 | n.word[3] << 36) & kLimbMask, n.word[3] >> 16}};
}
constexpr Words256 difference(const Words256& a, const Words256& b) {   // mod 2^256
  Words256 out{};
  unsigned __int128 borrow = 0;
  for (int i = 0; i < 4; ++i) {
    const unsigned __int128 rest = static_cast<unsigned __int128>(a.word[i]) - b.word[i] - borrow;
    out.word[i] = static_cast<std::uint64_t>(rest);
    borrow = rest >> 64 & 1;
  }
  return out;
}
constexpr bool is_below(const Words256& a, const Words256& b) {
  for (int i = 3; i >= 0; --i)
    if (a.word[i] != b.word[i]) return a.word[i] < b.word[i];
  return false;
}
constexpr Words256 shifted(Words256 number, int bits, const Words256& prime) {   // number 2^bits mod prime
  for (; bits > 0; --bits) {
    const bool above = number.word[3] >> 63 != 0;
    for (int i = 3; i >= 0; --i) number.word[i] = number.word[i] << 1 | (i > 0 ? number.word[i - 1] >> 63 : 0);
    if (above || !is_below(number, prime)) number = difference(number, prime);
  }
  return number;
}

// What the lanes leave to code for any CPU (scalars.cpp).
Words256 inverse_modulo(const Words256& number, const Words256& prime);  // of a number from 1 to prime - 1
// Bits b with factor = the sum of (2 b[i] - 1) 2^i, modulo the order: no digit is zero.
Words256 signs_of(const Words256& factor, const Words256& order);

struct Secp256k1 {
  static constexpr Words256 kPrime{{0xfffffffefffffc2f, ~0ull, ~0ull, ~0ull}};
  static constexpr Words256 kOrder{{0xbfd25e8cd0364141, 0xbaaedce6af48a03b, 0xfffffffffffffffe, ~0ull}};
  static constexpr Words256 kB{{7}};
  static constexpr Words256 kGenerator[2] = {{{0x59f2815b16f81798, 0x029bfcdb2dce28d9, 0x55a06295ce870b07, 0x79be667ef9dcbbac}},
                                             {{0x9c47d08ffb10d4b8, 0xfd17b448a6855419, 0x5da4fbfc0e1108a8, 0x483ada7726a3c465}}};
  static constexpr bool kAIsMinus3 = false;           // but 0
  static constexpr int kForm = 0;                     // a number x stands as x 2^kForm mod p
};

// (x, y) -> (beta x, y) multiplies a point of secp256k1 by lambda; beta is a cube root of 1 (Gallant, Lambert, Vanstone
// 2001).
inline constexpr Words256 kBeta{{0xc1396c28719501ee, 0x9cf0497512f58995, 0x6e64479eac3434e9, 0x7ae96a2b657c0710}};

// GB/T 32918.5: p = 2^256 - 2^224 - 2^96 + 2^64 - 1.
struct Sm2 {
  static constexpr Words256 kPrime{{~0ull, 0xffffffff00000000, ~0ull, 0xfffffffeffffffff}};
  static constexpr Words256 kOrder{{0x53bbf40939d54123, 0x7203df6b21c6052b, ~0ull, 0xfffffffeffffffff}};
  static constexpr Words256 kB{{0xddbcbd414d940e93, 0xf39789f515ab8f92, 0x4d5a9e4bcf6509a7, 0x28e9fa9e9d9f5e34}};
  static constexpr Words256 kGenerator[2] = {{{0x715a4589334c74c7, 0x8fe30bbff2660be1, 0x5f9904466a39c994, 0x32c4ae2c1f198119}},
                                             {{0x02df32e52139f0a0, 0xd0a9877cc62a4740, 0x59bdcee36b692153, 0xbc3736a2f4f6779c}}};
  static constexpr bool kAIsMinus3 = true;
  static constexpr int kForm = 260;

  // p + 1 = 2^52 (2^52 - 2^44 + 2^12) - 2^104 + 2^208 (2^48 - 2^16): what is taken away from column 2 is more than what the
  // first part adds to it by less than 2^45.
  template <class W>
  [[gnu::always_inline]] static void clear_lowest(W* column) {
    const W q = low52(column[0]), second = W::all((1ull << 52) - (1ull << 44) + (1ull << 12)), fifth = W::all((1ull << 48) - (1ull << 16));
    column[1] = add_low(column[1] + right<52>(column[0]), q, second);
    column[2] = add_high(column[2], q, second) - (column[0] & W::all(kLimbMask));
    column[4] = add_low(column[4], q, fifth);
    column[5] = add_high(column[5], q, fifth);
  }
  // + t (2^256 mod p), t < 2^8.
  template <class W>
  [[gnu::always_inline]] static void add_top(W* column, const W& t) {
    column[0] = column[0] + t;
    column[1] = column[1] + left<12>(left<32>(t) - t);
    column[4] = column[4] + left<16>(t);
  }
};

// NIST P-256 (FIPS 186): p = 2^256 - 2^224 + 2^192 + 2^96 - 1.
struct P256 {
  static constexpr Words256 kPrime{{~0ull, 0x00000000ffffffff, 0, 0xffffffff00000001}};
  static constexpr Words256 kB{{0x3bce3c3e27d2604b, 0x651d06b0cc53b0f6, 0xb3ebbd55769886bc, 0x5ac635d8aa3a93e7}};
  static constexpr Words256 kOrder{{0xf3b9cac2fc632551, 0xbce6faada7179e84, 0xffffffffffffffff, 0xffffffff00000000}};
  static constexpr Words256 kGenerator[2] = {{{0xf4a13945d898c296, 0x77037d812deb33a0, 0xf8bce6e563a440f2, 0x6b17d1f2e12c4247}},
                                             {{0xcbb6406837bf51f5, 0x2bce33576b315ece, 0x8ee7eb4a7c0f9e16, 0x4fe342e2fe1a7f9b}}};
  static constexpr bool kAIsMinus3 = true;
  static constexpr int kForm = 260;

  // p + 1 = 2^52 2^44 + 2^156 2^36 + 2^208 (2^48 - 2^16).
  template <class W>
  [[gnu::always_inline]] static void clear_lowest(W* column) {
    const W q = low52(column[0]), second = W::all(1ull << 44), fourth = W::all(1ull << 36), fifth = W::all((1ull << 48) - (1ull << 16));
    column[1] = add_low(column[1] + right<52>(column[0]), q, second);
    column[2] = add_high(column[2], q, second);
    column[3] = add_low(column[3], q, fourth);
    column[4] = add_low(add_high(column[4], q, fourth), q, fifth);
    column[5] = add_high(column[5], q, fifth);
  }
  template <class W>
  [[gnu::always_inline]] static void add_top(W* column, const W& t) {
    column[0] = column[0] + t;
    column[1] = column[1] - left<44>(t);
    column[3] = column[3] - left<36>(t);
    column[4] = column[4] + left<16>(t);
  }
};

template <class W, class C>
struct Field {
  using Words = W;
  using Curve = C;
  static constexpr Limbs kPrime = limbs_of(C::kPrime);
  static constexpr Limbs kRest = limbs_of(difference({}, C::kPrime));       // 2^256 - p, which is 2^256 mod p
  static constexpr bool kIsMontgomery = C::kForm != 0;
};

}  // namespace hanse::lanes
