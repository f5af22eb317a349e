// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Eight words for CPUs with AVX-512 IFMA, whose multiplier takes 52 bits.
#pragma once

#include "crypto/simd/arithmetic/words_wide.hpp"

namespace hanse::lanes {

struct Ifma {};
using IfmaWords = WideWords<Ifma>;

// sum + the low (high) 52 bits of the 104-bit product of two words below 2^52.
inline IfmaWords add_low(IfmaWords sum, IfmaWords a, IfmaWords b) { return {_mm512_madd52lo_epu64(sum.value, a.value, b.value)}; }
inline IfmaWords add_high(IfmaWords sum, IfmaWords a, IfmaWords b) { return {_mm512_madd52hi_epu64(sum.value, a.value, b.value)}; }
// The low 52 bits as a factor of the two above, which look at no others.
inline IfmaWords low52(IfmaWords a) { return a; }

}  // namespace hanse::lanes
