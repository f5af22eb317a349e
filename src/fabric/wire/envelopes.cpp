// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/wire/envelopes.hpp"

#include <openssl/evp.h>

#include <algorithm>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "crypto/openssl_handle.hpp"

namespace hanse::fabric {
namespace {

// OpenSSL looks a digest up by its name unless it is given a fetched one.
template <class Parts>
Hash hash_parts(const Parts& parts) {
  static EVP_MD* const kSha256 = EVP_MD_fetch(nullptr, "SHA256", nullptr);
  thread_local const OpensslHandle<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  Hash hash;
  CHECK(EVP_DigestInit_ex(context.get(), kSha256, nullptr) == 1);
  for (const std::string_view part : parts) CHECK(EVP_DigestUpdate(context.get(), part.data(), part.size()) == 1);
  CHECK(EVP_DigestFinal_ex(context.get(), hash.bytes.data(), nullptr) == 1);
  return hash;
}

std::string big_endian(std::uint64_t number) {
  std::string out;
  for (; number != 0; number >>= 8) out.insert(out.begin(), static_cast<char>(number));
  return out;
}

std::string der_item(char tag, std::string_view content) {
  std::string out(1, tag);
  const std::string length = big_endian(content.size());
  if (content.size() < 0x80) out.push_back(static_cast<char>(content.size()));
  else out.append(1, static_cast<char>(0x80 | length.size())).append(length);
  return out.append(content);
}

struct BorrowedEnvelope {
  std::string_view payload, signature;
  static void fields(auto& self, auto&& field) { field(1, self.payload), field(2, self.signature); }
};

bool has_only_trailing_unknown_fields(std::string_view bytes) {
  const auto envelope = decode_under<Envelope>(ValidationRules::fabric, bytes);
  if (!envelope || envelope->payload.empty() || envelope->signature.empty()) return false;
  const std::string known = encode(*envelope);
  if (!bytes.starts_with(known)) return false;
  const auto rest = decode_under<Envelope>(ValidationRules::fabric, bytes.substr(known.size()));
  return rest && *rest == Envelope();
}

}  // namespace

Hash sha256_of(std::initializer_list<std::string_view> parts) { return hash_parts(parts); }

Hash sha256_of_all(std::span<const std::string_view> parts) { return hash_parts(parts); }

std::string digest_of(std::string_view bytes) { return std::string(as_text(sha256_of({bytes}))); }

std::string tx_id_of(const SignatureHeader& header) { return to_hex(sha256_of({header.nonce, header.creator})); }

std::string proposal_hash_of(const Header& header, std::string_view payload_without_transient) {
  return std::string(as_text(sha256_of({header.channel_header, header.signature_header, payload_without_transient})));
}

std::string der_of(const BlockHeader& header) {
  std::string number = big_endian(header.number);
  if (number.empty() || static_cast<std::uint8_t>(number.front()) >= 0x80) number.insert(number.begin(), 0);
  return der_item(0x30, der_item(2, number) + der_item(4, header.previous_hash) + der_item(4, header.data_hash));
}

std::string hash_of(const BlockData& data) { return std::string(as_text(hash_parts(data.envelopes))); }

bool is_canonical_envelope(std::string_view bytes, ValidationRules rules) {
  const auto envelope = decode<BorrowedEnvelope>(bytes);
  // With the least possible size, only the order of the two fields can still differ from the canonical encoding.
  if (envelope && !envelope->payload.empty() && !envelope->signature.empty() &&
      protobuf::encoded_size(*envelope) == bytes.size() && envelope->payload.data() < envelope->signature.data())
    return true;
  return rules == ValidationRules::fabric && has_only_trailing_unknown_fields(bytes);
}

std::unexpected<Error> within(std::string_view context, const Error& error) {
  return fail(error, "{}: {}", context, error.text);
}

Result<OpenedPayload> open_payload(std::string_view payload, ValidationRules rules) {
  auto outer = TRY(unmarshal_under<Payload>(rules, payload, "Payload"));
  if (!outer.header) return fail(Code::bad_request, "header not set");
  auto channel = TRY(unmarshal_under<ChannelHeader>(rules, outer.header->channel_header, "ChannelHeader"));
  auto signer = TRY(unmarshal_under<SignatureHeader>(rules, outer.header->signature_header, "SignatureHeader"));
  return OpenedPayload{std::move(*outer.header), std::move(channel), std::move(signer), std::move(outer.data)};
}

Result<OpenedPayload> open_committed_payload(std::string_view payload) {
  auto opened = open_payload(payload);
  if (!opened) opened = open_payload(payload, ValidationRules::fabric);
  return opened;
}

std::string indexed_tx_id(std::string_view payload) {
  const auto outer = decode_under<Payload>(ValidationRules::fabric, payload);
  if (!outer || !outer->header) return "";
  const auto channel = decode_under<ChannelHeader>(ValidationRules::fabric, outer->header->channel_header);
  if (!channel) return "";
  if (!channel->tx_id.empty()) return channel->tx_id;
  const auto signer = decode_under<SignatureHeader>(ValidationRules::fabric, outer->header->signature_header);
  return signer ? tx_id_of(*signer) : "";
}

Result<OpenedProposal> open_proposal(SignedProposal proposal) {
  const auto outer = TRY(unmarshal<ChaincodeProposal>(proposal.proposal, "Proposal"));
  auto header = TRY(unmarshal<Header>(outer.header, "Header"));
  auto channel = TRY(unmarshal<ChannelHeader>(header.channel_header, "ChannelHeader"));
  auto signer = TRY(unmarshal<SignatureHeader>(header.signature_header, "SignatureHeader"));
  auto payload = TRY(unmarshal<ProposalPayload>(outer.payload, "ChaincodeProposalPayload"));
  auto invocation = TRY(unmarshal<InvocationSpec>(payload.input, "ChaincodeInvocationSpec"));
  const bool has_transient = !std::exchange(payload.transient, {}).empty();
  return OpenedProposal{std::move(proposal), std::move(header), std::move(channel),        std::move(signer),
                        encode(payload),     has_transient,     std::move(invocation.spec)};
}

std::string transaction_payload(const OpenedProposal& proposal, EndorsedAction action) {
  TransactionActions actions;
  actions.actions.push_back(
      {proposal.header.signature_header, encode(ActionPayload{proposal.payload_without_transient, std::move(action)})});
  return encode(Payload{proposal.header, encode(actions)});
}

ChaincodeAction action_in(std::string_view envelope) {
  const auto payload = open_committed_payload(decode_committed<Envelope>(envelope).payload);
  const auto transaction = decode_committed<TransactionActions>(payload->data);
  const auto action = decode_committed<ActionPayload>(transaction.actions.front().payload).action;
  return decode_committed<ChaincodeAction>(decode_committed<ResponsePayload>(action->response_payload).action);
}

Result<std::uint64_t> last_config_of(const Block& block) {
  if (block.metadata.slots.empty()) return fail(Code::bad_encoding, "no metadata in block");
  const auto metadata = TRY(decode<Metadata>(block.metadata.slots[kSignaturesSlot]));
  const auto value = TRY(decode<OrdererBlockMetadata>(metadata.value));
  return value.last_config.index;
}

bool is_channel_id(std::string_view text) {
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  return !text.empty() && text.size() <= 249 && is_letter(text.front()) && std::ranges::all_of(text, [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == '.' || c == '-';
  });
}

std::string ordered_number(std::uint64_t number) {
  std::string out;
  for (; number != 0; number >>= 8) out.insert(out.begin(), static_cast<char>(number));
  return static_cast<char>(out.size()) + out;
}

std::optional<std::uint64_t> consume_varint(std::string_view& rest) {
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < 64 && !rest.empty(); shift += 7) {
    const auto byte = static_cast<std::uint8_t>(rest.front());
    rest.remove_prefix(1);
    number |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
    if (byte < 0x80) return number;
  }
  return std::nullopt;
}

Timestamp timestamp_at(std::int64_t time_ms) {
  return {time_ms / 1000, static_cast<std::int32_t>(time_ms % 1000 * 1'000'000)};
}

std::string_view name_of(ValidationCode code) {
  switch (code) {
    using enum ValidationCode;
    case valid:
      return "VALID";
    case nil_envelope:
      return "NIL_ENVELOPE";
    case bad_payload:
      return "BAD_PAYLOAD";
    case bad_common_header:
      return "BAD_COMMON_HEADER";
    case bad_creator_signature:
      return "BAD_CREATOR_SIGNATURE";
    case invalid_endorser_transaction:
      return "INVALID_ENDORSER_TRANSACTION";
    case invalid_config_transaction:
      return "INVALID_CONFIG_TRANSACTION";
    case unsupported_tx_payload:
      return "UNSUPPORTED_TX_PAYLOAD";
    case bad_proposal_txid:
      return "BAD_PROPOSAL_TXID";
    case duplicate_txid:
      return "DUPLICATE_TXID";
    case endorsement_policy_failure:
      return "ENDORSEMENT_POLICY_FAILURE";
    case mvcc_read_conflict:
      return "MVCC_READ_CONFLICT";
    case phantom_read_conflict:
      return "PHANTOM_READ_CONFLICT";
    case target_chain_not_found:
      return "TARGET_CHAIN_NOT_FOUND";
    case bad_header_extension:
      return "BAD_HEADER_EXTENSION";
    case bad_response_payload:
      return "BAD_RESPONSE_PAYLOAD";
    case bad_rwset:
      return "BAD_RWSET";
    case illegal_writeset:
      return "ILLEGAL_WRITESET";
    case invalid_writeset:
      return "INVALID_WRITESET";
    case invalid_chaincode:
      return "INVALID_CHAINCODE";
    case invalid_other_reason:
      break;
  }
  return "INVALID_OTHER_REASON";
}

std::string_view name_of(Status status) {
  switch (status) {
    using enum Status;
    case success:
      return "SUCCESS";
    case bad_request:
      return "BAD_REQUEST";
    case forbidden:
      return "FORBIDDEN";
    case not_found:
      return "NOT_FOUND";
    case internal_server_error:
      return "INTERNAL_SERVER_ERROR";
    case service_unavailable:
      return "SERVICE_UNAVAILABLE";
    case unknown:
      break;
  }
  return "UNKNOWN";
}

std::string name_of(HeaderType type) {
  constexpr const char* kNames[] = {
      "MESSAGE",           "CONFIG",           "CONFIG_UPDATE", "ENDORSER_TRANSACTION", "ORDERER_TRANSACTION",
      "DELIVER_SEEK_INFO", "CHAINCODE_PACKAGE"};
  const auto number = static_cast<std::uint32_t>(type);
  return number < std::size(kNames) ? kNames[number] : std::to_string(static_cast<std::int32_t>(type));
}

}  // namespace hanse::fabric
