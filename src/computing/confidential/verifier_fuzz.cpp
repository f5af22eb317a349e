// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "computing/confidential/arithmetic.hpp"
#include "computing/confidential/verifier.hpp"

namespace hanse::confidential {
namespace {

// The input has one byte each for the operation, the reader, the bucket count and the context's size. Then come the
// amount, the domain, three keys, the buckets, the context and the payload.
FUZZ_TARGET(confidential_claim, .fixed = 4u << 20) {
  constexpr std::size_t kHeadSize = 4 + 8 + 4 * 32;
  if (input.size() < kHeadSize) return;
  BytesView rest = input.subspan(4);
  const auto take = [&](std::size_t size) {
    const BytesView taken = rest.first(std::min(size, rest.size()));
    rest = rest.subspan(taken.size());
    return taken;
  };
  Claim claim{.operation = static_cast<Operation>(input[0] % 4),
              .reader = static_cast<Reader>(input[1] % 2),
              .amount = read_be<std::uint64_t>(take(8).data())};
  for (Point* field : {&claim.domain, &claim.key, &claim.recipient, &claim.auditor}) *field = Point::of(take(32));
  claim.buckets = to_bytes(take(input[2] * Bucket::kSize));
  claim.context = to_bytes(take(input[3]));
  claim.payload = to_bytes(rest);
  if (!check_sizes(claim)) return;

  // Every check runs, because a mutation hardly ever passes the zero proof.
  bool is_valid = true;
  for (const Check check : checks_of(claim.operation)) is_valid &= passes(claim, check);
  CHECK(verify(claim).has_value() == is_valid);
  if (!is_valid) return;

  // A contract stores these buckets, so they must be canonical.
  const Payload payload = split_payload(claim);
  if (!payload.remainder.empty()) CHECK(add_buckets(payload.remainder) == Bucket::of(payload.remainder));
  if (!payload.amount.empty()) CHECK(add_buckets(credit_of(EncryptedAmount::of(payload.amount))).has_value());
  const Hash digest = digest_of(claim);
  claim.context.push_back(0);
  CHECK(digest_of(claim) != digest && !verify(claim));
}

}  // namespace
}  // namespace hanse::confidential
