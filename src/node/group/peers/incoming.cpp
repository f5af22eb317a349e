// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/peers/incoming.hpp"

namespace hanse::node {
namespace {

constexpr auto kTryAgain = std::chrono::milliseconds(1);
constexpr std::size_t kWorthSharingBytes = 64u << 10;   // to decode: votes take less time than waking a thread does

}  // namespace

Incoming::Incoming(ordering::GroupName group, IncomingRoutes routes, Runtime& runtime, Counter& dropped, Log log)
    : group_(std::move(group)),
      routes_(std::move(routes)),
      runtime_(runtime),
      dropped_(dropped),
      log_(std::move(log)),
      strand_(runtime.strand(StrandKind::incoming, [this] { return turn(); })) {}

Incoming::~Incoming() { strand_->stop(); }

void Incoming::push(const NodeId& from, Bytes message) {
  bool first = false;
  std::size_t dropped = 0;
  {
    const std::lock_guard lock(mutex_);
    first = inbox_.empty();
    dropped = inbox_.push(from, std::move(message));
  }
  if (first) strand_->wake();
  if (dropped > 0) dropped_.add(dropped);
}

std::chrono::milliseconds Incoming::turn() {
  if (routes_.core_is_behind()) return kTryAgain;
  bool has_more = false;
  {
    const std::lock_guard lock(mutex_);
    inbox_.take(messages_);
    has_more = !inbox_.empty();
  }
  if (messages_.empty()) return kUntilWoken;
  std::vector<Decoded> decoded;
  decoded.reserve(messages_.size());
  for (const PeerMessageBytes& message : messages_) decoded.push_back({message.from, fail(Code::internal, "not decoded")});
  const auto decode = [&](std::size_t i) { decoded[i].envelope = decode_envelope(messages_[i].bytes); };
  std::size_t bytes = 0;
  for (const PeerMessageBytes& message : messages_) bytes += message.bytes.size();
  routes_.taking(bytes);
  if (bytes > kWorthSharingBytes) runtime_.for_each(messages_.size(), decode);
  else for (std::size_t i = 0; i < messages_.size(); ++i) decode(i);
  check_votes(decoded);
  for (Decoded& message : decoded) route(message);
  messages_.clear();
  return has_more ? kAtOnce : kUntilWoken;
}

void Incoming::check_votes(std::vector<Decoded>& messages) const {
  const Settled settled = routes_.settled();
  const auto vote_in = [](Decoded& message) {
    return message.envelope ? std::get_if<SignedVote>(&*message.envelope) : nullptr;
  };
  std::erase_if(messages, [&](Decoded& message) {
    const auto* vote = vote_in(message);
    return vote && is_redundant_vote(settled, vote->message);
  });
  std::vector<Decoded*> votes;
  std::vector<SignedBy> signatures;
  for (Decoded& message : messages) {
    const auto* vote = vote_in(message);
    if (!vote || !ordering::is_signed(vote->message) || is_stale_vote(settled, vote->message)) continue;
    votes.push_back(&message);
    signatures.push_back({message.from, ordering::digest_of(group_, vote->message), vote->signature});
  }
  constexpr std::size_t kTogether = 8;               // cost little more than one
  runtime_.for_each_piece(votes.size(), kTogether, kTogether, [&](std::size_t from, std::size_t end) {
    const auto verdicts = verify_all(group_.suite, std::span(signatures).subspan(from, end - from));
    for (std::size_t i = from; i < end; ++i)
      if (!verdicts[i - from]) votes[i]->envelope = pass(verdicts[i - from]);
  });
}

void Incoming::route(Decoded& message) {
  if (!message.envelope) {
    dropped_.add();
    log_.debug("dropped a message from a peer: {}", message.envelope.error().text);
    return;
  }
  Envelope& envelope = *message.envelope;
  if (auto* vote = std::get_if<SignedVote>(&envelope)) {
    routes_.to_core(group::VoteReceived{message.from, std::move(vote->message), std::move(vote->signature)});
  } else if (auto* headers = std::get_if<SignedHeaders>(&envelope)) {
    routes_.signed_headers(message.from, std::move(*headers));
  } else if (auto* hinted = std::get_if<HintedBodies>(&envelope)) {
    routes_.to_admission(AdmitFromPeer{message.from, std::move(hinted->bodies), std::move(hinted->hints)});
  } else if (auto* served = std::get_if<HintedBlocks>(&envelope)) {
    routes_.to_admission(AdmitBlocks{message.from, std::move(served->reply), std::move(served->hints)});
  } else {
    auto& peer = std::get<group::PeerMessage>(envelope);
    if (auto* bodies = std::get_if<group::Bodies>(&peer)) routes_.to_admission(AdmitFromPeer{message.from, std::move(*bodies)});
    else if (auto* blocks = std::get_if<group::BlockReply>(&peer)) routes_.to_admission(AdmitBlocks{message.from, std::move(*blocks)});
    else if (const auto* request = std::get_if<group::BodyRequest>(&peer)) routes_.body_request(message.from, *request);
    else routes_.to_core(group::PeerReceived{message.from, std::move(peer)});
  }
}

}  // namespace hanse::node
