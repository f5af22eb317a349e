// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signers of many secp256k1 signatures at once. Eight lanes do what they can; every signature that they do not answer with a
// key is asked of the library, so that verdict, key and text are the library's.
#pragma once

#include <span>
#include <vector>

#include "base/uint256.hpp"
#include "crypto/signature_hints.hpp"
#include "crypto/simd/engine.hpp"

namespace hanse::lanes {

struct RecoveredSigners {
  std::vector<Result<PublicKey>> keys;
  std::size_t by_lanes = 0;                           // how many of them the lanes found
  std::vector<std::optional<U256>> point_y;           // The y of each valid signature's point R, if it was computed.
};

// The key of each signature. From any thread.
RecoveredSigners recover_signers(std::span<const SignedDigest> signatures, const Engine& engine,
                                 std::span<HintSlot> hints = {});

}  // namespace hanse::lanes
