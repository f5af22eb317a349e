// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The dependencies that all channels of a peer share. The context must outlive the channels.
#pragma once
#include "fabric/chaincode/chaincodes.hpp"
#include "fabric/transport/deliver.hpp"

namespace hanse::fabric {

class Gossip;

struct PeerContext {
  const ServiceContext& service;
  node::Runtime& runtime;
  Dialer& dialer;
  Chaincodes& chaincodes;
  Signer signer;
  std::string folder;
  std::string address;                 // Other peers reach this peer at this address.
  std::vector<std::string> bootstrap;  // Peers to contact in addition to the anchor peers.
  // Must be set. Returns null if this node does not order the channel.
  std::function<SourcePtr(const std::string& channel_id)> own_orderer;
  bool requires_client_auth = false;
  std::string snapshot_folder;
  bool follows_couchdb = false;       // True if the Fabric peers of channels that began under Fabric use CouchDB.
  bool elects_leader = true;          // If false, the peer never follows another peer of its organisation.
  std::string reference_peer = {};    // The address of a peer that must reach the same results, or "".
  std::string internal_address = {};  // If set, the peers of this organisation try it before `address`.
  std::chrono::milliseconds private_push_timeout{3000};
  bool has_couchdb_reads = false;
  Gossip* gossip = nullptr;  // The Peer sets it.

  const std::string& msp_id() const { return signer.identity().msp_id; }
  bool reads_as_couchdb(const ChannelConfig& config) const {
    return has_couchdb_reads && config.origin == Origin::fabric_with_couchdb;
  }
};

}  // namespace hanse::fabric
