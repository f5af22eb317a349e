// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/genesis_check.hpp"

#include <gtest/gtest.h>

#include "protocol/consensus_kind.hpp"

namespace hanse::node {
namespace {

// Only the first one's digest arrives.
struct TwoGeneses {
  explicit TwoGeneses(const std::function<void(GroupConfig&)>& change) {
    Genesis genesis;
    genesis.config.features = Features::newest();
    genesis.config.sealers = {{peer, 1}};
    here = std::make_unique<GenesisCheck>(
        genesis, [this](auto, const SharedBytes& sent) { EXPECT_FALSE(there->passes(peer, *sent)); },
        [this](const NodeId&, bool is_connected) { told += is_connected ? '+' : '-'; });
    change(genesis.config);
    there = std::make_unique<GenesisCheck>(
        genesis, [this](auto, const SharedBytes& sent) { EXPECT_FALSE(here->passes(peer, *sent)); },
        [](const NodeId&, bool) {});
    here->on_peer(peer, true);
  }
  const NodeId peer = KeyPair::generate(Suite::standard).public_key;
  std::unique_ptr<GenesisCheck> here, there;
  std::string told;  // to the group of the first: + for connected, - for gone
};

TEST(GenesisCheck, LetsEqualOnesPass) {
  const TwoGeneses two([](GroupConfig&) {});
  EXPECT_TRUE(two.there->differences().empty());
  EXPECT_TRUE(two.there->passes(two.peer, Bytes{1}));
}

TEST(GenesisCheck, HearsAPeerAgainThatShowsTheRightOne) {
  const TwoGeneses two([](GroupConfig&) {});
  EXPECT_FALSE(two.here->passes(two.peer, Bytes(33, 0x30)));  // another digest
  EXPECT_FALSE(two.here->passes(two.peer, Bytes{1}));
  two.there->on_peer(two.peer, true);
  EXPECT_TRUE(two.here->passes(two.peer, Bytes{1}) && two.there->passes(two.peer, Bytes{1}));
}

TEST(GenesisCheck, APeerIsGoneForTheGroupWhileItsGenesisDiffers) {
  const TwoGeneses two([](GroupConfig&) {});
  EXPECT_EQ(two.told, "+");
  two.here->passes(two.peer, Bytes(33, 0x30));  // another digest
  EXPECT_EQ(two.told, "+-");
  two.there->on_peer(two.peer, true);
  EXPECT_EQ(two.told, "+-+");
  two.here->passes(two.peer, Bytes(33, 0x30));
  two.here->on_peer(two.peer, false);
  EXPECT_EQ(two.told, "+-+-");
}

TEST(GenesisCheck, NamesTheKindsOnBothSides) {
  const TwoGeneses two([](GroupConfig& config) { choose_consensus(config.features, ConsensusKind::raft); });
  EXPECT_EQ(two.here->differences()[two.peer], "the consensus is pbft here, raft there");
  EXPECT_EQ(two.there->differences()[two.peer], "the consensus is raft here, pbft there");
}

TEST(GenesisCheck, SilencesAnotherOneUntilItsSessionEnds) {
  const TwoGeneses two([](GroupConfig& config) { config.leader_period = 7; });
  EXPECT_EQ(two.here->differences()[two.peer], "consensus.leader_period: 1 here, 7 there");
  EXPECT_FALSE(two.here->passes(two.peer, Bytes{1}));
  two.here->on_peer(two.peer, false);
  EXPECT_TRUE(two.here->passes(two.peer, Bytes{1}));
}

}  // namespace
}  // namespace hanse::node
