// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out whether a channel's orderers have a quorum, for a node that is only a peer. Deliver does not show that,
// because an orderer without a quorum still serves its blocks.
//
// The probe queries the orderers in turn until one reports a voting quorum, and starts the next round with that one.
// Fabric's own orderers cannot report a quorum, and are assumed to have one. Use it only on the loop.
#pragma once

#include "fabric/peer/peer_context.hpp"

namespace hanse::fabric {

class QuorumProbe {
 public:
  // Sends the next query if it is due. This object must outlive the loop's last callback.
  void tick(const PeerContext& peer, const ChannelConfig& config, TimeMs steady_ms);
  // Returns true if some orderer responded in the last round, but none reported a quorum.
  bool lacks_quorum() const { return lacks_quorum_; }

 private:
  void on_response(const net::GrpcAnswer& answer, std::uint64_t quorum, std::size_t orderer_count);

  bool lacks_quorum_ = false;
  bool is_waiting_ = false;
  bool has_response_ = false;  // In this round.
  std::size_t failure_count_ = 0;
  std::size_t rotation_ = 0;
  TimeMs sent_ms_ = 0, due_ms_ = 0;
};

}  // namespace hanse::fabric
