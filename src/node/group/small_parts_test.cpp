// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The values that a group host is made of.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <future>
#include <thread>

#include "node/group/body_store.hpp"
#include "node/group/header_signatures.hpp"
#include "node/group/held_sends.hpp"
#include "node/group/peers/members.hpp"
#include "node/group/peers/serving.hpp"
#include "node/runtime/lifetime_guard.hpp"
#include "node/runtime/node_clock.hpp"

namespace hanse::node {
namespace {

struct Sent {
  HeldSends<int> held;
  std::vector<int> left;
  void send(int item) { send(item, held.last_ticket()); }
  void send(int item, std::uint64_t after) { held.send(item, after, [this](int one) { left.push_back(one); }); }
  void durable(std::uint64_t ticket) { held.durable_up_to(ticket, [this](int one) { left.push_back(one); }); }
};

TEST(HeldSends, LeaveAtOnceWhenNothingIsBeingWritten) {
  Sent sent;
  sent.send(1);
  EXPECT_EQ(sent.left, std::vector{1});
}

TEST(HeldSends, WaitForEveryWriteBeforeThem) {
  Sent sent;
  EXPECT_EQ(sent.held.next_ticket(), 1u);
  sent.send(1);
  EXPECT_EQ(sent.held.next_ticket(), 2u);
  sent.send(2);
  EXPECT_TRUE(sent.left.empty());
  sent.durable(1);
  EXPECT_EQ(sent.left, std::vector{1});
  sent.durable(2);
  EXPECT_EQ(sent.left, (std::vector{1, 2}));
  sent.send(3);
  EXPECT_EQ(sent.left, (std::vector{1, 2, 3}));
}

TEST(HeldSends, KeepTheirOrderWhenOneSyncCoversSeveralWrites) {
  Sent sent;
  for (int i = 1; i <= 3; ++i) {
    sent.held.next_ticket();
    sent.send(i);
    sent.send(i * 10);
  }
  sent.durable(3);
  EXPECT_EQ(sent.left, (std::vector{1, 10, 2, 20, 3, 30}));
}

TEST(HeldSends, WaitOnlyForWhatTheyRestOn) {
  Sent sent;
  sent.held.next_ticket();
  sent.durable(1);
  sent.held.next_ticket();
  sent.send(1);
  sent.send(2, 1);
  EXPECT_EQ(sent.left, std::vector{2});
  sent.durable(2);
  EXPECT_EQ(sent.left, (std::vector{2, 1}));
}

TEST(HeldSends, AreBoundedHoweverLongTheDiskRefuses) {
  Sent sent;
  sent.held.next_ticket();
  for (int i = 0; i < 10'000; ++i) sent.send(i);
  EXPECT_EQ(sent.held.size(), HeldSends<int>::kHeldMax);
  sent.durable(1);
  EXPECT_EQ(sent.left.size(), HeldSends<int>::kHeldMax);
  sent.send(7);
  EXPECT_EQ(sent.left.back(), 7);
}

Body body(std::uint8_t name, std::size_t size = 100, bool native = false) {
  Transaction tx;
  tx.identity.bytes[0] = name;
  tx.hash = tx.identity;
  if (native) tx.hash.bytes[1] = 1;
  tx.encoded = Bytes(size);
  return std::make_shared<const Transaction>(std::move(tx));
}
void add(BodyStore& store, const Body& one) { store.add({&one, 1}); }
void stored(BodyStore& store, const Body& one) { store.stored({&one, 1}); }

TEST(BodyStore, FindsByIdentityAndByTheHashOfClients) {
  BodyStore store(1 << 20);
  const Body native = body(1, 100, true), web3 = body(2);
  add(store, native);
  add(store, web3);
  EXPECT_EQ(store.find(native->identity), native);
  EXPECT_EQ(store.find_by_hash(native->hash), native);
  EXPECT_EQ(store.find(native->hash), nullptr);
  EXPECT_EQ(store.find_by_hash(web3->hash), web3);
  const Hash all[] = {web3->identity, native->hash, native->identity};
  EXPECT_EQ(store.find_all(all), (std::vector{web3, native}));
}

TEST(BodyStore, WhatThePoolDropsGivesWayAndIsNotToldOf) {
  BodyStore store(1 << 20);
  const Body native = body(1, 100, true);
  add(store, native);
  EXPECT_GT(store.memory().waiting, 100u);
  store.drop({&native->identity, 1});
  EXPECT_EQ(store.memory().waiting, 0u);
  EXPECT_EQ(store.find_by_hash(native->hash), nullptr);
  EXPECT_EQ(store.find(native->identity), native) << "another copy may be on its way to the pool";
  add(store, native);
  EXPECT_EQ(store.find_by_hash(native->hash), native);
}

TEST(BodyStore, StoredBodiesGiveWayToNewerOnes) {
  BodyStore one(SIZE_MAX);
  add(one, body(1, 1000));
  const std::size_t each = one.memory().waiting;
  EXPECT_GT(each, sizeof(Transaction) + 1000);
  BodyStore store(3 * each);
  std::vector<Body> all;
  for (std::uint8_t i = 0; i < 5; ++i) add(store, all.emplace_back(body(i, 1000)));
  for (const Body& body : all) stored(store, body);
  EXPECT_EQ(store.size(), 3u);
  EXPECT_EQ(store.find(all[1]->identity), nullptr);
  EXPECT_EQ(store.find(all[2]->identity), all[2]);
  EXPECT_EQ(store.memory().spare, 3 * each);
  EXPECT_EQ(store.memory().waiting, 0u);
}

TEST(BodyStore, CountsWhatABodyTakesNotWhatItTookOnTheWire) {
  Transaction tx;
  tx.encoded = Bytes(100);
  tx.access_list = {{.slots = std::vector<Hash>(1'000)}};
  BodyStore store(1 << 20);
  add(store, std::make_shared<const Transaction>(std::move(tx)));
  EXPECT_GT(store.memory().waiting, 32'000u);
}

TEST(BodyStore, WaitingBodiesStayHoweverManyAreStored) {
  BodyStore store(1);
  const Body waiting = body(1), fetched = body(2), newer = body(3);
  add(store, waiting);
  store.add_spare({&fetched, 1});
  store.add_spare({&newer, 1});
  EXPECT_EQ(store.find(waiting->identity), waiting);
  EXPECT_EQ(store.find(fetched->identity), nullptr);
}

TEST(BodyStore, AFetchedBlockIsWholeHoweverLargeItIs) {
  BodyStore store(3 * sizeof(Transaction));
  const std::vector<Body> block{body(1), body(2), body(3), body(4), body(5), body(6)}, next{body(7), body(8)};
  for (int i = 0; i < 3; ++i) {                // each time some of it are still there
    store.add_spare(block);
    for (const Body& one : block) EXPECT_EQ(store.find(one->identity), one);
    store.add_spare(next);
    EXPECT_EQ(store.find(block[0]->identity), nullptr);
    EXPECT_EQ(store.find(next[1]->identity), next[1]);
  }
}

TEST(BodyStore, AFetchedBodyThatThePoolAdmitsStays) {
  BodyStore store(2 * sizeof(Transaction));
  const Body both = body(1, 1);
  store.add_spare({&both, 1});
  add(store, both);
  for (std::uint8_t i = 2; i < 10; ++i) {
    const Body other = body(i, 1);
    store.add_spare({&other, 1});
  }
  EXPECT_EQ(store.find(both->identity), both);
}

TEST(LifetimeGuard, LetsNobodyInBeforeItOpensAndAfterItShuts) {
  LifetimeGuard<int> guard;
  int room = 0;
  const auto enter = [&] { return guard.use([](int& inside) { ++inside; }); };
  EXPECT_FALSE(enter());
  guard.open(room);
  EXPECT_TRUE(enter());
  guard.close();
  EXPECT_FALSE(enter());
  EXPECT_EQ(room, 1);
}

TEST(LifetimeGuard, ShutsOnlyWhenNobodyIsInside) {
  LifetimeGuard<std::unique_ptr<int>> guard;
  auto room = std::make_unique<int>(1);
  guard.open(room);
  std::promise<void> inside;
  std::jthread user([&] {
    inside.set_value();
    while (guard.use([](std::unique_ptr<int>& open) { EXPECT_EQ(*open, 1); })) {
    }
  });
  inside.get_future().wait();
  guard.close();
  room.reset();
}

TEST(NodeClock, FollowsTheSteadyClock) {
  NodeClock clock(1'000, 500'000);
  EXPECT_EQ(clock.now(1'004, 500'004), 500'004);
  EXPECT_EQ(clock.now(1'100, 500'100), 500'100);
}

TEST(NodeClock, NeverGoesBackAndComesCloserSlowly) {
  NodeClock clock(0, 100'000);
  TimeMs last = 100'000;
  for (TimeMs steady = 10; steady <= 100'000; steady += 10) {
    const TimeMs now = clock.now(steady, 95'000 + steady);   // the wall clock was set back by five seconds
    EXPECT_GE(now, last);
    last = now;
  }
  EXPECT_EQ(last, 195'000);
}

TEST(NodeClock, BelievesALongAbsence) {
  NodeClock clock(0, 100'000);
  EXPECT_EQ(clock.now(10, 10'000'000), 10'000'000);
}

TEST(NodeClock, TellsHowFarItIsAheadOnceAJumpWasUndone) {
  NodeClock clock(0, 100'000);
  clock.now(20, 3'700'000);
  EXPECT_EQ(clock.overshoot(), 0);
  const TimeMs now = clock.now(30, 100'030);
  EXPECT_GT(now, 3'700'000);
  EXPECT_EQ(now - clock.overshoot(), 100'030);
}

TEST(NodeClock, TellsHowFarItIsAheadOnceAClockThatStartedWrongWasCorrected) {
  NodeClock clock(0, 3'700'000);
  const TimeMs now = clock.now(2, 100'000);
  EXPECT_EQ(now - clock.overshoot(), 100'000);
}

TEST(HeaderSignatures, AreShownFromAQuorumOn) {
  HeaderSignatures signatures;
  const auto checked = [](NodeIndex node) { return CheckedHeaderSignature{7, {node, Bytes{1}}, 1, 3}; };
  EXPECT_FALSE(signatures.add(checked(0), 7));
  EXPECT_FALSE(signatures.add(checked(2), 7));
  EXPECT_FALSE(signatures.add(checked(2), 7)) << "a sealer counts once";
  const auto list = signatures.add(checked(1), 7);
  ASSERT_TRUE(list);
  EXPECT_EQ(list->size(), 3u);
  EXPECT_EQ((*list)[1].node, 1u);
}

TEST(HeaderSignatures, AreKeptWithinTheWindowUntilTheirBlockIsThere) {
  HeaderSignatures signatures;
  const NodeId from{};
  signatures.keep(8, from, {1}, 7);
  signatures.keep(7, from, {1}, 7);
  signatures.keep(7 + HeaderSignatures::kWindow + 1, from, {1}, 7);
  EXPECT_EQ(signatures.take_kept(7).size(), 1u);
  EXPECT_EQ(signatures.take_kept(100).count(8), 1u);
  EXPECT_TRUE(signatures.take_kept(100).empty());
}

TEST(Members, WhoWasRemovedGetsTheBlockThatSaysSoAndAFewMore) {
  const NodeId stays{{1}}, leaves{{2}}, stranger{{3}};
  const auto before = std::make_shared<const GroupConfig>(GroupConfig{.sealers = {{stays}, {leaves}}});
  const GroupConfig after{.sealers = {{stays}}};
  Members members;
  EXPECT_FALSE(members.contains(after, 7, leaves));
  members.epoch_ended(before, 7);
  EXPECT_TRUE(members.contains(after, 7, leaves));
  EXPECT_TRUE(members.contains(after, 70, leaves));
  EXPECT_FALSE(members.contains(after, 71, leaves));
  EXPECT_TRUE(members.contains(after, 71, stays));
  EXPECT_FALSE(members.contains(after, 7, stranger));
}

TEST(Serving, NobodyTakesTheTurnOfAllOthers) {
  Serving serving;
  const auto node = [](std::size_t name) { return NodeId{{static_cast<std::uint8_t>(name)}}; };
  for (std::size_t i = 0; i < Serving::kForOneMax; ++i) EXPECT_TRUE(serving.begin(node(0)));
  EXPECT_FALSE(serving.begin(node(0)));
  for (std::size_t i = Serving::kForOneMax; i < Serving::kMax; ++i) EXPECT_TRUE(serving.begin(node(i)));
  EXPECT_FALSE(serving.begin(node(100)));
  serving.end(node(0));
  EXPECT_TRUE(serving.begin(node(100)));
}

}  // namespace
}  // namespace hanse::node
