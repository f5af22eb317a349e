// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/repeat_p256.hpp"

#include "crypto/simd/chunks.hpp"
#include "crypto/simd/repeat_signers.hpp"

namespace hanse::lanes {
namespace {

using P256Signers = RepeatSigners<PublicKey>;

struct Tabled {
  std::size_t index;
  P256Signers::SignerPtr known;
};

P256Signers& repeat_signers() {
  static P256Signers signers(Group::p256);
  return signers;
}

}  // namespace

std::vector<bool> have_x_together(std::span<const P256Sum> sums, const Engine& engine) {
  std::vector<std::optional<PublicKey>> keys;
  keys.reserve(sums.size());
  for (const P256Sum& one : sums) keys.emplace_back(one.key);
  auto known = repeat_signers().find_all(keys);
  std::vector<Tabled> tabled;
  for (std::size_t i = 0; i < sums.size(); ++i)
    if (known[i]) tabled.push_back({i, std::move(known[i])});
  std::vector<bool> good(sums.size());
  in_chunks(std::span<const Tabled>(tabled), 1, [&](std::span<const Tabled> chunk) {
    if (chunk.size() < kP256TogetherMin) return;
    VerifyEight eights[kEightsMax] = {};
    for (std::size_t i = 0; i < chunk.size(); ++i) {
      const P256Sum& one = sums[chunk[i].index];
      VerifyEight& eight = eights[i / kLanes];
      const std::size_t lane = i % kLanes;
      put(eight.x, lane, one.x);
      put(eight.factors.number[Factors::kOfG], lane, one.of_generator);
      put(eight.factors.number[Factors::kOfP], lane, one.of_key);
      eight.in_use = static_cast<std::uint8_t>(eight.in_use | 1u << lane);
    }
    engine.verify_again(Group::p256, eights, (chunk.size() + kLanes - 1) / kLanes, tables_of(chunk).data(),
                        generator_combs(Group::p256, engine));
    for (std::size_t i = 0; i < chunk.size(); ++i)
      good[chunk[i].index] = (eights[i / kLanes].good >> (i % kLanes) & 1) != 0;
  });
  return good;
}

void count_p256_together(std::span<const PublicKey> keys, const Engine& engine) {
  std::vector<P256Signers::Named> named;
  named.reserve(keys.size());
  for (const PublicKey& key : keys) named.emplace_back(key, key);
  repeat_signers().count(named, engine);
}

}  // namespace hanse::lanes
