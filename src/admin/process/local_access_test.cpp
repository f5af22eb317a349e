// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/local_access.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "access/auth/policy/api_key.hpp"
#include "admin/process/node_client.hpp"
#include "base/temporary_folder.hpp"
#include "net/client/owner_token.hpp"

namespace hanse::admin {
namespace {

class LocalAccess : public testing::Test {
 protected:
  LocalAccess() {
    config.native_port = 20200;
    config.cert_file = folder.path() / "node.crt";
    config.access_policy_file = folder.path() / "access.ini";
    std::ofstream(config.access_policy_file)
        << "[role operator]\nclasses = status\n[client ops]\nrole = operator\nkeys = "
        << auth::to_text(auth::KeyEntry{auth::hash_of_key(key)}) << '\n';
  }
  net::ServerUrl url_with(const net::ClientCredentials& offered) const {
    return local_native_url(folder.path(), config, config, offered);
  }

  const TemporaryFolder folder{"local-access"};
  const std::string key = auth::new_api_key();
  rpc::RpcConfig config;
};

TEST_F(LocalAccess, SendsAKeyOnlyToANodeThatListsIt) {
  EXPECT_EQ(url_with({.token = key}).credentials.token, key);
  EXPECT_FALSE(url_with({.token = auth::new_api_key()}).credentials.has_token());
  config.access_policy_file.clear();
  EXPECT_FALSE(url_with({.token = key}).credentials.has_token());
}

TEST_F(LocalAccess, SendsTheOwnersTokenUnlessTheUserOffersAKey) {
  const std::string file = net::owner_token_file(folder.path());
  std::ofstream(file) << auth::new_api_key();
  EXPECT_EQ(url_with({}).credentials.token_file, file);
  EXPECT_EQ(url_with({.token = auth::new_api_key()}).credentials.token_file, file);
  EXPECT_EQ(url_with({.token = key}).credentials.token_file, "");
  config.listen_host = "192.0.2.1";
  config.plain = net::Plain::all;
  EXPECT_FALSE(url_with({}).credentials.has_token());
}

TEST_F(LocalAccess, SendsNoTokenThatAnEarlierProcessLeftBehind) {
  const std::string file = net::owner_token_file(folder.path());
  std::ofstream(folder.path() / "node.pid") << 1;
  std::ofstream(file) << auth::new_api_key();
  EXPECT_TRUE(url_with({}).credentials.has_token());
  std::filesystem::last_write_time(file, std::filesystem::last_write_time(file) - std::chrono::hours(1));
  EXPECT_FALSE(url_with({}).credentials.has_token());
}

TEST_F(LocalAccess, SendsAKeyToAnotherAddressOnlyOverTls) {
  config.listen_host = "192.0.2.1";
  config.plain = net::Plain::all;
  EXPECT_FALSE(url_with({.token = key}).credentials.has_token());
  const net::ServerUrl secure = url_with({.sdk_directory = "sdk", .token = key});
  EXPECT_EQ(secure.text, "https://192.0.2.1:20200");
  EXPECT_EQ(secure.credentials.token, key);
}

TEST_F(LocalAccess, UsesTheClientCertificateOnlyWhereItIsNeeded) {
  EXPECT_EQ(url_with({.sdk_directory = "sdk"}).text, "https://127.0.0.1:20200");
  config.access_policy_file.clear();
  EXPECT_EQ(url_with({.sdk_directory = "sdk"}).text, "http://127.0.0.1:20200");
  config.plain = net::Plain::none;
  EXPECT_EQ(url_with({.sdk_directory = "sdk"}).text, "https://127.0.0.1:20200");
}

TEST_F(LocalAccess, ShowsHttpsWhereThisMachineNeedsIt) {
  config.web3_port = 8545;
  config.web3_cert_file = "web3.crt";
  EXPECT_EQ(client_urls(config), "Web3 http://127.0.0.1:8545  FISCO BCOS http://127.0.0.1:20200");
  config.web3_plain = net::Plain::none;
  EXPECT_EQ(client_urls(config), "Web3 https://127.0.0.1:8545  FISCO BCOS http://127.0.0.1:20200");
  config.web3_plain.reset();
  config.listen_host = "192.0.2.1";
  EXPECT_EQ(client_urls(config), "Web3 https://192.0.2.1:8545  FISCO BCOS https://192.0.2.1:20200");
}

}  // namespace
}  // namespace hanse::admin
