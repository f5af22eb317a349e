// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/session.hpp"

#include <gtest/gtest.h>

#include "access/rpc/fisco/native_client.hpp"

namespace hanse::rpc::fisco {
namespace {

struct Served : Asked {
  NativeFacade facade = native_facade(config, {group()}, amop, metrics);
};

TEST(NativeSession, BeginsWithVersionGroupsAndBlockNumbers) {
  Served served;
  NativeClient client(served.facade);
  const Json greeting = client.shake_hands();
  EXPECT_EQ(client.sequence, "5eed");
  EXPECT_EQ(greeting["protocolVersion"], 2);
  EXPECT_EQ(greeting["groupBlockNumber"], Json::array({{{"group0", 1}}}));
  EXPECT_EQ(greeting["groupInfoList"][0], served.native("getGroupInfo", {"group0"})["result"]);
}

TEST(NativeSession, AnswersJsonRpcUnderTheSequenceOfTheRequest) {
  Served served;
  NativeClient client(served.facade);
  client.say(WireType::rpc_request,
             {{"jsonrpc", "2.0"}, {"id", 9}, {"method", "getBlockNumber"}, {"params", {"group0", ""}}}, "abc");
  const auto [type, answer] = client.next();
  EXPECT_EQ(type, WireType::rpc_answer);
  EXPECT_EQ(client.sequence, "abc");
  EXPECT_EQ(answer, (Json{{"jsonrpc", "2.0"}, {"id", 9}, {"result", 1}}));
}

TEST(NativeSession, HearsOfEveryBlockAfterTheHandshakeOnce) {
  Served served;
  NativeClient early(served.facade), silent(served.facade);
  early.shake_hands();
  served.node.write(1);
  NativeClient late(served.facade);
  EXPECT_EQ(late.shake_hands()["groupBlockNumber"][0]["group0"], 2);
  served.node.write(20'000);  // more than a stack could hold
  EXPECT_EQ(early.next(),
            std::pair(WireType::block_news, Json({{"group", "group0"}, {"nodeName", "node0"}, {"blockNumber", 2}})));
  EXPECT_EQ(early.count(), 20'000u);
  EXPECT_EQ(late.count(), 20'000u);
  EXPECT_EQ(late.next().second["blockNumber"], 3);
  EXPECT_EQ(silent.count(), 0u);
}

// The node's news of the block come later than its answer.
TEST(NativeSession, HearsOfABlockBeforeAnAnswerThatShowsIt) {
  Served served;
  served.node.head_number = 0;
  NativeClient client(served.facade);
  client.shake_hands();
  const std::string hash = to_hex0x(served.node.transaction(1).hash);
  const Json request{{"jsonrpc", "2.0"}, {"id", 9}, {"method", "getTransactionReceipt"}, {"params", {"group0", "", hash}}};
  client.say(WireType::rpc_request, request);
  const auto [type, news] = client.next();
  EXPECT_EQ(type, WireType::block_news);
  EXPECT_EQ(news["blockNumber"], 1);
  EXPECT_EQ(client.next().second["result"]["blockNumber"], 1);
  served.node.write(1);  // the node's own news of it
  EXPECT_EQ(client.count(), 0u);
  served.node.write(1);
  EXPECT_EQ(client.next().second["blockNumber"], 2);
}

TEST(NativeSession, HearsOfAGroupThatChanged) {
  Served served;
  NativeClient client(served.facade);
  client.shake_hands();
  served.node.config().tx_count_limit = 77;
  served.node.write(1);
  EXPECT_EQ(client.next().first, WireType::block_news);
  const auto [type, group] = client.next();
  EXPECT_EQ(type, WireType::group_news);
  EXPECT_EQ(group, served.native("getGroupInfo", {"group0"})["result"]);
  served.node.write(1);
  client.next();
  EXPECT_EQ(client.count(), 0u);
}

// An SDK sends transactions to whoever told of the latest block, and a node outside its group takes none.
TEST(NativeSession, HearsOfNoBlockFromANodeThatWasRemoved) {
  Served served;
  NativeClient client(served.facade);
  client.shake_hands();
  const auto sealers = std::exchange(served.node.config().sealers, {});
  served.node.write(1);
  EXPECT_EQ(client.next().first, WireType::group_news);
  served.node.write(1);
  EXPECT_EQ(client.count(), 0u);
  served.node.config().sealers = sealers;
  served.node.write(1);
  EXPECT_EQ(client.next().second["blockNumber"], 4);
}

TEST(NativeSession, EndsWhereAClientSpeaksNothingThatWeKnow) {
  Served served;
  for (const Json& versions :
       {Json{{"maxVersion", 9}, {"minVersion", 3}}, Json{{"maxVersion", 0}, {"minVersion", 0}}, Json("?"), Json()}) {
    NativeClient client(served.facade);
    client.say(WireType::handshake, versions);
    EXPECT_TRUE(client.closed()) << versions;
    EXPECT_EQ(client.count(), 0u);
  }
  NativeClient client(served.facade);
  client.say("{}");
  EXPECT_TRUE(client.closed());
}

TEST(NativeSession, EndsWhereTheNodeCannotSayWhatComesNext) {
  Served served;
  NativeClient client(served.facade);
  client.shake_hands();
  served.node.damaged = true;
  served.node.write(1);
  EXPECT_TRUE(client.closed());
}

TEST(NativeSession, HearsOfAGroupThatGoesAndComesAndStaysOpen) {
  Served served;
  NativeClient client(served.facade);
  const Json group = client.shake_hands()["groupInfoList"][0];
  served.facade.groups->remove("group0");
  const auto [type, gone] = client.next();
  EXPECT_EQ(type, WireType::group_news);
  EXPECT_EQ(gone["groupID"], "group0");
  EXPECT_EQ(gone["nodeList"], Json::array());
  served.node.followers.clear();  // as a group does when it stops
  EXPECT_EQ(NativeClient(served.facade).shake_hands()["groupInfoList"], Json::array());

  served.facade.groups->add(served.group());
  EXPECT_EQ(client.next(), std::pair(WireType::group_news, group));
  EXPECT_EQ(client.next().second["blockNumber"], 1);
  EXPECT_FALSE(client.closed());
}

}  // namespace
}  // namespace hanse::rpc::fisco
