// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/hash_each.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "crypto/sm3.hpp"

namespace hanse::lanes {
namespace {

struct KeccakMessages {
  static constexpr std::size_t kCount = kLanes, kRate = KeccakEight::kRate;
  KeccakEight states{};
  std::uint8_t padded[kLanes][kRate] = {};  // the last block of each

  KeccakMessages() { std::ranges::fill(states.blocks, &padded[0][0]); }  // a lane without a message takes in anything
  static std::size_t blocks_of(BytesView message) { return message.size() / kRate + 1; }   // the last one holds the padding
  void put(std::size_t lane, BytesView message, std::size_t block) {
    const BytesView rest = message.subspan(block * kRate);
    states.blocks[lane] = rest.size() >= kRate ? rest.data() : padded[lane];
    if (rest.size() >= kRate) return;
    std::copy(rest.begin(), rest.end(), padded[lane]);
    padded[lane][rest.size()] = 1;  // Keccak's first padding, not SHA-3's
    padded[lane][kRate - 1] |= 0x80;
  }
  void step(const Engine& engine) { engine.absorb(states); }
  void take(std::size_t lane, Hash& digest) const {
    for (std::size_t i = 0; i < Hash::kSize / 8; ++i) std::memcpy(digest.bytes.data() + 8 * i, &states.words[i][lane], 8);
  }
};

struct Sm3Messages {
  static constexpr std::size_t kCount = 2 * kLanes, kBlock = 64;
  Sm3Sixteen sixteen;

  Sm3Messages() {
    for (std::size_t i = 0; i < 8; ++i) std::ranges::fill(sixteen.state[i], Sm3::kStart[i]);
    std::memset(sixteen.block, 0, sizeof sixteen.block);
  }
  static std::size_t blocks_of(BytesView message) { return (message.size() + 8) / kBlock + 1; }   // the last one ends with the length
  void put(std::size_t lane, BytesView message, std::size_t block) {
    const BytesView rest = message.subspan(std::min(block * kBlock, message.size()));
    const std::uint8_t* from = rest.data();
    std::uint8_t padded[kBlock] = {};
    if (rest.size() < kBlock) {
      if (!rest.empty()) std::memcpy(padded, rest.data(), rest.size());
      if (message.size() / kBlock == block) padded[rest.size()] = 0x80;
      if (block + 1 == blocks_of(message))
        for (std::size_t i = 0; i < 8; ++i) padded[kBlock - 1 - i] = static_cast<std::uint8_t>(std::uint64_t{message.size()} * 8 >> 8 * i);
      from = padded;
    }
    for (std::size_t i = 0; i < 16; ++i) {
      std::uint32_t word;
      std::memcpy(&word, from + 4 * i, 4);
      sixteen.block[i][lane] = __builtin_bswap32(word);
    }
  }
  void step(const Engine& engine) { engine.compress(sixteen); }
  void take(std::size_t lane, Hash& digest) const {
    for (std::size_t i = 0; i < 8; ++i) {
      const std::uint32_t word = __builtin_bswap32(sixteen.state[i][lane]);
      std::memcpy(digest.bytes.data() + 4 * i, &word, 4);
    }
  }
};

template <class Lanes>
void hash_together(std::span<const BytesView> messages, std::span<Hash> digests, const Engine& engine) {
  Lanes lanes;
  std::size_t blocks = 0;
  for (const BytesView message : messages) blocks = std::max(blocks, Lanes::blocks_of(message));
  for (std::size_t block = 0; block < blocks; ++block) {
    for (std::size_t lane = 0; lane < messages.size(); ++lane)
      if (block < Lanes::blocks_of(messages[lane])) lanes.put(lane, messages[lane], block);
    lanes.step(engine);
    for (std::size_t lane = 0; lane < messages.size(); ++lane)
      if (block + 1 == Lanes::blocks_of(messages[lane])) lanes.take(lane, digests[lane]);
  }
}

template <class Lanes>
void hash_all(std::span<const BytesView> messages, std::span<Hash> digests, const Engine& engine) {
  CHECK(messages.size() == digests.size());
  for (std::size_t first = 0; first < messages.size(); first += Lanes::kCount) {
    const std::size_t count = std::min(Lanes::kCount, messages.size() - first);
    hash_together<Lanes>(messages.subspan(first, count), digests.subspan(first, count), engine);
  }
}

}  // namespace

void keccak256_each(std::span<const BytesView> messages, std::span<Hash> digests, const Engine& engine) {
  hash_all<KeccakMessages>(messages, digests, engine);
}
void sm3_each(std::span<const BytesView> messages, std::span<Hash> digests, const Engine& engine) {
  hash_all<Sm3Messages>(messages, digests, engine);
}

}  // namespace hanse::lanes
