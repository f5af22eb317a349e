// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests and benchmarks: honest claims of three parties, and the calls that submit them.
#pragma once

#include "client/prover/prover.hpp"
#include "computing/confidential/verifier.hpp"
#include "computing/precompiled/contract.hpp"

namespace hanse::confidential {

constexpr Address kVerifierAddress = built_in(0x5101);
constexpr Address kTokenAddress{{0x11, 0x22}};

struct Parties {
  SecretKey sender = SecretKey::from_seed(Bytes(32, 1));
  SecretKey recipient = SecretKey::from_seed(Bytes(32, 2));
  SecretKey auditor = SecretKey::from_seed(Bytes(32, 3));
  Hash domain = domain_of("chain0", "group0", 20200, kTokenAddress);
  Bytes context = to_bytes("context");

  // Returns a claim of the sender that lacks its payload.
  Claim draft(Operation operation, std::span<const Bucket> buckets, std::uint64_t amount = 0) const {
    return {.operation = operation,
            .domain = domain,
            .key = sender.public_key(),
            .recipient = recipient.public_key(),
            .auditor = auditor.public_key(),
            .buckets = concatenate(buckets),
            .amount = amount,
            .context = context};
  }
  Claim key() const {
    Claim claim = draft(Operation::key, {});
    claim.payload = prove_key(domain, sender, context).value();
    return claim;
  }
  Claim transfer(const std::vector<Bucket>& buckets, std::uint64_t balance, std::uint64_t amount) const {
    Claim claim = draft(Operation::transfer, buckets);
    claim.payload =
        prove_transfer(domain, sender, claim.recipient, claim.auditor, buckets, balance, amount, context).value();
    return claim;
  }
  Claim withdrawal(const std::vector<Bucket>& buckets, std::uint64_t balance, std::uint64_t amount) const {
    Claim claim = draft(Operation::withdrawal, buckets, amount);
    claim.payload = prove_withdrawal(domain, sender, claim.auditor, buckets, balance, amount, context).value();
    return claim;
  }
  Claim disclosure(const std::vector<Bucket>& buckets, std::uint64_t amount, Reader reader = Reader::owner) const {
    const SecretKey& prover = reader == Reader::owner ? sender : auditor;
    Claim claim = draft(Operation::disclosure, buckets, amount);
    claim.key = prover.public_key();
    claim.reader = reader;
    claim.payload = prove_disclosure(domain, prover, reader, buckets, amount, context).value();
    return claim;
  }
  // Returns one claim of each operation, over two different buckets.
  std::vector<Claim> one_of_each() const {
    const std::vector<Bucket> buckets = {public_bucket(70'000), public_bucket(30'000)};
    return {key(), transfer(buckets, 100'000, 65'537), withdrawal(buckets, 100'000, 1), disclosure(buckets, 100'000)};
  }
};

inline Bucket remainder_in(const Claim& claim) { return Bucket::of(split_payload(claim).remainder); }
inline EncryptedAmount amount_in(const Claim& claim) { return EncryptedAmount::of(split_payload(claim).amount); }

inline Bytes call_input(Suite suite, std::string_view signature, std::initializer_list<abi::Value> arguments) {
  Bytes input = precompiled::selector(suite, signature);
  append(input, abi::encode(arguments));
  return input;
}

inline Bytes call_input(Suite suite, const Claim& claim) {
  const U256 key = U256::from_be(claim.key), auditor = U256::from_be(claim.auditor), amount = claim.amount;
  const auto buckets = as_text(claim.buckets), context = as_text(claim.context), payload = as_text(claim.payload);
  if (claim.operation == Operation::key)
    return call_input(suite, "verifyKey(bytes32,bytes,bytes)", {key, context, payload});
  if (claim.operation == Operation::transfer)
    return call_input(suite, "verifyTransfer(bytes32,bytes32,bytes32,bytes,bytes,bytes)",
                      {key, U256::from_be(claim.recipient), auditor, buckets, context, payload});
  if (claim.operation == Operation::withdrawal)
    return call_input(suite, "verifyWithdrawal(bytes32,bytes32,bytes,uint64,bytes,bytes)",
                      {key, auditor, buckets, amount, context, payload});
  return call_input(suite, "verifyDisclosure(bytes32,uint8,bytes,uint64,bytes,bytes)",
                    {key, U256(std::to_underlying(claim.reader)), buckets, amount, context, payload});
}

}  // namespace hanse::confidential
