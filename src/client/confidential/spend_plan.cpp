// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/spend_plan.hpp"

#include <algorithm>

namespace hanse::wallet {

std::uint64_t sum_of(std::span<const StoredBucket> buckets) {
  std::uint64_t sum = 0;
  for (const StoredBucket& bucket : buckets) sum += bucket.amount;
  return sum;
}

std::vector<confidential::Bucket> ciphertexts_of(std::span<const StoredBucket> buckets) {
  std::vector<confidential::Bucket> ciphertexts;
  ciphertexts.reserve(buckets.size());
  for (const StoredBucket& bucket : buckets) ciphertexts.push_back(bucket.data);
  return ciphertexts;
}

SpendPlan plan_spend(std::span<const StoredBucket> buckets, std::uint64_t amount) {
  if (buckets.empty() || sum_of(buckets) < amount) return {Step::insufficient_funds};
  std::vector<StoredBucket> closed;
  for (const StoredBucket& bucket : buckets)
    if (!bucket.is_open) closed.push_back(bucket);
  if (closed.empty() || sum_of(closed) < amount) return {Step::seal};
  std::ranges::sort(closed, std::greater(), &StoredBucket::amount);
  closed.resize(std::min(closed.size(), confidential::kBucketCountMax));
  std::ranges::sort(closed, {}, &StoredBucket::id);  // An order by amount would reveal which bucket is larger.
  return {sum_of(closed) < amount ? Step::merge : Step::spend, closed};
}

Bytes encode_context(const ProofContext& context, std::span<const StoredBucket> buckets) {
  Bytes bytes{static_cast<std::uint8_t>(context.operation)};
  append(bytes, context.account);
  append(bytes, context.counterparty);
  append_be(bytes, context.counter);
  append_be(bytes, context.epoch);
  append(bytes, context.settler);
  append_be(bytes, context.deadline_s);
  append_be(bytes, static_cast<std::uint16_t>(context.reference.size()));
  append(bytes, as_bytes(context.reference));
  for (const StoredBucket& bucket : buckets) append_be(bytes, bucket.id);
  return bytes;
}

}  // namespace hanse::wallet
