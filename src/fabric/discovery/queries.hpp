// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Answers discovery queries from a copy of what the peer knows. These functions perform no I/O, and may run on any
// thread. The error texts are Fabric's, because its SDKs match on them.
#pragma once
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/wire/discovery.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kDiscoveryRequestBytesMax = 256U << 10;
inline constexpr std::size_t kDiscoveryQueriesMax = 100;  // Each interest of a chaincode query counts as one.

struct LivePeer {
  IdentityPtr identity;
  std::string address;
  std::uint64_t height = 0;
  std::vector<std::string> chaincodes;  // Excludes system chaincodes.
};

struct ChannelView {
  ConfigPtr config;
  std::shared_ptr<const Definitions> definitions;  // Shared with the channel's state.
  std::vector<LivePeer> peers;                     // Includes the local peer.
};

// What one client is allowed to see. Queries for anything else get "access denied".
struct DiscoveryScope {
  std::map<std::string, ChannelView> channels;
  std::optional<std::vector<LivePeer>> local_peers;  // Set for an administrator of the peer.
  PeerTime time;
};

// Decodes a request and checks its limits, but not its signature. Errors: bad_request.
//
// The request's TLS certificate hash is ignored. Fabric's peer never checks it, and its `discover` command relies on
// that: it sends the hash of the PEM file instead of the certificate.
Result<DiscoveryRequest> open_discovery_request(std::string_view payload);

// Returns one result for each query, in order.
DiscoveryResponse answer_queries(std::span<const DiscoveryQuery> queries, const DiscoveryScope& scope);

}  // namespace hanse::fabric
