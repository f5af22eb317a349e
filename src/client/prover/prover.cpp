// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/prover/prover.hpp"

#include <openssl/crypto.h>
#include <openssl/rand.h>

#include "bridge/hanse_confidential.h"
#include "computing/confidential/verifier.hpp"

namespace hanse::confidential {
namespace {

std::unexpected<Error> no_randomness() {
  return fail(Code::internal, "cannot create a proof: the operating system provides no randomness");
}

// Encrypts the amounts of one payload, and keeps their chunks and blindings for the range proof.
class PayloadBuilder {
 public:
  PayloadBuilder() = default;
  PayloadBuilder(const PayloadBuilder&) = delete;
  ~PayloadBuilder() {
    OPENSSL_cleanse(values_.data(), sizeof values_);
    OPENSSL_cleanse(blindings_.data(), sizeof blindings_);
  }

  // Call it for a transfer's amount, and then for the remainder.
  Result<void> encrypt(std::uint64_t amount, const std::vector<Point>& keys) {
    if (!std::ranges::all_of(keys, is_valid_key)) return failure_of(Check::keys);
    for (std::size_t chunk = 0; chunk < kChunkCount; chunk += 2) {
      TRY(add_chunk(chunk_of(amount, chunk)));
      TRY(add_chunk(chunk_of(amount, chunk + 1)));
      TRY(encrypt_last_pair(keys));
    }
    return {};
  }

  // Returns the payload, with zero bytes in place of the zero proof.
  Result<Bytes> finish(std::size_t size) const {
    Bytes payload = ciphertexts_;
    append(payload, proofs_);
    const std::size_t range_offset = payload.size();
    payload.resize(size);
    const int done = bridge_zk_prove_range(values_.data(), blinding_bytes(0), count_, payload.data() + range_offset,
                                           size - kZeroProofSize - range_offset);
    if (done != 1) return no_randomness();
    return payload;
  }

 private:
  const std::uint8_t* blinding_bytes(std::size_t index) const {
    return reinterpret_cast<const std::uint8_t*>(&blindings_.at(index));
  }

  Result<void> add_chunk(std::uint64_t value) {
    FixedBytes<64> random;
    if (RAND_priv_bytes(random.bytes.data(), sizeof random) != 1) return no_randomness();
    blindings_.at(count_) = privacy::ristretto::reduce(random);
    OPENSSL_cleanse(&random, sizeof random);
    values_.at(count_++) = value;
    return {};
  }

  Result<void> encrypt_last_pair(const std::vector<Point>& keys) {
    const std::size_t keys_size = keys.size() * Point::kSize;
    const std::size_t pair_size = 2 * (Point::kSize + keys_size), proof_size = 3 * Point::kSize + keys_size;
    Bytes data(keys_size + pair_size + proof_size);
    const int done =
        bridge_zk_prove_validity(reinterpret_cast<const std::uint8_t*>(keys.data()), keys.size(), &values_[count_ - 2],
                                 blinding_bytes(count_ - 2), data.data(), data.size());
    if (done != 1) return no_randomness();
    append(ciphertexts_, BytesView(data).subspan(keys_size, pair_size));
    append(proofs_, BytesView(data).last(proof_size));
    return {};
  }

  std::array<std::uint64_t, 2 * kChunkCount> values_{};
  std::array<Scalar, 2 * kChunkCount> blindings_;
  std::size_t count_ = 0;
  Bytes ciphertexts_, proofs_;
};

void swap_readers(Bucket& bucket) {
  for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
    const auto handles = std::span(bucket.bytes).subspan((3 * chunk + 1) * Point::kSize, 2 * Point::kSize);
    std::ranges::swap_ranges(handles.first(Point::kSize), handles.last(Point::kSize));
  }
}

Result<std::uint64_t> remainder_after(std::uint64_t balance, std::uint64_t amount) {
  if (amount > balance) return fail(Code::insufficient_funds, "the amount exceeds the confidential balance");
  return balance - amount;
}

// Returns the claim's payload, with the zero proof written over its last bytes.
Result<Bytes> with_zero_proof(const SecretKey& key, Claim claim) {
  claim.key = key.public_key();
  TRY(check_sizes(claim));
  const auto ciphertext = zero_ciphertext(claim);
  if (!ciphertext) return fail(Code::bad_encoding, "a bucket contains an invalid point");
  std::uint8_t* const proof = &claim.payload[claim.payload.size() - kZeroProofSize];
  if (bridge_zk_prove_zero(key.scalar().encoding.bytes.data(), ciphertext->bytes.data(), proof) != 1)
    return fail(Code::bad_request, "cannot create the proof: the buckets do not have the stated value under this key");
  return std::move(claim.payload);
}

}  // namespace

Result<Bytes> prove_key(const Hash& domain, const SecretKey& key, BytesView context) {
  return with_zero_proof(
      key,
      {.operation = Operation::key, .domain = domain, .context = to_bytes(context), .payload = Bytes(kZeroProofSize)});
}

Result<Bytes> prove_transfer(const Hash& domain, const SecretKey& key, const Point& recipient, const Point& auditor,
                             std::span<const Bucket> buckets, std::uint64_t balance, std::uint64_t amount,
                             BytesView context) {
  const std::uint64_t remainder = TRY(remainder_after(balance, amount));
  PayloadBuilder builder;
  TRY(builder.encrypt(amount, {key.public_key(), recipient, auditor}));
  TRY(builder.encrypt(remainder, {key.public_key(), auditor}));
  Bytes payload = TRY(builder.finish(kTransferSize));
  return with_zero_proof(key, {.operation = Operation::transfer,
                               .domain = domain,
                               .recipient = recipient,
                               .auditor = auditor,
                               .buckets = concatenate(buckets),
                               .context = to_bytes(context),
                               .payload = std::move(payload)});
}

Result<Bytes> prove_withdrawal(const Hash& domain, const SecretKey& key, const Point& auditor,
                               std::span<const Bucket> buckets, std::uint64_t balance, std::uint64_t amount,
                               BytesView context) {
  const std::uint64_t remainder = TRY(remainder_after(balance, amount));
  PayloadBuilder builder;
  TRY(builder.encrypt(remainder, {key.public_key(), auditor}));
  Bytes payload = TRY(builder.finish(kWithdrawalSize));
  return with_zero_proof(key, {.operation = Operation::withdrawal,
                               .domain = domain,
                               .auditor = auditor,
                               .buckets = concatenate(buckets),
                               .amount = amount,
                               .context = to_bytes(context),
                               .payload = std::move(payload)});
}

Result<Bytes> prove_disclosure(const Hash& domain, const SecretKey& key, Reader reader, std::span<const Bucket> buckets,
                               std::uint64_t amount, BytesView context) {
  return with_zero_proof(key, {.operation = Operation::disclosure,
                               .domain = domain,
                               .reader = reader,
                               .buckets = concatenate(buckets),
                               .amount = amount,
                               .context = to_bytes(context),
                               .payload = Bytes(kZeroProofSize)});
}

Result<Reencryption> prove_reencryption(const Hash& domain, const SecretKey& key, Reader reader, const Point& recipient,
                                        const Point& auditor, std::vector<Bucket> buckets, std::uint64_t balance,
                                        BytesView context) {
  if (reader == Reader::auditor) std::ranges::for_each(buckets, swap_readers);
  Bytes payload = TRY(prove_transfer(domain, key, recipient, auditor, buckets, balance, balance, context));
  const Bucket remainder = Bucket::of(BytesView(payload).subspan(EncryptedAmount::kSize));
  Bytes zero_proof = TRY(prove_disclosure(domain, key, Reader::owner, {&remainder, 1}, 0, context));
  return Reencryption{std::move(payload), std::move(zero_proof)};
}

}  // namespace hanse::confidential
