// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What travels between the hosts of a group (docs/internals/wire/peers.md, envelope): one byte for the kind, then tars.
// A vote carries its sender's signature over digest_of(message); everything else is trusted to come from the node that
// the gateway proved. Decoding bounds counts and sizes; it believes nothing else.
#pragma once

#include <span>

#include "protocol/transactions/hinted_signers.hpp"
#include "scheduling/group/events.hpp"

namespace hanse::node {

struct SignedVote {
  ordering::Message message;
  Bytes signature;
};

// A sealer's signatures over the hashes of headers alone, made after the local decisions: FISCO clients' signatureList.
struct HeaderSignature {
  BlockNumber number = 0;
  Bytes signature;
  std::optional<NodeId> sealer;  // none: who sends it
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.signature), field(3, self.sealer);
  }
};
struct SignedHeaders {
  std::vector<HeaderSignature> signatures;
  static void fields(auto& self, auto&& field) { field(1, self.signatures); }
};

// A Bodies message with at least one signature hint. The core never sees hints.
struct HintedBodies {
  group::Bodies bodies;
  std::vector<TransactionHint> hints;
  static void fields(auto& self, auto&& field) {
    group::Bodies::fields(self.bodies, field);
    field(5, self.hints);
  }
};

// The same for a BlockReply. A hint's index counts the transactions of all blocks.
struct HintedBlocks {
  group::BlockReply reply;
  std::vector<TransactionHint> hints;
  static void fields(auto& self, auto&& field) {
    group::BlockReply::fields(self.reply, field);
    field(2, self.hints);
  }
};

using Envelope = std::variant<SignedVote, group::PeerMessage, SignedHeaders, HintedBodies, HintedBlocks>;

constexpr std::size_t kEnvelopeBytesMax = 32u << 20;
constexpr std::size_t kBodiesCountMax = 10'000;         // hashes of a BodyRequest, transactions of Bodies
constexpr std::size_t kBlocksCountMax = 128;            // of a BlockReply
constexpr std::size_t kSignedHeadersCountMax = 256;
constexpr std::size_t kSignatureBytesMax = 128;
// Of all items of a message in memory, their bytes apart: 2 bytes on the wire can be an item of 32, and were a gigabyte in a
// message that is then found to have too many. A BlockReply of the smallest real transactions needs half of it.
constexpr std::size_t kItemsBytesMax = 32u << 20;

Bytes encode_vote(const ordering::Message& message, BytesView signature);
Bytes encode_peer(const group::PeerMessage& message);
Bytes encode_blocks(const HintedBlocks& blocks);  // Without hints, the result is that of encode_peer.
Bytes encode_signed_headers(const SignedHeaders& headers);

// Bodies without the copies that a Bodies value would need.
Bytes encode_bodies(std::span<const std::shared_ptr<const Transaction>> transactions, bool asked,
                    TimeMs submitted_ms = 0, std::vector<TxHistory> histories = {},
                    std::vector<TransactionHint> hints = {});

// Errors: bad_frame (unknown kind, empty), too_large, bad_encoding.
Result<Envelope> decode_envelope(BytesView bytes);

}  // namespace hanse::node
