// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A peer: the channels that it has joined, their blocks as streams, and what other peers may ask.
#pragma once
#include "fabric/peer/peer_channel.hpp"

namespace hanse::fabric {

class Peer {
 public:
  using Channels = std::map<std::string, std::shared_ptr<PeerChannel>>;

  Peer(PeerContext context, Msp own_msp);
  ~Peer();

  void start();  // a channel that does not open is logged, and holds up no other
  net::GrpcMethods methods();

  Result<void> join(const Block& genesis);  // Errors: in_use (it has joined), bad_config, not_supported, io
  PeerChannel* find(const std::string& channel_id) const;
  const Channels& channels() const { return channels_; }
  const std::map<std::string, std::string>& unopened() const { return unopened_; }  // channels, and why

  const PeerContext& context() const { return context_; }
  const MspSet& own_msp() const { return own_msp_; }

 private:
  using FromPeer =
      std::function<void(PeerChannel&, const IdentityPtr& peer, const std::string& data, const GrpcStreamPtr&)>;

  Result<void> open(const std::string& channel_id, const Block* genesis);
  void tick();
  net::GrpcHandler for_peers(FromPeer handle);

  PeerContext context_;
  const MspSet own_msp_;
  Channels channels_;
  std::map<std::string, std::string> unopened_;
};

}  // namespace hanse::fabric
