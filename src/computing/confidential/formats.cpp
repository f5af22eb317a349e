// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/confidential/formats.hpp"

#include "crypto/suite.hpp"

namespace hanse::confidential {
namespace {

constexpr std::size_t kSenderHandle = 1, kRecipientHandle = 2, kAuditorHandle = 3;

Bucket bucket_for(const EncryptedAmount& amount, std::size_t owner_handle) {
  Bytes bucket;
  for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk)
    for (const std::size_t position : {std::size_t{0}, owner_handle, kAuditorHandle})
      append(bucket, point_at(amount, chunk, position));
  return Bucket::of(bucket);
}

}  // namespace

Bucket credit_of(const EncryptedAmount& amount) { return bucket_for(amount, kRecipientHandle); }
Bucket refund_of(const EncryptedAmount& amount) { return bucket_for(amount, kSenderHandle); }

Hash domain_of(std::string_view chain_id, std::string_view group_id, std::uint64_t web3_chain_id,
               const Address& token) {
  Bytes fields;
  append_field(fields, as_bytes(chain_id));
  append_field(fields, as_bytes(group_id));
  append_field(fields, web3_chain_id);
  append_field(fields, token);
  return sha256(fields);
}

void append_field(Bytes& out, BytesView field) {
  append_be(out, static_cast<std::uint32_t>(field.size()));
  append(out, field);
}

void append_field(Bytes& out, std::uint64_t number) {
  append_be(out, std::uint32_t{sizeof number});
  append_be(out, number);
}

Bytes concatenate(std::span<const Bucket> buckets) {
  Bytes bytes;
  for (const Bucket& bucket : buckets) append(bytes, bucket);
  return bytes;
}

}  // namespace hanse::confidential
