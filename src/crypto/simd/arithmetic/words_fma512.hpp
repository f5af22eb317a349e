// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Eight words for CPUs with AVX-512 and without its IFMA.
#pragma once

#include "crypto/simd/arithmetic/doubles.hpp"
#include "crypto/simd/arithmetic/words_wide.hpp"

namespace hanse::lanes {

struct EightDoubles {
  using Words = __m512i;
  using Doubles = __m512d;
  static constexpr int kRegisters = 1;                // hold eight numbers
  static Words all(std::uint64_t word) { return _mm512_set1_epi64(static_cast<long long>(word)); }
  static Doubles all(double number) { return _mm512_set1_pd(number); }
  static Doubles doubles(Words bits) { return _mm512_castsi512_pd(bits); }
  static Words words(Doubles bits) { return _mm512_castpd_si512(bits); }
  static Doubles fused(Doubles a, Doubles b, Doubles c) { return _mm512_fmadd_pd(a, b, c); }
  static Words sum(Words a, Words b) { return _mm512_add_epi64(a, b); }
};
using WideFmaWords = WideWords<EightDoubles>;

inline WideFmaWords add_low(WideFmaWords sum, WideFmaWords a, WideFmaWords b) { return {add_low<EightDoubles>(sum.value, a.value, b.value)}; }
inline WideFmaWords add_high(WideFmaWords sum, WideFmaWords a, WideFmaWords b) { return {add_high<EightDoubles>(sum.value, a.value, b.value)}; }
inline WideFmaWords low52(WideFmaWords a) { return a & WideFmaWords::all((1ull << 52) - 1); }

}  // namespace hanse::lanes
