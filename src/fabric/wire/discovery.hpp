// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages of the discovery service.
#pragma once
#include "fabric/wire/gossip.hpp"
#include "fabric/wire/lifecycle.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

inline constexpr const char* kDiscover = "/discovery.Discovery/Discover";

struct DiscoveredPeer {
  std::optional<Envelope> state_info;
  Envelope membership_info;
  std::string identity;
  static void fields(auto& self, auto&& field) {
    field(1, self.state_info), field(2, self.membership_info), field(3, self.identity);
  }
};

struct DiscoveredPeers {
  std::vector<DiscoveredPeer> peers;
  static void fields(auto& self, auto&& field) { field(1, self.peers); }
};

struct PeerMembershipQuery {
  ChaincodeInterest filter;
  static void fields(auto& self, auto&& field) { field(1, self.filter); }
};

struct ChaincodeQuery {
  std::vector<ChaincodeInterest> interests;
  static void fields(auto& self, auto&& field) { field(1, self.interests); }
};

struct DiscoveryQuery {
  std::string channel;
  std::optional<Empty> config_query;
  std::optional<PeerMembershipQuery> peer_query;
  std::optional<ChaincodeQuery> cc_query;
  std::optional<Empty> local_peers;
  static void fields(auto& self, auto&& field) {
    field(1, self.channel), field(2, self.config_query), field(3, self.peer_query), field(4, self.cc_query);
    field(5, self.local_peers);
  }
};

struct AuthInfo {
  std::string client_identity, client_tls_cert_hash;
  static void fields(auto& self, auto&& field) { field(1, self.client_identity), field(2, self.client_tls_cert_hash); }
};

struct DiscoveryRequest {
  std::optional<AuthInfo> authentication;
  std::vector<DiscoveryQuery> queries;
  static void fields(auto& self, auto&& field) { field(1, self.authentication), field(2, self.queries); }
};

struct SignedDiscoveryRequest {
  std::string payload, signature;
  static void fields(auto& self, auto&& field) { field(1, self.payload), field(2, self.signature); }
};

struct Endpoint {
  std::string host;
  std::uint32_t port = 0;
  static void fields(auto& self, auto&& field) { field(1, self.host), field(2, self.port); }
};

struct Endpoints {
  std::vector<Endpoint> endpoint;
  static void fields(auto& self, auto&& field) { field(1, self.endpoint); }
};

struct ConfigResult {
  std::map<std::string, FabricMspConfig> msps;
  std::map<std::string, Endpoints> orderers;
  static void fields(auto& self, auto&& field) { field(1, self.msps), field(2, self.orderers); }
};

struct PeerMembershipResult {
  std::map<std::string, DiscoveredPeers> peers_by_org;
  static void fields(auto& self, auto&& field) { field(1, self.peers_by_org); }
};

struct EndorsementLayout {
  std::map<std::string, std::uint32_t> quantities_by_group;
  static void fields(auto& self, auto&& field) { field(1, self.quantities_by_group); }
};

struct EndorsementDescriptor {
  std::string chaincode;
  std::map<std::string, DiscoveredPeers> endorsers_by_groups;
  std::vector<EndorsementLayout> layouts;
  static void fields(auto& self, auto&& field) {
    field(1, self.chaincode), field(2, self.endorsers_by_groups), field(3, self.layouts);
  }
};

struct ChaincodeQueryResult {
  std::vector<EndorsementDescriptor> content;
  static void fields(auto& self, auto&& field) { field(1, self.content); }
};

struct DiscoveryError {
  std::string content;
  static void fields(auto& self, auto&& field) { field(1, self.content); }
};

struct DiscoveryResult {
  std::optional<DiscoveryError> error;
  std::optional<ConfigResult> config_result;
  std::optional<ChaincodeQueryResult> cc_query_res;
  std::optional<PeerMembershipResult> members;
  static void fields(auto& self, auto&& field) {
    field(1, self.error), field(2, self.config_result), field(3, self.cc_query_res), field(4, self.members);
  }
};

struct DiscoveryResponse {
  std::vector<DiscoveryResult> results;
  static void fields(auto& self, auto&& field) { field(1, self.results); }
};

}  // namespace hanse::fabric
