// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "codec/tars.hpp"
#include "node/group/peers/envelope.hpp"

namespace hanse::node {
namespace {

Bytes encoded(const Envelope& envelope) {
  if (const auto* vote = std::get_if<SignedVote>(&envelope)) return encode_vote(vote->message, vote->signature);
  if (const auto* message = std::get_if<group::PeerMessage>(&envelope)) return encode_peer(*message);
  if (const auto* hinted = std::get_if<HintedBodies>(&envelope)) {
    for (const TransactionHint& hint : hinted->hints) CHECK(hint.index < hinted->bodies.transactions.size());
    Bytes bytes = encode_peer(group::Bodies{});  // Only the kind.
    tars::encode_to(bytes, *hinted);
    return bytes;
  }
  if (const auto* blocks = std::get_if<HintedBlocks>(&envelope)) {
    std::size_t count = 0;
    for (const CertifiedBlock& block : blocks->reply.blocks) count += block.transactions.size();
    for (const TransactionHint& hint : blocks->hints) CHECK(hint.index < count);
    return encode_blocks(*blocks);
  }
  return encode_signed_headers(std::get<SignedHeaders>(envelope));
}

// A node answers with the bodies that it holds, without a value in between: the same bytes, with the sender that it found.
void check_borrowed(group::Bodies bodies) {
  std::vector<std::shared_ptr<const Transaction>> held;
  for (EncodedTransaction& each : bodies.transactions) {
    if (!each.named_sender) each.named_sender = Address{};
    held.push_back(std::make_shared<const Transaction>(Transaction{.kind = each.kind, .sender = *each.named_sender, .encoded = each.bytes}));
  }
  CHECK(encode_bodies(held, bodies.asked, bodies.submitted_ms, bodies.histories) == encode_peer(bodies));
}

// What decodes has one form, which decodes to itself.
FUZZ_TARGET(envelope, .per_byte = 1024) {
  const auto first = decode_envelope(input);
  if (!first) return;
  const Bytes form = encoded(*first);
  const auto second = decode_envelope(form);
  CHECK(second && first->index() == second->index() && encoded(*second) == form);
  const auto* message = std::get_if<group::PeerMessage>(&*first);
  if (message == nullptr) return;
  if (const auto* bodies = std::get_if<group::Bodies>(message)) check_borrowed(*bodies);
}

}  // namespace
}  // namespace hanse::node
