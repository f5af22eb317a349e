// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include "admin/governance/group_proposal.hpp"
#include "apps/deploy/agent/node_queries.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/test_hosts.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

using testing::IsSubstring;
using Texts = std::vector<std::string>;

struct Production : testing::Test, TestHosts {
  void SetUp() override {
    edit(file_with(4));
    apply();
  }

  // Lines before the first section belong to node3.
  void append(const std::string& lines) { edit(file_with(4) + lines); }
  std::string problems() { return fmt::format("{}", fmt::join(plan().errors, "\n")); }
  Step step_of(const std::string& process) {
    const Plan planned = plan();
    for (const Step& step : planned.steps)
      if (step.process == process) return step;
    return {.summary = "none"};
  }
  std::string issuer(const std::string& node) {
    return x509::parse_certificate(state(node).files.at(kCertificateFile)).value().issuer;
  }
  Texts trusted(const std::string& node) {
    Texts names;
    const auto certificates = x509::parse_certificates(state(node).files.at(kTrustFile)).value();
    for (const x509::Certificate& one : certificates) names.push_back(one.name);
    return names;
  }
  void set_on_host(const std::string& node, const char* section, const char* key, const char* value) {
    std::string& config = state(node).files.at(kConfigFile);
    config = node::set_value(config, section, key, value);
  }
  void forget_deployment(const std::string& node) {
    state(node).record = {};
    state(node).unit.clear();
    state(node).files.at(kConfigFile).erase(0, kConfigHeader.size());
    local.own_requests.erase(node);
  }
};

TEST_F(Production, RestartsANodeThatDoesNotUseItsSettings) {
  state("node1").unapplied_settings = {"p2p.deny"};
  EXPECT_EQ(step_of("node1").action, Action::restart);
  EXPECT_EQ(step_of("node1").details.at(0), "put p2p.deny into force");
}

TEST_F(Production, EncryptsOneNodeAtATimeAndFinishesAfterAnInterruption) {
  append("[settings]\nencrypt_password_file = /etc/hanse/password\n");
  EXPECT_EQ(apply(), (Texts{"node1 restart", "node2 restart", "node3 restart", "node0 restart"}));
  state("node2").is_partly_encrypted = true;
  state("node2").is_running = false;
  EXPECT_TRUE(step_of("node2").install.encryption.is_set());
}

TEST_F(Production, LeavesKeysAloneThatAreNotWhereTheFileSays) {
  append("encrypt_password_file = /etc/one\n");
  apply();
  append("encrypt_password_file = /etc/other\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "node3: it is encrypted with aes-256-gcm, using the password in /etc/one",
                      problems());
  append("key_uri = pkcs11:object=a?module-path=/lib/a.so\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "node3: its key for group0 is in a file", problems());
}

TEST_F(Production, StartsAGroupOnlyAfterItsApproval) {
  append("[group audit]\nconsensus = raft\n");
  const Plan planned = plan();
  const Step vote = planned.steps.back();
  EXPECT_EQ(vote.summary, "vote in group0 to create group audit");
  EXPECT_EQ(planned.steps.front().path, "audit.genesis");
  EXPECT_EQ(step_of("node2").obstacle, "the group must be approved first");
  const Genesis genesis = Genesis::parse(vote.text).value();
  EXPECT_EQ(genesis.config.sealers.size(), 4u);
  EXPECT_EQ(consensus_of(genesis.config), ConsensusKind::raft);
  EXPECT_NE(genesis.config.web3_chain_id, deployment.chain.web3_chain_id);

  group.open_proposals = {{7, proposal_key(admin::founding_changes(genesis)), "", group.governors}};
  EXPECT_PRED_FORMAT2(IsSubstring, "proposal 7 (to create group audit) needs more votes", plan().waiting.at(0));

  local.shared_files[vote.path] = vote.text;
  EXPECT_EQ(next_steps(plan()).size(), 4u);
  EXPECT_EQ(step_of("node2").text, vote.text);
  append("[group audit]\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "consensus differs from its genesis", problems());
}

TEST_F(Production, RefusesAGroupThatIsAddedToTheFoundingOnes) {
  append("[chain]\ngroups = group0, audit\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "write a [group audit] section", problems());
}

TEST_F(Production, TakesOverANodeOnlyAsItIs) {
  forget_deployment("node3");
  set_on_host("node3", "storage", "history_blocks", "7");
  append("weight = 2\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "needs: storage.history_blocks = 7; weight = 1", problems());
  append("storage.history_blocks = 7\n");
  const std::string before = id("node3"), certificate = state("node3").files.at(kCertificateFile);
  EXPECT_EQ(plan().steps.back().summary, "take over the node");
  EXPECT_EQ(apply(), (Texts{"node3 create_keys", "node3 restart"}));
  EXPECT_EQ(id("node3"), before);
  EXPECT_EQ(state("node3").files.at(kCertificateFile), certificate);
}

TEST_F(Production, TakesOverNoNodeWhoseKeysAreElsewhere) {
  forget_deployment("node3");
  set_on_host("node3", "groups", "group0", "/srv/group0");
  options.accepted = {Risk::outage, Risk::overwrite};
  EXPECT_PRED_FORMAT2(IsSubstring, "in groups/ID; group0 differs", problems());
  state("node3") = {};
  append("existing = yes\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "has no key for group0", problems());
}

TEST_F(Production, ReplacesTheCaOneStageAtATime) {
  append("[ca bank-a-ca]\nstage = trust\n");
  apply();
  EXPECT_EQ(trusted("node1"), (Texts{"bank-a-ca-2", "bank-a-ca"}));
  EXPECT_EQ(issuer("node1"), "bank-a-ca");
  append("");
  EXPECT_PRED_FORMAT2(IsSubstring, "add [ca bank-a-ca]", problems());
  append("[ca bank-a-ca]\nstage = renew\n");
  apply();
  EXPECT_EQ(issuer("node1"), "bank-a-ca-2");
  append("[ca bank-a-ca]\nstage = retire\n");
  EXPECT_EQ(next_steps(plan()).size(), 1u) << "closing every node's sessions at once would pause the chain";
  EXPECT_EQ(apply(), (Texts{"node1 reload", "node2 reload", "node3 reload", "node0 reload"}));
  EXPECT_EQ(trusted("node1"), Texts{"bank-a-ca-2"});
  append("");
  EXPECT_EQ(apply(), Texts());
}

TEST_F(Production, IssuesNothingFromTheNewCaWhileAHostMayNotTrustIt) {
  const HostObservation saved = std::exchange(hosts["host2"], {.error = "no route"});
  state("node2").groups = saved.state.processes.at("node2").groups;  // The model would report a lost key.
  append("[ca bank-a-ca]\nstage = retire\n");
  apply();
  EXPECT_EQ(issuer("node1"), "bank-a-ca");
  EXPECT_EQ(trusted("node1").size(), 2u);
  hosts["host2"] = saved;
  apply();
  EXPECT_TRUE(plan().steps.empty());
  EXPECT_EQ(trusted("node2"), Texts{"bank-a-ca-2"});
  hosts["host2"] = saved;
  EXPECT_EQ(apply(), Texts{"node2 reload"}) << "a host that was rolled back does not bring the old CA back";
}

TEST(AuthorityReplacement, ReachesOtherMembersThroughTheRequestFile) {
  TestHosts a("bank-a"), b("bank-b");
  const std::string file = TestHosts::file_with(1) + "[chain]\nfounders = bank-b\n";
  const auto exchange = [](TestHosts& from, TestHosts& to) {
    from.apply();
    const std::string& name = from.deployment.organisation;
    const std::string& text = from.local.shared_files.at(name + ".request");
    to.local.requests[name] = read_requests(text, name).value();
    to.local.lost_nodes[name];
    to.local.former_authorities[name] = read_former_authorities(text, name).value();
    to.apply();
  };
  const auto trusted_count = [&] { return x509::parse_certificates(b.state("b").files.at(kTrustFile)).value().size(); };
  a.edit(file);
  b.edit("[deployment]\nrelease = old.tar.gz\n[chain]\nfounders = bank-a\n[host b]\n[node b]\nhost = b\n");
  exchange(a, b);
  exchange(b, a);
  a.edit(file + "[ca bank-a-ca]\nstage = renew\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "start with stage = trust", a.plan().errors.at(0));
  a.edit(file + "[ca bank-a-ca]\nstage = trust\n");
  exchange(a, b);
  EXPECT_EQ(trusted_count(), 3u);
  a.edit(file + "[ca bank-a-ca]\nstage = retire\n");
  exchange(a, b);
  EXPECT_EQ(trusted_count(), 2u);
  EXPECT_FALSE(read_former_authorities(a.local.shared_files.at("bank-a.request"), "bank-b"));
}

struct ProductionPair : Production {
  static constexpr const char* kGateway =
      "[host spare]\n[gateway gateway0]\nnode = node3\nhost = host2\nport_offset = 1\n";
  static std::string with_standby(const char* etcd = "etcd:2379") {
    return fmt::format("{}[standby standby0]\nnode = node3\nhost = spare\netcd = {}\netcd_ca =\n", kGateway, etcd);
  }

  void SetUp() override {
    local.authorities["sites/node3"] = authority().certificate;
    append(kGateway);
    apply();
    append(with_standby());
  }
  void form_pair() {
    apply();
    state("node3").is_primary = true;
    apply();
    state("standby0").stands_by = state("standby0").is_in_sync = state("node3").is_in_sync = true;
  }
};

TEST_F(ProductionPair, StartsTheStandbyOnceTheNodeIsThePrimary) {
  EXPECT_EQ(apply(), (Texts{" upload", "standby0 create_keys", "node3 restart", "gateway0 restart"}));
  EXPECT_EQ(step_of("standby0").obstacle, "node3 must become the pair's primary first");
  state("node3").is_primary = true;
  EXPECT_EQ(apply(), Texts{"standby0 start"});
  EXPECT_EQ(id("standby0"), id("node3"));
}

TEST_F(ProductionPair, RestartsThePrimaryLastAndOnlyWithAStandbyInSync) {
  form_pair();
  append("storage.history_blocks = 7\n" + with_standby());
  state("node3").is_in_sync = false;
  EXPECT_EQ(apply(), Texts{"standby0 restart"});
  EXPECT_PRED_FORMAT2(IsSubstring, "standby0 is not in sync", step_of("node3").obstacle);
  state("node3").is_in_sync = true;
  EXPECT_EQ(apply(), Texts{"node3 restart"});
}

TEST_F(ProductionPair, MovesNoMemberToAnotherEtcd) {
  form_pair();
  append(with_standby("other:2379"));
  EXPECT_EQ(apply(), Texts());
  EXPECT_TRUE(step_of("standby0").is_refused);
}

TEST_F(ProductionPair, LeavesThePairOnlyAfterTheStandbyHasStopped) {
  form_pair();
  append(kGateway);
  EXPECT_EQ(apply(), Texts{"standby0 stop"});
  options.accepted = {Risk::outage};
  EXPECT_TRUE(step_of("node3").is_refused);
  state("node3").is_in_sync = false;
  EXPECT_FALSE(step_of("node3").is_refused);
  EXPECT_TRUE(step_of("node3").install.leaves_pair);
}

}  // namespace
}  // namespace hanse::deploy
