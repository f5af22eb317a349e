// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/confidential/claim.hpp"

#include <numeric>

#include "computing/confidential/arithmetic.hpp"
#include "crypto/suite.hpp"

namespace hanse::confidential {
namespace {

constexpr std::string_view kVersionLabel = "hanse-confidential-v1";

struct Layout {
  std::string_view label;
  std::array<std::size_t, 6> part_sizes;  // in the order of Payload

  constexpr std::size_t size() const { return std::accumulate(part_sizes.begin(), part_sizes.end(), std::size_t{0}); }
};
constexpr Layout kLayouts[] = {
    {"key", {0, 0, 0, 0, 0, kZeroProofSize}},
    {"transfer", {EncryptedAmount::kSize, Bucket::kSize, 384, 320, 736, kZeroProofSize}},
    {"withdrawal", {0, Bucket::kSize, 0, 320, 672, kZeroProofSize}},
    {"disclosure", {0, 0, 0, 0, 0, kZeroProofSize}},
};
constexpr const Layout& layout_of(Operation operation) { return kLayouts[std::to_underlying(operation)]; }
static_assert(layout_of(Operation::transfer).size() == kTransferSize);
static_assert(layout_of(Operation::withdrawal).size() == kWithdrawalSize);

bool has_buckets(const Claim& claim) { return claim.operation != Operation::key; }
bool has_public_amount(const Claim& claim) {
  return claim.operation == Operation::withdrawal || claim.operation == Operation::disclosure;
}

// Encodes all of the claim except its zero proof.
Bytes bound_fields(const Claim& claim) {
  const bool spends = claim.operation == Operation::transfer || claim.operation == Operation::withdrawal;
  Bytes fields;
  append_field(fields, as_bytes(kVersionLabel));
  append_field(fields, claim.domain);
  append_field(fields, as_bytes(layout_of(claim.operation).label));
  append_field(fields, claim.key);
  if (claim.operation == Operation::transfer) append_field(fields, claim.recipient);
  if (spends) append_field(fields, claim.auditor);
  if (claim.operation == Operation::disclosure) append_field(fields, Bytes{std::to_underlying(claim.reader)});
  if (has_buckets(claim)) append_field(fields, claim.buckets);
  if (has_public_amount(claim)) append_field(fields, claim.amount);
  append_field(fields, claim.context);
  if (spends) append_field(fields, BytesView(claim.payload).first(claim.payload.size() - kZeroProofSize));
  return fields;
}

// A sum of ciphertexts for one reader.
struct CiphertextSum {
  std::vector<Term> commitments, handles;

  void add(const Scalar& sign, BytesView ciphertext, Reader reader) {
    for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
      const Scalar weight = sign * scalar_of(std::uint64_t{1} << (kChunkBits * chunk));
      commitments.push_back({weight, point_at(ciphertext, chunk, 0)});
      handles.push_back({weight, point_at(ciphertext, chunk, handle_position(reader))});
    }
  }
};

}  // namespace

Result<void> check_sizes(const Claim& claim) {
  const std::size_t count = claim.buckets.size() / Bucket::kSize;
  if (has_buckets(claim) && (claim.buckets.size() % Bucket::kSize != 0 || count == 0 || count > kBucketCountMax))
    return fail(Code::bad_encoding, "expected 1 to {} buckets of {} bytes each", kBucketCountMax, Bucket::kSize);
  if (claim.context.size() > kContextSizeMax)
    return fail(Code::too_large, "the context is longer than {} bytes", kContextSizeMax);
  if (const std::size_t size = layout_of(claim.operation).size(); claim.payload.size() != size)
    return fail(Code::bad_encoding, "the proof or payload must have {} bytes", size);
  return {};
}

Payload split_payload(const Claim& claim) {
  std::array<BytesView, 6> parts;
  BytesView rest = claim.payload;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    parts[i] = rest.first(layout_of(claim.operation).part_sizes[i]);
    rest = rest.subspan(parts[i].size());
  }
  return {parts[0], parts[1], parts[2], parts[3], parts[4], parts[5]};
}

Hash digest_of(const Claim& claim) {
  Bytes fields = bound_fields(claim);
  append_field(fields, split_payload(claim).zero_proof);
  return sha256(fields);
}

std::optional<FixedBytes<64>> zero_ciphertext(const Claim& claim) {
  // (t * H, t * P) encrypts zero, so it leaves the value unchanged. It binds the library's transcript to this claim.
  const Scalar t = sha512_scalar(bound_fields(claim));
  CiphertextSum sum{{{t, blinding_base()}}, {{t, claim.key}}};
  const Scalar plus = scalar_of(1), minus = negated(plus);
  if (has_buckets(claim)) {
    const auto total = add_buckets(claim.buckets);
    if (!total) return std::nullopt;
    sum.add(plus, *total, claim.operation == Operation::disclosure ? claim.reader : Reader::owner);
  }
  if (has_public_amount(claim)) sum.commitments.push_back({negated(scalar_of(claim.amount)), value_base()});
  const Payload payload = split_payload(claim);
  if (!payload.amount.empty()) sum.add(minus, refund_of(EncryptedAmount::of(payload.amount)), Reader::owner);
  if (!payload.remainder.empty()) sum.add(minus, payload.remainder, Reader::owner);

  const auto commitment = combine(sum.commitments), handle = combine(sum.handles);
  if (!commitment || !handle) return std::nullopt;
  Bytes ciphertext = to_bytes(*commitment);
  append(ciphertext, *handle);
  return FixedBytes<64>::of(ciphertext);
}

}  // namespace hanse::confidential
