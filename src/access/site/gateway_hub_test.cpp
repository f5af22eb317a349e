// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/gateway_hub.hpp"

#include <gtest/gtest.h>

#include "access/port/test_link.hpp"

namespace hanse::site {
namespace {

struct TestGateway {
  explicit TestGateway(GatewayHub& hub) : end(hub.join(link.node.channel)) {
    link.node.serve = std::bind_front(&Endpoint::serve, end.get());
    link.service.serve = [this](const port::Head& head, BytesView body, port::RawReply reply) {
      ToGatewayWire::serve(*this, head, body, std::move(reply));
    };
    say(GatewayReport{{}, {{}}});
  }
  void say(const auto& notice) {
    FromGatewayWire::notify(*link.service.channel, notice);
    link.pass_all();
  }
  void hold(std::uint8_t peer, bool is_held = true) {
    say(ProcessChanged{{{peer}}, is_held});
    say(PeerChanged{0, {{peer}}, is_held});
  }
  TestGateway& heard() {
    link.pass_all();
    return *this;
  }

  void handle(const Send& send) { receivers.push_back(send.to.size()); }
  void handle(const HeldElsewhere& held) { held_elsewhere = held.processes; }
  void handle(const Release& release) { released.push_back(release.process.bytes[0]); }
  void handle(const Members& told) { members = told.nodes; }
  void handle(const ProcessMessage& message) { amop_to.push_back(message.process.bytes[0]); }
  void handle(const auto&) {}

  std::vector<std::size_t> receivers;  // of each frame
  std::vector<Hash> held_elsewhere;
  std::vector<int> released, amop_to;
  std::optional<std::vector<NodeId>> members;
  port::TestLink link;
  std::unique_ptr<Endpoint> end;
};

struct TwoGateways : testing::Test {
  RelayedGroup group() {
    return {{.group_id = "group0",
             .is_member = [this](const NodeId& node) { return std::ranges::count(members, node) != 0; },
             .on_message = [this](const NodeId& from, const Bytes&) { events += fmt::format("m{} ", from.bytes[0]); },
             .on_peer =
                 [this](const NodeId& peer, bool is_connected) {
                   events += fmt::format("{}{} ", is_connected ? '+' : '-', peer.bytes[0]);
                 }},
            [this] { return members; }};
  }
  void pass(TimeMs ms) {
    for (; ms > 0; ms -= kTickMs)
      for (TestGateway* one : {&first, &second})
        if (one->end) one->end->tick();
  }

  std::vector<NodeId> members{{{1}}, {{2}}, {{3}}};
  std::string events;
  int processes_gone = 0;
  GatewayHub hub{{}, nullptr, {}, {group()}, {.on_process = [this](const Hash&, bool is_connected) {
                   processes_gone += !is_connected;
                 }}};
  TestGateway first{hub}, second{hub};
};

TEST_F(TwoGateways, EachGetsOneFrameAndEachPeerOneCopy) {
  first.hold(1);
  first.hold(2);
  second.hold(2);
  second.hold(3);
  hub.broadcast("group0", std::make_shared<const Bytes>());
  EXPECT_EQ(first.heard().receivers, std::vector<std::size_t>{2});
  EXPECT_EQ(second.heard().receivers, std::vector<std::size_t>{1});
  EXPECT_EQ(events, "+1 +2 +3 ");
}

TEST_F(TwoGateways, ThePeersOfOneThatIsLostAreFreeForTheOtherAndKeepTheirTopics) {
  first.hold(1);
  first.hold(2);
  EXPECT_EQ(second.heard().held_elsewhere.size(), 2u);
  first.end.reset();
  EXPECT_TRUE(second.heard().held_elsewhere.empty());
  for (const Hash& to : {Hash{{1}}, Hash{{2}}}) hub.send_to_process(to, std::make_shared<const Bytes>());
  second.hold(1);
  pass(2'000);
  EXPECT_EQ(events, "+1 +2 -1 -2 +1 ");
  EXPECT_EQ(processes_gone, 1) << "only the one that nobody took over";
  second.hold(2);
  EXPECT_EQ(second.amop_to, std::vector{1}) << "what was sent in the gap arrives, unless the peer was given up";
}

TEST_F(TwoGateways, WhatALostOneMayHaveSwallowedIsSentAgain) {
  const auto send = [this] { hub.send("group0", {{1}}, std::make_shared<const Bytes>()); };
  first.hold(1);
  send();
  pass(500);
  first.say(Received{0, {{1}}});  // its last sign of life
  send();
  pass(800);
  first.end.reset();
  send();
  second.hold(1);
  EXPECT_EQ(second.receivers.size(), 2u);
}

TEST_F(TwoGateways, ShareThePeers) {
  first.hold(1);
  first.hold(2);
  first.hold(3);
  pass(1'000);
  ASSERT_EQ(first.heard().released, std::vector{1});
  first.hold(1, false);
  EXPECT_EQ(first.heard().held_elsewhere, std::vector{Hash{{1}}}) << "it does not dial that peer again";
  second.hold(1);
  pass(10'000);
  EXPECT_EQ(first.heard().released, std::vector{1});
}

TEST_F(TwoGateways, APeerThatComesBackToTheSameGatewayIsLeftThere) {
  first.hold(1);
  first.hold(2);
  pass(60'000);
  EXPECT_EQ(first.heard().released, (std::vector{1, 2}));
}

TEST_F(TwoGateways, TheNodeHearsNoRemovedMemberEvenBeforeItsGatewaysKnow) {
  members.pop_back();
  first.say(Received{0, {{3}}});
  first.say(Received{0, {{2}}});
  first.say(Received{7, {{2}}});
  EXPECT_EQ(events, "m2 ");
  pass(kTickMs);
  EXPECT_EQ(second.heard().members, members);
}

TEST_F(TwoGateways, AGroupThatStartsAgainHearsOfEachPeerOnce) {
  RelayedGroup later = group();
  later.group_id = "later";
  later.is_stopped = true;
  hub.add_group(later);
  hub.start_group("later", {{9}});
  EXPECT_TRUE(hub.outlook("later").names.empty()) << "the gateways have not reported on it";
  first.say(PeerChanged{1, {{1}}, true});
  first.say(PeerChanged{1, {{2}}, true});
  hub.stop_group("later");
  first.say(PeerChanged{1, {{1}}, false});
  EXPECT_EQ(std::exchange(events, ""), "+1 +2 ");
  hub.start_group("later", {{9}});
  first.say(PeerChanged{1, {{2}}, false});
  EXPECT_EQ(events, "+2 -2 ");
}

}  // namespace
}  // namespace hanse::site
