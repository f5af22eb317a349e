// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signers of many SM2 signatures at once, which carry their keys: the other suite's recover_signers.hpp.
#pragma once

#include <optional>

#include "base/uint256.hpp"
#include "crypto/simd/recover_signers.hpp"

namespace hanse::lanes {

// A signature (r, s) of e holds if s G + (r + s) key has x = r - e modulo n (GB/T 32918.2 §7).
struct Sm2Equation {
  U256 r, s;

  static std::optional<Sm2Equation> of(BytesView r_and_s);    // 64 bytes; none: out of range, or r + s = 0
  U256 times_key() const;
  U256 x(const Hash& e) const;
};

// The key of each signature that holds; what the lanes do not find right is the library's. From any thread.
RecoveredSigners verify_signers(std::span<const SignedDigest> signatures, const Engine& engine,
                                std::span<HintSlot> hints = {});

}  // namespace hanse::lanes
