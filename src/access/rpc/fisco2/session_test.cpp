// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/session.hpp"

#include <gtest/gtest.h>

#include "access/auth/gate.hpp"
#include "access/rpc/ask_test_node.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/shapes.hpp"
#include "base/temporary_folder.hpp"
#include "net/raw_client.hpp"
#include "net/websocket/length_prefix.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr std::string_view kId = "0123456789abcdef0123456789abcdef";

std::string rpc_frame(std::string_view method, const Json& params) {
  const Json request{{"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", params}};
  return encode(Frame{FrameType::rpc, kId, 0, request.dump()});
}

struct ChannelClient : net::RawClient {
  using RawClient::RawClient;

  void send(FrameType type, std::string_view body, std::string_view id = kId) { say(encode(Frame{type, id, 0, body})); }
  void shake_hands(std::string_view client_type) {
    send(FrameType::handshake, Json{{"minimumSupport", 1}, {"maximumSupport", 3}, {"clientType", client_type}}.dump());
    EXPECT_EQ(next_json(FrameType::handshake)["protocol"], 3);
  }
  // The frame is valid until the next call. Throws if the connection ends first.
  Frame next() {
    received.erase(0, used);
    while ((used = net::first_message_size(received, 1u << 20).value()) == 0) {
      const std::string more = hear_some();
      if (more.empty()) throw std::runtime_error("the connection ended");
      received += more;
    }
    return decode_frame(std::string_view(received).substr(0, used)).value();
  }
  Json next_json(FrameType type) {
    const Frame frame = next();
    EXPECT_EQ(frame.type, type);
    return Json::parse(frame.body);
  }
  Json ask(std::string_view method, const Json& params) {
    say(rpc_frame(method, params));
    return next_json(FrameType::rpc);
  }

  std::string received;
  std::size_t used = 0;
};

class Channel : public testing::Test {
 protected:
  std::uint16_t start(const std::string& group_id = "1") {
    GroupEndpoint group = asked_.group();
    group.group_id = group_id;
    const RpcConfig config{.web3_port = 0, .native_port = 0, .body_bytes_max = 64u << 10};
    server_ = Server::start(config, {group}, asked_.amop, asked_.metrics, {}, {}, {}, {}, &gate_).value();
    return server_->native_port();
  }
  void set_role(const std::string& keys) {
    ASSERT_TRUE(gate_.set_policy(auth::PolicyFiles{"access.ini", "[access]\nanonymous = r\n[role r]\n" + keys}));
  }
  Json submission() const { return {1, to_hex0x(asked_.node.transaction(1).encoded)}; }
  std::string status_of_submission(ChannelClient& client) const {
    EXPECT_EQ(client.ask(kSendMethod, submission())["result"], to_hex0x(asked_.node.transaction(1).hash));
    return client.next_json(FrameType::receipt)["status"];
  }

  TemporaryFolder directory_{"channel"};
  Asked asked_;
  auth::Gate gate_{directory_.path(), asked_.metrics, Log()};
  std::unique_ptr<Server> server_;
};

TEST_F(Channel, ReadsFramesHoweverTheyAreSplit) {
  ChannelClient client(start());
  const std::string frame = rpc_frame("getBlockNumber", {1});
  for (const char byte : frame) client.say({&byte, 1});
  constexpr int kCount = 5'000;  // More than a connection may have in progress.
  std::string many;
  for (int i = 1; i < kCount; ++i) many += frame;
  client.say(many);
  for (int i = 0; i < kCount; ++i) ASSERT_EQ(client.next_json(FrameType::rpc)["result"], "0x1");
}

TEST_F(Channel, ClosesAfterAnInvalidLengthWithoutWaitingForTheBody) {
  const std::uint16_t port = start();
  for (const std::string_view prefix : {"02000001", "00000000", "00000004"}) {
    ChannelClient client(port);
    client.say(as_text(from_hex(prefix).value()));
    EXPECT_EQ(client.hear_all(), "");
    while (client.say("x")) {
    }
  }
}

TEST_F(Channel, RejectsALongRequestAndKeepsTheSession) {
  ChannelClient client(start());
  EXPECT_EQ(client.ask(kSendMethod, {1, std::string(70'000, '0')})["error"]["code"], kInvalidRequest);
  EXPECT_EQ(client.ask("getGroupList", Json::array())["result"], Json::array({1}));
}

TEST_F(Channel, IsServedOnlyOnTheNativePortOfANumberedGroup) {
  ChannelClient native(start("group0"));
  native.say(rpc_frame("getBlockNumber", {1}));
  EXPECT_TRUE(native.hear_all().starts_with("HTTP/1.1 400"));
  start();
  ChannelClient web3(server_->web3_port());
  web3.say(rpc_frame("getBlockNumber", {1}));
  EXPECT_TRUE(web3.hear_all().starts_with("HTTP/1.1 400"));
}

TEST_F(Channel, RepeatsAReceiptOnlyForJava) {
  const std::uint16_t port = start();
  ChannelClient python(port);
  ChannelClient java(port);
  python.shake_hands("python-sdk");
  java.shake_hands("java-sdk");
  EXPECT_EQ(status_of_submission(python), "0x0");
  EXPECT_EQ(status_of_submission(java), "0x0");
  EXPECT_EQ(java.next_json(FrameType::receipt)["contractAddress"], to_hex0x(test_address(9)));
  python.shake_hands("python-sdk");  // Its response is delayed as long as a repeat would be.
}

TEST(GoReceipts, HoldsAReceiptUntilTheProbeIsAcknowledgedOrTimesOut) {
  std::vector<std::move_only_function<void()>> timers;
  std::vector<std::string> sent;
  const auto record = [&](std::string frame, auto&&...) { sent.push_back(std::move(frame)); };
  GoReceipts receipts([&](auto task, auto) { timers.push_back(std::move(task)); });
  receipts.hold(record, {.tell = record})("first");
  receipts.hold(record, {.tell = record})("second");
  ASSERT_EQ(sent.size(), 2u);  // The probes.
  receipts.acknowledge(kId);
  receipts.acknowledge(decode_frame(sent[1]).value().id);
  ASSERT_EQ(timers.size(), 3u);  // Two timeouts, and the delay after the acknowledgement.
  timers[2]();
  timers[1]();
  timers[0]();
  EXPECT_EQ(std::vector(sent.begin() + 2, sent.end()), (std::vector<std::string>{"second", "first"}));
}

TEST_F(Channel, TellsARejectionFromAnUnknownOutcome) {
  ChannelClient client(start());
  asked_.node.submit_error = Error{Code::pool_full, "full"};
  EXPECT_EQ(status_of_submission(client), "0x1c");
  asked_.node.submit_error = Error{Code::unreachable, "the node is away"};
  EXPECT_EQ(status_of_submission(client), "0xc351");
  asked_.node.submit_error.reset();
  asked_.node.wait_error = Error{Code::pool_full, "too many clients are waiting"};
  EXPECT_EQ(status_of_submission(client), "0xc351");
}

TEST_F(Channel, AppliesTheAccessPolicy) {
  set_role("classes = status");
  ChannelClient client(start());
  client.shake_hands("python-sdk");
  EXPECT_EQ(client.ask(kSendMethod, submission())["result"], to_hex0x(Hash()));
  EXPECT_EQ(client.next_json(FrameType::receipt)["status"], "0x19");
  EXPECT_TRUE(asked_.node.submitted.bytes.empty());
  EXPECT_EQ(client.ask("getBlockByNumber", {1, "1", true})["error"]["code"], kDenied);
  client.send(FrameType::event_subscribe, encode(TopicBody{"", R"({"filterID":"f","groupID":"1"})"}));
  EXPECT_EQ(Json::parse(client.next().body.substr(1))["result"], -41006);
  client.send(FrameType::amop_broadcast, encode(TopicBody{"news", "text"}));
  EXPECT_EQ(client.next().result, 104);
}

TEST_F(Channel, HidesTheGroupsOfOtherRoles) {
  set_role("classes = status, read\ngroups = 2");
  ChannelClient client(start());
  client.shake_hands("python-sdk");
  client.send(FrameType::topics, R"(["_block_notify_1"])");
  EXPECT_EQ(client.ask("getGroupList", Json::array())["result"], Json::array());
  EXPECT_EQ(client.ask("getBlockNumber", {1})["error"]["code"], kDenied);
  EXPECT_EQ(client.ask("getClientVersion", Json::array())["error"]["code"], kUnknownGroup);
}

TEST_F(Channel, PushesBlockNumbersAndEvents) {
  ChannelClient client(start());
  client.shake_hands("python-sdk");
  client.send(FrameType::topics, R"(["_block_notify_1"])");
  EXPECT_EQ(client.next().body, encode(TopicBody{"_block_notify_1", R"({"groupID":1,"blockNumber":1})"}));
  client.send(FrameType::event_subscribe,
              encode(TopicBody{"", R"({"filterID":"f","groupID":"1","fromBlock":"0","toBlock":"0x1"})"}));
  EXPECT_EQ(Json::parse(client.next().body.substr(1))["result"], 0);
  EXPECT_EQ(client.next_json(FrameType::events)["logs"][0]["blockHash"], to_hex0x(asked_.node.block().hash));
  EXPECT_EQ(client.next_json(FrameType::events)["result"], 1);
}

TEST_F(Channel, SpeaksVersionOneWithoutAHandshake) {
  ChannelClient client(start());
  client.send(FrameType::heartbeat, "0");
  EXPECT_EQ(client.next().body, "1");
  client.send(FrameType::topics, R"(["_block_notify_1"])");
  EXPECT_EQ(client.next().body, encode(TopicBody{"_block_notify_1", "1,1"}));
  client.send(FrameType::handshake, R"({"minimumSupport":1,"maximumSupport":2})");
  EXPECT_EQ(client.next_json(FrameType::handshake)["protocol"], 2);
}

TEST_F(Channel, EndsWhenAGroupThatItFollowsStopsOrStarts) {
  const std::uint16_t port = start();
  GroupEndpoint second = asked_.group();
  second.group_id = "2";
  ChannelClient bystander(port);
  for (const bool starts : {true, false}) {
    ChannelClient follower(port);
    follower.send(FrameType::topics, R"(["_block_notify_2"])");
    follower.send(FrameType::heartbeat, "0");
    while (follower.next().type != FrameType::heartbeat) {
    }
    if (starts) server_->add_group(second);
    else server_->remove_group("2");
    const auto read_to_end = [&] {
      while (follower.next().type == FrameType::block_number) {
      }
    };
    EXPECT_THROW(read_to_end(), std::runtime_error);
    EXPECT_EQ(bystander.ask("getBlockNumber", {1})["result"], "0x1");
  }
}

TEST_F(Channel, ProofsLeadToTheRootsOfTheBlock) {
  ChannelClient client(start());
  client.shake_hands("python-sdk");
  const Json block = client.ask("getBlockByNumber", {1, "1", false})["result"];
  const auto hash = block["transactions"][1].get<std::string>();
  Bytes node = from_hex("0x01" + hash.substr(2)).value();
  const Json proven = client.ask("getTransactionByHashWithProof", {1, hash})["result"];
  for (const Json& level : proven["txProof"]) {
    std::string children;
    for (const Json& left : level["left"]) children += left.get<std::string>();
    children += to_hex(node);
    for (const Json& right : level["right"]) children += right.get<std::string>();
    node = to_bytes(hash_of(Suite::standard, from_hex(children).value()));
  }
  EXPECT_EQ(to_hex0x(node), block["transactionsRoot"].get<std::string>());
  EXPECT_EQ(client.ask("getTransactionReceiptByHashWithProof", {1, hash})["result"]["receiptProof"].size(), 2U);
}

TEST_F(Channel, CarriesMessagesOfPublicTopics) {
  const std::uint16_t port = start();
  ChannelClient subscriber(port);
  ChannelClient publisher(port);
  subscriber.send(FrameType::topics, R"(["news","#!$TopicNeedVerify_plans"])");
  subscriber.shake_hands("python-sdk");
  publisher.send(FrameType::amop_request, encode(TopicBody{"#!$TopicNeedVerify_plans", "secret"}));
  EXPECT_EQ(publisher.next().result, 100);
  publisher.send(FrameType::amop_request, encode(TopicBody{"other", "ping"}));
  EXPECT_EQ(publisher.next().result, 100);
  publisher.send(FrameType::amop_request, encode(TopicBody{"news", "ping"}));
  const Frame request = subscriber.next();
  EXPECT_EQ(request.body, "\x05newsping");
  subscriber.send(FrameType::amop_response, "\x05newspong", request.id);
  EXPECT_EQ(publisher.next().body, "\x05newspong");
}

TEST_F(Channel, ReadsNumbersInEveryFormThatClientsSend) {
  ChannelClient client(start());
  client.shake_hands("python-sdk");
  for (const Json& number : {Json("1"), Json("0x1"), Json(1), Json("latest")})
    EXPECT_EQ(client.ask("getBlockHashByNumber", {1, number})["result"], to_hex0x(asked_.node.block().hash));
  EXPECT_EQ(client.ask("getBlockHashByNumber", {1, "2"})["error"]["code"], kUnknownBlockNumber);
  EXPECT_EQ(client.ask("getBlockHashByNumber", {1, "one"})["error"]["code"], kInvalidParams);
  EXPECT_EQ(client.ask("getTransactionByBlockNumberAndIndex", {1, "1", "-1"})["error"]["code"], kBadIndex);
  EXPECT_EQ(client.ask("getTransactionReceipt", {1, to_hex0x(Hash())}).at("result"), nullptr);
  const Json batch = client.ask("getBatchReceiptsByBlockNumberAndRange", {1, "1", "1", "9223372036854775807", false});
  EXPECT_EQ(batch["result"]["transactionReceipts"].size(), 1u);
}

TEST_F(Channel, NamesTheReplacementOfAMethodThatIsLeftOut) {
  ChannelClient client(start());
  EXPECT_EQ(client.ask("stopGroup", {1})["error"]["message"], "Hanse does not serve stopGroup; use `hanse group stop`");
}

TEST(ChannelSession, IgnoresWhatFollowsAnInvalidFrame) {
  Asked asked;
  const auto groups = native_facade(asked.config, {asked.group()}, asked.amop, asked.metrics).groups;
  int closes = 0;
  Session session(facade(asked.config, groups, asked.amop, asked.metrics, {}).service, {.close = [&] { ++closes; }}, "",
                  nullptr);
  session.receive("short", {});
  session.receive("short", {});
  EXPECT_EQ(closes, 1);
}

TEST(Fisco2Methods, HaveTheClassThatRolesKnowThemBy) {
  const std::vector<Described> all = all_methods();
  for (const auto& method : methods(false)) {
    const auto listed = std::ranges::find(all, method.name, &Described::name);
    ASSERT_NE(listed, all.end());
    EXPECT_EQ(listed->access.method_class, method.access.method_class) << method.name;
    EXPECT_EQ(listed->access.confined, method.access.confined) << method.name;
  }
}

}  // namespace
}  // namespace hanse::rpc::fisco2
