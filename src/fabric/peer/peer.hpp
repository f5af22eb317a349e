// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A peer: its channels, the Deliver service, and the requests of other peers. Use it only on the loop.
#pragma once
#include "fabric/gossip/gossip.hpp"
#include "fabric/peer/peer_channel.hpp"
#include "fabric/peer/snapshot_join.hpp"

namespace hanse::fabric {

class Peer {
 public:
  using Channels = std::map<std::string, std::shared_ptr<PeerChannel>>;

  Peer(PeerContext context, Msp own_msp);
  ~Peer();

  void start();  // Opens all channels. One that fails is logged and does not block the others.
  net::GrpcMethods methods();

  // Joins a channel with its block 0. Errors: in_use (already joined), bad_config, not_supported, io.
  Result<void> join(const Block& genesis);
  SnapshotJoin& snapshot_join() { return snapshot_join_; }
  const SnapshotJoin& snapshot_join() const { return snapshot_join_; }
  PeerChannel* find(const std::string& channel_id) const;
  const Channels& channels() const { return channels_; }
  // Returns the error of each channel that failed to open.
  const std::map<std::string, std::string>& unopened() const { return unopened_; }

  const PeerContext& context() const { return context_; }
  const MspSet& own_msp() const { return own_msp_; }
  // Returns true if `signer` is a valid, unexpired administrator of the peer's own MSP, and signed the message.
  bool is_signed_by_admin(const std::string& signer, std::string_view message, std::string_view signature) const;

 private:
  using FromPeer =
      std::function<void(PeerChannel&, const IdentityPtr& peer, const std::string& data, const GrpcStreamPtr&)>;

  Result<void> open(const std::string& channel_id, const Block* genesis);
  void tick();
  GossipRoutes gossip_routes();
  void handle_private_message(const std::string& pki_id, GossipMessage message);
  net::GrpcHandler for_peers(FromPeer handle);

  PeerContext context_;
  const MspSet own_msp_;
  Gossip gossip_;
  Channels channels_;
  std::map<std::string, std::string> unopened_;
  SnapshotJoin snapshot_join_;
};

}  // namespace hanse::fabric
