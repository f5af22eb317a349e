// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/upstream_list.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "net/http/http_server.hpp"
#include "services/light/upstreams.hpp"

namespace hanse::light {
namespace {

TEST(UpstreamList, OneTokenIsNeverSentToTwoNodes) {
  const std::vector<std::string> two{"https://a", "https://b"};
  EXPECT_FALSE(upstreams_from_options(two, {.token_file = "t"}, {}));
  EXPECT_FALSE(upstreams_from_options(two, {}, {.token = "t"}));
  EXPECT_EQ(upstreams_from_options({two.data(), 1}, {}, {.token = "t"}).value().front().credentials.token, "t");
}

TEST(UpstreamList, TlsOptionsApplyToTheHttpsUrls) {
  const std::vector<std::string> urls{"http://127.0.0.1:1", "https://b"};
  const auto upstreams = upstreams_from_options(urls, {.ca_file = "ca"}, {}).value();
  EXPECT_EQ(upstreams[0].credentials.ca_file, "");
  EXPECT_EQ(upstreams[1].credentials.ca_file, "ca");
}

TEST(UpstreamList, AFileGivesEachNodeItsOwnCredentials) {
  const TemporaryFolder folder("upstreams");
  const auto load = [&](const char* text) {
    std::ofstream(folder.path() / "upstreams.ini") << text;
    return load_upstreams(folder.path() / "upstreams.ini");
  };
  const auto upstreams =
      load("[upstream z]\nurl = https://z\ntoken_file = z.key\n[upstream a]\nurl = https://a").value();
  ASSERT_EQ(upstreams.size(), 2U);
  EXPECT_EQ(upstreams[0].credentials.token_file, folder.path() / "z.key");
  EXPECT_FALSE(upstreams[1].credentials.has_token());
  for (const char* text : {"[node a]\nurl = https://a", "[upstream a]", "[upstream a]\nurl = https://a\ntoken = t",
                           "[upstream a]\nurl = http://a\ntoken_file = t"})
    EXPECT_FALSE(load(text)) << text;
}

// Rejects its first request with status 429.
struct LimitedUpstream {
  explicit LimitedUpstream(const char* retry_after) {
    server = net::HttpServer::start(io, {}, [this, retry_after](const net::HttpRequest&, net::HttpReply reply) {
               if (++count == 1) reply({.status = 429, .fields = {{"Retry-After", retry_after}}});
               else reply({.body = R"({"jsonrpc":"2.0","id":1,"result":7})"});
             }).value();
    const net::ServerUrl url = fmt::format("http://127.0.0.1:{}", server->port());
    upstreams.emplace(Upstreams::of(io, {&url, 1}, {}).value());
  }
  Result<std::string> ask() const {
    return upstreams->first<std::string>([](Upstream& upstream) { return upstream.ask({"m", "[]"}); });
  }

  std::atomic<int> count = 0;
  net::IoPool io{1};
  std::unique_ptr<net::HttpServer> server;
  std::optional<Upstreams> upstreams;
};

TEST(Upstreams, WaitForAShortRetryAfter) {
  EXPECT_EQ(LimitedUpstream("1").ask().value(), "7");
  EXPECT_TRUE(LimitedUpstream("1").upstreams->query_all({"m", "[]"},
                                                        [](Upstream&, const rpc::Outcome&) { return Result<void>(); }));
}

TEST(Upstreams, SendNothingDuringALongRetryAfter) {
  const LimitedUpstream limited("50");
  EXPECT_TRUE(limited.ask().error().text.contains("rate limit"));
  EXPECT_FALSE(limited.ask());
  EXPECT_EQ(limited.count, 1);
}

}  // namespace
}  // namespace hanse::light
