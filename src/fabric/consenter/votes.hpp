// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What consenters send each other, and how they sign: the messages of a group's core, under the consenters' keys.
//
// Under PBFT the signature of a Commit is also Fabric's signature of the block, so a certificate satisfies
// BlockValidation without a further round. It covers the digest of the Commit, so all signatures of a block are of one
// view, as a decision needs. It carries the seal, because the core asks for checks by digest alone.
#pragma once
#include "fabric/consenter/cut_block.hpp"
#include "fabric/consenter/first_store.hpp"
#include "scheduling/group/events.hpp"

namespace hanse::fabric {

struct SignedVote {
  ordering::Message message;
  Bytes signature;
  static void fields(auto& self, auto&& field) { field(1, self.message), field(2, self.signature); }
};

using ConsenterMessage = std::variant<SignedVote, group::PeerMessage, Introduction>;

inline constexpr std::size_t kConsenterMessageBytesMax = 32u << 20;

Bytes encode_message(const ConsenterMessage& message);
Result<ConsenterMessage> decode_message(BytesView bytes);  // Errors: bad_encoding, too_large

// The functions that sign fail only if the key is in a token.
Result<Bytes> sign_vote(const Signer& signer, const Hash& digest);
Result<Bytes> sign_commit(const Signer& signer, std::uint32_t consenter_id, const Hash& digest, const BlockSeal& seal);
// Returns the check that verifies a signature of either of the two functions above.
SignatureCheck vote_check(const NodeId& signer, std::uint32_t consenter_id, const Hash& digest, BytesView signature);

// Returns true if each Commit in a PBFT message, certificates included, carries the seal that it votes for.
bool has_commit_seals(const ConsenterMessage& message);

// Both return the first entry of a block's metadata: a quorum's signatures under PBFT, one orderer's under Raft.
std::string signatures_by_quorum(const BlockSeal& seal, const Hash& commit_digest, const Certificate& certificate,
                                 const ChannelConfig& config);
Result<std::string> signature_by(const Signer& orderer, const BlockSeal& seal);

}  // namespace hanse::fabric
