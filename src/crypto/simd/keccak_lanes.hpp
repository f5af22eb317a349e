// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keccak-f[1600] (FIPS 202 §3) on vectors of words, one sponge a lane.
#pragma once

#include "crypto/keccak_rounds.hpp"
#include "crypto/simd/eights.hpp"

namespace hanse::lanes {

template <class Word>
[[gnu::always_inline]] inline void chi(Word* row, Word b0, Word b1, Word b2, Word b3, Word b4) {
  row[0] = xor_and_not(b0, b1, b2);                   // b0 ^ (~b1 & b2)
  row[1] = xor_and_not(b1, b2, b3);
  row[2] = xor_and_not(b2, b3, b4);
  row[3] = xor_and_not(b3, b4, b0);
  row[4] = xor_and_not(b4, b0, b1);
}

// A round of §3.3 from `a` to `e`, in the same shape as the one of keccak.cpp: rho and pi in the arguments of chi.
template <class Word>
[[gnu::always_inline]] inline void round(const Word* a, Word* e, std::uint64_t constant) {
  Word c[5], d[5];
#pragma GCC unroll 5
  for (int x = 0; x < 5; ++x) c[x] = xor3(xor3(a[x], a[x + 5], a[x + 10]), a[x + 15], a[x + 20]);
#pragma GCC unroll 5
  for (int x = 0; x < 5; ++x) d[x] = c[(x + 4) % 5] ^ rotl<1>(c[(x + 1) % 5]);
  const auto t = [&](int i) __attribute__((always_inline)) { return a[i] ^ d[i % 5]; };   // theta
  chi(e, t(0), rotl<44>(t(6)), rotl<43>(t(12)), rotl<21>(t(18)), rotl<14>(t(24)));
  e[0] = e[0] ^ Word::all(constant);
  chi(e + 5, rotl<28>(t(3)), rotl<20>(t(9)), rotl<3>(t(10)), rotl<45>(t(16)), rotl<61>(t(22)));
  chi(e + 10, rotl<1>(t(1)), rotl<6>(t(7)), rotl<25>(t(13)), rotl<8>(t(19)), rotl<18>(t(20)));
  chi(e + 15, rotl<27>(t(4)), rotl<36>(t(5)), rotl<10>(t(11)), rotl<15>(t(17)), rotl<56>(t(23)));
  chi(e + 20, rotl<62>(t(2)), rotl<55>(t(8)), rotl<39>(t(14)), rotl<41>(t(15)), rotl<2>(t(21)));
}

// Of as many lanes as a Word has, from `lane` on.
template <class Word>
void absorb_lanes(KeccakEight& states, std::size_t lane) {
  Word a[25], e[25];
  constexpr std::size_t kCount = sizeof(Word) / 8, kLast = KeccakEight::kRate / 8 - 1;
  alignas(Word) std::uint64_t last[kCount];
#pragma GCC unroll 8
  for (std::size_t i = 0; i < kCount; ++i) __builtin_memcpy(&last[i], states.blocks[lane + i] + 8 * kLast, 8);
#pragma GCC unroll 4
  for (std::size_t i = 0; i < kLast; i += kCount) Word::load_across(states.blocks + lane, 8 * i, e + i);
  e[kLast] = Word::load(last);
#pragma GCC unroll 25
  for (std::size_t i = 0; i < 25; ++i)
    a[i] = i <= kLast ? Word::load(states.words[i] + lane) ^ e[i] : Word::load(states.words[i] + lane);
  for (int i = 0; i < 24; i += 2) {
    round(a, e, kKeccakRoundConstants[i]);
    round(e, a, kKeccakRoundConstants[i + 1]);
  }
#pragma GCC unroll 25
  for (int i = 0; i < 25; ++i) a[i].store(states.words[i] + lane);
}

}  // namespace hanse::lanes
