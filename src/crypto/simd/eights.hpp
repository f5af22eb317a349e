// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What passes between the code for any CPU and the eight lanes (engine.hpp): plain words, because the two sides are compiled
// for different CPUs.
#pragma once

#include <cstddef>
#include <cstdint>

namespace hanse::lanes {

enum class Group { secp256k1, sm2, p256 };            // of points, by the curve's name

inline constexpr std::size_t kLanes = 8;
inline constexpr std::size_t kEightsMax = 8;          // of one call: they share two inversions

// Numbers lane by lane, the lowest word first, and a bit a lane in all masks.
using EightNumbers = std::uint64_t[4][kLanes];

// Of the sum k P + m G. On secp256k1 a walk without a table of P's takes k[0] + k[1] lambda, with halves below 2^128 that may be
// negative.
struct Factors {
  enum { kOfP, kOfPLambda, kOfG, kOfGLambda, kCount };
  alignas(64) EightNumbers number[kCount];
  std::uint8_t negative[kCount];
};

// Eight signatures of secp256k1 whose key is such a sum, where P has this x.
struct RecoverEight {
  alignas(64) EightNumbers x;                         // below p
  Factors factors;
  EightNumbers y;                                     // out: of P
  std::uint64_t key[kLanes][8];                       // out: x then y, lowest word first
  std::uint8_t y_is_odd;                              // of P
  std::uint8_t in_use;
  std::uint8_t good;                                  // out: lanes whose key is right; the others show nothing
};

// Eight signatures that hold if such a sum has this x, where P is the key.
struct VerifyEight {
  alignas(64) EightNumbers key_x, key_y, x;           // below p
  Factors factors;
  EightNumbers y;  // out: of the sum, on secp256k1 or if the call's first eight has `wants_y`
  bool wants_y;
  std::uint8_t y_is_odd;                              // of the sum, on secp256k1 alone
  std::uint8_t in_use;
  std::uint8_t good;                                  // out: lanes whose signature holds; the others show nothing
};

// Multiples of the generator G: row k - 1 is k G, x then y, lowest word first, in the form of the field.
inline constexpr unsigned kGeneratorWindow = 13;  // bits
inline constexpr std::size_t kGeneratorRows = 1u << (kGeneratorWindow - 1);
struct GeneratorTable {
  alignas(64) std::uint64_t rows[kGeneratorRows][8];
};

// Multiples of eight Ps.
inline constexpr unsigned kWindow = 5;
inline constexpr std::size_t kRows = 1u << (kWindow - 1);
struct EightTable {
  alignas(64) std::uint64_t rows[kRows][kLanes][8];
};

// Signed combs of a key that signs again and again, or of the generator. Comb c serves word c of a factor, and its
// tooth t is 2^(64 c + 8 t) times the key. Row i is the last tooth, plus those whose bit is set in i, minus the others.
inline constexpr std::size_t kCombs = 4, kTeeth = 8, kToothBits = 8, kCombRows = 1u << (kTeeth - 1);
struct SignerTable {
  alignas(64) std::uint64_t rows[kCombs][kCombRows][8];
};

// Multiples of one point that is added up often, so that no doubling is left: in lane l of step s, row k - 1 is
// k 2^(kWindow (s kLanes + l)) times the point.
inline constexpr std::size_t kKnownSteps = 7;         // of kLanes digits each: 256 bits and the sign have 52
struct KnownPoint {
  alignas(64) std::uint64_t rows[kKnownSteps][kRows][kLanes][8];
};

// One signature that holds if the sum of two known points, each times a number, has this x. The lanes share the sum.
struct KnownSum {
  struct Part {
    const KnownPoint* point;
    std::uint8_t size[kKnownSteps][kLanes];           // digits of the number (Booth)
    std::uint8_t negative[kKnownSteps];               // lanes
  } part[2];
  std::uint64_t x[4];                                 // below p
  std::uint64_t y[4], zzz[4];                         // out, of secp256k1 alone: the sum's y is their quotient
  bool good;                                          // out: it has that x; otherwise this shows nothing
};

// An affine point: x then y, lowest word first, in the form of the field. A coordinate may exceed p.
struct PointRow {
  alignas(64) std::uint64_t words[8];
};

// Requests sums[i] = points[first[i]] + points[second[i]] for all i < kLanes * eight_count. The points must be on the
// curve, and must not overlap the sums.
struct PairAdditions {
  static constexpr std::size_t kEightsMax = 128;
  const PointRow* points;
  const std::uint32_t *first, *second;
  std::size_t eight_count;
  PointRow* sums;
  std::uint8_t* infinite;  // Output for each eight: the lanes whose sum is the point at infinity.
};

// A sponge of eight messages: 25 words of eight lanes.
struct KeccakEight {
  static constexpr std::size_t kRate = 136;
  alignas(64) std::uint64_t words[25][kLanes];
  const std::uint8_t* blocks[kLanes];  // the kRate bytes that each takes in next
};

// SM3 of sixteen messages: the states, and the block that each takes in next.
struct Sm3Sixteen {
  alignas(64) std::uint32_t state[8][2 * kLanes], block[16][2 * kLanes];
};

}  // namespace hanse::lanes
