// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a prover that follows the protocol for any ciphertexts, including those that the library refuses to prove.
// It computes with libsodium, and takes only the range proof from the library.
#pragma once

#include <sodium/crypto_core_ristretto255.h>

#include "base/check.hpp"
#include "bridge/hanse_confidential.h"
#include "client/prover/claims_fixture.hpp"
#include "client/prover/merlin_fixture.hpp"
#include "computing/privacy/seeded_source.hpp"

namespace hanse::confidential {

using privacy::ristretto::Element;
using ChunkValues = std::array<std::int64_t, kChunkCount>;

inline Scalar next_scalar() {
  static const privacy::RandomSource random = privacy::seeded_source(1);
  return privacy::ristretto::random_scalar(random);
}
inline Scalar signed_scalar(std::int64_t value) {
  const Scalar magnitude = scalar_of(static_cast<std::uint64_t>(std::abs(value)));
  return value < 0 ? negated(magnitude) : magnitude;
}
inline Element commit(const Scalar& value, const Scalar& blinding) {
  return value * Element{value_base()} + blinding * Element{blinding_base()};
}

struct ForgedChunk {
  std::int64_t value = 0;
  Scalar blinding;
  std::vector<Element> points;  // the commitment, then the handles

  // Adds a multiple of G to a handle, so that its reader decrypts `decrease` less than the others. Returns the factor.
  Scalar mislead(std::size_t position, const SecretKey& reader, std::int64_t decrease) {
    Scalar inverse;
    CHECK(crypto_core_ristretto255_scalar_invert(inverse.encoding.bytes.data(),
                                                 reader.scalar().encoding.bytes.data()) == 0);
    const Scalar factor = signed_scalar(decrease) * inverse;
    points.at(position) = points.at(position) + commit(factor, {});
    return factor;
  }
};

inline std::vector<ForgedChunk> encrypt_chunks(const ChunkValues& values, const std::vector<Point>& keys) {
  std::vector<ForgedChunk> chunks;
  for (const std::int64_t value : values) {
    const Scalar blinding = next_scalar();
    chunks.push_back({value, blinding, {commit(signed_scalar(value), blinding)}});
    for (const Point& key : keys) chunks.back().points.push_back(blinding * Element{key});
  }
  return chunks;
}

inline Bytes encode_chunks(std::span<const ForgedChunk> chunks) {
  Bytes bytes;
  for (const ForgedChunk& chunk : chunks)
    for (const Element& point : chunk.points) append(bytes, point.encoding);
  return bytes;
}

// The transcript of a validity proof for two chunks.
struct ValidityTranscript : Transcript {
  Scalar batching;  // the weight of the second chunk

  ValidityTranscript(const std::vector<Point>& keys, BytesView pair)
      : Transcript(fmt::format("batched-grouped-ciphertext-validity-{}-handles-instruction", keys.size())) {
    constexpr std::string_view kLabels[] = {"first-pubkey", "second-pubkey", "third-pubkey"};
    const auto handle_count = std::bit_cast<std::array<std::uint8_t, 8>>(std::uint64_t{keys.size()});
    for (std::size_t i = 0; i < keys.size(); ++i) add(kLabels[i], keys[i]);
    add("grouped-ciphertext-lo", pair.first(pair.size() / 2));
    add("grouped-ciphertext-hi", pair.last(pair.size() / 2));
    add("dom-sep", as_bytes("batched-validity-proof"));
    add("handles", handle_count);
    batching = challenge("t");
    add("dom-sep", as_bytes("validity-proof"));
    add("handles", handle_count);
  }
  Scalar challenge_for(BytesView announcements) {
    for (std::size_t i = 0; i < announcements.size() / Point::kSize; ++i)
      add(fmt::format("Y_{}", i), announcements.subspan(i * Point::kSize, Point::kSize));
    return challenge("c");
  }
};

// Proves two chunks. If the first chunk's first handle contains `hidden` * G, the response cancels that term for a
// verifier that derives its weight w without hashing the responses. This is the forgery of April 2025.
inline Bytes forge_validity(const std::vector<Point>& keys, std::span<const ForgedChunk> pair, const Scalar& hidden) {
  ValidityTranscript transcript(keys, encode_chunks(pair));
  const Scalar value_mask = next_scalar(), blinding_mask = next_scalar(), t = transcript.batching;
  Bytes proof = to_bytes(commit(value_mask, blinding_mask).encoding);
  for (const Point& key : keys) append(proof, (blinding_mask * Element{key}).encoding);
  const Scalar c = transcript.challenge_for(proof), w = transcript.challenge("w");
  const Scalar value = signed_scalar(pair[0].value) + t * signed_scalar(pair[1].value);
  append(proof, (c * (pair[0].blinding + t * pair[1].blinding) + blinding_mask).encoding);
  append(proof, (c * (value + w * hidden) + value_mask).encoding);
  return proof;
}

// Overwrites the claim's zero proof, whether or not its ciphertext encrypts zero.
inline void forge_zero_proof(Claim& claim, const SecretKey& key) {
  const auto ciphertext = zero_ciphertext(claim).value_or(FixedBytes<64>());
  const Scalar mask = next_scalar();
  const Element key_mask = mask * Element{claim.key};
  const Element handle_mask = mask * Element{Point::of(BytesView(ciphertext).last(Point::kSize))};
  Transcript transcript("zero-ciphertext-instruction");
  transcript.add("pubkey", claim.key);
  transcript.add("ciphertext", ciphertext);
  transcript.add("dom-sep", as_bytes("zero-ciphertext-proof"));
  transcript.add("Y_P", key_mask.encoding);
  transcript.add("Y_D", handle_mask.encoding);
  const Scalar response = transcript.challenge("c") * key.scalar() + mask;
  claim.payload.resize(claim.payload.size() - kZeroProofSize);
  for (const Point& field : {key_mask.encoding, handle_mask.encoding, response.encoding}) append(claim.payload, field);
}

// A transfer or a withdrawal that a test may alter before it is proved.
struct ForgedSpend {
  const Parties& parties;
  Claim claim;
  std::vector<ForgedChunk> amount, remainder;
  Scalar hidden;  // for the validity proof of the amount's low chunks

  // Spends one bucket that holds `balance`. A withdrawal ignores `sent`, and its public amount is zero.
  ForgedSpend(const Parties& spender, Claim draft, const ChunkValues& balance, const ChunkValues& sent,
              const ChunkValues& kept)
      : parties(spender), claim(std::move(draft)), remainder(encrypt_chunks(kept, {claim.key, claim.auditor})) {
    claim.buckets = encode_chunks(encrypt_chunks(balance, {claim.key, claim.auditor}));
    if (claim.operation == Operation::transfer) amount = encrypt_chunks(sent, all_keys());
  }
  std::vector<Point> all_keys() const { return {claim.key, claim.recipient, claim.auditor}; }

  Claim prove() const {
    Claim proved = claim;
    Bytes& payload = proved.payload = encode_chunks(amount);
    append(payload, encode_chunks(remainder));
    for (std::size_t i = 0; i < amount.size(); i += 2)
      append(payload, forge_validity(all_keys(), {&amount[i], 2}, i == 0 ? hidden : Scalar()));
    for (std::size_t i = 0; i < remainder.size(); i += 2)
      append(payload, forge_validity({claim.key, claim.auditor}, {&remainder[i], 2}, {}));
    std::vector<std::uint64_t> values;
    Bytes blindings;
    for (const auto* chunks : {&amount, &remainder}) {
      for (const ForgedChunk& chunk : *chunks) {
        values.push_back(static_cast<std::uint64_t>(chunk.value));
        append(blindings, chunk.blinding.encoding);
      }
    }
    Bytes range(amount.empty() ? 672 : 736);
    CHECK(bridge_zk_prove_range(values.data(), blindings.data(), values.size(), range.data(), range.size()) == 1);
    append(payload, range);
    payload.resize(payload.size() + kZeroProofSize);
    forge_zero_proof(proved, parties.sender);
    return proved;
  }
};

}  // namespace hanse::confidential
