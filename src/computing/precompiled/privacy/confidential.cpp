// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stateless verifier of confidential payments (docs/reference/confidential-formats.md). Every failure reverts.
#include "computing/confidential/arithmetic.hpp"
#include "computing/confidential/gas.hpp"
#include "computing/precompiled/contract.hpp"
#include "computing/precompiled/privacy/proof_cache.hpp"

namespace hanse::precompiled {
namespace {

using confidential::Bucket;
using confidential::Claim;
using confidential::Operation;

Hash callers_domain(const Call& call) {
  return confidential::domain_of(call.config.chain_id, call.config.group_id, call.config.web3_chain_id,
                                 call.callee.from);
}

Result<std::uint64_t> read_amount(Call& call) {
  const U256 amount = TRY(call.arguments.number());
  if (!amount.fits_u64()) return fail(Code::bad_encoding, "the amount does not fit in 64 bits");
  return amount.limbs[0];
}

Result<confidential::Reader> read_reader(Call& call) {
  const U256 reader = TRY(call.arguments.number());
  if (reader > U256(1)) return fail(Code::bad_encoding, "the reader must be 0 (owner) or 1 (auditor)");
  return reader.is_zero() ? confidential::Reader::owner : confidential::Reader::auditor;
}

Result<Bucket> read_bucket(Call& call) {
  const BytesView bytes = as_bytes(TRY(call.arguments.text()));
  if (bytes.empty()) return Bucket();
  if (bytes.size() != Bucket::kSize)
    return fail(Code::bad_encoding, "a bucket must be empty or have {} bytes", Bucket::kSize);
  return Bucket::of(bytes);
}

// The four verifying functions have their arguments in the same order.
Result<Claim> read_claim(Call& call, Operation operation) {
  using enum Operation;
  abi::Reader& arguments = call.arguments;
  Claim claim{.operation = operation, .domain = callers_domain(call)};
  claim.key = TRY(arguments.number()).to_be();
  if (operation == transfer) claim.recipient = TRY(arguments.number()).to_be();
  if (operation == transfer || operation == withdrawal) claim.auditor = TRY(arguments.number()).to_be();
  if (operation == disclosure) claim.reader = TRY(read_reader(call));
  if (operation != key) claim.buckets = to_bytes(TRY(arguments.text()));
  if (operation == withdrawal || operation == disclosure) claim.amount = TRY(read_amount(call));
  claim.context = to_bytes(TRY(arguments.text()));
  claim.payload = to_bytes(TRY(arguments.text()));
  return claim;
}

template <Operation operation>
Result<void> verify_claim(Call& call) {
  const Claim claim = TRY(read_claim(call, operation));
  TRY(call.charge(confidential::gas_of(claim)));
  TRY(verify_once(claim));
  const confidential::Payload payload = confidential::split_payload(claim);
  if (payload.remainder.empty()) return set_results(call, {U256(1)});
  if (payload.amount.empty()) return set_results(call, {as_text(payload.remainder)});
  const auto amount = confidential::EncryptedAmount::of(payload.amount);
  return set_results(call, {as_text(payload.remainder), as_text(confidential::credit_of(amount)),
                            as_text(confidential::refund_of(amount))});
}

Result<void> return_domain(Call& call) {
  TRY(call.charge(confidential::kDomainGas));
  return set_results(call, {U256::from_be(callers_domain(call))});
}

Result<void> return_bucket_sum(Call& call, const Bucket& first, const Bucket& second) {
  const Bucket both[] = {first, second};
  const auto sum = confidential::add_buckets(confidential::concatenate(both));
  if (!sum) return fail(Code::bad_encoding, "a bucket contains an invalid point");
  return set_results(call, {as_text(*sum)});
}

Result<void> add_two_buckets(Call& call) {
  TRY(call.charge(confidential::kAddGas));
  const Bucket bucket = TRY(read_bucket(call));
  const Bucket other = TRY(read_bucket(call));
  return return_bucket_sum(call, bucket, other);
}

Result<void> add_public_amount(Call& call) {
  TRY(call.charge(confidential::kAddAmountGas));
  const Bucket bucket = TRY(read_bucket(call));
  const std::uint64_t amount = TRY(read_amount(call));
  return return_bucket_sum(call, bucket, confidential::public_bucket(amount));
}

constexpr Function kConfidentialFunctions[] = {
    {"domain()", 0, return_domain},
    {"verifyKey(bytes32,bytes,bytes)", 0, verify_claim<Operation::key>},
    {"verifyTransfer(bytes32,bytes32,bytes32,bytes,bytes,bytes)", 0, verify_claim<Operation::transfer>},
    {"verifyWithdrawal(bytes32,bytes32,bytes,uint64,bytes,bytes)", 0, verify_claim<Operation::withdrawal>},
    {"verifyDisclosure(bytes32,uint8,bytes,uint64,bytes,bytes)", 0, verify_claim<Operation::disclosure>},
    {"add(bytes,bytes)", 0, add_two_buckets},
    {"addAmount(bytes,uint64)", 0, add_public_amount},
};

}  // namespace

Contract confidential() { return {built_in(0x5101), kConfidentialFunctions, Feature::confidential_payments}; }

}  // namespace hanse::precompiled
