// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates the proofs that the built-in contract 0x5101 verifies (docs/reference/confidential-formats.md). Each function
// draws randomness from the operating system, is thread-safe, and returns the contract's last argument.
//
// They fail with bad_key for an invalid public key, with insufficient_funds if `amount` exceeds `balance`, with
// bad_request if the buckets do not have the stated value under `key`, and with the errors of check_sizes().
#pragma once

#include "client/prover/secret_key.hpp"

namespace hanse::confidential {

Result<Bytes> prove_key(const Hash& domain, const SecretKey& key, BytesView context);

// `balance` is the sum of `buckets`.
Result<Bytes> prove_transfer(const Hash& domain, const SecretKey& key, const Point& recipient, const Point& auditor,
                             std::span<const Bucket> buckets, std::uint64_t balance, std::uint64_t amount,
                             BytesView context);
Result<Bytes> prove_withdrawal(const Hash& domain, const SecretKey& key, const Point& auditor,
                               std::span<const Bucket> buckets, std::uint64_t balance, std::uint64_t amount,
                               BytesView context);

// `amount` is the sum of `buckets`.
Result<Bytes> prove_disclosure(const Hash& domain, const SecretKey& key, Reader reader, std::span<const Bucket> buckets,
                               std::uint64_t amount, BytesView context);

// A transfer of the whole sum of some buckets, and the disclosure that its remainder is zero.
struct Reencryption {
  Bytes payload, zero_proof;
};
// `key` reads the buckets as `reader`. The auditor proves them with their handles exchanged, as if it were the owner.
Result<Reencryption> prove_reencryption(const Hash& domain, const SecretKey& key, Reader reader, const Point& recipient,
                                        const Point& auditor, std::vector<Bucket> buckets, std::uint64_t balance,
                                        BytesView context);

}  // namespace hanse::confidential
