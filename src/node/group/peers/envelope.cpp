// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/peers/envelope.hpp"

#include "codec/tars.hpp"
#include "scheduling/group/payload.hpp"
#include "scheduling/txpool/replacement.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::node {
namespace {

// Kinds: the alternatives of ordering::Message from kFirstVote on, those of group::PeerMessage from kFirstPeer on.
constexpr std::uint8_t kFirstVote = 0x01;
constexpr std::uint8_t kFirstPeer = 0x10;
constexpr std::uint8_t kSignedHeaders = 0x20;
static_assert(group::kBodiesAskedMax <= kBodiesCountMax);
static_assert(txpool::kAcceptedBytesMax < kEnvelopeBytesMax, "a BlockReply holds any block that sealers accept");
static_assert(std::variant_size_v<ordering::Message> <= kFirstPeer - kFirstVote);
static_assert(std::variant_size_v<group::PeerMessage> <= kSignedHeaders - kFirstPeer);

template <class Message>
struct VoteBody {
  Message message;
  Bytes signature;
  static void fields(auto& self, auto&& field) { field(1, self.message), field(2, self.signature); }
};
template <class Message>
struct BorrowedVoteBody {
  const Message& message;
  BytesView signature;
  static void fields(auto& self, auto&& field) { field(1, self.message), field(2, self.signature); }
};
struct BorrowedTransaction {   // as EncodedTransaction
  TransactionKind kind = TransactionKind::web3;
  BytesView bytes;
  std::optional<Address> named_sender;
  static void fields(auto& self, auto&& field) { field(1, self.kind), field(2, self.bytes), field(3, self.named_sender); }
};
struct BorrowedBodies {  // as HintedBodies
  std::vector<BorrowedTransaction> transactions;
  bool asked = false;
  TimeMs submitted_ms = 0;
  std::vector<TxHistory> histories;
  std::vector<TransactionHint> hints;
  static void fields(auto& self, auto&& field) {
    field(1, self.transactions), field(2, self.asked), field(3, self.submitted_ms), field(4, self.histories);
    field(5, self.hints);
  }
};

template <class Value>
Bytes framed(std::uint8_t kind, const Value& value) {
  Bytes out{kind};
  tars::encode_to(out, value);
  return out;
}

Result<void> check_count(std::size_t count, std::size_t max, const char* what) {
  if (count > max) return fail(Code::too_large, "the message has {} {}; the limit is {}", count, what, max);
  return {};
}
Result<void> check_bounds(const group::BodyRequest& message) {
  return check_count(message.hashes.size(), kBodiesCountMax, "hashes");
}
Result<void> check_bounds(const group::Bodies& message) {
  TRY(check_count(message.histories.size(), message.transactions.size(), "histories"));
  for (const TxHistory& history : message.histories)
    TRY(check_count(history.replaced.size(), txpool::kReplacedMax, "replaced hashes"));
  return check_count(message.transactions.size(), kBodiesCountMax, "transactions");
}
Result<void> check_bounds(const group::BlockReply& message) {
  return check_count(message.blocks.size(), kBlocksCountMax, "blocks");
}
template <class Message>
Result<void> check_bounds(const Message&) { return {}; }

Result<void> check_hints(std::span<const TransactionHint> hints, std::size_t transaction_count) {
  TRY(check_count(hints.size(), transaction_count, "hints"));
  for (const TransactionHint& hint : hints)
    if (hint.index >= transaction_count)
      return fail(Code::bad_encoding, "the message has {} transactions, but a hint refers to index {}",
                  transaction_count, hint.index);
  return {};
}

template <class Message>
Result<Envelope> decode_vote(BytesView body) {
  auto vote = TRY(tars::decode<VoteBody<Message>>(body, kItemsBytesMax));
  TRY(check_count(vote.signature.size(), kSignatureBytesMax, "signature bytes"));
  return SignedVote{std::move(vote.message), std::move(vote.signature)};
}
template <class Message>
Result<Envelope> decode_peer(BytesView body) {
  auto message = TRY(tars::decode<Message>(body, kItemsBytesMax));
  TRY(check_bounds(message));
  return group::PeerMessage(std::move(message));
}
template <>
Result<Envelope> decode_peer<group::Bodies>(BytesView body) {
  auto message = TRY(tars::decode<HintedBodies>(body, kItemsBytesMax));
  TRY(check_bounds(message.bodies));
  if (message.hints.empty()) return group::PeerMessage(std::move(message.bodies));
  TRY(check_hints(message.hints, message.bodies.transactions.size()));
  return message;
}
template <>
Result<Envelope> decode_peer<group::BlockReply>(BytesView body) {
  auto message = TRY(tars::decode<HintedBlocks>(body, kItemsBytesMax));
  TRY(check_bounds(message.reply));
  if (message.hints.empty()) return group::PeerMessage(std::move(message.reply));
  std::size_t count = 0;
  for (const CertifiedBlock& block : message.reply.blocks) count += block.transactions.size();
  TRY(check_hints(message.hints, count));
  return message;
}

// The decoder of alternative `index` of a variant, chosen at run time.
template <class Variant>
struct Alternatives;
template <class... Messages>
struct Alternatives<std::variant<Messages...>> {
  using Decode = Result<Envelope> (*)(BytesView);
  static constexpr std::size_t kCount = sizeof...(Messages);
  static constexpr Decode kVotes[] = {&decode_vote<Messages>...};
  static constexpr Decode kPeers[] = {&decode_peer<Messages>...};
};

}  // namespace

Bytes encode_vote(const ordering::Message& message, BytesView signature) {
  const auto kind = static_cast<std::uint8_t>(kFirstVote + message.index());
  return std::visit([&]<class Message>(const Message& one) {
    return framed(kind, BorrowedVoteBody<Message>{one, signature});
  }, message);
}

Bytes encode_peer(const group::PeerMessage& message) {
  const auto kind = static_cast<std::uint8_t>(kFirstPeer + message.index());
  return std::visit([&](const auto& one) { return framed(kind, one); }, message);
}

Bytes encode_blocks(const HintedBlocks& blocks) {
  return framed(static_cast<std::uint8_t>(kFirstPeer + group::PeerMessage(group::BlockReply{}).index()), blocks);
}

Bytes encode_signed_headers(const SignedHeaders& headers) { return framed(kSignedHeaders, headers); }

Bytes encode_bodies(std::span<const std::shared_ptr<const Transaction>> transactions, bool asked, TimeMs submitted_ms,
                    std::vector<TxHistory> histories, std::vector<TransactionHint> hints) {
  BorrowedBodies bodies{{}, asked, submitted_ms, std::move(histories), std::move(hints)};
  bodies.transactions.reserve(transactions.size());
  for (const auto& tx : transactions) bodies.transactions.push_back({tx->kind, tx->encoded, tx->sender});
  const auto kind = static_cast<std::uint8_t>(kFirstPeer + group::PeerMessage(group::Bodies{}).index());
  return framed(kind, bodies);
}

Result<Envelope> decode_envelope(BytesView bytes) {
  using Votes = Alternatives<ordering::Message>;
  using Peers = Alternatives<group::PeerMessage>;
  if (bytes.empty()) return fail(Code::bad_frame, "empty message");
  if (bytes.size() > kEnvelopeBytesMax)
    return fail(Code::too_large, "the message is {} bytes; the limit is {}", bytes.size(), kEnvelopeBytesMax);
  const std::uint8_t kind = bytes[0];
  const BytesView body = bytes.subspan(1);
  if (kind >= kFirstVote && kind - kFirstVote < static_cast<int>(Votes::kCount)) return Votes::kVotes[kind - kFirstVote](body);
  if (kind >= kFirstPeer && kind - kFirstPeer < static_cast<int>(Peers::kCount)) return Peers::kPeers[kind - kFirstPeer](body);
  if (kind != kSignedHeaders) return fail(Code::bad_frame, "unknown message kind {}", kind);
  auto headers = TRY(tars::decode<SignedHeaders>(body, kItemsBytesMax));
  TRY(check_count(headers.signatures.size(), kSignedHeadersCountMax, "headers"));
  for (const HeaderSignature& one : headers.signatures)
    TRY(check_count(one.signature.size(), kSignatureBytesMax, "signature bytes"));
  return headers;
}

}  // namespace hanse::node
