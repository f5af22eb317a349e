// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/grpc/grpc.hpp"

#include <gtest/gtest.h>

#include <future>

#include "net/raw_client.hpp"

namespace hanse::net {
namespace {

std::string http2_frame(char type, char flags, std::uint32_t stream, const std::string& payload) {
  std::string out;
  for (int shift = 16; shift >= 0; shift -= 8) out.push_back(static_cast<char>(payload.size() >> shift));
  out += {type, flags};
  for (int shift = 24; shift >= 0; shift -= 8) out.push_back(static_cast<char>(stream >> shift));
  return out + payload;
}

// HPACK: POST and http from the static table, then the authority and the path as literals.
std::string request_headers(std::uint32_t stream, const std::string& path, const std::string& more = "") {
  return http2_frame(1, 4, stream, "\x83\x86\x01\x01x\x04" + (static_cast<char>(path.size()) + path) + more);
}

GrpcStatus status_of(const GrpcAnswer& answer) { return answer ? GrpcStatus() : answer.error(); }

class GrpcCalls : public testing::Test {
 protected:
  explicit GrpcCalls(GrpcServerConfig config = {.incoming_bytes_max = 1u << 20}) {
    config.address = {"127.0.0.1", 0};
    config.on_rejected = [this](GrpcRejection reason) { ++rejections_[reason]; };
    GrpcMethods methods{
        {"/echo", with_request([](const GrpcStreamPtr& stream, const std::string& text) { answer(*stream, text); })},
        {"/long",
         with_request([](const GrpcStreamPtr& stream, const auto&) { answer(*stream, std::string(30u << 20, 0)); })},
        {"/refuse", [](const GrpcStreamPtr& stream) { stream->finish({GrpcCode::aborted, " 100% ü\n", {"\0\1", 2}}); }},
        {"/hold", [](const GrpcStreamPtr&) {}},
        {"/link",
         [](const GrpcStreamPtr& stream) {
           stream->on_message = [stream](const std::string&) { stream->mark_as_link(); };
         }},
        {"/wait", [this](const GrpcStreamPtr& stream) {
           stream->on_end = [this](const GrpcStatus& status) { ended_.set_value(status.code); };
         }}};
    loop_.run_and_wait([&] {
      server_ = GrpcServer::start(loop_, config, methods).value();
      port_ = server_->port();
      client_.emplace(loop_, HostPort{"127.0.0.1", port_}, nullptr);
    });
  }
  ~GrpcCalls() override { loop_.stop(); }

  // All begin in one turn of the loop.
  std::vector<GrpcAnswer> call(const std::string& path, const std::string& request, std::size_t count = 1,
                               std::chrono::milliseconds time_max = std::chrono::seconds(60)) {
    std::vector<GrpcAnswer> answers;
    std::promise<void> done;
    loop_.run_and_wait([&] {
      for (std::size_t i = 0; i < count; ++i)
        client_->call(path, request, time_max, [&](GrpcAnswer one) {
          answers.push_back(one ? GrpcAnswer(one->substr(0, 1u << 20)) : one);
          if (answers.size() == count) done.set_value();
        });
    });
    done.get_future().wait();
    loop_.run_and_wait([] {});
    return answers;
  }

  // Returns true if the connection is still open after the server has handled `frames`.
  static bool answers_ping(RawClient& raw, const std::string& frames = "") {
    raw.say(frames + http2_frame(6, 0, 0, "12345678"));
    return raw.hear("12345678").ends_with("12345678");
  }

  // Connects from a loopback address and leaves a call open. A link's first message is left to the caller.
  std::unique_ptr<RawClient> connect_busy(const std::string& from, const std::string& path = "/hold") {
    auto raw = std::make_unique<RawClient>(port_, from.c_str());
    answers_ping(*raw, preface_ + request_headers(1, path) + (path == "/link" ? "" : empty_message_));
    return raw;
  }

  int rejections(GrpcRejection reason) {
    int count = 0;
    loop_.run_and_wait([&] { count = rejections_[reason]; });
    return count;
  }

  std::map<GrpcRejection, int> rejections_;
  const std::string preface_ = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http2_frame(4, 0, 0, "");
  const std::string empty_message_ = http2_frame(0, 0, 1, std::string(5, '\0'));
  std::promise<GrpcCode> ended_;
  IoLoop loop_;
  std::unique_ptr<GrpcServer> server_;
  std::uint16_t port_ = 0;
  std::optional<GrpcClient> client_;
};

TEST_F(GrpcCalls, CarryMessagesOfAnySizeAndAStatusWithAnyBytes) {
  for (const std::size_t size : {0u, 1u, 16'379u, 16'380u, 900'000u})
    EXPECT_TRUE(call("/echo", std::string(size, 'x'))[0] == std::string(size, 'x')) << size;
  const GrpcStatus status = status_of(call("/refuse", "")[0]);
  EXPECT_EQ(status.code, GrpcCode::aborted);
  EXPECT_EQ(status.message + status.details, std::string(" 100% ü\n\0\1", 11));
  EXPECT_EQ(status_of(call("/none", "")[0]).code, GrpcCode::unimplemented);
}

TEST_F(GrpcCalls, EndAtBothSidesWhenNoAnswerComesInTime) {
  ASSERT_TRUE(call("/echo", "")[0]);
  EXPECT_EQ(status_of(call("/wait", "", 1, std::chrono::milliseconds(1))[0]).code, GrpcCode::deadline_exceeded);
  EXPECT_EQ(ended_.get_future().get(), GrpcCode::unavailable);
}

TEST_F(GrpcCalls, EndWhenTheServerStopsAnsweringPings) {
  IoLoop client_loop;
  GrpcClient client(client_loop, {"127.0.0.1", port_}, nullptr,
                    {std::chrono::milliseconds(1), std::chrono::milliseconds(500)});
  std::promise<void> connected;
  std::promise<GrpcStatus> ended;
  client_loop.run_and_wait([&] {
    client.open("/hold")->on_end = [&](const GrpcStatus& status) { ended.set_value(status); };
    client.call("/echo", "", std::chrono::seconds(60), [&](const GrpcAnswer&) { connected.set_value(); });
  });
  connected.get_future().wait();
  loop_.stop();  // The kernel keeps the connection open.
  EXPECT_EQ(ended.get_future().get().message, "the server did not respond to a keepalive ping");
  client_loop.stop();
}

TEST_F(GrpcCalls, DoNotEndWellBecauseTheClientSaysSo) {
  RawClient raw(port_);
  const std::string status = std::string("\0\x0b", 2) + "grpc-status\x01" + "0";
  raw.say(preface_ + request_headers(1, "/wait", status) + http2_frame(3, 0, 1, {"\0\0\0\x08", 4}));
  EXPECT_EQ(ended_.get_future().get(), GrpcCode::unavailable);
}

TEST_F(GrpcCalls, CanBeCancelledByTheThousandWithoutLosingTheConnection) {
  RawClient raw(port_);
  std::string frames = preface_;
  for (std::uint32_t id = 1; id < 10'000; id += 2)
    frames += request_headers(id, "/hold") + http2_frame(3, 0, id, {"\0\0\0\x08", 4});
  ASSERT_TRUE(answers_ping(raw, frames));
  EXPECT_TRUE(answers_ping(raw));
}

TEST_F(GrpcCalls, AreRefusedWhenManyShortMessagesNeverEnd) {
  RawClient raw(port_);
  raw.say(preface_);
  const std::string begun = std::string("\0\0\0\xff\xff", 5) + std::string(16'000, 'x');
  for (std::uint32_t id = 1; id < 200; id += 2) raw.say(request_headers(id, "/echo") + http2_frame(0, 0, id, begun));
  const std::string reset_without_error("\0\0\4\3\0", 5);
  EXPECT_TRUE(raw.hear(reset_without_error).ends_with(reset_without_error));
  EXPECT_TRUE(call("/echo", std::string(40'000, 'x'))[0]) << "another connection has its share";
}

class StrictGrpcCalls : public GrpcCalls {
 protected:
  StrictGrpcCalls() : GrpcCalls({.limits = {.connections_max = 1}, .arrival_time = std::chrono::seconds(0)}) {}
};

TEST_F(StrictGrpcCalls, EndWhenAMessageThatHasBegunStalls) {
  RawClient raw(port_);
  raw.say(preface_ + request_headers(1, "/wait") + http2_frame(0, 0, 1, {"\0\0\0\0\2x", 6}));
  auto code = ended_.get_future();
  ASSERT_EQ(code.wait_for(std::chrono::seconds(50)), std::future_status::ready);
  EXPECT_EQ(code.get(), GrpcCode::deadline_exceeded);
}

TEST_F(StrictGrpcCalls, TakeThePlaceOfAConnectionWithoutCallsAndOfNoOther) {
  RawClient raw(port_);
  const std::string ping = http2_frame(6, 0, 0, "12345678");
  raw.say(preface_ + request_headers(1, "/wait") + empty_message_ + ping);
  ASSERT_TRUE(raw.hear("12345678").ends_with("12345678"));
  EXPECT_EQ(status_of(call("/echo", "")[0]).code, GrpcCode::unavailable);
  raw.say(http2_frame(3, 0, 1, {"\0\0\0\x08", 4}));
  ended_.get_future().wait();
  EXPECT_TRUE(call("/echo", "")[0]);
}

TEST_F(StrictGrpcCalls, TakeThePlaceOfACallThatSendsNoRequest) {
  RawClient raw(port_);
  ASSERT_TRUE(answers_ping(raw, preface_ + request_headers(1, "/hold")));
  EXPECT_TRUE(call("/echo", "")[0]);
  EXPECT_EQ(rejections(GrpcRejection::evicted), 1);
}

TEST_F(StrictGrpcCalls, TakeThePlaceOfACallWhoseResponseIsNeverRead) {
  RawClient raw(port_);
  const std::string no_window = http2_frame(4, 0, 0, {"\0\4\0\0\0\0", 6});
  ASSERT_TRUE(answers_ping(raw, preface_ + no_window + request_headers(1, "/echo") + empty_message_));
  EXPECT_TRUE(call("/echo", "")[0]);
  EXPECT_EQ(rejections(GrpcRejection::evicted), 1);
}

class GrpcAddressLimit : public GrpcCalls {
 protected:
  GrpcAddressLimit() : GrpcCalls({.limits = {.connections_per_address_max = 2}}) {}
};

TEST_F(GrpcAddressLimit, RejectsOnlyTheAddressThatReachedIt) {
  const auto first = connect_busy("127.0.0.2");
  const auto second = connect_busy("127.0.0.2");
  EXPECT_FALSE(answers_ping(*connect_busy("127.0.0.2")));
  EXPECT_EQ(rejections(GrpcRejection::address_limit), 1);
  EXPECT_TRUE(answers_ping(*first));
  EXPECT_TRUE(call("/echo", "")[0]);
}

TEST_F(GrpcAddressLimit, EvictsAnIdleConnectionOfTheSameAddress) {
  RawClient other(port_, "127.0.0.3");
  ASSERT_TRUE(answers_ping(other, preface_));
  RawClient idle(port_, "127.0.0.2");
  ASSERT_TRUE(answers_ping(idle, preface_));
  const auto busy = connect_busy("127.0.0.2");
  EXPECT_TRUE(answers_ping(*connect_busy("127.0.0.2")));
  EXPECT_FALSE(answers_ping(idle));
  EXPECT_TRUE(answers_ping(other));
  EXPECT_EQ(rejections(GrpcRejection::evicted), 1);
}

class GrpcTimeouts : public GrpcCalls {
 protected:
  GrpcTimeouts()
      : GrpcCalls({.limits = {.handshake_timeout = std::chrono::seconds(1),
                              .idle_timeout = std::chrono::milliseconds(200)}}) {}

  static std::string goaway(const std::string& last_stream) {
    return http2_frame(7, 0, 0, last_stream + std::string(4, '\0'));
  }
};

TEST_F(GrpcTimeouts, CloseAConnectionThatStallsInTheHandshake) {
  RawClient raw(port_);
  raw.say(preface_.substr(0, 10));
  raw.hear_all();
  EXPECT_EQ(rejections(GrpcRejection::handshake_timeout), 1);
}

TEST_F(GrpcTimeouts, EndIdleConnectionsGracefullyAndSpareQuietStreams) {
  const auto quiet = connect_busy("127.0.0.2");
  ASSERT_TRUE(call("/echo", "")[0]);
  RawClient idle(port_);
  idle.say(preface_);
  const std::string notice = goaway("\x7f\xff\xff\xff");
  ASSERT_TRUE(idle.hear(notice).ends_with(notice));
  // This call was on its way when the notice was sent.
  idle.say(request_headers(1, "/echo") + http2_frame(0, 1, 1, {"\0\0\0\0\4late", 9}));
  const std::string rest = idle.hear_all();
  EXPECT_TRUE(rest.contains("late"));
  EXPECT_TRUE(rest.ends_with(goaway({"\0\0\0\1", 4})));
  EXPECT_FALSE(answers_ping(idle));

  quiet->say(http2_frame(6, 0, 0, "12345678"));
  EXPECT_EQ(quiet->hear("12345678"), http2_frame(6, 1, 0, "12345678"));
  EXPECT_TRUE(call("/echo", "")[0]) << "our own client reconnects";
}

class GrpcLinks : public GrpcCalls {
 protected:
  GrpcLinks()
      : GrpcCalls({.limits = {.connections_max = 1, .handshake_timeout = std::chrono::seconds(2)},
                   .link_methods = {"/link"}}) {}
};

TEST_F(GrpcLinks, DoNotCountTowardsTheLimit) {
  const auto link = connect_busy("127.0.0.2", "/link");
  ASSERT_TRUE(answers_ping(*link, empty_message_));
  EXPECT_TRUE(call("/echo", "")[0]);
  EXPECT_TRUE(answers_ping(*link));
}

TEST_F(GrpcLinks, CanConnectWhileClientsFillThePort) {
  const auto client = connect_busy("127.0.0.2");
  EXPECT_TRUE(status_of(call("/echo", "")[0]).message.starts_with("too many connections"));
  EXPECT_EQ(rejections(GrpcRejection::port_limit), 1);

  const auto link = connect_busy("127.0.0.3", "/link");
  std::vector<std::unique_ptr<RawClient>> flood;
  flood.reserve(400);
  for (int i = 0; i < 400; ++i) flood.push_back(connect_busy(fmt::format("127.0.1.{}", 1 + i / 20), "/link"));
  EXPECT_FALSE(answers_ping(*flood.front()));
  ASSERT_TRUE(answers_ping(*link, empty_message_));

  flood.back()->hear_all();
  EXPECT_FALSE(answers_ping(*flood.back())) << "it never authenticated";
  EXPECT_EQ(rejections(GrpcRejection::port_limit), 401);
  EXPECT_TRUE(answers_ping(*link));
  EXPECT_TRUE(answers_ping(*client));
}

TEST_F(GrpcCalls, AreRefusedWhileTheirConnectionHasTooMuchUnread) {
  const std::vector<GrpcAnswer> answers = call("/long", "", 10);
  const auto is_refused = [](const GrpcAnswer& one) { return status_of(one).code == GrpcCode::resource_exhausted; };
  EXPECT_EQ(std::ranges::count_if(answers, is_refused), 2);
  EXPECT_TRUE(call("/long", "")[0]);
}

}  // namespace
}  // namespace hanse::net
