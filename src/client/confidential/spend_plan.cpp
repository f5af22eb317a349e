// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/spend_plan.hpp"

#include <algorithm>
#include <map>

namespace hanse::wallet {

void decrypt_with_any(std::span<const confidential::SecretKey> keys, confidential::Reader reader,
                      StoredBucket& bucket) {
  for (std::size_t i = 0; i < keys.size() && !bucket.key_index; ++i) {
    const auto amount = confidential::decrypt(keys[i], reader, bucket.data, bucket.credits);
    if (!amount) continue;
    bucket.amount = *amount;
    bucket.key_index = i;
  }
}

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

std::size_t count_unreadable(std::span<const StoredBucket> buckets) {
  return static_cast<std::size_t>(std::ranges::count(buckets, std::optional<std::size_t>(), &StoredBucket::key_index));
}

std::vector<std::vector<StoredBucket>> batches_of(std::span<const StoredBucket> buckets) {
  std::map<std::pair<std::uint32_t, std::size_t>, std::vector<StoredBucket>> alike;
  for (const StoredBucket& bucket : buckets)
    if (bucket.key_index) alike[{bucket.epoch, *bucket.key_index}].push_back(bucket);
  std::vector<std::vector<StoredBucket>> batches;
  for (const auto& [kind, all] : alike)
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (i % confidential::kBucketCountMax == 0) batches.emplace_back();
      batches.back().push_back(all[i]);
    }
  return batches;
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
