// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Eight 64-bit words of two AVX2 registers, multiplied as doubles.hpp says. Only for a source that is compiled for AVX2 and FMA
// as a whole, as words_wide.hpp says.
#pragma once

#include "crypto/simd/arithmetic/doubles.hpp"

namespace hanse::lanes {

struct FourDoubles {
  using Words = __m256i;
  using Doubles = __m256d;
  static constexpr int kRegisters = 2;                // hold eight numbers
  static Words all(std::uint64_t word) { return _mm256_set1_epi64x(static_cast<long long>(word)); }
  static Doubles all(double number) { return _mm256_set1_pd(number); }
  static Doubles doubles(Words bits) { return _mm256_castsi256_pd(bits); }
  static Words words(Doubles bits) { return _mm256_castpd_si256(bits); }
  static Doubles fused(Doubles a, Doubles b, Doubles c) { return _mm256_fmadd_pd(a, b, c); }
  static Words sum(Words a, Words b) { return _mm256_add_epi64(a, b); }             // modulo 2^64, where + must not overflow
};

struct FmaWords {
  using Mask = std::uint8_t;
  using Register = FourDoubles;
  __m256i first, last;                                // lanes 0 to 3, 4 to 7

  __m256i part(int register_index) const { return register_index == 0 ? first : last; }

  static FmaWords all(std::uint64_t word) {
    const __m256i four = _mm256_set1_epi64x(static_cast<long long>(word));
    return {four, four};
  }
  static FmaWords load(const std::uint64_t* words) { return {four_at(words), four_at(words + 4)}; }
  void store(std::uint64_t* words) const { put_four(first, words), put_four(last, words + 4); }

  static __m256i four_at(const std::uint64_t* words) { return _mm256_loadu_si256(reinterpret_cast<const __m256i*>(words)); }
  static void put_four(__m256i four, std::uint64_t* words) { _mm256_storeu_si256(reinterpret_cast<__m256i*>(words), four); }
};

inline FmaWords operator+(FmaWords a, FmaWords b) { return {_mm256_add_epi64(a.first, b.first), _mm256_add_epi64(a.last, b.last)}; }
inline FmaWords operator-(FmaWords a, FmaWords b) { return {_mm256_sub_epi64(a.first, b.first), _mm256_sub_epi64(a.last, b.last)}; }
inline FmaWords operator&(FmaWords a, FmaWords b) { return {_mm256_and_si256(a.first, b.first), _mm256_and_si256(a.last, b.last)}; }
inline FmaWords operator|(FmaWords a, FmaWords b) { return {_mm256_or_si256(a.first, b.first), _mm256_or_si256(a.last, b.last)}; }
template <unsigned kBits>
FmaWords left(FmaWords a) { return {_mm256_slli_epi64(a.first, kBits), _mm256_slli_epi64(a.last, kBits)}; }
template <unsigned kBits>
FmaWords right(FmaWords a) { return {_mm256_srli_epi64(a.first, kBits), _mm256_srli_epi64(a.last, kBits)}; }
// By a number of bits that the code knows only when it runs; 64 and more, also "negative" ones, leave zero.
inline FmaWords left_by(FmaWords a, std::uint64_t bits) {
  const __m256i by = FmaWords::all(bits).first;
  return {_mm256_sllv_epi64(a.first, by), _mm256_sllv_epi64(a.last, by)};
}
inline FmaWords right_by(FmaWords a, std::uint64_t bits) {
  const __m256i by = FmaWords::all(bits).first;
  return {_mm256_srlv_epi64(a.first, by), _mm256_srlv_epi64(a.last, by)};
}

inline FmaWords add_low(FmaWords sum, FmaWords a, FmaWords b) {
  return {add_low<FourDoubles>(sum.first, a.first, b.first), add_low<FourDoubles>(sum.last, a.last, b.last)};
}
inline FmaWords add_high(FmaWords sum, FmaWords a, FmaWords b) {
  return {add_high<FourDoubles>(sum.first, a.first, b.first), add_high<FourDoubles>(sum.last, a.last, b.last)};
}
inline FmaWords low52(FmaWords a) { return a & FmaWords::all((1ull << 52) - 1); }

inline FmaWords select(FmaWords::Mask mask, FmaWords set, FmaWords clear) {
  const FmaWords own_bit{_mm256_set_epi64x(8, 4, 2, 1), _mm256_set_epi64x(128, 64, 32, 16)}, bits = FmaWords::all(mask) & own_bit;
  return {_mm256_blendv_epi8(clear.first, set.first, _mm256_cmpeq_epi64(bits.first, own_bit.first)),
          _mm256_blendv_epi8(clear.last, set.last, _mm256_cmpeq_epi64(bits.last, own_bit.last))};
}
inline FmaWords::Mask is_zero(FmaWords a) {
  const auto zeros = [](__m256i four) { return _mm256_movemask_pd(_mm256_castsi256_pd(_mm256_cmpeq_epi64(four, _mm256_setzero_si256()))); };
  return static_cast<FmaWords::Mask>(zeros(a.first) | zeros(a.last) << 4);
}

// rows[lane] names eight words; word w of every row becomes words[w], lane by lane. And back, rows 8 words apart.
inline void transpose(__m256i& a, __m256i& b, __m256i& c, __m256i& d) {
  const __m256i ab = _mm256_unpacklo_epi64(a, b), ab_odd = _mm256_unpackhi_epi64(a, b);
  const __m256i cd = _mm256_unpacklo_epi64(c, d), cd_odd = _mm256_unpackhi_epi64(c, d);
  a = _mm256_permute2x128_si256(ab, cd, 0x20), b = _mm256_permute2x128_si256(ab_odd, cd_odd, 0x20);
  c = _mm256_permute2x128_si256(ab, cd, 0x31), d = _mm256_permute2x128_si256(ab_odd, cd_odd, 0x31);
}
[[gnu::always_inline]] inline void load_rows(const std::uint64_t* const (&rows)[8], FmaWords (&words)[8]) {
#pragma GCC unroll 2
  for (int w = 0; w < 8; w += 4) {
#pragma GCC unroll 4
    for (int i = 0; i < 4; ++i) words[w + i] = {FmaWords::four_at(rows[i] + w), FmaWords::four_at(rows[4 + i] + w)};
    transpose(words[w].first, words[w + 1].first, words[w + 2].first, words[w + 3].first);
    transpose(words[w].last, words[w + 1].last, words[w + 2].last, words[w + 3].last);
  }
}
inline void store_rows(const FmaWords (&words)[8], std::uint64_t* rows) {
#pragma GCC unroll 2
  for (int w = 0; w < 8; w += 4) {
    FmaWords four[4] = {words[w], words[w + 1], words[w + 2], words[w + 3]};
    transpose(four[0].first, four[1].first, four[2].first, four[3].first);
    transpose(four[0].last, four[1].last, four[2].last, four[3].last);
#pragma GCC unroll 4
    for (int i = 0; i < 4; ++i) FmaWords::put_four(four[i].first, rows + 8 * i + w), FmaWords::put_four(four[i].last, rows + 8 * (4 + i) + w);
  }
}

}  // namespace hanse::lanes
