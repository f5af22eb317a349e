// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signature hints: by-products of checking a signature, with which other nodes can verify many signatures as one batch
// (docs/internals/simd-crypto.md). A hint is never trusted. It changes the cost of a check and never its result.
#pragma once

#include "crypto/suite.hpp"

namespace hanse {

// Fewer hinted signatures than this are faster to check singly on every CPU.
inline constexpr std::size_t kHintedBatchMin = 12;

struct SignatureHint {
  Hash y;                        // Of the signature's point R, big-endian. The signature determines x.
  std::optional<PublicKey> key;  // The signer's. An SM2 signature already contains it.

  bool operator==(const SignatureHint&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.y), field(2, self.key); }
};

enum class HintOutcome : std::uint8_t {
  unused,    // The signature was checked without the hint.
  accepted,  // The signature was verified in a batch.
  wrong,     // No correct node produces this hint. A batch fails only if it contains such a hint.
};

// The hints that go into and come out of the check of one signature.
struct HintSlot {
  const SignatureHint* offered = nullptr;
  bool is_wanted = false;                     // Requests `found`.
  HintOutcome outcome = HintOutcome::unused;  // Output: the verdict on `offered`.
  std::optional<SignatureHint> found;         // Output. May be absent even for a valid signature.
};

// Returns the same as recover_all without hints. `hints` is empty or has one slot per signature. A CPU without a SIMD
// engine neither uses nor finds hints. Thread-safe.
std::vector<Result<PublicKey>> recover_all(Suite suite, std::span<const SignedDigest> signatures,
                                           std::span<HintSlot> hints);

}  // namespace hanse
