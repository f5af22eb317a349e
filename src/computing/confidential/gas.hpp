// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The prices of the built-in contract, at about 50 gas per microsecond like those of computing/privacy. They follow
// from sizes alone and are part of consensus. client/prover/verifier_bench.cpp compares them with the run times.
#pragma once

#include "computing/confidential/claim.hpp"

namespace hanse::confidential {

constexpr std::uint64_t kDomainGas = 100, kAddGas = 20'000, kAddAmountGas = 35'000;

// Accepts a claim with any sizes.
inline std::uint64_t gas_of(const Claim& claim) {
  constexpr std::uint64_t kOperationGas[] = {30'000, 650'000, 360'000, 40'000};  // in the order of Operation
  constexpr std::uint64_t kBucketGas = 7'000;
  const std::uint64_t bucket_count = std::min(claim.buckets.size() / Bucket::kSize, kBucketCountMax);
  return kOperationGas[std::to_underlying(claim.operation)] + bucket_count * kBucketGas;
}

}  // namespace hanse::confidential
