// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Links inside a site over real sockets: who is let in, what each role may ask, and peers that stop reading or
// speaking.
#include <gtest/gtest.h>

#include <future>

#include "access/site/node_dialer.hpp"
#include "access/site/rpc_hub.hpp"
#include "access/site/service_listener.hpp"
#include "net/tls/test_certificates.hpp"
#include "os/poll_until.hpp"

namespace hanse::site {
namespace {

constexpr std::chrono::seconds kPatience{30};

bool eventually(const std::function<bool()>& condition) {
  for (const auto until = std::chrono::steady_clock::now() + kPatience; !condition(); std::this_thread::yield())
    if (std::chrono::steady_clock::now() > until) return false;
  return true;
}

struct Deaf final : Endpoint {
  void serve(const port::Head&, BytesView, port::RawReply) override {}
};

// A node with a port for RPC services, whose traces have 16 MiB.
struct SiteLinks : testing::Test {
  SiteLinks() {
    for (const char* name : {"node0", "rpc0", "gateway0"}) files.issue(name);
    files.issue_by_other_ca("rpc1");
    files.trust_both("both.crt");
  }
  net::LinkConfig config_of(const std::string& name, Role role, std::uint32_t silence_ms = 60'000) {
    const std::string ca = files.path(role == Role::node ? "ca.crt" : "both.crt");
    auto config = link_config({ca, files.path(name + ".crt"), files.path(name + ".key")}, role, Role::node).value();
    config.silence_ms_max = silence_ms;
    return config;
  }
  void listen(net::LinkConfig config) {
    const auto on_open = [this](const Peer& peer) { return hub.join(peer.channel, peer.name); };
    listener =
        ServiceListener::start("127.0.0.1", 0, 1, {{}, Role::rpc, std::move(config), metrics, Log(), on_open}).value();
  }
  // Why there is no link; empty: there is one.
  std::string dial(net::LinkConfig config, Hello hello = {}) {
    if (!listener) listen(config_of("node0", Role::node));
    const auto on_open = [this](const Peer& peer) {
      if (!channel) channel = peer.channel;
      dialer->set_ready();
      return std::make_unique<Deaf>();
    };
    dialer.emplace(net::HostPort{"127.0.0.1", listener->port()}, 1,
                   LinkSide{std::move(hello), Role::node, std::move(config), metrics, Log(), on_open});
    dialer->start();
    dialer->wait_for_first_attempt(std::chrono::steady_clock::now() + kPatience);
    return dialer->link_error().value_or("");
  }
  std::future<Result<port::EncodedReply>> call(const port::Head& head) {
    std::promise<Result<port::EncodedReply>> answer;
    auto future = answer.get_future();
    channel->call(head, std::make_shared<const Bytes>(), 60'000,
                  [answer = std::move(answer)](auto result) mutable { answer.set_value(std::move(result)); });
    return future;
  }
  ServedGroup group() {
    const auto answer = [this](const port::EncodedCall& call, port::RawReply reply) {
      if (call.head.request != port::NodeWire::index_of<port::TraceBlock>())
        return unanswered.push_back(std::move(reply));
      reply(port::EncodedReply{tars::encode(std::string(16u << 20, 'x'))});
      ++traces;
    };
    return {port::remote(answer), [] { return 1; }, [] { return true; }};
  }

  net::TestCertificates files;
  Registry metrics;
  std::atomic<int> traces = 0;
  RpcHub hub{{{group()}}, metrics, Log()};
  std::vector<port::RawReply> unanswered;
  std::unique_ptr<ServiceListener> listener;
  std::shared_ptr<port::Channel> channel;  // of the first link
  std::optional<NodeDialer> dialer;
};

TEST_F(SiteLinks, LetInOnlyTheRoleOfTheirPortUnderTheSitesAuthority) {
  EXPECT_NE(dial(config_of("gateway0", Role::gateway)), "");
  EXPECT_NE(dial(config_of("rpc1", Role::rpc)), "");
  EXPECT_FALSE(channel);
  EXPECT_EQ(dial(config_of("rpc0", Role::rpc)), "");
}

TEST_F(SiteLinks, AProcessDoesNotStartWithACertificateOfAnotherRoleOrAuthority) {
  const auto refusal = [this](const std::string& name) {
    return link_config({files.path("ca.crt"), files.path(name + ".crt"), files.path(name + ".key")}, Role::rpc,
                       Role::node)
        .error()
        .text;
  };
  EXPECT_TRUE(refusal("gateway0").contains("starts with \"rpc\""));
  EXPECT_TRUE(refusal("rpc1").contains("untrusted CA"));
}

TEST_F(SiteLinks, JoinBuildsThatShareAVersionAndNameTheOneThatIsTooOld) {
  const auto rpc = config_of("rpc0", Role::rpc);
  EXPECT_TRUE(
      dial(rpc, {.version = 0, .oldest_version = 0, .build = "old"}).contains("upgrade the process that runs old"));
  EXPECT_TRUE(dial(rpc, {.chain_id = "another"}).contains("\"another\""));
  EXPECT_EQ(dial(rpc, {.version = kLinkVersion + 1, .build = "9.0.0"}), "");
}

TEST_F(SiteLinks, RejectABuildBeforeTheLastRelease) {
  const auto rpc = config_of("rpc0", Role::rpc);
  listen(config_of("node0", Role::node));
  dial(rpc, {.build = "0.3.0+20270104115337.47960012"});
  ASSERT_TRUE(poll_until(kPatience, [&] { return dialer->link_error().has_value(); }));
  EXPECT_TRUE(dialer->link_error()->contains("rpc0 runs a release before 0.4.0")) << *dialer->link_error();
  EXPECT_EQ(hub.service_count(), 0U);
}

TEST_F(SiteLinks, AnRpcServiceGetsNothingSigned) {
  ASSERT_EQ(dial(config_of("rpc0", Role::rpc)), "");
  EXPECT_EQ(call(FromGatewayWire::head_of<ProveSession>()).get().error().code, Code::refused);
  EXPECT_EQ(call({.port = port::PortId::node, .group = 1}).get().error().code, Code::group_not_found);
}

TEST_F(SiteLinks, ThatAreHalfOpenEndWithTheirCalls) {
  auto silent = config_of("node0", Role::node);
  silent.keepalive_ms = 600'000;
  listen(silent);
  ASSERT_EQ(dial(config_of("rpc0", Role::rpc, 2'000)), "");
  const auto answer = call(port::NodeWire::head_of<port::GetHead>()).get();
  ASSERT_FALSE(answer);
  EXPECT_TRUE(answer.error().text.contains("no heartbeat for")) << answer.error().text;
}

TEST_F(SiteLinks, HoldABoundedAmountForASlowReaderAndAnswerEveryCall) {
  static constexpr int kCalls = 14;
  ASSERT_EQ(dial(config_of("rpc0", Role::rpc)), "");
  std::promise<std::vector<std::future<Result<port::EncodedReply>>>> asked;
  net::IoLoop& reader = dialer->io()->at(0);
  reader.post([&] {
    std::vector<std::future<Result<port::EncodedReply>>> answers(kCalls);
    for (auto& answer : answers) answer = call(port::NodeWire::head_of<port::TraceBlock>());
    reader.post([this] { eventually([this] { return traces == kCalls; }); });  // behind the write of the calls
    asked.set_value(std::move(answers));
  });
  int whole = 0;
  for (auto& future : asked.get_future().get()) {
    const auto answer = future.get();
    EXPECT_TRUE(answer || answer.error().code == Code::rate_limited);
    whole += answer.has_value();
  }
  EXPECT_GE(whole, 8);
  EXPECT_LE(whole, 10) << "128 MiB, and what the sockets hold";
  EXPECT_TRUE(call(port::NodeWire::head_of<port::TraceBlock>()).get()) << "the link stands";
}

TEST_F(SiteLinks, EndWhenTheServicesCertificateIsRevoked) {
  ASSERT_EQ(dial(config_of("rpc0", Role::rpc)), "");
  ASSERT_TRUE(eventually([this] { return hub.service_count() == 1; }));
  files.revoke("rpc0");
  listener->set_tls(config_of("node0", Role::node).tls);
  EXPECT_TRUE(eventually([this] { return hub.service_count() == 0; }));
}

}  // namespace
}  // namespace hanse::site
