// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/batch/hinted_batch.hpp"

#include <algorithm>

namespace hanse::lanes {
namespace {

// A batch is faster than the tables of frequent signers only if it is large and its keys repeat.
constexpr std::size_t kLargeFactor = 8;  // times the smallest batch
constexpr std::size_t kSignaturesPerKeyMin = 6;

}  // namespace

CurvePoint point_of_key(const PublicKey& key) {
  return {U256::from_be(BytesView(key).first(32)), U256::from_be(BytesView(key).last(32))};
}

PublicKey key_of_point(const CurvePoint& point) {
  PublicKey key;
  std::ranges::copy(point.x.to_be().bytes, key.bytes.begin());
  std::ranges::copy(point.y.to_be().bytes, key.bytes.begin() + 32);
  return key;
}

HintedBatch::HintedBatch(Group group, std::span<const SignedDigest> signatures, std::span<HintSlot> hints,
                         const Engine& engine)
    : group_(group), hints_(hints), engine_(engine) {
  std::vector<std::size_t> keys;  // Hashed, because their number only selects the faster method.
  for (std::size_t i = 0; i < hints.size(); ++i) {
    const BytesView wire = signatures[i].signature;
    if (!offered(i) || wire.size() < PublicKey::kSize) continue;
    keys.push_back(std::hash<PublicKey>()(offered(i)->key.value_or(PublicKey::of(wire.last(PublicKey::kSize)))));
  }
  claims_.reserve(keys.size());
  indices_.reserve(keys.size());
  if (keys.size() < kLargeFactor * size_min()) return;
  std::ranges::sort(keys);
  const std::size_t distinct = keys.size() - std::ranges::unique(keys).size();
  beats_tables_ = keys.size() >= kSignaturesPerKeyMin * distinct;
}

bool HintedBatch::needs_y(std::size_t index) const {
  return !hints_.empty() && (hints_[index].is_wanted || (has_failed_ && offered(index)));
}

void HintedBatch::add(std::size_t index, const Claim& claim) {
  claims_.push_back(claim);
  indices_.push_back(index);
}

void HintedBatch::verify(RecoveredSigners& out) {
  has_failed_ = !claims_.empty() && !verify_claims(group_, claims_, engine_);
  if (has_failed_) return;
  for (std::size_t i = 0; i < claims_.size(); ++i) {
    out.keys[indices_[i]] = key_of_point(claims_[i].key);
    out.point_y[indices_[i]] = claims_[i].point.y;
    hints_[indices_[i]].outcome = HintOutcome::accepted;
  }
  out.by_lanes += claims_.size();
}

void HintedBatch::finish(const RecoveredSigners& out) {
  for (std::size_t i = 0; i < hints_.size(); ++i) {
    if (!hints_[i].is_wanted || !out.point_y[i]) continue;
    hints_[i].found = SignatureHint{out.point_y[i]->to_be()};
    if (group_ == Group::secp256k1) hints_[i].found->key = *out.keys[i];
  }
  if (!has_failed_) return;
  for (std::size_t i = 0; i < claims_.size(); ++i)
    if (!is_true(claims_[i], indices_[i], out)) reject(indices_[i]);
}

bool HintedBatch::is_true(const Claim& claim, std::size_t index, const RecoveredSigners& out) const {
  if (!out.keys[index] || point_of_key(*out.keys[index]) != claim.key) return false;
  if (out.point_y[index]) return *out.point_y[index] == claim.point.y;
  return verify_claims(group_, {&claim, 1}, engine_);  // The libraries do not return the point.
}

}  // namespace hanse::lanes
