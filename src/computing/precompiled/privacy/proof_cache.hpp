// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets a process verify each confidential claim once, and lets the executor verify many claims in parallel.
//
// The cache maps the digest of a whole claim to its verdict, so it cannot change a result. It is shared by all groups
// and threads of the process, and forgets its oldest verdicts when it is full.
#pragma once

#include <set>

#include "computing/confidential/claim.hpp"

namespace hanse::precompiled {

// Returns the result of confidential::verify(), unless the calling thread has a ProofBatch that defers the claim.
Result<void> verify_once(const confidential::Claim& claim);

// Observes the calls of verify_once() that its thread makes during its lifetime. A thread has at most one batch.
//
// While it defers, a batch collects the claims that are not in the cache, and verify_once() reports them as valid. Its
// owner must discard all that followed from those calls, unless verify() returns true for every index.
class ProofBatch {
 public:
  ProofBatch();
  ~ProofBatch();
  ProofBatch(const ProofBatch&) = delete;
  ProofBatch& operator=(const ProofBatch&) = delete;

  void set_defers(bool defers) { defers_ = defers; }
  std::size_t size() const { return deferred_.size(); }
  // Verifies a deferred claim and caches its verdict. Any thread may call it.
  bool verify(std::size_t index) const;
  void clear();  // Forgets the deferred claims.
  // Returns the price of all observed claims, whether or not they were deferred.
  std::uint64_t gas() const { return gas_; }

 private:
  friend Result<void> verify_once(const confidential::Claim& claim);

  bool defers_ = false;
  std::vector<confidential::Claim> deferred_;
  std::set<Hash> digests_;  // of `deferred_`
  std::uint64_t gas_ = 0;
};

// For tests and benchmarks.
std::uint64_t verified_claim_count();
void clear_proof_cache();

}  // namespace hanse::precompiled
