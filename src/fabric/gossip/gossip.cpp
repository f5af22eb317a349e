// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gossip/gossip.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

constexpr std::int64_t kGossipTickMs = 250, kAnnounceEveryMs = 2'000, kHandshakeWithinMs = 5'000;
constexpr std::int64_t kDeadAfterMs = 15'000, kForgetTargetAfterMs = 600'000;
constexpr std::size_t kTargetsMax = 1000, kTargetBytesMax = 300, kHandshakeBytesMax = 64U << 10;
constexpr std::size_t kLinkQueueBytesMax = 256U << 20;

}  // namespace

Gossip::Gossip(const ServiceContext& service, Dialer& dialer, Signer signer, std::string address,
               std::string internal_address, GossipRoutes routes)
    : service_(service),
      dialer_(dialer),
      routes_(std::move(routes)),
      membership_(std::move(signer), std::move(address), wall_ms(), service.signatures.cache(),
                  std::move(internal_address)) {}

net::GrpcMethods Gossip::methods() {
  return {{kGossipPing,
           net::with_request([](const GrpcStreamPtr& stream, const std::string&) { net::answer(*stream, ""); })},
          {kGossipStream, [this](const GrpcStreamPtr& stream) { add_link(stream, ""); }}};
}

void Gossip::connect(const std::string& address) {
  if (address.size() > kTargetBytesMax || (targets_.size() >= kTargetsMax && !targets_.contains(address))) return;
  targets_[address].named_ms = now_ms_;
}

// Signs at most once per tick, however many connections arrive.
void Gossip::refresh() {
  if (std::exchange(refreshed_ms_, now_ms_) == now_ms_) return;
  std::vector<GossipChannel> channels = routes_.channels();
  authorities_.clear();
  for (const GossipChannel& one : channels) authorities_ += one.config->tls_authorities(one.config->peers);
  membership_.update(std::move(channels), wall_ms());
  introduction_ = encode(membership_.introduction(dialer_.certificate_hash()));
  for (const auto& [pki_id, stream] : std::map(streams_))
    if (!membership_.contains(pki_id)) close(stream, "it is no longer a peer of a shared channel");
}

void Gossip::tick() {
  now_ms_ += kGossipTickMs;
  if (now_ms_ % kAnnounceEveryMs != 0 || (links_.empty() && targets_.empty())) return;
  refresh();
  for (const auto& [stream, link] : std::map(links_)) {
    if (now_ms_ - link.heard_ms > (link.pki_id.empty() ? kHandshakeWithinMs : kDeadAfterMs))
      close(stream, "it is not responding");
    else if (!link.pki_id.empty()) announce(link);
  }
  std::erase_if(targets_, [this](const auto& one) { return now_ms_ - one.second.named_ms > kForgetTargetAfterMs; });
  for (const auto& [address, target] : targets_) {
    const auto is_dialling = [&](const auto& one) { return one.second.dialled == address; };
    if (!streams_.contains(target.pki_id) && !membership_.has_address(address) &&
        std::ranges::none_of(links_, is_dialling))
      dial(address);
  }
}

void Gossip::dial(const std::string& address) {
  const auto client = dialer_.client(address, authorities_);
  if (!client) return;
  const GrpcStreamPtr stream = (*client)->open(kGossipStream);
  add_link(stream, address);
  // The handler keeps the client, because the dialer may evict one that nothing else owns.
  stream->on_end = [on_end = stream->on_end, kept = *client](const GrpcStatus& status) { on_end(status); };
}

void Gossip::add_link(const GrpcStreamPtr& stream, const std::string& dialled) {
  refresh();
  links_[stream.get()] = {stream, dialled, "", now_ms_};
  stream->on_message = std::bind_front(&Gossip::on_message, this, stream.get());
  stream->on_half_close = [this, own = stream.get()] { close(own, ""); };
  stream->on_end = [this, own = stream.get()](const GrpcStatus& status) { close(own, status.message); };
  stream->send(introduction_);
}

void Gossip::close(net::GrpcStream* stream, const std::string& why) {
  const auto node = links_.extract(stream);
  if (!node) return;
  const Link& link = node.mapped();
  // A probe must still receive the handshake that is queued for it.
  if (link.dialled.empty() && stream->queued_bytes() <= kHandshakeBytesMax)
    stream->finish({GrpcCode::unavailable, why});
  else stream->cancel();
  if (const auto target = targets_.find(link.dialled); target != targets_.end() && link.pki_id.empty())
    if (std::exchange(target->second.problem, why) != why)
      service_.log.warn("cannot connect to Fabric peer {}: {}", printable(link.dialled), printable(why));
  if (const auto current = streams_.find(link.pki_id); current != streams_.end() && current->second == stream) {
    streams_.erase(current);
    membership_.remove(link.pki_id);
  }
}

// Like Fabric, this keeps only the newest stream of a peer.
void Gossip::authenticate(Link& link, const GossipEnvelope& envelope) {
  const Hash& shown = link.stream->peer().certificate_hash;
  const auto conn = membership_.authenticate(envelope, shown.is_zero() ? std::string_view() : as_text(shown));
  if (!conn || conn->probe) {
    close(link.stream.get(), conn ? "" : conn.error().text);
    return;
  }
  link.pki_id = conn->pki_id;
  if (link.dialled.empty()) link.stream->mark_as_link();
  if (const auto target = targets_.find(link.dialled); target != targets_.end())
    target->second = {target->second.named_ms, link.pki_id};
  if (net::GrpcStream* earlier = std::exchange(streams_[link.pki_id], link.stream.get())) close(earlier, "");
  membership_.add(*conn);
  announce(link);
}

void Gossip::announce(const Link& link) {
  for (const GossipEnvelope& envelope : membership_.announcements(link.pki_id)) link.stream->send(encode(envelope));
}

void Gossip::on_message(net::GrpcStream* stream, const std::string& bytes) {
  const auto found = links_.find(stream);
  if (found == links_.end()) return;
  Link& link = found->second;
  const auto envelope = link.pki_id.empty() && bytes.size() > kHandshakeBytesMax ? fail(Code::too_large, "too large")
                                                                                 : decode<GossipEnvelope>(bytes);
  auto message = envelope ? decode<GossipMessage>(envelope->payload) : pass(envelope);
  if (!message) {
    close(stream, "a gossip message is malformed");
    return;
  }
  link.heard_ms = now_ms_;
  const std::string pki_id = link.pki_id;
  if (pki_id.empty()) {
    authenticate(link, *envelope);
  } else if (message->ack || message->private_res) {
    const std::uint64_t nonce = message->nonce;
    finish_request(pki_id, nonce, std::move(message));
  } else if (message->private_data || message->private_req) {
    routes_.private_message(pki_id, std::move(*message));
  } else {
    const Membership::Output out = membership_.handle(pki_id, *envelope, *message);
    for (const GossipMessage& reply : out.replies) send(pki_id, reply);
    for (const std::string& address : out.fabric_addresses) connect(address);
    for (const std::string& address : out.hanse_addresses) routes_.found_hanse_peer(address);
  }
}

std::vector<GossipPeer> Gossip::peers_of(const ChannelConfig& config) const {
  std::vector<GossipPeer> peers = membership_.peers_of(config);
  std::erase_if(peers, [this](const GossipPeer& peer) { return !service_.is_current(peer.identity); });
  return peers;
}

IdentityPtr Gossip::identity_in(const std::string& pki_id, const ChannelConfig& config) const {
  const IdentityPtr identity = membership_.contains(pki_id) ? membership_.identity_in(pki_id, config) : nullptr;
  return service_.is_current(identity) ? identity : nullptr;
}

void Gossip::send(const std::string& pki_id, const GossipMessage& message) {
  const auto found = streams_.find(pki_id);
  if (found == streams_.end()) return;
  if (found->second->queued_bytes() > kLinkQueueBytesMax) close(found->second, "it is not reading messages");
  else found->second->send(encode(unsigned_envelope(message)));
}

void Gossip::request(const std::string& pki_id, GossipMessage message, std::chrono::milliseconds timeout, Reply reply) {
  message.nonce = ++nonce_;
  requests_[{pki_id, nonce_}] = std::move(reply);
  send(pki_id, message);
  const bool is_connected = streams_.contains(pki_id);
  service_.loop.after(is_connected ? timeout : std::chrono::milliseconds(0), [=, this, nonce = nonce_] {
    finish_request(pki_id, nonce,
                   is_connected ? fail(Code::timeout, "request timed out") : fail(Code::unreachable, "not connected"));
  });
}

void Gossip::finish_request(const std::string& pki_id, std::uint64_t nonce, Result<GossipMessage> response) {
  if (const auto waiting = requests_.extract({pki_id, nonce})) waiting.mapped()(std::move(response));
}

}  // namespace hanse::fabric
