// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A hash for tables with untrusted keys. The secret seed keeps an attacker from choosing keys that collide.
#pragma once

#include <cstdint>

#include "base/bytes.hpp"

namespace hanse {

// Random words, generated once per process.
struct HashSeed {
  std::uint64_t words[6];
};
const HashSeed& process_hash_seed();

// Multiplies to 128 bits and folds the halves together.
inline std::uint64_t folded_product(std::uint64_t a, std::uint64_t b) {
  const unsigned __int128 product = static_cast<unsigned __int128>(a) * b;
  return static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64);
}

inline std::uint64_t seeded_hash(BytesView key, const HashSeed& seed = process_hash_seed()) {
  std::uint64_t hash = seed.words[5] ^ key.size();
  std::uint64_t word = 0;
  const auto mix = [&] { hash = folded_product(hash ^ seed.words[0], word ^ seed.words[1]); };
  if (key.size() < sizeof word) {
    for (const std::uint8_t byte : key) word = word << 8 | byte;
    mix();
    return hash;
  }
  for (std::size_t at = 0; at < key.size(); at += sizeof word) {  // the last word may overlap the one before it
    std::memcpy(&word, key.data() + std::min(at, key.size() - sizeof word), sizeof word);
    mix();
  }
  return hash;
}

}  // namespace hanse
