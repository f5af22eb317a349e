// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects a node's peer to its orderer, which runs on another loop. The peer may wait for the orderer's loop, but
// never the other way round.
#pragma once
#include "fabric/orderer/orderer.hpp"

namespace hanse::fabric {

// Use it on the peer's loop. Both loops must stop before it is destroyed.
class LocalOrderer {
 public:
  LocalOrderer(Orderer& orderer, net::IoLoop& orderer_loop, net::IoLoop& peer_loop, const node::Runtime& runtime)
      : orderer_(orderer), orderer_loop_(orderer_loop), peer_loop_(peer_loop), runtime_(runtime) {}

  // Copies the state of the orderer's channels. Call it regularly, while neither loop does anything else.
  void update();
  // Returns null unless the orderer was ordering the channel at the last update().
  SourcePtr find(const std::string& channel_id) const;
  void broadcast(Envelope envelope, std::move_only_function<void(BroadcastResponse)> reply);

 private:
  class Mirror;

  Orderer& orderer_;
  net::IoLoop& orderer_loop_;
  net::IoLoop& peer_loop_;
  const node::Runtime& runtime_;
  std::map<std::string, std::shared_ptr<Mirror>> mirrors_;
};

}  // namespace hanse::fabric
