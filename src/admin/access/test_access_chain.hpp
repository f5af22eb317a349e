// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A stopped chain in a temporary directory, for tests of access policies and Web3 certificates.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>

#include "admin/access/policy_commands.hpp"
#include "admin/chain/new_chain.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "base/temporary_folder.hpp"
#include "node/config/config_edit.hpp"
#include "os/files.hpp"

namespace hanse::admin {

constexpr TimeMs kTestNowMs = 1'800'000'000'000, kTestDayMs = 86'400'000;

// Returns the error's text, or an empty string on success.
template <class T>
std::string error_text_of(const Result<T>& result) {
  return result ? "" : result.error().text;
}

class TestAccessChain {
 public:
  explicit TestAccessChain(SitePlan site = {}, Suite certificates = Suite::standard) {
    // A chain with test accounts has no access policy yet.
    ChainPlan plan{.groups = {{"group0"}}, .node_count = 2, .web3_chain_id = 7, .fund_test_accounts = true};
    plan.site = std::move(site);
    plan.certificates = certificates;
    EXPECT_EQ(error_text_of(write_chain(plan, at())), "");
  }

  std::string at(const std::string& name = "") const {
    return name.empty() ? folder_.path() / "chain" : folder_.path() / "chain" / name;
  }
  bool has(const std::string& name) const { return std::filesystem::exists(at(name)); }
  std::string read(const std::string& name) const { return read_small_file(at(name)).value(); }
  void write(const std::string& name, const std::string& text, unsigned mode = kSecretMode) const {
    write_small_file(at(name), text, mode, false).value();
  }
  void edit(const std::string& name, const std::vector<node::ConfigEdit>& edits) const {
    write(name, node::edit_config(read(name), name, edits).value());
  }
  unsigned mode_of(const std::string& name) const {
    return static_cast<unsigned>(std::filesystem::status(at(name)).permissions());
  }
  node::NodeConfig config(const std::string& name) const { return node::load_node_config(at(name)).value(); }
  auth::Policy policy(const std::string& name = "node0") const {
    return load_policy(config(name).rpc.access_policy_file).value().policy;
  }

  void init(const std::string& name = "") const { init_policy(at(name), false).value(); }
  ClientRequest request(const std::string& client) const { return {.folder = at(), .name = client, .role = "app"}; }
  ClientReport add(const std::string& client) const { return add_policy_client(request(client), kTestNowMs).value(); }
  void enable_tls(const std::string& name = "") const {
    issue_web3_certificates({.folder = at(name), .hosts = {"rpc.example.com"}}).value();
  }

 private:
  TemporaryFolder folder_{"access"};
};

}  // namespace hanse::admin
