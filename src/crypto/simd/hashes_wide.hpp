// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What keccak_lanes.hpp and sm3_lanes.hpp want of an AVX-512 register: rotations and functions of three words are one
// instruction. The last argument of ternarylogic is the table of the function. M is the engine's, as in words_wide.hpp.
#pragma once

#include <immintrin.h>

#include <cstdint>

#include "crypto/simd/arithmetic/words_wide.hpp"

namespace hanse::lanes {

template <class M>
struct WideKeccakWord {                               // of eight lanes
  __m512i value;
  static WideKeccakWord load(const std::uint64_t* words) { return {_mm512_load_si512(words)}; }
  void store(std::uint64_t* words) const { _mm512_store_si512(words, value); }
  static WideKeccakWord all(std::uint64_t word) { return {_mm512_set1_epi64(static_cast<long long>(word))}; }
  // Eight words of each lane's row, from the byte `at` on.
  [[gnu::always_inline]] static void load_across(const std::uint8_t* const* rows, std::size_t at,
                                                 WideKeccakWord* words) {
    __m512i in[8], out[8];
#pragma GCC unroll 8
    for (int lane = 0; lane < 8; ++lane) in[lane] = _mm512_loadu_si512(rows[lane] + at);
    transpose<M>(in, out);
#pragma GCC unroll 8
    for (int w = 0; w < 8; ++w) words[w].value = out[w];
  }

  using W = WideKeccakWord;
  [[gnu::always_inline]] friend W operator^(W a, W b) { return {_mm512_xor_si512(a.value, b.value)}; }
  [[gnu::always_inline]] friend W xor3(W a, W b, W c) { return {_mm512_ternarylogic_epi64(a.value, b.value, c.value, 0x96)}; }
  [[gnu::always_inline]] friend W xor_and_not(W a, W b, W c) { return {_mm512_ternarylogic_epi64(a.value, b.value, c.value, 0xd2)}; }
};
template <int kBits, class M>
[[gnu::always_inline]] inline WideKeccakWord<M> rotl(WideKeccakWord<M> a) { return {_mm512_rol_epi64(a.value, kBits)}; }

template <class M>
struct WideSm3Word {                                  // of sixteen lanes
  __m512i value;
  static WideSm3Word load(const std::uint32_t* words) { return {_mm512_load_si512(words)}; }
  void store(std::uint32_t* words) const { _mm512_store_si512(words, value); }
  static WideSm3Word all(std::uint32_t word) { return {_mm512_set1_epi32(static_cast<int>(word))}; }

  using W = WideSm3Word;
  [[gnu::always_inline]] friend W operator+(W a, W b) { return {_mm512_add_epi32(a.value, b.value)}; }
  [[gnu::always_inline]] friend W operator^(W a, W b) { return {_mm512_xor_si512(a.value, b.value)}; }
  [[gnu::always_inline]] friend W xor3(W a, W b, W c) { return {_mm512_ternarylogic_epi32(a.value, b.value, c.value, 0x96)}; }
  [[gnu::always_inline]] friend W majority(W a, W b, W c) { return {_mm512_ternarylogic_epi32(a.value, b.value, c.value, 0xe8)}; }
  [[gnu::always_inline]] friend W choose(W a, W b, W c) { return {_mm512_ternarylogic_epi32(a.value, b.value, c.value, 0xca)}; }
};
template <int kBits, class M>
[[gnu::always_inline]] inline WideSm3Word<M> rotl(WideSm3Word<M> a) { return {_mm512_rol_epi32(a.value, kBits)}; }

}  // namespace hanse::lanes
