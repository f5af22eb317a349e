// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the lanes run on: one arithmetic, compiled for three sets of instructions.
#pragma once

#include <span>
#include <string_view>

#include "crypto/simd/eights.hpp"

namespace hanse::lanes {

struct Engine {
  std::string_view name;
  std::size_t recovered_min, verified_min, hashes_min;   // so many signers, SM2 signatures or hashes are quicker than one by one
  std::size_t hinted_min;  // From this many hinted signatures on, a batch is faster than the lanes.
  // Each fills what is marked as out, of 1 to kEightsMax eights. Takes up to 350 KiB of stack.
  void (*recover)(RecoverEight* eights, std::size_t count, const GeneratorTable& secp256k1);
  void (*verify_sm2)(VerifyEight* eights, std::size_t count, const GeneratorTable& sm2);
  void (*verify_p256)(VerifyEight* eights, std::size_t count, const GeneratorTable& p256);
  // Signatures whose keys have tables, one for each lane, and how those of up to eight keys are made, which must be
  // points of the curve.
  void (*verify_again)(Group group, VerifyEight* eights, std::size_t count, const SignerTable* const* tables,
                       const SignerTable& generator);
  void (*make_signer_tables)(Group group, const VerifyEight& keys, SignerTable* const (&tables)[kLanes]);
  void (*make_generator_table)(Group group, GeneratorTable& generator);
  // `point`: x then y, on the curve.
  void (*make_known)(Group group, const std::uint64_t (&point)[8], KnownPoint& known);
  void (*add_known)(Group group, KnownSum& sum);
  void (*add_pairs)(Group group, const PairAdditions& job);  // Supports secp256k1 and SM2.
  // Each lane takes its block in, and is permuted by Keccak-f[1600] (FIPS 202 §3, §4).
  void (*absorb)(KeccakEight& states);
  // Each lane takes its block in (GB/T 32905 §5.3).
  void (*compress)(Sm3Sixteen& sixteen);
};

extern const Engine kIfmaEngine, kWideFmaEngine, kFmaEngine;   // each in its engine_*.cpp, for engines() alone

// Those that this CPU can run, the quickest first; old CPUs have none.
std::span<const Engine> engines();

}  // namespace hanse::lanes
