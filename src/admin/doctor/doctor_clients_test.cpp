// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/test_access_chain.hpp"
#include "admin/doctor/doctor.hpp"
#include "admin/site/site_plans.hpp"

namespace hanse::admin {
namespace {

using testing::IsSubstring;

// Returns a line for each finding, which starts with its severity.
std::string client_findings(const TestAccessChain& chain, const char* name = "node0", TimeMs now_ms = kTestNowMs) {
  Findings findings;
  look_at_clients(chain.at(name), now_ms, findings);
  std::string text;
  for (const Finding& one : findings)
    text += fmt::format("{}: {}\n", one.stops ? "error" : one.is_advisory ? "advice" : "warning", one.text);
  return text;
}

// The disk, the limits and the ports depend on the machine.
TEST(DoctorClients, AFreshInstallationHasNoFindings) {
  for (const SitePlan& site : {SitePlan(), SitePlan{.form = Form::pro, .etcd = {"127.0.0.1:1"}}}) {
    const TestAccessChain chain(site, site.etcd.empty() ? Suite::sm : Suite::standard);
    const auto examined = examine_folder(chain.at()).value();
    ASSERT_EQ(examined.size(), 2u);
    for (const Examined& node : examined)
      for (const Finding& one : node.findings)
        EXPECT_TRUE(one.subject == "disk" || one.subject == "limits" || one.subject == "port") << one.text;
  }
}

TEST(DoctorClients, AnExposedPortIsAdviceUnlessTheNodeWouldNotStart) {
  const TestAccessChain chain;
  EXPECT_EQ(client_findings(chain), "");
  chain.edit("node0/config.ini", {{"rpc", "listen_host", "0.0.0.0"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "error: [rpc] listen_host is 0.0.0.0, and there is no access",
                      client_findings(chain));
  chain.edit("node0/config.ini", {{"rpc", "remote_clients", std::nullopt}});
  EXPECT_PRED_FORMAT2(IsSubstring, "error: [rpc] listen_host", client_findings(chain));
  chain.edit("node0/config.ini", {{"rpc", "remote_clients", "open"}});
  chain.init();
  EXPECT_EQ(client_findings(chain), "advice: [rpc] listen_host is 0.0.0.0, and the Web3 port has no TLS\n");
  chain.enable_tls();
  EXPECT_EQ(client_findings(chain), "");
}

TEST(DoctorClients, AnRpcServiceCountsItsNodesSettings) {
  const TestAccessChain chain({.form = Form::pro});
  chain.edit("node0/config.ini", {{"rpc", "listen_host", "0.0.0.0"}});  // It serves only metrics.
  EXPECT_EQ(client_findings(chain), "");
  chain.edit("node0/rpc1/config.ini", {{"rpc", "listen_host", "0.0.0.0"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "error: rpc1: [rpc] listen_host", client_findings(chain));
  chain.init();
  chain.enable_tls();
  EXPECT_EQ(client_findings(chain), "");
}

TEST(DoctorClients, NamesProblemsOfThePolicyFile) {
  const TestAccessChain chain;
  init_policy(chain.at(), true).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "advice: the access policy has `mode = log`", client_findings(chain));
  chain.write("node0/conf/access.ini", "[role a]\n", kPublicMode);
  EXPECT_PRED_FORMAT2(IsSubstring, "access.ini is accessible to all users", client_findings(chain));
  chain.write("node0/conf/access.ini", "[role a]\nclases = read\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "error: " + chain.at("node0/conf/access.ini:2"), client_findings(chain));
}

TEST(DoctorClients, WarnsOnlyOfAClientsLastKey) {
  const TestAccessChain chain;
  chain.init();
  chain.add("payments");
  ClientRequest request = chain.request("payments");
  request.overlap = "24h";
  rotate_client_key(request, kTestNowMs).value();
  EXPECT_EQ(client_findings(chain, "node0", kTestNowMs + 76 * kTestDayMs), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "warning: API keys expire within 14 days: payments",
                      client_findings(chain, "node0", kTestNowMs + 77 * kTestDayMs));
  EXPECT_PRED_FORMAT2(IsSubstring, "advice: API keys have expired: payments",
                      client_findings(chain, "node0", kTestNowMs + 90 * kTestDayMs));
}

TEST(DoctorClients, ComparesAStandbyWithItsNode) {
  const TestAccessChain chain({.form = Form::pro, .etcd = {"127.0.0.1:1"}});
  chain.init();
  chain.edit("node0/conf/access.ini", {{"access", "certificates", "app"}});
  EXPECT_EQ(client_findings(chain), "warning: standby0: its access policy differs from the node's\n");
  reload_policy(chain.at()).value();
  EXPECT_EQ(client_findings(chain), "");
}

TEST(DoctorClients, ComparesTheNodesBehindTheSameServices) {
  const TestAccessChain chain;
  chain.init();
  apply_site_change(plan_split(chain.at("node0"), {.form = Form::pro})).value();
  apply_site_change(plan_add_node(chain.at("node0"), chain.at("node1"), 0)).value();
  EXPECT_EQ(client_findings(chain, "node1"), "");
  chain.edit("node1/config.ini", {{"rpc", "access_policy", std::nullopt}});
  EXPECT_PRED_FORMAT2(IsSubstring, "which shares the RPC services", client_findings(chain, "node1"));
}

TEST(DoctorClients, NoticesAPolicyThatIsNoLongerUsed) {
  const TestAccessChain chain;
  chain.init();
  chain.edit("node1/config.ini", {{"rpc", "access_policy", ""}});
  EXPECT_PRED_FORMAT2(IsSubstring, "access.ini is not used", client_findings(chain, "node1"));
}

TEST(DoctorClients, CoversTheWeb3Certificate) {
  const TestAccessChain chain;
  issue_web3_certificates({.folder = chain.at(), .hosts = {"rpc.example.com"}, .authority = {.days = 5}}).value();
  Findings findings;
  look_at_certificates({chain.config("node0"), std::nullopt, {}}, std::chrono::system_clock::now(), findings);
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_PRED_FORMAT2(IsSubstring, "web3.crt expires in", findings.front().text);
  chain.write("node0/conf/web3.key", chain.read("node1/conf/web3.key"));
  EXPECT_PRED_FORMAT2(IsSubstring, "error: ", client_findings(chain));
}

}  // namespace
}  // namespace hanse::admin
