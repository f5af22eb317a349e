// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A claim is the complete input of one verification. The prover and the verifier both derive the zero proof's statement
// from it, and that statement depends on every field that the operation uses.
#pragma once

#include <optional>

#include "base/result.hpp"
#include "computing/confidential/formats.hpp"

namespace hanse::confidential {

enum class Operation : std::uint8_t { key, transfer, withdrawal, disclosure };

struct Claim {
  Operation operation = Operation::key;
  Hash domain;
  Point key;                      // The prover's.
  Point recipient;                // Only of a transfer.
  Point auditor;                  // Only of a transfer or a withdrawal.
  Reader reader = Reader::owner;  // Only of a disclosure.
  Bytes buckets;                  // Concatenated. A key proof has none.
  std::uint64_t amount = 0;       // Only of a withdrawal or a disclosure.
  Bytes context;
  Bytes payload;  // Ends with the zero proof, which is all that a key proof or a disclosure has.
};

// Checks the sizes of the buckets, the context and the payload. The other functions of this file require valid sizes.
Result<void> check_sizes(const Claim& claim);

// Views of a claim's payload. A part that the operation lacks is empty.
struct Payload {
  BytesView amount, remainder, amount_proofs, remainder_proofs, range_proof, zero_proof;
};
Payload split_payload(const Claim& claim);

// Returns a hash of all that the verification of the claim depends on.
Hash digest_of(const Claim& claim);

// Returns the commitment and the handle that must encrypt zero, or nothing if a point is not canonical. It does not
// read the zero proof.
std::optional<FixedBytes<64>> zero_ciphertext(const Claim& claim);

}  // namespace hanse::confidential
