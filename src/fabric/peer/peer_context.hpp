// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What all channels of a peer work with. It outlives them.
#pragma once
#include "fabric/chaincode/chaincodes.hpp"
#include "fabric/transport/deliver.hpp"

namespace hanse::fabric {

struct PeerContext {
  const ServiceContext& service;
  node::Runtime& runtime;
  Dialer& dialer;
  Chaincodes& chaincodes;
  Signer signer;
  std::string folder;
  std::string address;                                                  // at which other peers reach this one
  std::vector<std::string> bootstrap;                                   // of other peers, beside the anchor peers
  std::function<SourcePtr(const std::string& channel_id)> own_orderer;  // null: none in this node has the channel
  bool requires_client_auth = false;

  const std::string& msp_id() const { return signer.identity().msp_id; }
};

}  // namespace hanse::fabric
