// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiled for AVX2 and FMA, as engine_of.hpp says.
#include "crypto/simd/arithmetic/products_fma.hpp"
#include "crypto/simd/arithmetic/words_fma.hpp"
#include "crypto/simd/engine_of.hpp"

namespace hanse::lanes {
namespace {

struct KeccakWord {                                   // of four lanes: eight would need fifty registers
  __m256i value;
  static KeccakWord load(const std::uint64_t* words) { return {_mm256_load_si256(reinterpret_cast<const __m256i*>(words))}; }
  void store(std::uint64_t* words) const { _mm256_store_si256(reinterpret_cast<__m256i*>(words), value); }
  static KeccakWord all(std::uint64_t word) { return {_mm256_set1_epi64x(static_cast<long long>(word))}; }
  // Four words of each lane's row, from the byte `at` on.
  [[gnu::always_inline]] static void load_across(const std::uint8_t* const* rows, std::size_t at, KeccakWord* words) {
#pragma GCC unroll 4
    for (int lane = 0; lane < 4; ++lane)
      words[lane].value = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(rows[lane] + at));
    transpose(words[0].value, words[1].value, words[2].value, words[3].value);
  }
};
[[gnu::always_inline]] inline KeccakWord operator^(KeccakWord a, KeccakWord b) { return {_mm256_xor_si256(a.value, b.value)}; }
[[gnu::always_inline]] inline KeccakWord xor3(KeccakWord a, KeccakWord b, KeccakWord c) { return a ^ b ^ c; }
[[gnu::always_inline]] inline KeccakWord xor_and_not(KeccakWord a, KeccakWord b, KeccakWord c) { return a ^ KeccakWord{_mm256_andnot_si256(b.value, c.value)}; }
template <int kBits>
[[gnu::always_inline]] inline KeccakWord rotl(KeccakWord a) { return {_mm256_or_si256(_mm256_slli_epi64(a.value, kBits), _mm256_srli_epi64(a.value, 64 - kBits))}; }

struct Sm3Word {                                      // of eight lanes
  __m256i value;
  static Sm3Word load(const std::uint32_t* words) { return {_mm256_load_si256(reinterpret_cast<const __m256i*>(words))}; }
  void store(std::uint32_t* words) const { _mm256_store_si256(reinterpret_cast<__m256i*>(words), value); }
  static Sm3Word all(std::uint32_t word) { return {_mm256_set1_epi32(static_cast<int>(word))}; }
};
[[gnu::always_inline]] inline Sm3Word operator+(Sm3Word a, Sm3Word b) { return {_mm256_add_epi32(a.value, b.value)}; }
[[gnu::always_inline]] inline Sm3Word operator^(Sm3Word a, Sm3Word b) { return {_mm256_xor_si256(a.value, b.value)}; }
[[gnu::always_inline]] inline Sm3Word operator&(Sm3Word a, Sm3Word b) { return {_mm256_and_si256(a.value, b.value)}; }
[[gnu::always_inline]] inline Sm3Word xor3(Sm3Word a, Sm3Word b, Sm3Word c) { return a ^ b ^ c; }
[[gnu::always_inline]] inline Sm3Word majority(Sm3Word a, Sm3Word b, Sm3Word c) { return (a & b) ^ ((a ^ b) & c); }
[[gnu::always_inline]] inline Sm3Word choose(Sm3Word a, Sm3Word b, Sm3Word c) { return ((b ^ c) & a) ^ c; }
template <int kBits>
[[gnu::always_inline]] inline Sm3Word rotl(Sm3Word a) { return {_mm256_or_si256(_mm256_slli_epi32(a.value, kBits), _mm256_srli_epi32(a.value, 32 - kBits))}; }

}  // namespace

constinit const Engine kFmaEngine =
    EngineOf<FmaWords, TowardsZero, KeccakWord, Sm3Word>::make("AVX2 with FMA", 5, 2, 5, 12);

}  // namespace hanse::lanes
