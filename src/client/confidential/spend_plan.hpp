// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The pure parts of a payment: which buckets it spends, and the context that its proof is bound to.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "client/prover/secret_key.hpp"

namespace hanse::wallet {

constexpr std::size_t kReferenceSizeMax = 140;

struct StoredBucket {
  std::uint64_t id = 0;
  std::uint32_t epoch = 0, credits = 0;
  bool is_open = false;
  confidential::Bucket data;
  std::uint64_t amount = 0;                   // Zero until the bucket is decrypted.
  std::optional<std::size_t> key_index = {};  // Which of the user's keys has decrypted it.
};

// Sets the amount and the key's index, unless no key can read the bucket. A wrong key never yields a wrong amount.
void decrypt_with_any(std::span<const confidential::SecretKey> keys, confidential::Reader reader, StoredBucket& bucket);

// The pool stays below 2^64, so the sum of a token's buckets cannot overflow.
std::uint64_t sum_of(std::span<const StoredBucket> buckets);
std::vector<confidential::Bucket> ciphertexts_of(std::span<const StoredBucket> buckets);
std::size_t count_unreadable(std::span<const StoredBucket> buckets);
// Divides the decrypted buckets into lists that one proof can cover: up to 16, with one key and one epoch.
std::vector<std::vector<StoredBucket>> batches_of(std::span<const StoredBucket> buckets);

enum class Step : std::uint8_t { insufficient_funds, seal, merge, spend };

struct SpendPlan {
  Step step = Step::insufficient_funds;
  std::vector<StoredBucket> buckets;  // The buckets to merge or spend, ordered by ID.
};

// Returns the next step towards paying `amount`. The chosen buckets are public, so they are always the largest closed
// ones, whatever the amount.
SpendPlan plan_spend(std::span<const StoredBucket> buckets, std::uint64_t amount);

enum class Operation : std::uint8_t {
  register_key = 1,
  set_auditor,
  transfer,
  hold,
  withdraw,
  seize,
  receipt,
  replace_key,
  reencrypt,
  recover,
};

// Members that do not apply to the operation stay zero.
struct ProofContext {
  Operation operation = Operation::transfer;
  Address account, counterparty;
  std::uint64_t counter = 0;
  std::uint32_t epoch = 0;
  Address settler;
  std::uint64_t deadline_s = 0;
  std::string reference;
};

// Encodes the context as the token does.
Bytes encode_context(const ProofContext& context, std::span<const StoredBucket> buckets = {});

}  // namespace hanse::wallet
