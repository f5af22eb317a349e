// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_plans.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "access/site/site_link.hpp"
#include "admin/chain/new_chain.hpp"
#include "admin/chain/new_node.hpp"
#include "admin/layout/site_log.hpp"
#include "admin/process/site_health.hpp"
#include "base/temporary_folder.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "keys/certificate_files.hpp"
#include "node/config/config_edit.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

struct TwoSites : TemporaryFolder {
  explicit TwoSites(Form form, const GroupPlan& group = {"group0"}, std::uint16_t site_port = 0)
      : TemporaryFolder("sites") {
    ChainPlan plan{.groups = {group}, .node_count = 2};
    plan.site = {.form = form, .first_port = site_port};
    const auto written = write_chain(plan, at(""));
    EXPECT_TRUE(written) << written.error().text;
  }
  std::string at(const std::string& name) const { return (path() / "chain" / name).string(); }
  std::string read(const std::string& name) const { return read_small_file(at(name)).value(); }
  void write(const std::string& name, const std::string& text) const {
    fs::create_directories(fs::path(at(name)).parent_path());
    EXPECT_TRUE(write_small_file(at(name), text, kPublicMode, false));
  }
  node::NodeConfig config(const std::string& name) const { return node::load_node_config(at(name)).value(); }
  site::ServiceConfig service(const std::string& name) const { return node::load_service_config(at(name)).value(); }
  std::string status() const {
    const auto processes = site_status(at("")).value();
    std::string text;
    for (const ProcessHealth& health : processes)
      for (const NodeProblem& problem : health.problems) text += problem.text + '\n' + problem.fix + '\n';
    return text;
  }
};

// Empty: the change was made.
std::string refusal_of(Result<SiteChange> change) {
  const auto made = apply_site_change(std::move(change));
  return made ? "" : made.error().text;
}

TEST(Sites, FirstServicesHaveTheAirPortsAndNoPortIsGivenTwice) {
  const TwoSites chain(Form::pro, {"group0"}, 30'299);
  EXPECT_EQ(chain.service("node1/rpc0").rpc.web3_port, 8'546);
  EXPECT_EQ(chain.service("node1/gateway0").p2p_ports.at(0), 30'301);
  EXPECT_FALSE(chain.config("node1").rpc.native_port);
  EXPECT_EQ(chain.config("node0").site.rpc_port, 30'299);
  EXPECT_EQ(chain.config("node0").site.gateway_port, 30'302);
  const std::string second = fmt::format("127.0.0.1:{}", chain.service("node1/gateway1").p2p_ports.at(0));
  EXPECT_EQ(chain.config("node0").gateway.peers, (std::vector<std::string>{"127.0.0.1:30301", second}));
  const Processes all = processes_in(chain.at("")).value();
  EXPECT_EQ(all.size(), 10u);
  for (const ProcessHealth& one : health_of(all)) {
    EXPECT_EQ(one.problems.size(), 1u) << "it does not run, and that is all";
    EXPECT_TRUE(site::link_config(one.config.link.value_or(site::LinkSettings()), one.process.role, Role::node));
  }
  EXPECT_FALSE(chain.read("node0/rpc1/config.ini").contains(chain.path().string()));
}

TEST(Sites, SplitAndMergeKeepConfigIniHoweverItWasSaved) {
  const TwoSites chain(Form::air);
  const std::string text = "# Größe\n" + chain.read("node0/config.ini") + "; web3_port = 1\n";
  for (const Saved& saved : saved_by_all(text)) {
    chain.write("node0/config.ini", saved.bytes);
    ASSERT_EQ(refusal_of(plan_split(chain.at("node0"), {.rpc_count = 1, .gateway_count = 1})), "") << saved.way;
    EXPECT_FALSE(chain.config("node0").rpc.web3_port) << saved.way;
    ASSERT_EQ(refusal_of(plan_merge(chain.at("node0"))), "") << saved.way;
    EXPECT_EQ(read_text_file(chain.at("node0/config.ini")).value(), text) << saved.way;
    EXPECT_TRUE(services_in(chain.at("node0")).empty());
  }
}

TEST(Sites, EditsKeepLineEndsAndSeeThroughInvisibleBlanks) {
  EXPECT_EQ(node::edit_config("\xef\xbb\xbf[x]\u00A0\r\n\u00A0k = 1\r\n# why\r\nm = 2\r\n", "",
                              {{"x", "k", std::nullopt}, {"x", "m", "3"}, {"x", "n", "4"}})
                .value(),
            "\xef\xbb\xbf[x]\u00A0\r\n# why\r\nm = 3\r\nn = 4\r\n");
}

TEST(Sites, ARefusalChangesNothing) {
  const TwoSites chain(Form::air);
  const std::string folder = chain.at("node0"), before = chain.read("node0/config.ini");
  EXPECT_TRUE(refusal_of(plan_split(chain.at(""), {})).contains("chain directory"));
  EXPECT_TRUE(refusal_of(plan_split(folder, {.first_port = 65'533})).contains("--site-port"));
  EXPECT_TRUE(refusal_of(plan_merge(folder)).contains("Air node"));
  EXPECT_TRUE(refusal_of(plan_add_service(folder, Role::rpc, 0)).contains("site split"));
  chain.write("node0/rpc1/notes", "mine");
  EXPECT_TRUE(refusal_of(plan_split(folder, {})).contains("rpc1 already exists"));
  EXPECT_EQ(chain.read("node0/rpc1/notes"), "mine");
  EXPECT_EQ(chain.read("node0/config.ini"), before);
  EXPECT_FALSE(fs::exists(folder + "/site"));
}

TEST(Sites, RemovingRevokesEveryCertificateAlsoOfAServiceThatLiesElsewhere) {
  const TwoSites chain(Form::pro);
  const std::string folder = chain.at("node0");
  ASSERT_EQ(refusal_of(plan_renew(folder, 100)), "");
  fs::rename(folder + "/rpc1", chain.path() / "away");
  ASSERT_EQ(refusal_of(plan_add_service(folder, Role::rpc, 0)), "");
  EXPECT_EQ(chain.service("node0/rpc2").nodes, chain.service("node0/rpc0").nodes);
  EXPECT_FALSE(chain.status().contains("conflicts with"));
  ASSERT_EQ(refusal_of(plan_remove(folder, "rpc1")), "");
  ASSERT_EQ(refusal_of(plan_remove(folder, "rpc2")), "");
  EXPECT_EQ(x509::load_revocation_lists(folder + "/site/crl.pem").value().at(0).serials.size(), 3u);
  EXPECT_TRUE(refusal_of(plan_remove(folder, "rpc0")).contains("last rpc"));
  EXPECT_TRUE(refusal_of(plan_remove(folder, "node0")).contains("site merge"));
  EXPECT_TRUE(refusal_of(plan_remove(folder, "../node1")).contains("no process"));
  EXPECT_TRUE(refusal_of(plan_split(folder, {})).contains("already"));
}

TEST(Sites, ANodeOfAnotherGroupComesAndGoes) {
  const TwoSites chain(Form::pro), other(Form::air, {"group1", Suite::sm}), namesake(Form::air);
  const std::string folder = chain.at("node0"), before = chain.read("node0/rpc1/config.ini");
  EXPECT_TRUE(refusal_of(plan_add_node(folder, namesake.at("node0"), 0)).contains("two different groups named group0"));
  ASSERT_EQ(refusal_of(plan_add_node(folder, other.at("node0"), 0)), "");
  EXPECT_EQ(chain.service("node0/rpc1").groups.at(1), std::pair(std::string("group1"), Suite::sm));
  EXPECT_EQ(p2p_listeners(other.config("node0")).size(), 2u);
  EXPECT_EQ(nodes_of_site(folder).at(1).name, "node1");
  EXPECT_TRUE(refusal_of(plan_merge(folder)).contains("site remove"));
  ASSERT_EQ(refusal_of(plan_merge(other.at("node0"))), "");
  EXPECT_EQ(chain.read("node0/rpc1/config.ini"), before);
  EXPECT_EQ(other.config("node0").rpc.native_port, 20'200);
}

TEST(Sites, ANewNodeHasTheFormOfTheFirstUnlessOneIsChosen) {
  const TwoSites chain(Form::pro);
  ASSERT_TRUE(write_new_node(chain.at("")));
  EXPECT_EQ(chain.service("node2/rpc0").rpc.web3_port, 8'547);
  EXPECT_EQ(chain.service("node2/gateway0").p2p_ports.at(0), 30'302);
  EXPECT_EQ(chain.config("node2").gateway.peers.size(), 4u);
  EXPECT_FALSE(write_new_node(chain.at(""), {.form = Form::air, .rpc_count = 3}));
  ASSERT_TRUE(write_new_node(chain.at(""), {.form = Form::air}));
  EXPECT_EQ(chain.config("node3").rpc.web3_port, 8'548);
  EXPECT_FALSE(chain.config("node3").site.has_services());
}

TEST(Sites, StatusNamesAPortGivenTwiceAndHowToRenew) {
  const TwoSites chain(Form::pro);
  chain.write("node1/rpc1/config.ini",
              node::set_value(chain.read("node1/rpc1/config.ini"), "rpc", "web3_port", "8545"));
  EXPECT_TRUE(chain.status().contains("port 8545 ([rpc] web3_port) conflicts with [rpc] web3_port of node0/rpc0"));
  ASSERT_EQ(refusal_of(plan_renew(chain.at("node0"), 29)), "");
  EXPECT_TRUE(chain.status().contains("hanse site renew"));
  ASSERT_EQ(refusal_of(plan_renew(chain.at("node0"), 31)), "");
  EXPECT_FALSE(chain.status().contains("hanse site renew"));
}

TEST(Sites, LogsAreMergedByTimeAcrossRotatedFiles) {
  const TwoSites chain(Form::pro);
  chain.write("node0/log/node.log", "2030-01-01T00:00:02.000Z info call=a second\n");
  chain.write("node0/rpc1/log/node.1.log", "2030-01-01T00:00:01.000Z info call=a first\n");
  chain.write("node0/rpc1/log/node.log", "2030-01-01T00:00:03.000Z info call=ab third\n");
  const auto merged = [&](const std::string& call_id, std::size_t line_count_max) {
    const MergedLog log = site_log(chain.at("node0"), call_id, line_count_max).value();
    std::string text = log.is_cut ? "cut\n" : "";
    for (const MergedLine& line : log.lines) text += fmt::format("{} {} {}\n", line.time, line.process, line.text);
    return text;
  };
  EXPECT_EQ(merged("a", 9),
            "2030-01-01T00:00:01.000Z node0/rpc1 info call=a first\n"
            "2030-01-01T00:00:02.000Z node0 info call=a second\n");
  EXPECT_EQ(merged("", 1), "cut\n2030-01-01T00:00:03.000Z node0/rpc1 info call=ab third\n");
}

}  // namespace
}  // namespace hanse::admin
