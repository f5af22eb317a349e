// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/votes.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// A signature by a key that is not P-256. It carries the key, because the signer's id is only the key's hash.
struct SignatureWithKey {
  Bytes key, signature;
  static void fields(auto& self, auto&& field) {
    field(1, self.key);
    field(2, self.signature);
  }
};

struct CommitSignature {
  BlockSeal seal;
  RawSignature signature;                  // Zero if the key is SM2.
  std::optional<SignatureWithKey> by_sm2;  // Absent if the key is P-256.
  static void fields(auto& self, auto&& field) { field(1, self.seal), field(2, self.signature), field(3, self.by_sm2); }

  std::string der() const { return by_sm2 ? std::string(as_text(by_sm2->signature)) : der_of(signature); }
};

SignatureWithKey sign_with_key(const Signer& signer, std::string_view message) {
  return {to_bytes(as_bytes(signer.identity().other_key)), to_bytes(as_bytes(signer.sign({message})))};
}

bool verify_with_key(const NodeId& signer, std::string_view message, const SignatureWithKey& vote) {
  if (hashed_key_id(as_text(vote.key)) != signer) return false;
  const unsigned char* der = vote.key.data();
  const x509::Pkey key(d2i_PUBKEY(nullptr, &der, static_cast<long>(vote.key.size())));
  ERR_clear_error();
  return key && verify_with_any_key(key.get(), message, as_text(vote.signature));
}

std::optional<CommitSignature> commit_signature_of(BytesView bytes) {
  const auto decoded = bytes.size() > RawSignature::kSize ? tars::decode_canonical<CommitSignature>(bytes)
                                                          : fail(Code::bad_signature, "short");
  // With both kinds of signature, one could be verified while the other is put into the block.
  if (!decoded || (decoded->by_sm2 && !decoded->signature.is_zero())) return std::nullopt;
  return *decoded;
}

// Fabric's orderers parse the consenter metadata, so a block for them has the digest only in each signature's nonce.
std::string signed_value(const BlockSeal& seal, std::string_view commit_digest) {
  return encode(OrdererBlockMetadata{{seal.last_config}, std::string(seal.for_fabric ? "" : commit_digest)}) +
         encode(OriginMark{seal.for_fabric.value_or(Origin::hanse) != Origin::hanse});
}

std::string identifier_header(std::uint32_t consenter_id, const Hash& commit_digest, const BlockSeal& seal) {
  const std::size_t nonce_size = seal.for_fabric ? Hash::kSize : 24;
  return encode(IdentifierHeader{consenter_id, std::string(as_text(commit_digest).substr(0, nonce_size))});
}

std::string block_message(std::uint32_t consenter_id, const Hash& commit_digest, const BlockSeal& seal) {
  return signed_value(seal, as_text(commit_digest)) + identifier_header(consenter_id, commit_digest, seal) +
         der_of(seal.header());
}

Hash block_digest(std::uint32_t consenter_id, const Hash& commit_digest, const BlockSeal& seal) {
  return sha256_of({block_message(consenter_id, commit_digest, seal)});
}

bool verify_vote_with_key(const NodeId& signer, std::uint32_t consenter_id, const Hash& digest, BytesView signature) {
  if (const auto commit = commit_signature_of(signature))
    return commit->by_sm2 &&
           verify_with_key(signer, block_message(consenter_id, digest, commit->seal), *commit->by_sm2);
  const auto vote = tars::decode_canonical<SignatureWithKey>(signature);
  return vote && verify_with_key(signer, as_text(digest), *vote);
}

bool has_low_s(const RawSignature& signature) { return raw_signature_of(der_of(signature)).has_value(); }

bool has_seal(BytesView signature, const Hash& header) {
  const auto commit = commit_signature_of(signature);
  return commit && commit->seal.hash() == header;
}

bool has_seals(const Certificate& certificate) {
  return std::ranges::all_of(certificate.signatures,
                             [&](const IndexedSignature& one) { return has_seal(one.signature, certificate.header); });
}

}  // namespace

Bytes encode_message(const ConsenterMessage& message) { return tars::encode(message); }

Result<ConsenterMessage> decode_message(BytesView bytes) {
  if (bytes.size() > kConsenterMessageBytesMax)
    return fail(Code::too_large, "message too large: {} bytes", bytes.size());
  return tars::decode<ConsenterMessage>(bytes, kConsenterMessageBytesMax);
}

Result<Bytes> sign_vote(const Signer& signer, const Hash& digest) {
  if (!signer.identity().p256_key) return tars::encode(sign_with_key(signer, as_text(digest)));
  const RawSignature signature = TRY(signer.sign_digest(digest));
  return to_bytes(signature);
}

Result<Bytes> sign_commit(const Signer& signer, std::uint32_t consenter_id, const Hash& digest, const BlockSeal& seal) {
  if (signer.identity().signs_with_sm2)
    return tars::encode(CommitSignature{seal, {}, sign_with_key(signer, block_message(consenter_id, digest, seal))});
  const RawSignature signature = TRY(signer.sign_digest(block_digest(consenter_id, digest, seal)));
  return tars::encode(CommitSignature{seal, signature});
}

SignatureCheck vote_check(const NodeId& signer, std::uint32_t consenter_id, const Hash& digest, BytesView signature) {
  if (is_hashed_key_id(signer)) {
    SignatureCheck checked(signer, digest, RawSignature());
    checked.is_valid = verify_vote_with_key(signer, consenter_id, digest, signature);
    return checked;
  }
  const auto commit = commit_signature_of(signature);
  const RawSignature plain = signature.size() == RawSignature::kSize ? RawSignature::of(signature) : RawSignature();
  SignatureCheck check(signer, commit ? block_digest(consenter_id, digest, commit->seal) : digest,
                       commit ? commit->signature : plain);
  if (check.signature.is_zero() || !has_low_s(check.signature)) check.is_valid = false;
  return check;
}

bool has_commit_seals(const ConsenterMessage& message) {
  if (const auto* peer = std::get_if<group::PeerMessage>(&message)) {
    const auto* reply = std::get_if<group::BlockReply>(peer);
    return !reply || std::ranges::all_of(reply->blocks, has_seals, &CertifiedBlock::certificate);
  }
  if (std::holds_alternative<Introduction>(message)) return true;
  const auto& vote = std::get<SignedVote>(message);
  return std::visit(
      [&]<class Kind>(const Kind& one) {
        if constexpr (std::is_same_v<Kind, ordering::Commit>) return has_seal(vote.signature, one.header);
        else if constexpr (requires { one.decided_proof; }) return !one.decided_proof || has_seals(*one.decided_proof);
        else return true;
      },
      vote.message);
}

std::string signatures_by_quorum(const BlockSeal& seal, const Hash& commit_digest, const Certificate& certificate,
                                 const ChannelConfig& config) {
  Metadata metadata{signed_value(seal, as_text(commit_digest))};
  for (const IndexedSignature& one : certificate.signatures)
    if (const auto commit = commit_signature_of(one.signature))
      metadata.signatures.push_back(
          {"", commit->der(), identifier_header(config.consenters[one.node].id, commit_digest, seal)});
  return encode(metadata);
}

Result<std::string> signature_by(const Signer& orderer, const BlockSeal& seal) {
  const std::string value = signed_value(seal, ""), header = encode(orderer.new_header());
  const std::string signature = TRY(orderer.try_sign({value, header, der_of(seal.header())}));
  return encode(Metadata{value, {{header, signature}}});
}

}  // namespace hanse::fabric
