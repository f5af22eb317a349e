// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What tests of the lanes share.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>

#include "base/hex.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"
#include "crypto/simd/engine.hpp"

namespace hanse::lanes {

// Signatures to draw of a kind. HANSE_SIGNATURES sets it for the long form.
inline std::size_t drawn_count() {
  const char* text = std::getenv("HANSE_SIGNATURES");
  return text ? std::strtoull(text, nullptr, 10) : 3'000;
}

inline U256 number(std::string_view hex) { return U256::from_be(*from_hex(hex)); }
inline U256 order() {
  U256 n;
  std::ranges::copy(Secp256k1::kOrder.word, n.limbs);
  return n;
}
inline const U256 kLambda = number("5363ad4cc05c30e0a5261c028812645a122e22ea20816678df02967c1b23bd72");

inline std::string name_of(const testing::TestParamInfo<Engine>& info) {
  std::string name(info.param.name);
  std::erase_if(name, [](char c) { return c == ' ' || c == '-'; });
  return name;
}

}  // namespace hanse::lanes
