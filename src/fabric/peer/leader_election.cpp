// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/leader_election.hpp"

namespace hanse::fabric {

// A peer in an orderer's node is best, because it costs no traffic. The certificate's fingerprint breaks ties.
const RemotePeer* choose_leader(const Identity& own, OrdererLink own_link, std::span<const RemotePeer> peers,
                                std::uint64_t height_min) {
  const RemotePeer* leader = nullptr;
  std::pair best(own_link, own.fingerprint);
  for (const RemotePeer& peer : peers) {
    const OrdererLink link = peer.status.orderer_link;
    const bool can_lead = (link == OrdererLink::remote || link == OrdererLink::local) &&
                          peer.identity->msp_id == own.msp_id && peer.status.height >= height_min;
    if (const std::pair rank(link, peer.identity->fingerprint); can_lead && rank > best) {
      best = rank;
      leader = &peer;
    }
  }
  return leader;
}

}  // namespace hanse::fabric
