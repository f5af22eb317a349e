// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The snapshot protocol (docs/internals/wire/peers.md §5). A response carries the ID of its request. It may cover only
// a prefix of a requested list, in which case the rest is requested again.
#pragma once

#include "codec/tars.hpp"
#include "node/snapshot/recent_block.hpp"
#include "protocol/proof/proof.hpp"
#include "storage/commitment/trie_part.hpp"

namespace hanse::node::snapshot {

constexpr std::uint8_t kQuestionKind = 0x40, kAnswerKind = 0x41;  // beside the kinds of node/group/peers/envelope.cpp
constexpr std::size_t kAskedMax = 256;                            // parts, codes or blocks in one question
constexpr std::size_t kAnswerBytes = 1u << 20;                    // A response ends once it reaches this size.

struct AskOffer {
  static void fields(auto&, auto&&) {}
};
struct AskParts {
  std::vector<commitment::PartName> parts;
  static void fields(auto& self, auto&& field) { field(1, self.parts); }
};
struct AskCodes {
  std::vector<Hash> hashes;
  static void fields(auto& self, auto&& field) { field(1, self.hashes); }
};
struct AskBlocks {  // Requests blocks in descending order.
  BlockNumber last = 0;
  std::uint32_t count = 0;
  static void fields(auto& self, auto&& field) { field(1, self.last), field(2, self.count); }
};
struct AskRefused {  // transactions that ran without using their nonce, which may not run again
  Bytes after;
  static void fields(auto& self, auto&& field) { field(1, self.after); }
};
struct Question {
  std::uint64_t id = 0;
  BlockNumber number = 0;  // of the snapshot
  std::variant<AskOffer, AskParts, AskCodes, AskBlocks, AskRefused> what;
  static void fields(auto& self, auto&& field) { field(1, self.id), field(2, self.number), field(3, self.what); }
};

struct Offer {
  std::vector<proof::EpochEnd> epochs;
  proof::SignedHeader block;  // Empty for the genesis block of a group with imported history.
  Bytes next_config;
  std::uint64_t transaction_count = 0, failed_transaction_count = 0;  // up to that block; no header commits to them
  static void fields(auto& self, auto&& field) {
    field(1, self.epochs), field(2, self.block), field(3, self.next_config), field(4, self.transaction_count);
    field(5, self.failed_transaction_count);
  }
};
struct Answer {
  std::uint64_t id = 0;
  std::string refusal;  // The reason, if the request was rejected.
  std::optional<Offer> offer;
  std::vector<commitment::Part> parts;
  std::vector<Bytes> codes;
  std::vector<RecentBlock> blocks;
  Bytes refused;  // Hash prefixes for AskRefused, ascending. Empty at the end of the list.
  static void fields(auto& self, auto&& field) {
    field(1, self.id), field(2, self.refusal), field(3, self.offer), field(4, self.parts), field(5, self.codes);
    field(6, self.blocks), field(7, self.refused);
  }
};

template <class Message>
Bytes encode_message(const Message& message) {
  Bytes bytes{std::same_as<Message, Question> ? kQuestionKind : kAnswerKind};
  tars::encode_to(bytes, message);
  return bytes;
}

// `bytes` begins with its kind.
template <class Message>
Result<Message> decode_message(BytesView bytes) {
  constexpr std::size_t kItemsBytesMax = std::same_as<Message, Question> ? 64u << 10 : 32u << 20;
  return tars::decode<Message>(bytes.subspan(1), kItemsBytesMax);
}

}  // namespace hanse::node::snapshot
