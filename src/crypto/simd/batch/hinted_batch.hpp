// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The hinted signatures of one call of recover_signers or verify_signers. The caller adds their claims and calls
// verify(), checks singly every signature that still has no key, and then calls finish().
#pragma once

#include "crypto/simd/batch/claims.hpp"
#include "crypto/simd/recover_signers.hpp"

namespace hanse::lanes {

class HintedBatch {
 public:
  // `hints` is empty, or has one slot per signature.
  HintedBatch(Group group, std::span<const SignedDigest> signatures, std::span<HintSlot> hints, const Engine& engine);

  std::size_t size_min() const { return engine_.hinted_min; }
  const SignatureHint* offered(std::size_t index) const { return hints_.empty() ? nullptr : hints_[index].offered; }
  // Returns whether the signature should neither use its signer's table nor count towards one.
  bool skips_table(std::size_t index) const { return beats_tables_ && offered(index); }
  // Returns whether finish() needs the y of the signature's point.
  bool needs_y(std::size_t index) const;

  void add(std::size_t index, const Claim& claim);
  void reject(std::size_t index) { hints_[index].outcome = HintOutcome::wrong; }
  // If all claims are true, stores their keys in `out`.
  void verify(RecoveredSigners& out);
  // Fills in the wanted hints, and marks the hints that made the batch fail.
  void finish(const RecoveredSigners& out);

 private:
  bool is_true(const Claim& claim, std::size_t index, const RecoveredSigners& out) const;

  const Group group_;
  const std::span<HintSlot> hints_;
  const Engine& engine_;
  bool beats_tables_ = false;
  bool has_failed_ = false;
  std::vector<Claim> claims_;
  std::vector<std::size_t> indices_;  // The signature of each claim.
};

CurvePoint point_of_key(const PublicKey& key);
PublicKey key_of_point(const CurvePoint& point);

}  // namespace hanse::lanes
