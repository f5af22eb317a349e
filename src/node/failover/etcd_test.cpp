// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/etcd.hpp"

#include <gtest/gtest.h>

#include <mutex>

#include "base/temporary_folder.hpp"
#include "crypto/x509/x509_server.hpp"
#include "net/http/http_server.hpp"
#include "node/failover/etcd_messages.hpp"
#include "os/files.hpp"

namespace hanse::failover {
namespace {

using testing::IsSubstring;

// One member of an etcd cluster in which the key does not exist.
class MockEtcdMember {
 public:
  struct State {
    std::string cluster_id = "1";
    std::size_t requests_to_lose = 0;
    std::string rejection;  // If set, each transaction fails with this message.
    std::string password;   // If set, authentication is enabled.
    std::string token = "first";
    std::size_t login_count = 0;
  };

  explicit MockEtcdMember(std::shared_ptr<const net::TlsContext> tls = nullptr) {
    net::HttpServerConfig config;
    config.drain_ms_max = 0;
    config.plain = tls ? net::Plain::none : net::Plain::all;
    config.tls = std::move(tls);
    server_ = net::HttpServer::start(io_, config, std::bind_front(&MockEtcdMember::handle, this)).value();
  }
  net::HostPort address() const { return {"127.0.0.1", server_->port()}; }
  template <class Value>
  void set(Value State::* member, std::type_identity_t<Value> value) {
    const std::lock_guard lock(mutex_);
    state_.*member = std::move(value);
  }
  std::size_t login_count() {
    const std::lock_guard lock(mutex_);
    return state_.login_count;
  }

 private:
  void handle(const net::HttpRequest& request, net::HttpReply reply) {
    const std::lock_guard lock(mutex_);
    if (lost_.size() < state_.requests_to_lose) lost_.push_back(std::move(reply));
    else reply(respond(request));
  }
  net::HttpResponse respond(const net::HttpRequest& request) {
    const auto reject = [](std::string_view message) {
      return net::HttpResponse{.status = 400, .body = fmt::format(R"({{"message":"etcdserver: {}"}})", message)};
    };
    if (request.target == "/v3/auth/authenticate") {
      ++state_.login_count;
      if (state_.password.empty()) return reject("authentication is not enabled");
      if (request.body != etcd_login_request("hanse", state_.password))
        return reject("authentication failed, invalid user ID or password");
      return {.body = fmt::format(R"({{"token":"{}"}})", state_.token)};
    }
    const std::string_view token = request.field("Authorization");
    if (token != (state_.password.empty() ? "" : state_.token))
      return reject(token.empty() ? "user name is empty" : "invalid auth token");
    if (!state_.rejection.empty()) return reject(state_.rejection);
    return {.body = fmt::format(R"({{"header":{{"cluster_id":"{}"}},"responses":[{{"response_range":{{}}}}]}})",
                                state_.cluster_id)};
  }

  net::IoPool io_{1};
  std::mutex mutex_;
  State state_;
  std::vector<net::HttpReply> lost_;
  std::unique_ptr<net::HttpServer> server_;
};
using MockState = MockEtcdMember::State;

constexpr std::size_t kAllRequests = 1'000'000;

std::string error_of_read(EtcdClient& client) {
  const auto revision = client.exchange_and_wait(std::nullopt);
  return revision ? "" : revision.error().text;
}

class EtcdClientTest : public testing::Test {
 protected:
  std::string write(const std::string& name, const std::string& text) const {
    std::string path = folder_.path() / name;
    write_small_file(path, text, kSecretMode, false).value();
    return path;
  }
  static EtcdConfig config_for(std::vector<net::HostPort> endpoints) { return {std::move(endpoints), "key", 60'000}; }
  std::unique_ptr<EtcdClient> open_with_login(const std::string& password) const {
    EtcdConfig config = config_for({member_.address()});
    config.user = "hanse";
    config.password_file = write("password", password + "\n");
    return EtcdClient::open(config).value();
  }

  TemporaryFolder folder_{"etcd"};
  MockEtcdMember member_;
};

TEST_F(EtcdClientTest, AnUnresponsiveMemberIsNotWaitedFor) {
  MockEtcdMember paused;
  paused.set(&MockState::requests_to_lose, kAllRequests);
  const auto client = EtcdClient::open(config_for({paused.address(), member_.address()})).value();
  for (int i = 0; i < 20; ++i) ASSERT_EQ(error_of_read(*client), "");
}

TEST_F(EtcdClientTest, ALostRequestIsRepeatedWithinTheTimeout) {
  member_.set(&MockState::requests_to_lose, 1);
  EXPECT_EQ(error_of_read(*EtcdClient::open(config_for({member_.address()})).value()), "");
}

TEST_F(EtcdClientTest, ATimeoutNamesTheMember) {
  member_.set(&MockState::requests_to_lose, kAllRequests);
  const auto revision = EtcdClient::open({{member_.address()}, "key", 50}).value()->exchange_and_wait(std::nullopt);
  ASSERT_FALSE(revision);
  EXPECT_EQ(revision.error().code, Code::unreachable);
  EXPECT_EQ(revision.error().text, to_text(member_.address()) + " did not respond within 50 ms");
}

TEST_F(EtcdClientTest, AFullClusterIsReportedWithoutWaitingForAllMembers) {
  MockEtcdMember paused;
  paused.set(&MockState::requests_to_lose, kAllRequests);
  member_.set(&MockState::rejection, "mvcc: database space exceeded");
  const auto client = EtcdClient::open(config_for({paused.address(), member_.address()})).value();
  const auto revision = client->exchange_and_wait(write_probe());
  ASSERT_FALSE(revision);
  EXPECT_EQ(revision.error().code, Code::refused);
  EXPECT_PRED_FORMAT2(IsSubstring, "alarm disarm", revision.error().text);
}

TEST_F(EtcdClientTest, MembersOfDifferentClustersAreRejected) {
  MockEtcdMember foreign;
  foreign.set(&MockState::cluster_id, "2");
  const auto client = EtcdClient::open(config_for({member_.address(), foreign.address()})).value();
  std::string error;
  for (int i = 0; i < 100'000 && error.empty(); ++i) error = error_of_read(*client);
  EXPECT_PRED_FORMAT2(IsSubstring, "different etcd clusters", error);
}

TEST_F(EtcdClientTest, LogsInWheneverTheMemberAsksForIt) {
  const auto client = open_with_login("secret");
  EXPECT_EQ(error_of_read(*client), "");
  EXPECT_EQ(member_.login_count(), 0u);
  member_.set(&MockState::password, "secret");
  EXPECT_EQ(error_of_read(*client), "");
  EXPECT_EQ(error_of_read(*client), "");
  EXPECT_EQ(member_.login_count(), 1u);
  member_.set(&MockState::token, "second");
  member_.set(&MockState::password, "rotated");
  write("password", "rotated");
  EXPECT_EQ(error_of_read(*client), "");
  member_.set(&MockState::password, "");
  EXPECT_EQ(error_of_read(*client), "");
}

TEST_F(EtcdClientTest, AWrongPasswordIsNamedAndNotRetriedAtOnce) {
  member_.set(&MockState::password, "secret");
  const auto client = open_with_login("guess");
  for (int i = 0; i < 3; ++i) EXPECT_PRED_FORMAT2(IsSubstring, "wrong user name or password", error_of_read(*client));
  EXPECT_LT(member_.login_count(), 3u);
}

TEST_F(EtcdClientTest, AMissingLoginIsNamed) {
  member_.set(&MockState::password, "secret");
  const auto client = EtcdClient::open(config_for({member_.address()})).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "set [failover] etcd_user", error_of_read(*client));
}

TEST_F(EtcdClientTest, VerifiesTheServersCertificate) {
  const auto day = x509::Validity::days(1);
  const auto ca = x509::create_authority("etcd-ca", day).value();
  const auto other_ca = x509::create_authority("other-ca", day).value();
  const auto error_with = [&](const x509::Identity& issuer, const std::string& host, x509::Validity validity) {
    const auto server = x509::issue_server(issuer, "etcd", std::span(&host, 1), validity).value();
    const MockEtcdMember member(
        net::TlsContext::for_browsers(write("server.crt", server.certificate), write("server.key", server.key))
            .value());
    EtcdConfig config = config_for({member.address()});
    config.ca_file = write("ca.crt", ca.certificate);
    return error_of_read(*EtcdClient::open(config).value());
  };
  EXPECT_EQ(error_with(ca, "127.0.0.1", day), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "untrusted CA; set [failover] etcd_ca", error_with(other_ca, "127.0.0.1", day));
  EXPECT_PRED_FORMAT2(IsSubstring, "is for etcd.example, not for 127.0.0.1", error_with(ca, "etcd.example", day));
  EXPECT_PRED_FORMAT2(IsSubstring, "expired on", error_with(ca, "127.0.0.1", {-7200, -3600}));
}

TEST(EtcdRejections, NameTheCause) {
  const std::vector<std::tuple<int, std::string, Code, std::string>> cases{
      {404, "404 page not found\n", Code::bad_config, "enable-grpc-gateway"},
      {403, R"({"message":"etcdserver: permission denied"})", Code::refused, "readwrite permission"},
      {400, "CommonName of client sending a request against gateway will be ignored", Code::bad_certificate, "(CN)"},
      {503, R"({"message":"etcdserver: no leader"})", Code::unreachable, "status 503: etcdserver: no leader"},
  };
  for (const auto& [status, body, code, text] : cases) {
    const Error error = parse_etcd_rejection(status, body).error;
    EXPECT_EQ(error.code, code) << body;
    EXPECT_PRED_FORMAT2(IsSubstring, text, error.text);
  }
}

}  // namespace
}  // namespace hanse::failover
