// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gossip/membership.hpp"

#include <algorithm>

namespace hanse::fabric {
namespace {

constexpr const char* kHanseMetadata = "hanse";  // In an alive message. Fabric passes it on and ignores it.
constexpr std::size_t kListedPeersMax = 1000;

GossipMessage message_in(const GossipEnvelope& envelope) {
  return decode<GossipMessage>(envelope.payload).value_or(GossipMessage());
}

std::string internal_endpoint_in(const GossipEnvelope& envelope) {
  return envelope.secret ? decode<TextValue>(envelope.secret->payload).value_or(TextValue()).text : "";
}

std::span<const GossipEnvelope> first_listed(std::span<const GossipEnvelope> all) {
  return all.first(std::min(all.size(), kListedPeersMax));
}

}  // namespace

// Fabric's incarnation number is in nanoseconds, so either implementation can replace the other with the same identity.
Membership::Membership(Signer signer, std::string address, std::int64_t now_ms, SignatureCache& cache,
                       std::string internal_address)
    : signer_(std::move(signer)),
      address_(std::move(address)),
      internal_address_(std::move(internal_address)),
      pki_id_(pki_id_of(signer_.identity().serialized)),
      cache_(cache),
      now_ms_(now_ms),
      time_{static_cast<std::uint64_t>(now_ms) * 1'000'000} {}

GossipEnvelope Membership::sign(const GossipMessage& message) const {
  GossipEnvelope envelope = unsigned_envelope(message);
  envelope.signature = signer_.sign({envelope.payload});
  return envelope;
}

void Membership::update(std::vector<GossipChannel> channels, std::int64_t now_ms) {
  const std::string& identity = signer_.identity().serialized;
  channels_ = std::move(channels);
  now_ms_ = now_ms;
  ++time_.seq_num;
  std::erase_if(members_, [this](const auto& one) { return !identify(one.second.identity); });
  if (own_identity_.signature.empty()) own_identity_ = sign({.peer_identity = PeerIdentity{pki_id_, identity}});
  own_alive_ =
      sign({.tag = kGossipTagEmpty, .alive_msg = AliveMessage{{address_, pki_id_, kHanseMetadata}, time_, identity}});
  if (!internal_address_.empty()) {
    const std::string secret = encode(TextValue{internal_address_});
    own_alive_.secret = Envelope{secret, signer_.sign({secret})};
  }
  for (const auto& [config, own] : channels_)
    own_states_[config->id] = sign({.tag = kGossipTagChannelOrOrganisation,
                                    .state_info = StateInfo{time_, pki_id_, channel_mac_of(pki_id_, config->id), own}});
}

GossipEnvelope Membership::own_alive_for(const Member& receiver) const {
  GossipEnvelope alive = own_alive_;
  if (receiver.msp_id != signer_.identity().msp_id) alive.secret.reset();
  return alive;
}

GossipEnvelope Membership::introduction(const std::string& certificate_hash) const {
  return sign(
      {.tag = kGossipTagEmpty, .conn = ConnEstablish{pki_id_, signer_.identity().serialized, certificate_hash}});
}

IdentityPtr Membership::identify(const std::string& serialized) const {
  for (const GossipChannel& channel : channels_) {
    IdentityPtr identity = channel.config->msps->identify(serialized).value_or(nullptr);
    if (is_channel_peer(*channel.config, identity, now_ms_)) return identity;
  }
  return nullptr;
}

IdentityPtr Membership::identity_in(const std::string& pki_id, const ChannelConfig& config) const {
  IdentityPtr identity = config.msps->identify(members_.at(pki_id).identity).value_or(nullptr);
  return is_channel_peer(config, identity, now_ms_) ? identity : nullptr;
}

bool Membership::is_signed_by(const std::string& serialized, const std::string& payload,
                              const std::string& signature) const {
  const IdentityPtr identity = identify(serialized);
  return identity && cache_.verify({*identity, {payload}, signature});
}

Result<ConnEstablish> Membership::authenticate(const GossipEnvelope& envelope,
                                               std::string_view certificate_hash) const {
  auto conn = message_in(envelope).conn;
  if (!conn || conn->pki_id != pki_id_of(conn->identity)) return fail(Code::refused, "the handshake is malformed");
  if (certificate_hash.empty() || conn->tls_cert_hash != certificate_hash)
    return fail(Code::refused, "the handshake is for another TLS certificate");
  if (!is_signed_by(conn->identity, envelope.payload, envelope.signature))
    return fail(Code::refused, "the handshake is not signed by a peer of a shared channel");
  if (conn->pki_id == pki_id_) return fail(Code::refused, "both peers have the same identity");
  return std::move(*conn);
}

void Membership::add(const ConnEstablish& authenticated) {
  const auto parts = decode<SerializedIdentity>(authenticated.identity).value_or(SerializedIdentity());
  members_.try_emplace(authenticated.pki_id, Member{authenticated.identity, parts.msp_id});
}

bool Membership::has_address(const std::string& address) const {
  return std::ranges::any_of(members_, [&](const auto& one) {
    return one.second.endpoint == address || one.second.internal_endpoint == address;
  });
}

// These are Fabric's rules, except that a peer of another organisation never learns of an internal endpoint.
bool Membership::may_disclose(const Member& subject, const Member& receiver) const {
  const std::string& own = signer_.identity().msp_id;
  if (&subject == &receiver) return false;
  if (subject.msp_id == receiver.msp_id) return true;
  return !subject.endpoint.empty() && !receiver.endpoint.empty() && (subject.msp_id == own || receiver.msp_id == own);
}

GossipMessage Membership::membership_response(const Member& receiver, std::uint64_t nonce) const {
  MembershipResponse response{{own_alive_for(receiver)}};
  for (const auto& [id, member] : members_) {
    if (member.alive.payload.empty() || !may_disclose(member, receiver)) continue;
    response.alive.push_back(member.alive);
    if (member.msp_id != receiver.msp_id) response.alive.back().secret.reset();
  }
  return {.nonce = nonce, .tag = kGossipTagEmpty, .mem_res = std::move(response)};
}

std::vector<GossipEnvelope> Membership::announcements(const std::string& pki_id) const {
  const Member& member = members_.at(pki_id);
  std::vector<GossipEnvelope> all{
      unsigned_envelope(
          {.nonce = time_.seq_num, .tag = kGossipTagEmpty, .mem_req = MembershipRequest{own_alive_for(member)}}),
      unsigned_envelope(membership_response(member, 0))};
  if (member.signed_identity.payload.empty())
    all.push_back(unsigned_envelope({.tag = kGossipTagEmpty, .hello = GossipHello{time_.seq_num, kPullIdentities}}));
  for (const GossipChannel& channel : channels_) {
    if (!identity_in(pki_id, *channel.config)) continue;
    const std::string& id = channel.config->id;
    all.push_back(own_states_.at(id));
    all.push_back(unsigned_envelope({.tag = kGossipTagChannelOrOrganisation,
                                     .state_info_pull_req = StateInfoPullRequest{channel_mac_of(pki_id_, id)}}));
  }
  return all;
}

void Membership::record_alive(const GossipEnvelope& envelope, Output& out) {
  const auto alive = message_in(envelope).alive_msg;
  if (!alive || alive->membership.pki_id == pki_id_) return;
  const std::string internal = internal_endpoint_in(envelope);
  const auto found = members_.find(alive->membership.pki_id);
  if (found == members_.end()) {
    const bool is_hanse = alive->membership.metadata == kHanseMetadata;
    for (const std::string& address : {alive->membership.endpoint, internal})
      if (!address.empty()) (is_hanse ? out.hanse_addresses : out.fabric_addresses).push_back(address);
    return;
  }
  Member& member = found->second;
  if (alive->timestamp <= member.alive_at || !is_signed_by(member.identity, envelope.payload, envelope.signature) ||
      (envelope.secret && !is_signed_by(member.identity, envelope.secret->payload, envelope.secret->signature)))
    return;
  member.alive = envelope;
  member.alive_at = alive->timestamp;
  member.endpoint = alive->membership.endpoint;
  member.runs_hanse = alive->membership.metadata == kHanseMetadata;
  if (!internal.empty()) member.internal_endpoint = internal;
}

void Membership::record_state(const GossipEnvelope& envelope) {
  auto state = message_in(envelope).state_info;
  const auto found = state ? members_.find(state->pki_id) : members_.end();
  if (found == members_.end()) return;
  Member& member = found->second;
  for (const GossipChannel& channel : channels_) {
    const std::string& id = channel.config->id;
    if (state->channel_mac != channel_mac_of(state->pki_id, id)) continue;
    const auto known = member.states.find(id);
    const bool is_newer = known == member.states.end() || known->second.timestamp < state->timestamp;
    if (is_newer && is_signed_by(member.identity, envelope.payload, envelope.signature)) member.states[id] = *state;
  }
}

std::map<std::string, GossipEnvelope> Membership::identities_for(const Member& receiver) const {
  std::map<std::string, GossipEnvelope> all{{pki_id_, own_identity_}};
  for (const auto& [id, member] : members_)
    if (!member.signed_identity.payload.empty() && may_disclose(member, receiver)) all[id] = member.signed_identity;
  return all;
}

// A pull is hello, digests, request and update. This peer requests only the member's own identity.
void Membership::handle_pull(const std::string& pki_id, const GossipMessage& message, Output& out) {
  Member& member = members_.at(pki_id);
  GossipMessage reply{.tag = kGossipTagEmpty};
  if (message.hello && message.hello->msg_type == kPullIdentities) {
    reply.data_dig = {message.hello->nonce, {}, kPullIdentities};
    for (const auto& [id, envelope] : identities_for(member)) reply.data_dig->digests.push_back(id);
  } else if (message.data_dig && message.data_dig->msg_type == kPullIdentities) {
    reply.data_req = {message.data_dig->nonce, {pki_id}, kPullIdentities};
  } else if (message.data_req && message.data_req->msg_type == kPullIdentities) {
    reply.data_update = {message.data_req->nonce, {}, kPullIdentities};
    for (const auto& [id, envelope] : identities_for(member))
      if (std::ranges::count(message.data_req->digests, id) > 0) reply.data_update->data.push_back(envelope);
  } else {
    if (!message.data_update || message.data_update->data.empty()) return;
    const GossipEnvelope& envelope = message.data_update->data.front();
    const auto identity = message_in(envelope).peer_identity;
    if (identity && identity->pki_id == pki_id && pki_id_of(identity->cert) == pki_id &&
        is_signed_by(member.identity, envelope.payload, envelope.signature))
      member.signed_identity = {envelope.payload, envelope.signature};
    return;
  }
  out.replies.push_back(std::move(reply));
}

Membership::Output Membership::handle(const std::string& pki_id, const GossipEnvelope& envelope,
                                      const GossipMessage& message) {
  Output out;
  if (message.alive_msg) {
    record_alive(envelope, out);
  } else if (message.mem_req) {
    record_alive(message.mem_req->self_information, out);
    out.replies.push_back(membership_response(members_.at(pki_id), message.nonce));
  } else if (message.mem_res) {
    for (const GossipEnvelope& one : first_listed(message.mem_res->alive)) record_alive(one, out);
  } else if (message.state_info) {
    record_state(envelope);
  } else if (message.state_snapshot) {
    for (const GossipEnvelope& one : first_listed(message.state_snapshot->elements)) record_state(one);
  } else if (message.state_info_pull_req) {
    for (const auto& [config, own] : channels_)
      if (message.state_info_pull_req->channel_mac == channel_mac_of(pki_id, config->id) &&
          identity_in(pki_id, *config))
        out.replies.push_back({.channel = config->id,
                               .tag = kGossipTagChannelOrOrganisation,
                               .state_snapshot = StateInfoSnapshot{{own_states_.at(config->id)}}});
  } else {
    handle_pull(pki_id, message, out);
  }
  return out;
}

std::vector<GossipPeer> Membership::peers_of(const ChannelConfig& config) const {
  std::vector<GossipPeer> all;
  for (const auto& [id, member] : members_) {
    const auto state = member.states.find(config.id);
    if (member.runs_hanse || state == member.states.end() || state->second.properties.left_channel) continue;
    const bool is_internal = member.endpoint.empty();
    const std::string& address = is_internal ? member.internal_endpoint : member.endpoint;
    IdentityPtr identity = identity_in(id, config);
    if (identity && !address.empty())
      all.push_back({id, std::move(identity), address, is_internal, state->second.properties,
                     member.msp_id == signer_.identity().msp_id ? member.internal_endpoint : ""});
  }
  return all;
}

}  // namespace hanse::fabric
