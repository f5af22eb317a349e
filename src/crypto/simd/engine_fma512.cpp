// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiled for AVX-512 without IFMA, as engine_of.hpp says.
#include "crypto/simd/arithmetic/products_fma.hpp"
#include "crypto/simd/arithmetic/words_fma512.hpp"
#include "crypto/simd/engine_of.hpp"
#include "crypto/simd/hashes_wide.hpp"

namespace hanse::lanes {

constinit const Engine kWideFmaEngine =
    EngineOf<WideFmaWords, TowardsZero, WideKeccakWord<EightDoubles>, WideSm3Word<EightDoubles>>::make("AVX-512", 5, 1,
                                                                                                       3, 16);

}  // namespace hanse::lanes
