// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides from which peer of its own organisation a peer gets its blocks, so that the orderers serve only one.
//
// The election needs no messages of its own. Each peer announces whether it currently gets blocks from an orderer. One
// that does not, follows the best of those that do. One that does, stops only for a better one. A follower announces
// no orderer, so nobody follows it. If the leader fails, all its followers turn to the orderers, and all but the best
// return to following within a round of announcements.
#pragma once
#include "fabric/peer/discovery.hpp"

namespace hanse::fabric {

// Returns the peer to follow, or null if this peer should get its blocks from an orderer. Peers with fewer than
// `height_min` blocks are behind, and cannot lead.
const RemotePeer* choose_leader(const Identity& own, OrdererLink own_link, std::span<const RemotePeer> peers,
                                std::uint64_t height_min);

}  // namespace hanse::fabric
