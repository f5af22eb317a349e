// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/private_topics.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "crypto/suite.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr std::string_view kTopic = "#!$TopicNeedVerify_plans";
constexpr std::string_view kOwnTopic = "#!$VerifyChannel_#!$TopicNeedVerify_plans_0123456789abcdef0123456789abcdef";

Bytes sign_challenge(const KeyPair& key, BytesView challenge) { return sign(key, hash_of(Suite::standard, challenge)); }

struct ProvenSubscriber {
  explicit ProvenSubscriber(const std::string& nonce) {
    topics.subscribe({std::string(kTopic), std::string(kOwnTopic)}, nonce);
    EXPECT_TRUE(topics.broker_topics().empty());
    const std::string bytes = topics.tick().frames.at(0);
    const Frame frame = decode_frame(bytes).value();
    node_challenge = to_bytes(decode_topic_body(frame.body).value().data);
    EXPECT_FALSE(topics.on_response(frame.id, Bytes(65)));
    EXPECT_TRUE(topics.on_response(frame.id, sign_challenge(key, node_challenge)));
  }

  const KeyPair key = KeyPair::generate(Suite::standard);
  PrivateTopics topics;
  Bytes node_challenge;
};

struct Fisco2PrivateTopics : testing::Test {
  Fisco2PrivateTopics() { publisher.subscribe({"#!$PushChannel_#!$TopicNeedVerify_plans"}, ""); }

  // Returns the request that the publisher's SDK gets.
  nlohmann::json announce(ProvenSubscriber& subscriber) {
    EXPECT_FALSE(publisher.on_message(subscriber.topics.tick().broadcasts.at(0)));
    return nlohmann::json::parse(decode_frame(publisher.tick().frames.at(0)).value().body);
  }
  void decide(nlohmann::json request, int result) {
    request["checkResult"] = result;
    publisher.on_verdict(request.dump());
  }

  PrivateTopics publisher;
  ProvenSubscriber alice{"1"}, mallory{"2"};
};

TEST_F(Fisco2PrivateTopics, MessagesGoOnlyToAcceptedKeys) {
  const nlohmann::json request = announce(alice);
  EXPECT_TRUE(publisher.routes_of(kTopic).empty());
  decide(request, 0);
  decide(announce(mallory), 1);
  const std::vector<std::string> routes = publisher.routes_of(kTopic);
  ASSERT_EQ(routes.size(), 1U);
  EXPECT_TRUE(std::ranges::contains(alice.topics.broker_topics(), routes[0]));
  EXPECT_FALSE(std::ranges::contains(mallory.topics.broker_topics(), routes[0]));
  EXPECT_EQ(alice.topics.on_message({routes[0], {}}), kTopic);
  for (int i = 0; i < 12; ++i) EXPECT_TRUE(publisher.tick().frames.empty());
  EXPECT_TRUE(publisher.routes_of(kTopic).empty()) << "the subscriber has fallen silent";
}

TEST_F(Fisco2PrivateTopics, ANewListOfTopicsRepeatsTheTests) {
  decide(announce(alice), 0);
  publisher.subscribe({"#!$PushChannel_#!$TopicNeedVerify_plans"}, "");
  EXPECT_TRUE(publisher.routes_of(kTopic).empty()) << "a subscriber that ignores the test gets no verdict";
  decide(announce(alice), 0);
  EXPECT_EQ(publisher.routes_of(kTopic).size(), 1U);
}

TEST_F(Fisco2PrivateTopics, UnprovenKeysCannotKeepASubscriberOut) {
  const std::string announcements = publisher.broker_topics().at(0);
  EXPECT_TRUE(publisher.routes_of(announcements).empty());
  EXPECT_TRUE(mallory.topics.routes_of(kOwnTopic).empty());
  for (int i = 0; i < 300; ++i)
    EXPECT_FALSE(publisher.on_message({announcements, to_bytes(fmt::format("{:f>32}", i))}));
  const amop::Message announcement = alice.topics.tick().broadcasts.at(0);
  EXPECT_FALSE(publisher.on_message(announcement));
  decide({{"topic", kTopic}, {"nodeId", as_text(announcement.data)}}, 0);
  EXPECT_EQ(publisher.routes_of(kTopic).size(), 1U);
}

TEST_F(Fisco2PrivateTopics, AnotherSubscribersSignatureIsOfNoUse) {
  const std::string to_alice = alice.topics.broker_topics().at(1);
  const amop::Message challenge{announce(mallory)["topicForCert"], Bytes(32, 'a')};
  EXPECT_EQ(alice.topics.on_message({to_alice, challenge.data}), kOwnTopic);
  EXPECT_FALSE(is_own_signature(challenge, sign_challenge(alice.key, challenge.data)));
  EXPECT_TRUE(is_own_signature(challenge, sign_challenge(mallory.key, challenge.data)));
  EXPECT_FALSE(alice.topics.on_message({to_alice, mallory.node_challenge}));
}

}  // namespace
}  // namespace hanse::rpc::fisco2
