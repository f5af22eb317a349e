// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/discovery.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"
#include "fabric/gossip/gossip.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kContactsMax = 1000, kOthersMax = 200, kAddressBytesMax = 300, kPendingProbesMax = 64;
constexpr auto kPeerMessage = static_cast<HeaderType>(100);  // Fabric does not use this type.
constexpr TimeMs kForgetAfterMs = 600'000;

}  // namespace

void PeerDiscovery::set_config(ConfigPtr config) {
  config_ = std::move(config);
  authorities_ = config_->tls_authorities(config_->peers);
  seeds_ = {context_.bootstrap.begin(), context_.bootstrap.end()};
  for (const Organisation& one : config_->peers) seeds_.insert(one.addresses.begin(), one.addresses.end());
  for (auto& [address, contact] : contacts_) {
    IdentityPtr& known = contact.remote.identity;
    if (known) known = config_->msps->identify(known->serialized).value_or(nullptr);
    if (!is_channel_peer(*config_, known, wall_ms())) known = nullptr;
  }
  for (const std::string& address : seeds_) learn(address);
  refresh_fabric_peers();
}

void PeerDiscovery::refresh_fabric_peers() {
  const std::vector<RemotePeer> before = std::exchange(fabric_peers_, {});
  for (const GossipPeer& peer : context_.gossip->peers_of(*config_)) {
    const bool has_two_addresses = !peer.internal_address.empty() && peer.internal_address != peer.address;
    if (has_two_addresses) learn(peer.internal_address);
    const auto inside = contacts_.find(peer.internal_address);
    const bool is_inside = has_two_addresses && inside != contacts_.end() && inside->second.runs_fabric;
    const auto client = context_.dialer.client(is_inside ? peer.internal_address : peer.address, authorities_);
    if (!client) continue;
    PeerStatus status{.address = peer.address, .height = peer.properties.ledger_height};
    for (const auto& [name, version] : peer.properties.chaincodes) {
      const auto defined = state_.definitions->chaincodes.find(name);
      if (defined != state_.definitions->chaincodes.end() &&
          version == std::to_string(defined->second.committed.sequence))
        status.chaincodes.push_back(name);
    }
    if (std::ranges::count(before, peer.pki_id, &RemotePeer::gossip_id) == 0)
      log_.info("found Fabric peer {} of {} at {}", peer.identity->name, peer.identity->msp_id,
                printable(peer.address));
    fabric_peers_.push_back({peer.identity, std::move(status), *client, peer.pki_id, peer.is_internal});
  }
}

void PeerDiscovery::learn(const std::string& address) {
  if (address.empty() || address == context_.address || address == context_.internal_address ||
      address.size() > kAddressBytesMax || (contacts_.size() >= kContactsMax && !contacts_.contains(address)))
    return;
  const auto [contact, is_new] = contacts_.try_emplace(address);
  contact->second.heard_of_ms = context_.runtime.steady_ms();
  if (is_new) probe(address, contact->second);
}

void PeerDiscovery::probe_all(std::function<void()> then) {
  refresh_fabric_peers();
  const TimeMs now_ms = context_.runtime.steady_ms();
  std::erase_if(contacts_, [&](const auto& one) {
    return one.second.pending_count == 0 && !seeds_.contains(one.first) &&
           now_ms - one.second.heard_of_ms > kForgetAfterMs;
  });
  const auto left = std::make_shared<std::size_t>(1);
  const bool waits = then != nullptr;
  const auto count_down = [left, then = std::move(then)] {
    if (--*left == 0 && then) then();
  };
  for (auto& [address, contact] : contacts_) {
    if (waits && contact.pending_count < kPendingProbesMax) {
      ++*left;
      probe(address, contact, count_down);
    } else {
      probe(address, contact);
    }
  }
  count_down();
}

void PeerDiscovery::probe(const std::string& address, Contact& contact, const std::function<void()>& then) {
  if (contact.is_self || (!then && contact.pending_count > 0)) return then ? then() : void();
  const auto end = [this, address, then, sent_ms = context_.runtime.steady_ms()](
                       const IdentityPtr& peer, const std::string& status, const std::string& problem) {
    on_probe_result(address, peer, status, problem, sent_ms);
    if (then) then();
  };
  ++contact.pending_count;
  const auto client = context_.dialer.client(address, authorities_);
  if (!client) return end(nullptr, "", client.error().text);
  contact.remote.client = *client;
  PeerStatus own = own_();
  own.waits = then != nullptr;
  if (contact.is_own_organisation) own.internal_address = context_.internal_address;
  (*client)->call(kProbePeer, signed_message(encode(own)), std::chrono::seconds(3),
                  [this, end, address](const net::GrpcAnswer& answer) {
                    const bool runs_fabric = !answer && answer.error().code == GrpcCode::unimplemented;
                    contacts_.at(address).runs_fabric = runs_fabric;
                    if (runs_fabric) context_.gossip->connect(address);
                    if (!answer) return end(nullptr, "", runs_fabric ? "" : answer.error().message);
                    open(*answer, nullptr, [end](const IdentityPtr& peer, const std::string& status) {
                      end(peer, status, "it is not a peer of the channel, or the clocks are out of sync");
                    });
                  });
}

void PeerDiscovery::on_probe_result(const std::string& address, const IdentityPtr& peer, std::string_view status,
                                    const std::string& problem, TimeMs sent_ms) {
  Contact& contact = contacts_.at(address);
  const PeerStatus reported = decode<PeerStatus>(status).value_or(PeerStatus());
  --contact.pending_count;
  contact.is_self =
      peer && peer->fingerprint == context_.signer.identity().fingerprint && reported.address == context_.address;
  contact.is_own_organisation = peer && peer->msp_id == context_.msp_id();
  const std::string internal = contact.is_own_organisation ? reported.internal_address : "";
  const bool is_there = peer && !contact.is_self && (reported.address == address || internal == address);
  if (is_there && !contact.remote.identity) log_.info("found peer {} of {} at {}", peer->name, peer->msp_id, address);
  if (!peer && !problem.empty() && contact.problem != problem) log_.warn("cannot reach peer {}: {}", address, problem);
  contact.problem = peer ? "" : problem;
  contact.remote.identity = is_there ? peer : nullptr;
  contact.remote.status = reported;
  // A peer of release 0.4.0 says only whether it has an orderer.
  const HeadReport assumed =
      reported.orderer_link == OrdererLink::none ? HeadReport::unconfirmed(0) : HeadReport{reported.height, 0};
  contact.remote.confirmation = Confirmation::of(reported.head.value_or(assumed), sent_ms);
  if (peer) learn(reported.address);
  learn(internal);
  for (const std::string& other : std::span(reported.others).first(std::min(reported.others.size(), kOthersMax)))
    learn(other);
}

std::string PeerDiscovery::answer(const IdentityPtr& peer, const PeerStatus& reported) {
  const bool is_own_organisation = peer->msp_id == context_.msp_id();
  for (const std::string& address : {reported.address, is_own_organisation ? reported.internal_address : ""}) {
    learn(address);
    const auto known = contacts_.find(address);
    if (known == contacts_.end()) continue;
    RemotePeer& remote = known->second.remote;
    if (!remote.identity) probe(known->first, known->second);
    else if (remote.identity->fingerprint == peer->fingerprint) remote.status = reported;
  }
  PeerStatus own = own_();
  if (is_own_organisation) own.internal_address = context_.internal_address;
  for (const RemotePeer& one : alive()) {
    if (!one.is_internal) own.others.push_back(one.status.address);
    if (is_own_organisation && !one.status.internal_address.empty()) own.others.push_back(one.status.internal_address);
  }
  return signed_message(encode(own));
}

// A peer that responds at both of its addresses is listed once, with the client for the internal address.
std::vector<RemotePeer> PeerDiscovery::alive() const {
  std::vector<RemotePeer> all = fabric_peers_;
  std::set<std::pair<Hash, std::string_view>> listed;
  for (const bool is_inside : {true, false})
    for (const auto& [address, contact] : contacts_) {
      const RemotePeer& remote = contact.remote;
      if (!remote.identity || (address != remote.status.address) != is_inside) continue;
      if (listed.emplace(remote.identity->fingerprint, remote.status.address).second) all.push_back(remote);
    }
  return all;
}

std::string PeerDiscovery::signed_message(std::string data) const {
  return encode(context_.signer.envelope({.type = kPeerMessage,
                                          .timestamp = timestamp_at(wall_ms()),
                                          .channel_id = config_->id,
                                          .tls_cert_hash = context_.dialer.certificate_hash()},
                                         std::move(data)));
}

void PeerDiscovery::open(std::string_view message, const Hash* shown, Opened then) const {
  auto envelope = decode<Envelope>(message);
  auto payload = envelope ? open_payload(envelope->payload) : pass(envelope);
  const bool needs_binding = shown && !context_.dialer.certificate_hash().empty();
  if (!payload || payload->channel.type != kPeerMessage || payload->channel.channel_id != config_->id ||
      !context_.service.is_timely(payload->channel) ||
      (needs_binding && payload->channel.tls_cert_hash != as_text(*shown)) || (needs_binding && shown->is_zero()))
    return then(nullptr, "");
  context_.service.signatures.check(
      *config_->msps, payload->signer.creator, std::make_shared<std::string>(std::move(envelope->payload)),
      envelope->signature,
      [config = config_, data = std::move(payload->data), then = std::move(then)](const IdentityPtr& sender) mutable {
        if (is_channel_peer(*config, sender, wall_ms())) then(sender, std::move(data));
        else then(nullptr, "");
      });
}

}  // namespace hanse::fabric
