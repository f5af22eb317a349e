// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/issuers.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <mutex>
#include <thread>

#include "access/auth/tokens/test_signer.hpp"
#include "net/http/http_server.hpp"

namespace hanse::auth {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// An OpenID provider on loopback.
class MockProvider {
 public:
  MockProvider() {
    const auto handler = [this](const net::HttpRequest& request, net::HttpReply reply) {
      handle(request, std::move(reply));
    };
    server_ = net::HttpServer::start(io_, {.drain_ms_max = 10}, handler).value();
    url_ = fmt::format("http://127.0.0.1:{}", server_->port());
  }

  IssuerSettings settings() const { return {.name = "corp", .issuer = url_, .audience = "hanse"}; }
  std::string token(const TestSigner& signer, JsonMembers claims = {}) const {
    claims.emplace("iss", json_quoted(url_));
    return signer.sign("ES256", test_claims(claims));
  }
  int key_requests() const { return key_requests_; }

  void respond(net::HttpResponse response) {
    const std::scoped_lock lock(mutex_);
    response_ = std::move(response);
  }
  void publish(const std::vector<std::string>& jwks) { respond({.body = jwk_set_of(jwks)}); }

  // Between these two calls, responses with keys are prepared but not sent.
  void hold() {
    const std::scoped_lock lock(mutex_);
    is_holding_ = true;
  }
  void release() {
    const std::scoped_lock lock(mutex_);
    is_holding_ = false;
    for (auto& [reply, response] : std::exchange(held_, {})) reply(response);
  }

 private:
  void handle(const net::HttpRequest& request, net::HttpReply reply) {
    const std::scoped_lock lock(mutex_);
    EXPECT_EQ(request.method, "GET");
    if (request.target == "/.well-known/openid-configuration") {
      reply({.body = json_object_of({{"issuer", json_quoted(url_)}, {"jwks_uri", json_quoted(url_ + "/keys")}})});
      return;
    }
    EXPECT_EQ(request.target, "/keys");
    ++key_requests_;
    if (is_holding_) held_.emplace_back(std::move(reply), response_);
    else reply(response_);
  }

  net::IoPool io_{1};
  std::mutex mutex_;
  std::string url_;
  net::HttpResponse response_{.status = 503};
  bool is_holding_ = false;
  std::vector<std::pair<net::HttpReply, net::HttpResponse>> held_;
  std::atomic<int> key_requests_ = 0;
  std::unique_ptr<net::HttpServer> server_;
};

bool becomes_true(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + seconds(20);
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(milliseconds(2));
  }
  return true;
}

class FetchedKeys : public testing::Test {
 protected:
  using Pending = std::future<Result<VerifiedToken>>;

  void start(FetchLimits limits) {
    limits.request_timeout = seconds(60);
    issuers_.emplace(Log(), [this] { ++withdrawals_; }, limits);
    issuers_->configure({provider_.settings()});
  }
  void start_with_old_key(FetchLimits limits) {
    provider_.publish({old_.jwk()});
    start(limits);
    ASSERT_EQ(verdict_of(verify(provider_.token(old_)).get()), "accepted");
  }
  Pending verify(std::string_view token) {
    std::promise<Result<VerifiedToken>> promise;
    Pending pending = promise.get_future();
    issuers_->verify(token, kTokenTestNowMs, [promise = std::move(promise)](Result<VerifiedToken> result) mutable {
      promise.set_value(std::move(result));
    });
    return pending;
  }
  bool knows(const TestSigner& signer) {
    return issuers_->verify_now(provider_.token(signer), kTokenTestNowMs).has_value();
  }
  static bool is_ready(const Pending& pending) { return pending.wait_for(seconds(0)) == std::future_status::ready; }
  static std::optional<Code> code_of(Pending pending) {
    const auto result = pending.get();
    return result ? std::nullopt : std::optional(result.error().code);
  }

  const TestSigner old_{"P-256", "old"}, new_{"P-256", "new"}, junk_{"P-256", "junk"};
  MockProvider provider_;
  std::atomic<int> withdrawals_ = 0;
  std::optional<Issuers> issuers_;
};

TEST_F(FetchedKeys, ComeFromDiscoveryOrAUrl) {
  start_with_old_key({});
  IssuerSettings direct = provider_.settings();
  direct.keys_url = direct.issuer + "/keys";
  direct.issuer = "not a URL";
  issuers_->configure({direct});
  EXPECT_EQ(verdict_of(verify(provider_.token(old_, {{"iss", R"("not a URL")"}})).get()), "accepted");
  EXPECT_EQ(provider_.key_requests(), 2);
  EXPECT_FALSE(knows(old_));
}

TEST_F(FetchedKeys, FollowARotationDespiteJunkKeyIds) {
  const auto begin = std::chrono::steady_clock::now();
  start_with_old_key({.retry_interval = milliseconds(200)});
  EXPECT_EQ(code_of(verify(provider_.token(junk_))), Code::refused);  // This uses up a fetch.
  std::vector<Pending> junk(50);
  for (Pending& pending : junk) pending = verify(provider_.token(junk_));
  provider_.publish({old_.jwk(), new_.jwk()});
  EXPECT_EQ(verdict_of(verify(provider_.token(new_)).get()), "accepted");
  for (Pending& pending : junk) EXPECT_EQ(code_of(std::move(pending)), Code::refused);
  EXPECT_LE(provider_.key_requests(), 1 + (std::chrono::steady_clock::now() - begin) / milliseconds(200));
  EXPECT_EQ(withdrawals_, 0);
}

TEST_F(FetchedKeys, AreFetchedAgainIfTheRunningFetchPredatesTheToken) {
  start_with_old_key({.retry_interval = milliseconds(10)});
  provider_.hold();
  Pending junk = verify(provider_.token(junk_));
  ASSERT_TRUE(becomes_true([&] { return provider_.key_requests() == 2; }));
  provider_.publish({new_.jwk()});
  Pending real = verify(provider_.token(new_));
  provider_.release();
  EXPECT_EQ(code_of(std::move(junk)), Code::refused);
  EXPECT_EQ(verdict_of(real.get()), "accepted");
}

TEST_F(FetchedKeys, AreWithdrawnByARefresh) {
  start_with_old_key({.refresh_interval = milliseconds(20), .retry_interval = milliseconds(10)});
  provider_.publish({new_.jwk()});
  ASSERT_TRUE(becomes_true([&] { return withdrawals_ == 1; }));
  EXPECT_FALSE(knows(old_));
  EXPECT_TRUE(knows(new_));
  provider_.publish({});
  ASSERT_TRUE(becomes_true([&] { return withdrawals_ == 2; }));
  EXPECT_FALSE(knows(new_));
  EXPECT_EQ(issuers_->problems().size(), 1u);
}

TEST_F(FetchedKeys, OutlastAnOutage) {
  start_with_old_key({.retry_interval = milliseconds(10)});
  const std::vector<std::pair<net::HttpResponse, std::string>> failures{
      {{.status = 500, .body = jwk_set_of({})}, "500"},
      {{.status = 302, .fields = {{"Location", "/moved"}}}, "redirects"},
      {{.body = "<html>Maintenance</html>"}, "not valid JSON"},
      {{.body = "{}"}, "array"},
      {{.body = jwk_set_of({}) + std::string(1u << 20, ' ')}, "1 MiB"}};
  for (const auto& [response, reason] : failures) {
    provider_.respond(response);
    EXPECT_EQ(code_of(verify(provider_.token(new_))), Code::unreachable);
    EXPECT_TRUE(knows(old_));
    const std::string problem = issuers_->problems().at(0);
    EXPECT_TRUE(problem.contains(reason)) << problem;
  }
  provider_.publish({old_.jwk()});
  EXPECT_TRUE(becomes_true([&] { return issuers_->problems().empty(); }));
  EXPECT_EQ(withdrawals_, 0);
}

TEST_F(FetchedKeys, ArriveWhenAProviderStartsLate) {
  start({.retry_interval = milliseconds(10)});
  EXPECT_EQ(code_of(verify(provider_.token(old_))), Code::unreachable);
  provider_.publish({old_.jwk()});
  EXPECT_TRUE(becomes_true([&] { return knows(old_); }));
}

TEST_F(FetchedKeys, SurviveAChangeOfOtherSettings) {
  start_with_old_key({});
  provider_.respond({.status = 503});
  IssuerSettings changed = provider_.settings();
  changed.groups_claim = "roles";
  issuers_->configure({changed});
  EXPECT_TRUE(knows(old_));
}

TEST_F(FetchedKeys, OfOneProviderDoNotWaitForAnother) {
  provider_.hold();
  start({});
  MockProvider healthy;
  healthy.publish({new_.jwk()});
  issuers_->configure({provider_.settings(), healthy.settings()});
  const Pending stuck = verify(provider_.token(old_));
  EXPECT_EQ(verdict_of(verify(healthy.token(new_)).get()), "accepted");
  EXPECT_FALSE(is_ready(stuck));
}

TEST_F(FetchedKeys, AreAwaitedOnlyByABoundedNumberOfPlausibleTokens) {
  start_with_old_key({.retry_interval = seconds(60), .waiter_count_max = 1});
  EXPECT_EQ(code_of(verify(provider_.token(junk_, {{"aud", R"("other")"}}))), Code::refused);
  const Pending waiting = verify(provider_.token(junk_));
  EXPECT_EQ(code_of(verify(provider_.token(junk_))), Code::unreachable);
  EXPECT_EQ(verdict_of(verify(provider_.token(old_)).get()), "accepted");
  EXPECT_FALSE(is_ready(waiting));
}

TEST_F(FetchedKeys, DoNotReviveATokenThatExpiredWhileWaiting) {
  provider_.publish({old_.jwk()});
  provider_.hold();
  start({});
  Pending pending = verify(provider_.token(old_, {{"exp", "1800000000.01"}}));
  ASSERT_EQ(pending.wait_for(milliseconds(20)), std::future_status::timeout);
  provider_.release();
  EXPECT_EQ(verdict_of(pending.get()), "the token has expired");
}

TEST_F(FetchedKeys, AreNotAwaitedAfterRemovalOrShutdown) {
  provider_.hold();
  start({});
  Pending removed = verify(provider_.token(old_));
  issuers_->configure({});
  EXPECT_EQ(code_of(std::move(removed)), Code::unreachable);
  issuers_->configure({provider_.settings()});
  Pending stopped = verify(provider_.token(old_));
  issuers_.reset();
  ASSERT_TRUE(is_ready(stopped));
  EXPECT_EQ(code_of(std::move(stopped)), Code::unreachable);
}

TEST(IssuerSettings, AreCheckedWithoutTheNetwork) {
  const std::string url = "https://login.example";
  EXPECT_TRUE(check_issuer({.issuer = url, .audience = "a"}));
  EXPECT_TRUE(check_issuer({.issuer = "urn:corp", .audience = "a", .keys_url = url}));
  const std::vector<std::pair<IssuerSettings, std::string>> cases{
      {{.audience = "a"}, "issuer is missing"},
      {{.issuer = url}, "audience is missing"},
      {{.issuer = "http://login.example", .audience = "a"}, "https"},
      {{.issuer = url + "?a", .audience = "a"}, "query"},
      {{.issuer = url, .audience = "a", .keys_url = "http://keys.example"}, "keys_url"},
      {{.issuer = url, .audience = "a", .keys_url = url, .keys = "x"}, "not both"},
      {{.issuer = url, .audience = "a", .keys = "x"}, "invalid key file"},
      {{.issuer = url, .audience = "a", .ca_pem = "x"}, "no PEM certificate"}};
  for (const auto& [settings, reason] : cases)
    EXPECT_TRUE(verdict_of(check_issuer(settings)).contains(reason)) << reason;
}

}  // namespace
}  // namespace hanse::auth
