// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hashes blocks and transactions, and decodes the nested messages of envelopes and proposals.
#pragma once
#include <initializer_list>

#include "base/bytes.hpp"
#include "fabric/wire/transaction.hpp"
#include "fabric/wire/validation_rules.hpp"

namespace hanse::fabric {

Hash sha256_of(std::initializer_list<std::string_view> parts);
Hash sha256_of_all(std::span<const std::string_view> parts);
std::string digest_of(std::string_view bytes);  // Returns the SHA-256 as 32 raw bytes.

std::string tx_id_of(const SignatureHeader& header);
std::string proposal_hash_of(const Header& header, std::string_view payload_without_transient);

std::string der_of(const BlockHeader& header);  // Returns the ASN.1 encoding that is hashed and signed.
inline std::string hash_of(const BlockHeader& header) { return digest_of(der_of(header)); }
std::string hash_of(const BlockData& data);

// The data hash covers the concatenated envelopes, so it fixes their boundaries only if each is canonically encoded.
// Fabric's rules allow unknown fields at the end, which cannot be mistaken for the start of another envelope.
bool is_canonical_envelope(std::string_view bytes, ValidationRules rules = ValidationRules::legacy);

// Like decode(), but starts an error message with Fabric's "error unmarshalling NAME".
template <class T>
Result<T> unmarshal(std::string_view bytes, std::string_view name) {
  auto message = decode<T>(bytes);
  if (!message) message.error().text = fmt::format("error unmarshalling {}: {}", name, message.error().text);
  return message;
}

template <class T>
Result<T> unmarshal_under(ValidationRules rules, std::string_view bytes, std::string_view name) {
  auto message = decode_under<T>(rules, bytes);
  if (!message) message.error().text = fmt::format("error unmarshalling {}: {}", name, message.error().text);
  return message;
}

// Returns the error with `context` prefixed to its message.
std::unexpected<Error> within(std::string_view context, const Error& error);

struct OpenedPayload {
  Header header;
  ChannelHeader channel;
  SignatureHeader signer;
  std::string data;
};
Result<OpenedPayload> open_payload(std::string_view payload, ValidationRules rules = ValidationRules::legacy);
// Opens the payload of a committed transaction, which either set of rules may have accepted.
Result<OpenedPayload> open_committed_payload(std::string_view payload);

// Returns the id under which Fabric indexes a transaction: the id in its header, or the hash of its nonce and creator
// if the header has none. Returns "" if the necessary parts are malformed.
std::string indexed_tx_id(std::string_view payload);

struct OpenedProposal {
  SignedProposal signed_proposal;
  Header header;
  ChannelHeader channel;
  SignatureHeader signer;
  std::string payload_without_transient;
  bool has_transient = false;
  std::optional<ChaincodeSpec> spec;
};
Result<OpenedProposal> open_proposal(SignedProposal proposal);

// Returns the payload of a transaction, which the client must sign. It contains no transient data.
std::string transaction_payload(const OpenedProposal& proposal, EndorsedAction action);

ChaincodeAction action_in(std::string_view envelope);  // The transaction must have passed validation.

Result<std::uint64_t> last_config_of(const Block& block);
bool is_channel_id(std::string_view text);
// Returns Fabric's order-preserving encoding: the number of bytes, then the number in big-endian order.
std::string ordered_number(std::uint64_t number);
// Removes a varint from the front of `rest`. Returns nothing if there is none.
std::optional<std::uint64_t> consume_varint(std::string_view& rest);
Timestamp timestamp_at(std::int64_t time_ms);

std::string_view name_of(ValidationCode code);  // Returns Fabric's name, such as "MVCC_READ_CONFLICT".
std::string_view name_of(Status status);
std::string name_of(HeaderType type);

}  // namespace hanse::fabric
