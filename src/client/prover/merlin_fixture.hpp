// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: Merlin transcripts (STROBE-128 on Keccak-f[1600]), as solana-zk-sdk starts them. Little-endian only.
#pragma once

#include <bit>

#include "computing/confidential/arithmetic.hpp"
#include "crypto/keccak_rounds.hpp"

namespace hanse::confidential {

class Transcript {
 public:
  explicit Transcript(std::string_view label) {
    std::ranges::copy(Bytes{1, kRate + 2, 1, 0, 1, 96}, state_.begin());
    std::ranges::copy(as_bytes("STROBEv1.0.2"), state_.begin() + 6);
    permute();
    begin(kMeta | kData);
    absorb(as_bytes("Merlin v1.0"));
    add("dom-sep", as_bytes("solana-zk-elgamal-proof-program-v1"));
    add("dom-sep", as_bytes(label));
  }

  void add(std::string_view label, BytesView message) {
    announce(label, message.size());
    begin(kData);
    absorb(message);
  }

  Scalar challenge(std::string_view label) {
    FixedBytes<64> wide;
    announce(label, wide.bytes.size());
    begin(kInbound | kData | kCipher);
    if (position_ != 0) run_round();
    for (std::uint8_t& byte : wide.bytes) byte = std::exchange(state_[position_++], 0);
    return privacy::ristretto::reduce(wide);
  }

 private:
  static constexpr std::uint8_t kRate = 166, kInbound = 1, kData = 2, kCipher = 4, kMeta = 16;

  void announce(std::string_view label, std::size_t size) {
    begin(kMeta | kData);
    absorb(as_bytes(label));
    absorb(std::bit_cast<std::array<std::uint8_t, 4>>(static_cast<std::uint32_t>(size)));
  }
  void begin(std::uint8_t flags) {
    const std::uint8_t previous = std::exchange(operation_start_, static_cast<std::uint8_t>(position_ + 1));
    absorb(Bytes{previous, flags});
  }
  void absorb(BytesView bytes) {
    for (const std::uint8_t byte : bytes) {
      state_[position_++] ^= byte;
      if (position_ == kRate) run_round();
    }
  }
  void run_round() {
    state_[position_] ^= operation_start_;
    state_[position_ + 1] ^= 0x04;
    state_[kRate + 1] ^= 0x80;
    permute();
    position_ = operation_start_ = 0;
  }
  void permute() {
    auto lanes = std::bit_cast<std::array<std::uint64_t, 25>>(state_);
    for (const std::uint64_t constant : kKeccakRoundConstants) {
      std::uint64_t columns[5] = {};
      for (int i = 0; i < 25; ++i) columns[i % 5] ^= lanes[i];
      for (int i = 0; i < 25; ++i) lanes[i] ^= columns[(i + 4) % 5] ^ std::rotl(columns[(i + 1) % 5], 1);
      auto moved = lanes;
      for (int step = 0, x = 1, y = 0; step < 24; ++step) {
        const int next_y = (2 * x + 3 * y) % 5;
        moved[y + 5 * next_y] = std::rotl(lanes[x + 5 * y], (step + 1) * (step + 2) / 2 % 64);
        x = std::exchange(y, next_y);
      }
      for (int i = 0; i < 25; ++i)
        lanes[i] = moved[i] ^ (~moved[i / 5 * 5 + (i + 1) % 5] & moved[i / 5 * 5 + (i + 2) % 5]);
      lanes[0] ^= constant;
    }
    state_ = std::bit_cast<decltype(state_)>(lanes);
  }

  std::array<std::uint8_t, 200> state_{};
  std::uint8_t position_ = 0, operation_start_ = 0;
};

}  // namespace hanse::confidential
