// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a RandomSource that repeats.
#pragma once

#include "base/prng.hpp"
#include "computing/privacy/random_source.hpp"

namespace hanse::privacy {

inline RandomSource seeded_source(std::uint64_t seed) {
  return [prng = Prng(seed)](std::size_t size) mutable {
    Bytes bytes(size);
    for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(prng.next());
    return bytes;
  };
}

}  // namespace hanse::privacy
