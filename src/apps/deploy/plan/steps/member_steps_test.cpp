// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/member_steps.hpp"

#include "admin/governance/proposal_changes.hpp"
#include "apps/deploy/agent/node_queries.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "apps/deploy/plan/test_hosts.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "testing/saved_text.hpp"

namespace hanse::deploy {
namespace {

using Texts = std::vector<std::string>;

std::string bank_b_file(const std::string& chain_line) {
  return "[deployment]\nrelease = old.tar.gz\n[chain]\n" + chain_line + "\n[host b]\n[node node0]\nhost = b\n";
}

struct TwoOrganisations : testing::Test {
  void send_request(TestHosts& from, TestHosts& to) const {
    const std::string& name = from.deployment.organisation;
    to.local.requests[name] = read_requests(from.local.shared_files.at(name + ".request"), name).value();
    to.local.lost_nodes[name] = lost_nodes_in(from.local.shared_files.at(name + ".request"));
  }

  // Bank A runs a chain and lists bank B, whose node is not running yet.
  void invite_b() {
    a.edit(TestHosts::file_with(4));
    a.apply();
    b.edit(bank_b_file("invitation = reply"));
    b.apply();
    send_request(b, a);
    a.edit(TestHosts::file_with(4) + "[organisation bank-b]\nrole = sealer\n");
  }

  TestHosts a{"bank-a"}, b{"bank-b"};
};

TEST_F(TwoOrganisations, DeriveTheSameGenesisFromOneFileEach) {
  a.edit(TestHosts::file_with(3) + "[chain]\nfounders = bank-b\n");
  b.edit(bank_b_file("founders = bank-a, bank-b"));
  EXPECT_EQ(a.apply().back(), " write_file");
  EXPECT_EQ(a.plan().waiting.size(), 1u);
  b.apply();
  send_request(a, b);
  send_request(b, a);
  a.apply();
  b.apply();
  EXPECT_EQ(a.group.sealers.size(), 4u);
  EXPECT_EQ(a.state("node0").files.at(genesis_file("group0")), b.state("node0").files.at(genesis_file("group0")));

  a.edit(TestHosts::file_with(3));
  a.local.requests.clear();
  EXPECT_TRUE(a.plan().errors.at(0).contains("would stop trusting the CA bank-b-ca"));
}

TEST_F(TwoOrganisations, ReadARequestFileHoweverItWasSaved) {
  a.edit(TestHosts::file_with(2) + "[chain]\nfounders = bank-b\n");
  a.apply();
  for (const auto& [how, bytes] : saved_by_all(a.local.shared_files.at("bank-a.request")))
    EXPECT_EQ(read_requests(bytes, "request").value().size(), 2u) << how;
  EXPECT_FALSE(read_requests("", "request"));
}

TEST_F(TwoOrganisations, PromoteANewcomerOnlyOnceItIsConnected) {
  invite_b();
  EXPECT_EQ(a.apply().back(), "vote in group0 to make node0 of bank-b an observer");
  EXPECT_EQ(a.plan().waiting, Texts{"group0: node0 of bank-b has to start and catch up"});
  b.local.invitation = admin::read_invitation(a.local.shared_files.at("bank-b.invitation"), "reply").value();
  EXPECT_EQ(b.apply(), (Texts{" write_file", "node0 start"}));
  a.group.answering.insert(b.id("node0"));
  EXPECT_EQ(a.apply(), (Texts{"vote in group0 to make node0 of bank-b a sealer of weight 1",
                              "vote in group0 to give bank-b a vote"}));
}

TEST_F(TwoOrganisations, DoNotReadmitANodeThatAMemberHasRetired) {
  invite_b();
  a.group.answering.insert(b.id("node0"));
  a.apply();
  a.group.sealers.erase(b.id("node0"));
  EXPECT_EQ(a.apply(), Texts());
}

TEST_F(TwoOrganisations, AdmitTheNodeThatReplacesAMembersOnlyOne) {
  a.edit(TestHosts::file_with(3) + "[chain]\nfounders = bank-b\n");
  b.edit(bank_b_file("founders = bank-a"));
  a.apply();
  b.apply();
  send_request(a, b);
  send_request(b, a);
  a.apply();
  b.apply();
  const std::string lost = b.id("node0");
  b.hosts["b"] = {.error = "no route"};
  b.edit(bank_b_file("founders = bank-a") + "role = removed\n[host c]\n[node node1]\nhost = c\n");
  b.state("node1").not_ready = "not a member";
  b.apply();
  EXPECT_TRUE(b.plan().waiting.at(0).contains("send bank-b.request"));
  send_request(b, a);
  EXPECT_EQ(a.apply().back(), "vote in group0 to make node1 of bank-b an observer");

  // Both nodes leave later, and bank A still has the same file.
  a.group.sealers.erase(lost);
  a.group.observers.clear();
  EXPECT_EQ(a.apply(), Texts());
}

TEST_F(TwoOrganisations, DoNotVoteTwice) {
  invite_b();
  const auto changes = admin::read_changes(Texts{"node", b.id("node0"), "0"}).value();
  a.group.open_proposals = {{7, proposal_key(changes), "", a.group.governors}};
  EXPECT_EQ(a.apply().back(), "node0 reload");
  EXPECT_TRUE(a.plan().waiting.at(0).contains("proposal 7"));
}

TEST_F(TwoOrganisations, DistrustARemovedMemberOnlyAfterItHasLeft) {
  invite_b();
  a.group.answering.insert(b.id("node0"));
  a.apply();
  a.edit(TestHosts::file_with(4) + "[organisation bank-b]\nrole = removed\n");
  EXPECT_EQ(a.apply().front(), "vote in group0 to remove node0 of bank-b");
  EXPECT_EQ(a.state("node0").files.at(kTrustFile), a.local.draft.authority);
  EXPECT_EQ(a.group.governors.size(), 1u);
}

}  // namespace
}  // namespace hanse::deploy
