// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What this peer knows about Fabric's peers, and what it tells them. It connects to each of them directly, and a member
// is a peer with an authenticated connection. A message about any other peer only supplies an address to connect to.
//
// Fabric's peers find each other through anchor peers. In case this peer is one, it passes on the members' signed alive
// messages and identities: to a member of its own organisation all of them, and to any other those of the two
// organisations. The class has no socket or clock.
#pragma once
#include "fabric/gossip/gossip_identity.hpp"

namespace hanse::fabric {

struct GossipChannel {
  ConfigPtr config;
  PeerProperties own;
};

struct GossipPeer {
  std::string pki_id;
  IdentityPtr identity;  // As the channel's MSP sees it.
  std::string address;
  bool is_internal = false;  // True if it has no external endpoint, so that only its organisation may know of it.
  PeerProperties properties;
  std::string internal_address = {};  // Set only for a peer of this organisation.
};

class Membership {
 public:
  struct Output {
    std::vector<GossipMessage> replies;
    std::vector<std::string> fabric_addresses, hanse_addresses;  // Unverified.
  };

  // `cache` must outlive this object. Only peers of this organisation learn of `internal_address`.
  Membership(Signer signer, std::string address, std::int64_t now_ms, SignatureCache& cache,
             std::string internal_address = "");

  // Replaces this peer's channels and signs new messages about it. Removes members that are no longer peers of any.
  void update(std::vector<GossipChannel> channels, std::int64_t now_ms);
  // Returns the first message of a connection on which this peer has shown that TLS certificate.
  GossipEnvelope introduction(const std::string& certificate_hash) const;
  // Checks the first message of a connection whose other end has shown that certificate. Errors: refused.
  Result<ConnEstablish> authenticate(const GossipEnvelope& envelope, std::string_view certificate_hash) const;

  void add(const ConnEstablish& authenticated);
  void remove(const std::string& pki_id) { members_.erase(pki_id); }
  bool contains(const std::string& pki_id) const { return members_.contains(pki_id); }
  bool has_address(const std::string& address) const;

  // These require a member. announcements() returns what it must be sent every few seconds.
  std::vector<GossipEnvelope> announcements(const std::string& pki_id) const;
  Output handle(const std::string& pki_id, const GossipEnvelope& envelope, const GossipMessage& message);
  // Returns the member's identity, or null unless it is a peer of that channel.
  IdentityPtr identity_in(const std::string& pki_id, const ChannelConfig& config) const;

  std::vector<GossipPeer> peers_of(const ChannelConfig& config) const;  // Returns the members that have joined it.

 private:
  struct Member {
    std::string identity, msp_id;
    GossipEnvelope alive, signed_identity;
    PeerTime alive_at;
    std::string endpoint, internal_endpoint;
    bool runs_hanse = false;                  // It has replaced a Fabric peer, and is listed by Hanse's own discovery.
    std::map<std::string, StateInfo> states;  // By channel.
  };

  GossipEnvelope sign(const GossipMessage& message) const;
  GossipEnvelope own_alive_for(const Member& receiver) const;
  IdentityPtr identify(const std::string& serialized) const;  // Returns null unless it is a peer of any channel.
  bool is_signed_by(const std::string& serialized, const std::string& payload, const std::string& signature) const;
  bool may_disclose(const Member& subject, const Member& receiver) const;
  void record_alive(const GossipEnvelope& envelope, Output& out);
  void record_state(const GossipEnvelope& envelope);
  GossipMessage membership_response(const Member& receiver, std::uint64_t nonce) const;
  std::map<std::string, GossipEnvelope> identities_for(const Member& receiver) const;
  void handle_pull(const std::string& pki_id, const GossipMessage& message, Output& out);

  const Signer signer_;
  const std::string address_, internal_address_, pki_id_;
  SignatureCache& cache_;
  std::int64_t now_ms_;
  PeerTime time_;
  std::vector<GossipChannel> channels_;
  GossipEnvelope own_alive_, own_identity_;
  std::map<std::string, GossipEnvelope> own_states_;  // By channel.
  std::map<std::string, Member> members_;             // By PKI-ID.
};

inline GossipEnvelope unsigned_envelope(const GossipMessage& message) { return {encode(message)}; }

}  // namespace hanse::fabric
