// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiled for AVX-512 IFMA, as engine_of.hpp says.
#include "crypto/simd/arithmetic/words_ifma.hpp"
#include "crypto/simd/engine_of.hpp"
#include "crypto/simd/hashes_wide.hpp"

namespace hanse::lanes {

struct AnyRounding {};

constinit const Engine kIfmaEngine =
    EngineOf<IfmaWords, AnyRounding, WideKeccakWord<Ifma>, WideSm3Word<Ifma>>::make("AVX-512 IFMA", 2, 1, 3, 32);

}  // namespace hanse::lanes
