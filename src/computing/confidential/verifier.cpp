// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/confidential/verifier.hpp"

#include "bridge/hanse_confidential.h"
#include "computing/confidential/arithmetic.hpp"

namespace hanse::confidential {
namespace {

constexpr std::size_t kRangeSlotCount = 8;

// The zero proof comes first, because it is the cheapest proof and depends on the whole claim.
constexpr Check kZeroChecks[] = {Check::keys, Check::zero};
constexpr Check kWithdrawalChecks[] = {Check::keys, Check::zero, Check::remainder_low, Check::remainder_high,
                                       Check::range};
constexpr Check kTransferChecks[] = {Check::keys,          Check::zero,           Check::amount_low, Check::amount_high,
                                     Check::remainder_low, Check::remainder_high, Check::range};

std::vector<Point> keys_of(const Claim& claim) {
  if (claim.operation == Operation::transfer) return {claim.key, claim.recipient, claim.auditor};
  if (claim.operation == Operation::withdrawal) return {claim.key, claim.auditor};
  return {claim.key};
}

std::optional<Statement> zero_statement(const Claim& claim, BytesView proof) {
  const auto ciphertext = zero_ciphertext(claim);
  if (!ciphertext) return std::nullopt;
  Bytes data = to_bytes(claim.key);
  append(data, *ciphertext);
  append(data, proof);
  return Statement{BRIDGE_ZK_ZERO, std::move(data)};
}

Statement validity_statement(const std::vector<Point>& keys, BytesView ciphertext, BytesView proofs, bool is_high) {
  Statement statement{keys.size() == 3 ? BRIDGE_ZK_VALIDITY_3 : BRIDGE_ZK_VALIDITY_2, {}};
  for (const Point& key : keys) append(statement.data, key);
  for (const BytesView whole : {ciphertext, proofs})
    append(statement.data, is_high ? whole.last(whole.size() / 2) : whole.first(whole.size() / 2));
  return statement;
}

Statement range_statement(const Payload& payload) {
  Statement statement{payload.amount.empty() ? BRIDGE_ZK_RANGE_64 : BRIDGE_ZK_RANGE_128, {}};
  Bytes bit_lengths;
  for (const BytesView ciphertext : {payload.amount, payload.remainder}) {
    if (ciphertext.empty()) continue;
    for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
      append(statement.data, point_at(ciphertext, chunk, 0));
      bit_lengths.push_back(kChunkBits);
    }
  }
  statement.data.resize(kRangeSlotCount * Point::kSize);
  bit_lengths.resize(kRangeSlotCount);
  append(statement.data, bit_lengths);
  append(statement.data, payload.range_proof);
  return statement;
}

}  // namespace

Result<void> verify(const Claim& claim) {
  TRY(check_sizes(claim));
  if (const auto failed = first_failed_check(claim)) return failure_of(*failed);
  return {};
}

Result<void> verify_disclosure(const Hash& domain, const Point& key, Reader reader, std::span<const Bucket> buckets,
                               std::uint64_t amount, BytesView context, BytesView proof) {
  return verify({.operation = Operation::disclosure,
                 .domain = domain,
                 .key = key,
                 .reader = reader,
                 .buckets = concatenate(buckets),
                 .amount = amount,
                 .context = to_bytes(context),
                 .payload = to_bytes(proof)});
}

bool is_valid_key(const Point& key) { return !key.is_zero() && add_points({&key, 1}).has_value(); }

std::span<const Check> checks_of(Operation operation) {
  if (operation == Operation::transfer) return kTransferChecks;
  if (operation == Operation::withdrawal) return kWithdrawalChecks;
  return kZeroChecks;
}

bool passes(const Claim& claim, Check check) {
  if (check == Check::keys) return std::ranges::all_of(keys_of(claim), is_valid_key);
  const auto statement = statement_of(claim, check);
  return statement && is_proven(*statement);
}

std::optional<Check> first_failed_check(const Claim& claim) {
  for (const Check check : checks_of(claim.operation))
    if (!passes(claim, check)) return check;
  return std::nullopt;
}

std::unexpected<Error> failure_of(Check check) {
  switch (check) {
    case Check::keys:
      return fail(Code::bad_key, "an encryption key is the identity or is not a valid point");
    case Check::zero:
      return fail(Code::bad_signature, "the proof does not match the keys, the buckets, the amount or the context");
    case Check::amount_low:
    case Check::amount_high:
      return fail(Code::bad_signature, "the amount's validity proof is invalid");
    case Check::remainder_low:
    case Check::remainder_high:
      return fail(Code::bad_signature, "the remainder's validity proof is invalid");
    case Check::range:
      break;
  }
  return fail(Code::bad_signature, "the range proof is invalid");
}

std::optional<Statement> statement_of(const Claim& claim, Check check) {
  const Payload payload = split_payload(claim);
  switch (check) {
    case Check::zero:
      return zero_statement(claim, payload.zero_proof);
    case Check::amount_low:
    case Check::amount_high:
      return validity_statement(keys_of(claim), payload.amount, payload.amount_proofs, check == Check::amount_high);
    case Check::remainder_low:
    case Check::remainder_high:
      return validity_statement({claim.key, claim.auditor}, payload.remainder, payload.remainder_proofs,
                                check == Check::remainder_high);
    case Check::range:
      return range_statement(payload);
    case Check::keys:
      break;
  }
  return std::nullopt;
}

bool is_proven(const Statement& statement) {
  return bridge_zk_verify(statement.kind, statement.data.data(), statement.data.size()) == 1;
}

}  // namespace hanse::confidential
