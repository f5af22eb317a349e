// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The gossip messages that a peer needs in order to be a member and to exchange private data.
#pragma once
#include "fabric/wire/lifecycle.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

inline constexpr const char* kGossipPing = "/gossip.Gossip/Ping";
inline constexpr const char* kGossipStream = "/gossip.Gossip/GossipStream";

// Fabric drops a message whose tag does not fit its content.
inline constexpr std::int32_t kGossipTagEmpty = 1, kGossipTagChannel = 3, kGossipTagChannelOrOrganisation = 5;
inline constexpr std::int32_t kPullIdentities = 2;

// The secret has the sender's internal endpoint, and must not leave its organisation.
struct GossipEnvelope {
  std::string payload, signature;
  std::optional<Envelope> secret = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.payload);
    field(2, self.signature);
    field(3, self.secret);
  }
};

struct PeerTime {
  std::uint64_t inc_num = 0, seq_num = 0;
  auto operator<=>(const PeerTime&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.inc_num);
    field(2, self.seq_num);
  }
};

struct GossipMember {
  std::string endpoint, pki_id;
  std::string metadata = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.endpoint);
    field(2, self.metadata);
    field(3, self.pki_id);
  }
};

struct AliveMessage {
  GossipMember membership;
  PeerTime timestamp;
  std::string identity = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.membership);
    field(2, self.timestamp);
    field(4, self.identity);
  }
};

struct PeerProperties {
  std::uint64_t ledger_height = 0;
  std::vector<ChaincodeName> chaincodes;
  bool left_channel = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.ledger_height);
    field(2, self.left_channel);
    field(3, self.chaincodes);
  }
};

struct StateInfo {
  PeerTime timestamp;
  std::string pki_id, channel_mac;
  PeerProperties properties;
  static void fields(auto& self, auto&& field) {
    field(2, self.timestamp);
    field(3, self.pki_id);
    field(4, self.channel_mac);
    field(5, self.properties);
  }
};

struct StateInfoPullRequest {
  std::string channel_mac;
  static void fields(auto& self, auto&& field) { field(1, self.channel_mac); }
};

struct StateInfoSnapshot {
  std::vector<GossipEnvelope> elements;
  static void fields(auto& self, auto&& field) { field(1, self.elements); }
};

struct MembershipRequest {
  GossipEnvelope self_information;
  static void fields(auto& self, auto&& field) { field(1, self.self_information); }
};

struct MembershipResponse {
  std::vector<GossipEnvelope> alive;
  static void fields(auto& self, auto&& field) { field(1, self.alive); }
};

struct ConnEstablish {
  std::string pki_id, identity, tls_cert_hash;
  bool probe = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.pki_id);
    field(2, self.identity);
    field(3, self.tls_cert_hash);
    field(4, self.probe);
  }
};

struct PeerIdentity {
  std::string pki_id, cert;
  static void fields(auto& self, auto&& field) {
    field(1, self.pki_id);
    field(2, self.cert);
  }
};

struct GossipHello {
  std::uint64_t nonce = 0;
  std::int32_t msg_type = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.nonce);
    field(3, self.msg_type);
  }
};

// Fabric's DataDigest and DataRequest.
struct PullDigests {
  std::uint64_t nonce = 0;
  std::vector<std::string> digests;
  std::int32_t msg_type = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.nonce);
    field(2, self.digests);
    field(3, self.msg_type);
  }
};

struct DataUpdate {
  std::uint64_t nonce = 0;
  std::vector<GossipEnvelope> data;
  std::int32_t msg_type = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.nonce);
    field(2, self.data);
    field(3, self.msg_type);
  }
};

struct Acknowledgement {
  std::string error;
  static void fields(auto& self, auto&& field) { field(1, self.error); }
};

struct PrivatePayload {
  std::string collection, chaincode, tx_id;
  std::string set;
  std::uint64_t simulated_at_height = 0;
  CollectionConfigs collection_configs;
  static void fields(auto& self, auto&& field) {
    field(1, self.collection);
    field(2, self.chaincode);
    field(3, self.tx_id);
    field(4, self.set);
    field(5, self.simulated_at_height);
    field(6, self.collection_configs);
  }
};

struct PrivateDataMessage {
  PrivatePayload payload;
  static void fields(auto& self, auto&& field) { field(1, self.payload); }
};

// Names one transaction's writes to one collection.
struct PvtDataDigest {
  std::string tx_id, chaincode, collection;
  std::uint64_t block = 0, tx = 0;
  auto operator<=>(const PvtDataDigest&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id);
    field(2, self.chaincode);
    field(3, self.collection);
    field(4, self.block);
    field(5, self.tx);
  }
};

struct PvtDataElement {
  PvtDataDigest digest;
  std::vector<std::string> sets;
  static void fields(auto& self, auto&& field) {
    field(1, self.digest);
    field(2, self.sets);
  }
};

struct RemotePvtDataRequest {
  std::vector<PvtDataDigest> digests;
  static void fields(auto& self, auto&& field) { field(1, self.digests); }
};

struct RemotePvtDataResponse {
  std::vector<PvtDataElement> elements;
  static void fields(auto& self, auto&& field) { field(1, self.elements); }
};

struct GossipMessage {
  std::uint64_t nonce = 0;
  std::string channel;
  std::int32_t tag = 0;
  std::optional<AliveMessage> alive_msg;
  std::optional<MembershipRequest> mem_req;
  std::optional<MembershipResponse> mem_res;
  std::optional<GossipHello> hello;
  std::optional<PullDigests> data_dig, data_req;
  std::optional<DataUpdate> data_update;
  std::optional<ConnEstablish> conn;
  std::optional<StateInfo> state_info;
  std::optional<StateInfoSnapshot> state_snapshot;
  std::optional<StateInfoPullRequest> state_info_pull_req;
  std::optional<PeerIdentity> peer_identity;
  std::optional<Acknowledgement> ack;
  std::optional<RemotePvtDataRequest> private_req;
  std::optional<RemotePvtDataResponse> private_res;
  std::optional<PrivateDataMessage> private_data;
  static void fields(auto& self, auto&& field) {
    field(1, self.nonce);
    field(2, self.channel);
    field(3, self.tag);
    field(5, self.alive_msg);
    field(6, self.mem_req);
    field(7, self.mem_res);
    field(9, self.hello);
    field(10, self.data_dig);
    field(11, self.data_req);
    field(12, self.data_update);
    field(14, self.conn);
    field(15, self.state_info);
    field(16, self.state_snapshot);
    field(17, self.state_info_pull_req);
    field(21, self.peer_identity);
    field(22, self.ack);
    field(23, self.private_req);
    field(24, self.private_res);
    field(25, self.private_data);
  }
};

}  // namespace hanse::fabric
