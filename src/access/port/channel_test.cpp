// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/port/channel.hpp"

#include <gtest/gtest.h>

#include "access/port/test_link.hpp"
#include "base/prng.hpp"
#include "codec/tars.hpp"

namespace hanse::port {
namespace {

struct Calls : testing::Test {
  Calls() {
    link.node.serve = [this](const Head&, BytesView, RawReply reply) { owed.push_back(std::move(reply)); };
  }
  void call(RawReply reply) {
    link.service.channel->call({}, std::make_shared<const Bytes>(), 1'000, std::move(reply));
  }

  Answers<EncodedReply> answers;
  TestLink link;
  std::vector<RawReply> owed;
};

TEST(OneReply, AnswersByItselfWhenItIsDroppedOrReplacedAndNotWhenItIsMoved) {
  Answers<int> first, second;
  {
    OneReply<int> reply = first.reply();
    OneReply<int> moved = std::move(reply);
    EXPECT_TRUE(first.empty());
    moved = second.reply();
    EXPECT_TRUE(first.is_one(Code::unreachable));
    EXPECT_TRUE(second.empty());
  }
  EXPECT_TRUE(first.is_one(Code::unreachable));
  EXPECT_TRUE(second.is_one(Code::unreachable));
}

TEST_F(Calls, TellTheNodeWhoWaitsAndWhenTheyLeave) {
  std::vector<RequesterPtr> served;
  link.node.serve = [&](const Head&, BytesView, RawReply) { served.push_back(RequesterScope::current()); };
  const auto first = std::make_shared<Requester>("10.0.0.1"), second = std::make_shared<Requester>("10.0.0.1");
  for (const RequesterPtr& requester : {first, first, second, RequesterPtr()}) {
    const RequesterScope scope(requester);
    call(answers.reply());
  }
  first->leave();
  link.service.channel->advance(1);
  link.pass_all();
  ASSERT_EQ(served.size(), 4U);
  EXPECT_EQ(served[0], served[1]);
  EXPECT_EQ(served[0]->client(), "10.0.0.1");
  EXPECT_TRUE(served[0]->has_left());
  EXPECT_FALSE(served[2]->has_left());
  EXPECT_FALSE(served[3]);
  link.node.channel->close("the service is gone");
  EXPECT_TRUE(served[2]->has_left());
}

TEST_F(Calls, EndAtTheirDeadlineAndALateReplyIsDropped) {
  call(answers.reply());
  link.pass_all();
  link.service.channel->advance(999);
  EXPECT_TRUE(answers.empty());
  link.service.channel->advance(1);
  owed.at(0)(EncodedReply{{1}});
  link.pass_all();
  EXPECT_TRUE(answers.is_one(Code::timeout));
}

TEST_F(Calls, GetAnErrorInPlaceOfAReplyThatFindsNoRoom) {
  call(answers.reply());
  link.pass_all();
  link.node.is_full = true;
  owed.at(0)(EncodedReply{{1}});
  link.pass_all();
  EXPECT_TRUE(answers.is_one(Code::rate_limited));
}

TEST_F(Calls, AreBoundedOnBothSides) {
  for (std::size_t i = 0; i < kCallsMax; ++i) call([](const auto&) {});
  call(answers.reply());
  EXPECT_TRUE(answers.is_one(Code::rate_limited));
  link.service.channel->advance(1'000);  // the caller gives them up, and the node still owes them
  answers.clear();
  call(answers.reply());
  link.pass_all();
  EXPECT_TRUE(answers.is_one(Code::rate_limited));
  EXPECT_EQ(owed.size(), kCallsMax);
}

TEST_F(Calls, WithAnIdThatCouldForgeALogLineEndTheLink) {
  const Head head{.kind = FrameKind::call, .id = {"a peer=node9"}};
  EXPECT_FALSE(link.node.channel->receive(tars::encode(head), {}, link.node.serve));
  EXPECT_TRUE(owed.empty());
}

TEST(Channel, GivesEachCallExactlyOneAnswerWhichIsItsOwn) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Prng prng(seed);
    std::deque<Answers<EncodedReply>> answers;
    {
      TestLink link;
      std::vector<std::pair<Bytes, RawReply>> owed;
      link.node.serve = [&](const Head&, BytesView body, RawReply reply) {
        owed.emplace_back(to_bytes(body), std::move(reply));
      };
      for (int step = 0; step < 200; ++step) {
        const auto body = std::make_shared<const Bytes>(tars::encode(answers.size()));
        if (prng.chance(1, 2)) link.service.channel->call({}, body, 50, answers.emplace_back().reply());
        if (prng.chance(1, 2)) TestLink::pass_one(link.service, link.node);
        if (prng.chance(1, 2)) TestLink::pass_one(link.node, link.service);
        link.node.is_full = prng.chance(1, 10);
        link.service.is_full = prng.chance(1, 10);
        link.service.channel->advance(1);
        if (prng.chance(1, 200)) (prng.chance(1, 2) ? link.node : link.service).channel->close("cut");
        if (owed.empty() || prng.chance(1, 2)) continue;
        const auto one = owed.begin() + static_cast<std::ptrdiff_t>(prng.below(owed.size()));
        if (prng.chance(9, 10)) one->second(EncodedReply{one->first});
        owed.erase(one);
      }
    }
    for (std::size_t i = 0; i < answers.size(); ++i) {
      ASSERT_EQ(answers[i].size(), 1u) << "seed " << seed;
      ASSERT_TRUE(!answers[i][0] || answers[i][0]->body == tars::encode(i)) << "seed " << seed;
    }
  }
}

}  // namespace
}  // namespace hanse::port
