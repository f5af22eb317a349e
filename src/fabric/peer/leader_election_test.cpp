// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/leader_election.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace hanse::fabric {
namespace {

using enum OrdererLink;

RemotePeer candidate(std::uint8_t rank, OrdererLink link, std::uint64_t height = 10, const char* msp_id = "A") {
  const Hash fingerprint = Hash::of(Bytes(Hash::kSize, rank));
  return {std::make_shared<const Identity>(Identity{.msp_id = msp_id, .fingerprint = fingerprint}),
          {.address = std::to_string(rank), .height = height, .orderer_link = link}};
}

TEST(LeaderElection, FollowsTheBestPeerOfItsOrganisationThatHasAnOrderer) {
  struct Case {
    OrdererLink own;
    std::vector<RemotePeer> peers;
    std::string leader;
  };
  const std::vector<Case> cases = {
      {none, {}, ""},
      {none, {candidate(1, remote)}, "1"},
      {remote, {candidate(1, remote)}, ""},
      {remote, {candidate(7, remote), candidate(9, remote), candidate(8, remote)}, "9"},
      {remote, {candidate(9, remote), candidate(1, local)}, "1"},
      {none, {candidate(9, none)}, ""},
      {none, {candidate(9, remote, 9)}, ""},
      {none, {candidate(9, remote, 10, "B")}, ""},
      {none, {candidate(9, static_cast<OrdererLink>(3))}, ""},  // NOLINT(clang-analyzer-optin.core.EnumCastOutOfRange)
  };
  for (const Case& test : cases) {
    const RemotePeer* leader = choose_leader(*candidate(5, test.own).identity, test.own, test.peers, 10);
    EXPECT_EQ(leader ? leader->status.address : "", test.leader);
  }
}

// In each round, all peers act at once on the announcements of the round before.
TEST(LeaderElection, SettlesOnOneLeaderWithinTwoRounds) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    std::mt19937 random(seed);
    std::vector<RemotePeer> peers;
    peers.reserve(1 + seed % 20);
    for (unsigned rank = 0; rank <= seed % 20; ++rank)
      peers.push_back(candidate(static_cast<std::uint8_t>(rank), random() % 4 == 0 ? remote : none));
    for (int round = 0; round < 5; ++round) {
      const std::vector<RemotePeer> announced = peers;
      for (RemotePeer& peer : peers)
        peer.status.orderer_link =
            choose_leader(*peer.identity, peer.status.orderer_link, announced, 0) ? none : remote;
      const auto leads = [](const RemotePeer& peer) { return peer.status.orderer_link == remote; };
      EXPECT_TRUE(round == 0 || std::ranges::count_if(peers, leads) == 1) << "seed " << seed;
    }
  }
}

}  // namespace
}  // namespace hanse::fabric
