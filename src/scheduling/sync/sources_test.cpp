// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/sync/sources.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "scheduling/sync/sync.hpp"

namespace hanse::sync {
namespace {

NodeId node(std::uint8_t number) {
  NodeId id;
  id.bytes.fill(number);
  return id;
}

GroupConfig group_of(std::uint8_t sealers, std::uint8_t observers) {
  GroupConfig config;
  for (std::uint8_t i = 0; i < sealers; ++i) config.sealers.push_back({node(i), 1});
  for (std::uint8_t i = 0; i < observers; ++i) config.observers.push_back(node(static_cast<std::uint8_t>(100 + i)));
  return config;
}

TEST(Sources, FormATreeWhoseRootsAskSealers) {
  const GroupConfig config = group_of(4, 100);
  EXPECT_TRUE(sources_of(config, node(0)).empty());   // a sealer
  EXPECT_TRUE(sources_of(config, node(99)).empty());  // no member
  std::map<NodeId, std::size_t> children;
  for (std::size_t i = 0; i < config.observers.size(); ++i) {
    const Sources sources = sources_of(config, config.observers[i]);
    const auto nearest = std::ranges::min_element(sources, {}, [](const auto& source) { return source.second; });
    if (i >= kBranches) ++children[nearest->first];
    EXPECT_EQ(sources.at(node(0)), sources.size() - 4);
    for (std::size_t later = i; later < config.observers.size(); ++later)
      EXPECT_FALSE(sources.contains(config.observers[later]));
  }
  for (const auto& [parent, count] : children) EXPECT_LE(count, kBranches);
}

TEST(Sources, ListenersAreThoseWhoseNearestSourceOneIs) {
  const GroupConfig config = group_of(4, 23);
  EXPECT_TRUE(listeners_of(config, node(99)).empty());
  std::map<NodeId, std::size_t> heard;
  for (const Sealer& sealer : config.sealers) EXPECT_EQ(listeners_of(config, sealer.node).size(), kBranches);
  for (const NodeId& observer : config.observers)
    for (const NodeId& listener : listeners_of(config, observer)) {
      EXPECT_EQ(sources_of(config, listener).at(observer), 0u);
      ++heard[listener];
    }
  EXPECT_EQ(heard.size(), 23 - kBranches);
  EXPECT_TRUE(std::ranges::all_of(heard, [](const auto& one) { return one.second == 1; }));
}

// One observer, whose sources are, from the nearest, 1 and 2; 3 is another observer.
class OneObserver : public testing::Test {
 protected:
  using Requests = std::vector<FetchBlocks>;
  OneObserver() {
    for (std::uint8_t i = 1; i <= 3; ++i) sync_.on_peer(node(i), true);
  }
  void hears(std::uint8_t peer, BlockNumber number, TimeMs now) { sync_.on_status({node(peer), number}, now); }

  Sync sync_{SyncLimits{}, 0, {{node(1), 0}, {node(2), 1}}};
};

TEST_F(OneObserver, AsksItsNearestSource) {
  hears(2, 1, 0);
  hears(3, 1, 0);
  EXPECT_TRUE(sync_.fetch(0, false).empty());
  hears(1, 1, 10);
  EXPECT_EQ(sync_.fetch(10, false), (Requests{{node(1), 1, 1}}));
}

TEST_F(OneObserver, AsksTheNextSourceWhenTheNearestIsGone) {
  hears(2, 1, 0);
  hears(3, 1, 0);
  sync_.on_peer(node(1), false);
  EXPECT_EQ(sync_.fetch(20, false), (Requests{{node(2), 1, 1}}));
}

TEST_F(OneObserver, PassesOverASourceThatStandsStill) {
  hears(1, 1, 0);
  hears(2, 1, 0);
  EXPECT_EQ(sync_.fetch(0, false).size(), 1u);
  sync_.on_decided(1);
  hears(2, 2, 100);
  EXPECT_TRUE(sync_.fetch(1'000, false).empty());
  EXPECT_EQ(sync_.fetch(2'000, false), (Requests{{node(2), 2, 1}}));
  sync_.on_decided(2);
  hears(2, 3, 2'100);
  EXPECT_EQ(sync_.fetch(2'100, false), (Requests{{node(2), 3, 1}}));  // no longer the second
  sync_.on_decided(3);
  hears(1, 4, 2'200);
  hears(2, 4, 2'200);
  EXPECT_EQ(sync_.fetch(2'200, false), (Requests{{node(1), 4, 1}}));  // it goes on
}

TEST_F(OneObserver, WaitsASecondForASlowSource) {
  hears(1, 1, 0);
  hears(2, 1, 0);
  EXPECT_EQ(sync_.fetch(0, false), (Requests{{node(1), 1, 1}}));
  EXPECT_TRUE(sync_.fetch(999, false).empty());
  EXPECT_EQ(sync_.fetch(1'000, false), (Requests{{node(2), 1, 1}}));
}

TEST_F(OneObserver, AsksAnybodyWhenItIsInAHurry) {
  hears(2, 1, 0);
  EXPECT_TRUE(sync_.fetch(0, false).empty());
  sync_.hurry(1);
  EXPECT_EQ(sync_.fetch(0, false), (Requests{{node(2), 1, 1}}));
}

}  // namespace
}  // namespace hanse::sync
