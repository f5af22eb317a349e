// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/gate.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <future>

#include "access/auth/address_range.hpp"
#include "access/auth/audit/audit_search.hpp"
#include "access/auth/policy/api_key.hpp"
#include "base/encoding/base64.hpp"
#include "base/temporary_folder.hpp"
#include "base/text_encoding.hpp"
#include "net/client/owner_token.hpp"
#include "net/tls/tls.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

constexpr Action kSomeRead{"eth_call", {MethodClass::read, Confined::allowed}};
constexpr Action kSomeTrace{"trace_call", {MethodClass::trace, Confined::denied}};

net::HttpRequest loopback_request(std::vector<net::HttpField> fields = {}, std::string target = "/") {
  fields.push_back({"Host", "127.0.0.1:8545"});
  return {.method = "POST",
          .target = std::move(target),
          .fields = std::move(fields),
          .peer = "127.0.0.1:4711",
          .is_from_loopback = true};
}

net::HttpRequest remote_request(std::vector<net::HttpField> fields = {}) {
  return {.method = "POST", .target = "/", .fields = std::move(fields), .peer = "[::ffff:192.0.2.1]:4711"};
}

net::HttpRequest certificate_request(std::string subject, bool is_issuer_listed = true) {
  net::HttpRequest request = remote_request();
  request.has_tls = true;
  request.certificate = std::make_shared<net::TlsPeer>(
      net::TlsPeer{.subject = std::move(subject), .issuer = "ca", .is_issuer_listed = is_issuer_listed});
  return request;
}

class GateTest : public testing::Test {
 protected:
  Result<void> set(const std::string& access, const std::string& client = "", const std::string& role = "") {
    return gate_.set_policy(PolicyFiles{
        "access.ini",
        fmt::format("[access]\n{}\n[role reader]\nclasses = read\n{}\n[client shop]\nrole = reader\n"
                    "certificates = ca/shop\nkeys = {}, {}\n{}",
                    access, role, to_text({hash_of_key(key_)}), to_text({hash_of_key(old_key_), 1'000}), client)});
  }
  Authentication authenticate(const net::HttpRequest& request, Port port = Port::web3) {
    std::optional<Authentication> result;
    gate_.authenticate(request, port, [&](Authentication given) { result = std::move(given); });
    return result.value();
  }
  // Returns the caller's name, or the HTTP status of the rejection.
  std::string who(const net::HttpRequest& request, Port port = Port::web3) {
    const Authentication result = authenticate(request, port);
    return result ? result->client->caller().name : std::to_string(result.error().status);
  }
  net::HttpField owner_bearer() const {
    const std::string saved = read_small_file(net::owner_token_file(directory_.path())).value();
    return {"Authorization", fmt::format("Bearer {}", trimmed(saved))};
  }
  net::HttpField bearer() const { return {"Authorization", "Bearer " + key_}; }

  const std::string key_ = new_api_key(), old_key_ = new_api_key();
  TemporaryFolder directory_{"gate"};
  Registry metrics_;
  Gate gate_{directory_.path(), metrics_, Log()};
};

TEST_F(GateTest, ChecksNothingWithoutAPolicy) { EXPECT_EQ(authenticate(remote_request()).value().client, nullptr); }

TEST_F(GateTest, AcceptsAKeyInEachForm) {
  ASSERT_TRUE(set(""));
  EXPECT_EQ(who(loopback_request({bearer()})), "shop");
  EXPECT_EQ(who(loopback_request({{"authorization", "basic " + to_base64("user:" + key_)}})), "shop");
  EXPECT_EQ(who(loopback_request({{"Authorization", "Basic " + to_base64(key_ + ":")}})), "shop");
  EXPECT_EQ(who(loopback_request({}, "/key/" + key_)), "shop");
  EXPECT_EQ(who(loopback_request({}, "/groups/g/key/" + key_ + "/?x=1")), "shop");
  EXPECT_EQ(who(loopback_request()), "401");
}

TEST_F(GateTest, NeverFallsBackFromAnInvalidCredential) {
  ASSERT_TRUE(set("anonymous = reader\ncertificates = reader", "revoked = yes"));
  for (const std::string& token : {key_, old_key_, new_api_key(), std::string("a.b.c"), std::string("hws_x")})
    EXPECT_EQ(who(loopback_request({{"Authorization", "Bearer " + token}}), Port::native), "401");
  EXPECT_EQ(who(certificate_request("CN=shop")), "401");
}

TEST_F(GateTest, DoesNotTakeAMalformedHeaderForNoCredential) {
  ASSERT_TRUE(set("anonymous = reader"));
  for (const std::string& value : {key_, "Token " + key_, std::string("Bearer"), std::string("Basic !")})
    EXPECT_EQ(who(loopback_request({{"Authorization", value}}), Port::native), "401");
  EXPECT_EQ(who(loopback_request({{"Authorization", "Negotiate x"}}, "/key/" + key_)), "shop");
}

TEST_F(GateTest, RejectsAnExpiredKey) {
  ASSERT_TRUE(set(""));
  EXPECT_TRUE(authenticate(loopback_request({}, "/key/" + old_key_)).error().reason.contains("expired"));
}

TEST_F(GateTest, RecordsWhoseKeyWasRejected) {
  {
    Gate gate(directory_.path(), metrics_, Log());
    const std::string policy =
        "[role r]\n[client shop]\nrole = r\nrevoked = yes\nkeys = " + to_text({hash_of_key(key_)});
    ASSERT_TRUE(gate.set_policy(PolicyFiles{"access.ini", policy}));
    gate.authenticate(loopback_request({bearer()}), Port::web3, [](const Authentication&) {});
  }
  const AuditPage page = search_audit_log(audit_directory(directory_.path()), {.caller = "shop"}).value();
  EXPECT_EQ(page.records.at(0).event.outcome, "denied");
}

TEST_F(GateTest, RecordsEveryChangeThatARestartApplies) {
  const std::string secret(40, 's');
  const auto run_with = [&](const std::string& more, const std::string& wallet_secret) {
    const std::string text =
        "[role r]\nconfined = yes\n[wallet]\nrole = r\ndomains = a.example\nsecret_file = s\n" + more;
    EXPECT_TRUE(
        Gate(directory_.path(), metrics_, Log()).set_policy(PolicyFiles{"a.ini", text, {{"s", wallet_secret}}}));
    return search_audit_log(audit_directory(directory_.path()), {}).value().records.at(0).event.detail;
  };
  EXPECT_TRUE(run_with("", secret).contains("added role r"));
  EXPECT_FALSE(read_small_file(directory_.path() / "checkpoint.policy").value().contains(secret));
  EXPECT_EQ(run_with("", secret), "loaded at startup: no setting changed");
  EXPECT_EQ(run_with("", secret + "2"), "loaded at startup: changed [wallet]");
  std::string many;
  for (int i = 0; i < 100; ++i) many += fmt::format("[client c{}]\nrole = r\n", i);
  EXPECT_TRUE(run_with(many + "[client ghost]\nrole = r", secret + "2").contains("added client ghost"));
}

TEST_F(GateTest, TakesTheAddressFromAProxyInATrustedRange) {
  const auto address = [this](const char* forwarded) {
    return gate_.read_credential(remote_request({{"X-Forwarded-For", forwarded}})).address;
  };
  ASSERT_TRUE(set("trusted_proxies = 192.0.2.2/31, 2001:db8::/32"));
  EXPECT_EQ(address("198.51.100.7"), "192.0.2.1");
  ASSERT_TRUE(set("trusted_proxies = 192.0.2.0/31"));
  EXPECT_EQ(address("198.51.100.7"), "198.51.100.7");
  EXPECT_EQ(address("198.51.100.7:4711"), "198.51.100.7");
  EXPECT_EQ(address("[2001:DB8::7]:4711"), "2001:db8::7");
  EXPECT_TRUE(is_in_range("2001:db8:ffff::1", "2001:db8::/32"));
  EXPECT_FALSE(is_in_range("2001:db9::1", "2001:db8::/32"));
  for (const char* range : {"0.0.0.0/0", "10.0.0.5/8", "10.0.0.0/33", "10.0.0.0/", "10.0/16", "::/0"})
    EXPECT_FALSE(canonical_range(range)) << range;
}

TEST_F(GateTest, AcceptsAKeyInPlainTextOnlyFromATrustedProxy) {
  ASSERT_TRUE(set(""));
  EXPECT_EQ(who(remote_request({bearer()})), "403");
  ASSERT_TRUE(set("trusted_proxies = 192.0.2.1\nanonymous = reader"));
  EXPECT_EQ(who(remote_request({bearer()})), "shop");
  EXPECT_EQ(who(remote_request({{"X-Forwarded-For", "127.0.0.1, 198.51.100.7"}})), "anonymous:198.51.100.7");
}

TEST_F(GateTest, BeingOnTheMachineIsNoCredential) {
  ASSERT_TRUE(set("local = reader"));  // Stored policies have this key.
  for (const Port port : {Port::native, Port::web3}) EXPECT_EQ(who(loopback_request(), port), "401");
}

TEST_F(GateTest, TheOwnersTokenMayCallEveryMethod) {
  ASSERT_TRUE(set(""));
  for (const Port port : {Port::native, Port::web3})
    EXPECT_EQ(who(loopback_request({owner_bearer()}), port), "local:owner");
  EXPECT_TRUE(authenticate(loopback_request({owner_bearer()})).value().client->authorise(kSomeTrace));
  EXPECT_EQ(who(remote_request({owner_bearer()})), "403");
  using std::filesystem::perms;
  EXPECT_EQ(std::filesystem::status(net::owner_token_file(directory_.path())).permissions(),
            perms::owner_read | perms::owner_write);
}

TEST_F(GateTest, TheOwnersTokenIsValidForOneProcess) {
  ASSERT_TRUE(set(""));
  const Gate next(directory_.path(), metrics_, Log());
  EXPECT_EQ(who(loopback_request({owner_bearer()})), "401");
}

TEST_F(GateTest, IdentifiesACertificateByItsCommonNameAndAListedCa) {
  ASSERT_TRUE(set("certificates = reader"));
  EXPECT_EQ(who(certificate_request("O=Bank,CN=shop")), "shop");
  EXPECT_EQ(who(certificate_request("CN=shop", false)), "401");
  EXPECT_EQ(who(certificate_request("O=x\\,CN=shop,OU=CN=shop,CN=other")), "certificate:ca/other");
}

TEST_F(GateTest, ServesEverythingInLogMode) {
  ASSERT_TRUE(set("mode = log", "", "rate = 1\nconfined = yes"));
  EXPECT_TRUE(authenticate(remote_request()).value().client->authorise(kSomeTrace));
  const ClientPtr client = authenticate(loopback_request({bearer()})).value().client;
  EXPECT_FALSE(client->is_confined());
  EXPECT_TRUE(client->admit(kSomeTrace, 1'000));
  EXPECT_TRUE(client->admit(kSomeTrace, 1'000));
  EXPECT_EQ(client->principal().counters.denied.value(), 2U);
  EXPECT_EQ(client->principal().counters.rate_limited.value(), 1U);
}

TEST_F(GateTest, KeepsThePolicyAndReportsAFaultyOne) {
  ASSERT_TRUE(set(""));
  EXPECT_FALSE(set("anonymous = missing"));
  EXPECT_EQ(who(loopback_request({bearer()})), "shop");
  EXPECT_TRUE(gate_.problems().at(0).text.contains("access.ini:2"));
  ASSERT_TRUE(set(""));
  EXPECT_TRUE(gate_.problems().empty());
}

TEST_F(GateTest, KeepsAUsedQuotaThroughAReload) {
  ASSERT_TRUE(set("", "", "daily_quota = 5"));
  ASSERT_TRUE(authenticate(loopback_request({bearer()})).value().client->admit(kSomeRead, 5));
  ASSERT_TRUE(set("anonymous = reader", "", "daily_quota = 5"));
  const ClientPtr client = authenticate(certificate_request("CN=shop")).value().client;
  EXPECT_EQ(client->admit(kSomeRead, 1).error().code, Code::rate_limited);
}

TEST_F(GateTest, ClosesOnlyTheConnectionsWhoseRightsChange) {
  const auto open = [this](const net::HttpRequest& request, std::promise<void>& closed) {
    const auto connection = gate_.open_connection(authenticate(request).value()).value();
    gate_.watch(connection, [&closed](const std::string&) { closed.set_value(); });
    return connection;
  };
  std::promise<void> unchecked_closed, kept_closed, revoked_closed;
  const auto unchecked = open(remote_request(), unchecked_closed);
  ASSERT_TRUE(set("anonymous = reader"));
  unchecked_closed.get_future().wait();

  const auto kept = open(remote_request(), kept_closed);  // It is checked before the next one.
  const auto revoked = open(loopback_request({bearer()}), revoked_closed);
  ASSERT_TRUE(set("anonymous = reader", "revoked = yes\n[audit]\nreads = yes"));
  revoked_closed.get_future().wait();
  EXPECT_EQ(kept_closed.get_future().wait_for(std::chrono::seconds(0)), std::future_status::timeout);
}

}  // namespace
}  // namespace hanse::auth
