// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/client/server_url.hpp"

#include <gtest/gtest.h>

#include "net/client/credential_settings.hpp"

namespace hanse::net {
namespace {

TEST(ServerUrl, RedactionHidesEveryPlaceOfASecret) {
  const std::pair<const char*, const char*> cases[] = {
      {"http://127.0.0.1:8545", "http://127.0.0.1:8545"},
      {"node:1/", "node:1/"},
      {"https://node/groups/g1", "https://node/groups/g1"},
      {"https://node/key/secret", "https://node/key/***"},
      {"wss://node/groups/g1/key/secret/", "wss://node/groups/g1/key/***"},
      {"https://node/v3/secret", "https://node/***"},
      {"https://node/?token=secret", "https://node/"},
      {"https://app:secret@node:1", "https://node:1"},
      {"https://secret@node:1", "https://node:1"},
      {"https://app:sec/r@et@node:1", "https://node:1"},
      {"https://node/key/sec@ret", "https://***"},
      {"htps:/node/key/secret", "htps:/***"},
  };
  for (const auto& [url, shown] : cases) EXPECT_EQ(fmt::format("{}", ServerUrl(url)), shown);
}

TEST(ServerUrl, SplitsOffTheUserAndTheKey) {
  const auto basic = split_url("https://app:p%40ss@node").value();
  EXPECT_EQ(basic.user_info, "app:p@ss");
  EXPECT_EQ(basic.url.host, "node");
  EXPECT_EQ(basic.url.port, 443);
  const auto path = split_url("ws://node:1/groups/g/key/hk_1").value();
  EXPECT_EQ(path.key, "hk_1");
  EXPECT_EQ(path.url.target, "/groups/g/key/hk_1");
  EXPECT_FALSE(split_url("http://node/groups/key").value().has_secret());
  EXPECT_FALSE(split_url("https://app:secret@node:port/key/secret").error().text.contains("secret"));
}

TEST(ServerUrl, ASecretLeavesThisMachineOnlyOverTls) {
  const ClientCredentials token{.token = "hk_1"};
  for (const char* url : {"http://127.0.0.1:1", "ws://127.9.9.9", "http://[::1]:1", "http://LocalHost", "https://node"})
    EXPECT_TRUE(check_server_url({url, token})) << url;
  for (const char* url : {"http://node:1", "ws://192.0.2.1", "http://127.0.0.1.example", "http://localhost.example"})
    EXPECT_FALSE(check_server_url({url, token})) << url;
  EXPECT_FALSE(check_server_url("http://node/key/hk_1"));
  EXPECT_FALSE(check_server_url("http://app:hk_1@node"));
  EXPECT_FALSE(check_server_url("http://127.0.0.1:hk_1@node"));
  EXPECT_TRUE(check_server_url("http://node/groups/g"));
}

TEST(ServerUrl, ContradictionsNameTheSettingsOfTheirSource) {
  const auto error = [](const char* url, ClientCredentials given) {
    const auto checked = check_server_url({url, std::move(given)});
    return checked ? "" : checked.error().text;
  };
  EXPECT_EQ(error("http://n", {.ca_file = "c"}), "--rpc-ca requires an https:// or wss:// URL");
  EXPECT_EQ(error("https://n", {.key_file = "k", .source = CredentialSource::environment}),
            "HANSE_RPC_CERTIFICATE and HANSE_RPC_KEY must be used together");
  EXPECT_EQ(error("https://n", {.ca_file = "c", .sdk_directory = "d"}), "--rpc-ca cannot be combined with --rpc-sdk");
  EXPECT_NE(error("https://n", {.sdk_directory = "d", .tls_protocol = "ssl"}), "");
  EXPECT_NE(error("https://n", {.token_file = "f", .token = "t"}), "");
  EXPECT_NE(error("https://n/key/k", {.token_file = "f"}), "");
}

TEST(CredentialSettings, DefaultsFillOnlyWhatIsOpen) {
  const ClientCredentials defaults{.ca_file = "default.crt", .token = "default"};
  EXPECT_EQ(with_defaults("https://n", defaults).credentials, defaults);
  EXPECT_EQ(with_defaults("http://n", defaults).credentials, ClientCredentials{.token = "default"});
  EXPECT_EQ(with_defaults("https://n/key/k", defaults).credentials, ClientCredentials{.ca_file = "default.crt"});
  const ClientCredentials own{.sdk_directory = "sdk", .token_file = "own"};
  EXPECT_EQ(with_defaults({"https://n", own}, defaults).credentials, own);
  const ClientCredentials ca{.ca_file = "own.crt"};
  EXPECT_EQ(with_defaults({"https://n", ca}, {.sdk_directory = "sdk"}).credentials, ca);
}

}  // namespace
}  // namespace hanse::net
