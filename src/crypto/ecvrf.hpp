// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ECVRF (RFC 9381 §5, with try-and-increment): a key has exactly one random value for each input. Only the holder of
// the secret can compute it, and anybody can check the proof. Inputs must be public, because hashing to the curve takes
// a time that depends on them.
#pragma once

#include "crypto/suite.hpp"

namespace hanse::ecvrf {

// The number is the suite_string. p256 is the RFC's ECVRF-P256-SHA256-TAI; secp256k1 differs from it in the curve, and
// sm2 in the curve and in hashing with SM3.
enum class Curve : std::uint8_t { p256 = 0x01, sm2 = 0xfd, secp256k1 = 0xfe };

constexpr Curve curve_of(Suite suite) { return suite == Suite::sm ? Curve::sm2 : Curve::secp256k1; }

constexpr std::size_t kProofSize = 81;  // Gamma(33) ‖ c(16) ‖ s(32)

// Returns the proof for `input`. `secret` must be a valid key of the curve.
Bytes prove(Curve curve, const SecretKey& secret, BytesView input);

// Returns the random value, or nothing if the proof is invalid for this key and input.
std::optional<Hash> verify(Curve curve, const PublicKey& key, BytesView input, BytesView proof);

}  // namespace hanse::ecvrf
