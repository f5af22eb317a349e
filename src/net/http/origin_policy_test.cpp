// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/origin_policy.hpp"

#include <gtest/gtest.h>

namespace hanse::net {
namespace {

OriginPolicy example_policy() {
  return {.origins = std::vector<std::string>{"https://app.example", "https://*.bank.example"},
          .hosts = std::vector<std::string>{"node.example"}};
}

bool is_accepted(const std::string& host, const std::string& origin, const std::string& method = "POST") {
  return check_request(example_policy(), {.method = method, .fields = {{"Host", host}, {"Origin", origin}}})
      .has_value();
}

TEST(OriginPolicy, AcceptsAddressesAndListedHostNames) {
  for (const char* host : {"127.0.0.1:8545", "10.0.0.1", "[::1]:8545", "::1:20200", "localhost:1", "NODE.example:8545"})
    EXPECT_TRUE(is_accepted(host, "")) << host;
  for (const char* host : {"page.example", "127.0.0.1.page.example:8545", "localhost.page.example", "a.node.example"})
    EXPECT_FALSE(is_accepted(host, std::string("http://") + host)) << host;
  EXPECT_TRUE(check_request(example_policy(), {.fields = {{"Host", "other.example"}}, .has_tls = true}));
}

TEST(OriginPolicy, AListThatIsNotSetAllowsNothing) {
  EXPECT_TRUE(check_request({}, {.method = "POST", .fields = {{"Host", "localhost:8545"}}}));
  EXPECT_FALSE(check_request({}, {.method = "POST", .fields = {{"Host", "node.example"}}}));
  EXPECT_FALSE(check_request({}, {.method = "POST", .fields = {{"Origin", "https://app.example"}}}));
  EXPECT_TRUE(cors_fields({}, "https://app.example").empty());
}

TEST(OriginPolicy, AcceptsListedOriginsAndItsOwn) {
  for (const char* origin : {"https://app.example", "https://pay.bank.example", "http://localhost:8545"})
    EXPECT_TRUE(is_accepted("localhost:8545", origin)) << origin;
  for (const char* origin : {"null", "http://app.example", "https://app.example:8443",
                             "https://app.example.page.example", "https://mybank.example", "http://localhost:3000"})
    EXPECT_FALSE(is_accepted("localhost:8545", origin)) << origin;
}

TEST(OriginPolicy, LeavesPostsOfAnExtensionToTheBrowsersPermissions) {
  EXPECT_TRUE(is_accepted("localhost", "chrome-extension://wallet"));
  EXPECT_TRUE(cors_fields(example_policy(), "chrome-extension://wallet").empty());
  EXPECT_FALSE(is_accepted("localhost", "chrome-extension://wallet", "GET"));
}

TEST(OriginPolicy, RejectsPatternsThatCouldNeverMatch) {
  for (const char* text : {"*", "http://localhost:*", "http://[::1]:3000"})
    EXPECT_TRUE(is_origin_pattern(text)) << text;
  for (const char* text : {"app.example", "https://app.example/", "https://*.*", "\"*\""})
    EXPECT_FALSE(is_origin_pattern(text)) << text;
  for (const char* text : {"node.example:8545", "http://node.example"}) EXPECT_FALSE(is_host_pattern(text)) << text;
}

}  // namespace
}  // namespace hanse::net
