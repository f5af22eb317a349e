// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How the access policy and the Web3 certificate follow a node through new nodes, sites and standbys.
#include "admin/site/inherited_access.hpp"

#include "admin/access/test_access_chain.hpp"
#include "admin/chain/new_node.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/process_control.hpp"
#include "admin/site/site_standby.hpp"

namespace hanse::admin {
namespace {

using testing::IsSubstring;

const SitePlan kSiteWithStandby{.form = Form::pro, .etcd = {"127.0.0.1:1"}};

void add_wallet_section(const TestAccessChain& chain) {
  chain.write("node0/conf/wallet.secret", std::string(40, 's'));
  chain.edit("node0/conf/access.ini", {{"role customer", "confined", "yes"},
                                       {"wallet", "domains", "app.example.com"},
                                       {"wallet", "role", "customer"},
                                       {"wallet", "secret_file", "wallet.secret"}});
}

// Makes node0 look like a node of an earlier release whose operator has opened its ports.
void expose_first_node(const TestAccessChain& chain, std::optional<std::string> remote_clients = {}) {
  chain.edit("node0/config.ini",
             {{"rpc", "listen_host", "192.0.2.7"}, {"rpc", "remote_clients", std::move(remote_clients)}});
}

TEST(NewNodeAccess, ALoopbackNodeOnlyGetsTheGuard) {
  const TestAccessChain chain;
  write_new_node(chain.at()).value();
  for (const char* name : {"node0", "node2"}) {
    EXPECT_EQ(chain.config(name).rpc.secures_remote_clients, true);
    EXPECT_EQ(chain.config(name).rpc.access_policy_file, "");
    EXPECT_EQ(chain.config(name).rpc.web3_cert_file, "");
  }
}

TEST(NewNodeAccess, AnExposedNodeGetsAPolicyAndTls) {
  const TestAccessChain chain;
  expose_first_node(chain);
  write_new_node(chain.at()).value();
  const rpc::RpcConfig added = chain.config("node2").rpc;
  EXPECT_EQ(chain.policy("node2").anonymous_role, nullptr);
  EXPECT_EQ(std::ranges::count(load_web3_hosts(added.web3_cert_file).value(), "192.0.2.7"), 1);
  EXPECT_NE(rpc::read_web3_tls(added).value(), nullptr);
}

TEST(NewNodeAccess, TheOperatorCanOptOut) {
  const TestAccessChain chain;
  expose_first_node(chain);
  write_new_node(chain.at(), {}, node::Joining::replay, "", false).value();
  expose_first_node(chain, "open");
  write_new_node(chain.at()).value();
  for (const char* name : {"node2", "node3"}) {
    EXPECT_EQ(chain.config(name).rpc.secures_remote_clients, false);
    EXPECT_EQ(chain.config(name).rpc.access_policy_file, "");
  }
}

TEST(NewNodeAccess, CopiesThePolicyButNotTheWeb3Key) {
  const TestAccessChain chain;
  chain.init();
  chain.enable_tls();
  add_wallet_section(chain);
  write_new_node(chain.at(), {.form = Form::pro}).value();
  const rpc::RpcConfig added = chain.config("node2").rpc;
  EXPECT_EQ(added.access_policy_file, chain.at("node2/conf/access.ini"));
  EXPECT_EQ(chain.policy("node2").wallet->settings.secret, std::string(40, 's'));
  EXPECT_EQ(added.web3_key_file, chain.at("node2/conf/web3.key"));
  EXPECT_NE(chain.read("node2/conf/web3.key"), chain.read("node0/conf/web3.key"));
  EXPECT_EQ(load_web3_hosts(added.web3_cert_file).value().front(), "rpc.example.com");
}

TEST(SiteAccess, ServicesGetNoCopyAndAMergeKeepsThePolicy) {
  const TestAccessChain chain;
  chain.init();
  chain.enable_tls();
  apply_site_change(plan_split(chain.at("node0"), {.form = Form::pro})).value();
  apply_site_change(plan_add_service(chain.at("node0"), Role::rpc, 0)).value();
  for (const char* name : {"node0/rpc0", "node0/rpc2"}) {
    const rpc::RpcConfig service = node::load_service_config(chain.at(name)).value().rpc;
    EXPECT_EQ(service.access_policy_file + service.web3_cert_file + service.web3_key_file, "");
    EXPECT_EQ(service.secures_remote_clients, true);
  }
  EXPECT_PRED_FORMAT2(IsSubstring, "its node's directory", error_text_of(init_policy(chain.at("node0/rpc0"), false)));
  apply_site_change(plan_merge(chain.at("node0"))).value();
  EXPECT_EQ(chain.config("node0").rpc.access_policy_file, chain.at("node0/conf/access.ini"));
  EXPECT_EQ(chain.config("node0").rpc.web3_cert_file, chain.at("node0/conf/web3.crt"));
}

TEST(SiteAccess, AServicesOwnPolicyIsNamedAndBlocksAMerge) {
  const TestAccessChain chain({.form = Form::pro});
  chain.init();
  chain.edit("node0/rpc1/config.ini", {{"rpc", "access_policy", "own.ini"}});
  chain.init("node0/rpc1");
  EXPECT_PRED_FORMAT2(IsSubstring, "rpc1 has a policy of its own", chain.add("payments").policy.steps.text());
  EXPECT_PRED_FORMAT2(IsSubstring, "its own [rpc] access_policy", error_text_of(plan_merge(chain.at("node0"))));
}

TEST(SiteAccess, AllNodesOfASiteAgree) {
  const TestAccessChain chain;
  apply_site_change(plan_split(chain.at("node0"), {.form = Form::pro})).value();
  write_new_node(chain.at(), {.form = Form::air}).value();
  const auto join = [&](const char* name) {
    return apply_site_change(plan_add_node(chain.at("node0"), chain.at(name), 0));
  };
  init_policy(chain.at("node2"), true).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "would not enforce", error_text_of(join("node2")));
  chain.init("node0");
  EXPECT_PRED_FORMAT2(IsSubstring, "must have the same access policy", error_text_of(join("node2")));
  chain.enable_tls("node0");
  EXPECT_PRED_FORMAT2(IsSubstring, "hanse certificate web3", error_text_of(join("node1")));
  chain.enable_tls("node1");
  join("node1").value();
  add_policy_client({chain.at("node0"), "payments", "app"}, kTestNowMs).value();
  EXPECT_TRUE(chain.policy("node1").clients.contains("payments"));
  EXPECT_FALSE(chain.policy("node2").clients.contains("payments"));
}

TEST(SiteAccess, TheStandbyGetsEveryFileButNoInvalidPolicy) {
  const TestAccessChain chain(kSiteWithStandby);
  chain.init();
  chain.enable_tls();
  add_wallet_section(chain);
  chain.add("payments");
  const rpc::RpcConfig standby = chain.config("node0/standby0").rpc;
  EXPECT_EQ(standby.access_policy_file, chain.at("node0/standby0/conf/access.ini"));
  EXPECT_EQ(standby.web3_key_file, chain.at("node0/standby0/conf/web3.key"));
  EXPECT_EQ(chain.mode_of("node0/standby0/conf/access.ini"), kSecretMode);
  EXPECT_NE(rpc::read_web3_tls(standby).value(), nullptr);
  chain.write("node0/conf/access.ini", "[acess]\n");
  CertificateReport report;
  sync_standby(chain.at("node0"), report);
  EXPECT_PRED_FORMAT2(IsSubstring, "cannot get the node's access policy", report.text());
  EXPECT_FALSE(plan_sync(chain.at("node0")));
  EXPECT_TRUE(chain.policy("node0/standby0").clients.contains("payments"));
}

TEST(SiteAccess, ARemoteStandbyIsNamed) {
  const TestAccessChain chain(kSiteWithStandby);
  chain.init();
  std::filesystem::remove_all(chain.at("node0/standby0"));
  EXPECT_PRED_FORMAT2(IsSubstring, "node0 is on another machine", chain.add("payments").policy.steps.text());
}

TEST(SiteAccess, ABinaryBeforeTheLastReleaseIsRejected) {
  const TestAccessChain chain;
  chain.write("last-hanse", "#!/bin/sh\necho hanse 0.4.0+20270105093839.2f008da472c5\n", 0700);
  chain.write("old-hanse", "#!/bin/sh\necho hanse 0.3.0+20270104115337.47960012\n", 0700);
  EXPECT_TRUE(check_program(chain.at("last-hanse")));
  EXPECT_PRED_FORMAT2(IsSubstring, "runs a release before 0.4.0", error_text_of(check_program(chain.at("old-hanse"))));
}

}  // namespace
}  // namespace hanse::admin
