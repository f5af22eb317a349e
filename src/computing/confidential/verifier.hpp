// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies claims. It builds the statement of each proof itself, and takes only proof bytes from the payload. A claim
// is valid if its sizes are valid and it passes every check of its operation. All functions are deterministic and
// thread-safe. The order of the checks and their messages are part of consensus.
#pragma once

#include "computing/confidential/claim.hpp"

namespace hanse::confidential {

// The validity proofs cover two chunks each.
enum class Check : std::uint8_t { keys, zero, amount_low, amount_high, remainder_low, remainder_high, range };

// Fails with bad_encoding or too_large for a wrong size, with bad_key for a key, and with bad_signature for a proof.
Result<void> verify(const Claim& claim);

// Verifies that the buckets add up to `amount`, and that the prover has the secret of `key`.
Result<void> verify_disclosure(const Hash& domain, const Point& key, Reader reader, std::span<const Bucket> buckets,
                               std::uint64_t amount, BytesView context, BytesView proof);

// Checks that the key is a canonical encoding and not the identity, whose handles would reveal nothing to its owner.
bool is_valid_key(const Point& key);

// The rest are the steps of verify(). They require a claim with valid sizes.
std::span<const Check> checks_of(Operation operation);
bool passes(const Claim& claim, Check check);
std::optional<Check> first_failed_check(const Claim& claim);
std::unexpected<Error> failure_of(Check check);

// What the library verifies for one check, other than Check::keys.
struct Statement {
  int kind = 0;  // See bridge/hanse_confidential.h.
  Bytes data;    // Ends with the proof.
};
std::optional<Statement> statement_of(const Claim& claim, Check check);
bool is_proven(const Statement& statement);

}  // namespace hanse::confidential
