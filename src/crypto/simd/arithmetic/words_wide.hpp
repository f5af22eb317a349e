// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Eight 64-bit words of one AVX-512 register. M says what multiplies them: words_ifma.hpp, words_fma512.hpp. Only for a source
// that is compiled for those instructions as a whole (cmake/room.cmake): what stands here must never be linked into code that
// runs without asking the CPU.
#pragma once

#include <immintrin.h>

#include <cstdint>

namespace hanse::lanes {

template <class M>
struct WideWords {
  using Mask = __mmask8;
  using Register = M;
  __m512i value;

  __m512i part(int) const { return value; }           // of as many registers as M has

  static WideWords all(std::uint64_t word) { return {_mm512_set1_epi64(static_cast<long long>(word))}; }
  static WideWords load(const std::uint64_t* words) { return {_mm512_loadu_si512(words)}; }
  void store(std::uint64_t* words) const { _mm512_storeu_si512(words, value); }

  friend WideWords operator+(WideWords a, WideWords b) { return {_mm512_add_epi64(a.value, b.value)}; }
  friend WideWords operator-(WideWords a, WideWords b) { return {_mm512_sub_epi64(a.value, b.value)}; }
  friend WideWords operator&(WideWords a, WideWords b) { return {_mm512_and_si512(a.value, b.value)}; }
  friend WideWords operator|(WideWords a, WideWords b) { return {_mm512_or_si512(a.value, b.value)}; }
  // By a number of bits that the code knows only when it runs; 64 and more, also "negative" ones, leave zero.
  friend WideWords left_by(WideWords a, std::uint64_t bits) { return {_mm512_sllv_epi64(a.value, all(bits).value)}; }
  friend WideWords right_by(WideWords a, std::uint64_t bits) { return {_mm512_srlv_epi64(a.value, all(bits).value)}; }

  friend WideWords select(Mask mask, WideWords set, WideWords clear) { return {_mm512_mask_blend_epi64(mask, clear.value, set.value)}; }
  friend Mask is_zero(WideWords a) { return _mm512_testn_epi64_mask(a.value, a.value); }
};
template <unsigned kBits, class M>
inline WideWords<M> left(WideWords<M> a) { return {_mm512_slli_epi64(a.value, kBits)}; }
template <unsigned kBits, class M>
inline WideWords<M> right(WideWords<M> a) { return {_mm512_srli_epi64(a.value, kBits)}; }

// rows[lane] names eight words; word w of every row becomes words[w], lane by lane. And back, rows 8 words apart.
template <class M>
[[gnu::always_inline]] inline void transpose(const __m512i (&in)[8], __m512i (&out)[8]) {
  __m512i pairs[8], fours[8];
#pragma GCC unroll 4
  for (int i = 0; i < 4; ++i) {
    pairs[2 * i] = _mm512_unpacklo_epi64(in[2 * i], in[2 * i + 1]);
    pairs[2 * i + 1] = _mm512_unpackhi_epi64(in[2 * i], in[2 * i + 1]);
  }
#pragma GCC unroll 2
  for (int i = 0; i < 2; ++i)
#pragma GCC unroll 2
    for (int k = 0; k < 2; ++k) {
      fours[4 * i + k] = _mm512_shuffle_i64x2(pairs[4 * i + k], pairs[4 * i + 2 + k], 0x88);
      fours[4 * i + 2 + k] = _mm512_shuffle_i64x2(pairs[4 * i + k], pairs[4 * i + 2 + k], 0xdd);
    }
#pragma GCC unroll 4
  for (int k = 0; k < 4; ++k) {
    out[k] = _mm512_shuffle_i64x2(fours[k], fours[4 + k], 0x88);
    out[4 + k] = _mm512_shuffle_i64x2(fours[k], fours[4 + k], 0xdd);
  }
}
template <class M>
inline void load_rows(const std::uint64_t* const (&rows)[8], WideWords<M> (&words)[8]) {
  __m512i in[8], out[8];
  for (int lane = 0; lane < 8; ++lane) in[lane] = _mm512_loadu_si512(rows[lane]);
  transpose<M>(in, out);
  for (int w = 0; w < 8; ++w) words[w].value = out[w];
}
template <class M>
inline void store_rows(const WideWords<M> (&words)[8], std::uint64_t* rows) {
  __m512i in[8], out[8];
  for (int w = 0; w < 8; ++w) in[w] = words[w].value;
  transpose<M>(in, out);
  for (int lane = 0; lane < 8; ++lane) _mm512_storeu_si512(rows + 8 * lane, out[lane]);
}

}  // namespace hanse::lanes
