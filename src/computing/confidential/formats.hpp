// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The bytes of confidential payments (docs/reference/confidential-formats.md). An amount is split into four 16-bit
// chunks, lowest first. Each chunk is encrypted as a commitment, followed by one handle for each reader.
#pragma once

#include "base/bytes.hpp"

namespace hanse::confidential {

using Point = FixedBytes<32>;             // A ristretto255 encoding. Zero is the identity.
using Bucket = FixedBytes<384>;           // Has handles for the owner and the auditor. Zero is the empty bucket.
using EncryptedAmount = FixedBytes<512>;  // Has handles for the sender, the recipient and the auditor.

enum class Reader : std::uint8_t { owner, auditor };

constexpr std::size_t kChunkCount = 4, kChunkBits = 16;
constexpr std::uint64_t kChunkMax = (1u << kChunkBits) - 1;
constexpr std::size_t kBucketCountMax = 16;     // of one operation
constexpr std::uint32_t kCreditsMax = 65'536;   // of one bucket
constexpr std::size_t kContextSizeMax = 1'024;  // in bytes
constexpr std::size_t kZeroProofSize = 96, kTransferSize = 2'432, kWithdrawalSize = 1'472;

constexpr std::uint64_t chunk_of(std::uint64_t amount, std::size_t index) {
  return amount >> (kChunkBits * index) & kChunkMax;
}

// Returns a point of a bucket or an encrypted amount. Position 0 is the chunk's commitment, and its handles follow.
inline Point point_at(BytesView ciphertext, std::size_t chunk, std::size_t position) {
  return Point::of(ciphertext.subspan(chunk * ciphertext.size() / kChunkCount + position * Point::kSize));
}
constexpr std::size_t handle_position(Reader reader) { return reader == Reader::owner ? 1 : 2; }

Bucket credit_of(const EncryptedAmount& amount);  // The recipient owns the result.
Bucket refund_of(const EncryptedAmount& amount);  // The sender owns the result.

// Returns the value that binds a proof to one contract of one group.
Hash domain_of(std::string_view chain_id, std::string_view group_id, std::uint64_t web3_chain_id, const Address& token);

// These append a field of a hash's input, prefixed with its length. A number has eight big-endian bytes.
void append_field(Bytes& out, BytesView field);
void append_field(Bytes& out, std::uint64_t number);

Bytes concatenate(std::span<const Bucket> buckets);

}  // namespace hanse::confidential
