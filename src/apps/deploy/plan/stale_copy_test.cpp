// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include "apps/deploy/plan/test_hosts.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

using testing::IsSubstring;
using Texts = std::vector<std::string>;

constexpr std::int64_t kYearMs = std::int64_t{365} * 86'400'000;

std::string client_text(const std::string& name, char digit, const std::string& rest = "") {
  return fmt::format("[client {}]\nrole = app\nkeys = sha256:{}{}\n", name, std::string(64, digit), rest);
}

// A sealer, node0, and an observer, node1, with an access policy that lists the client `payments`.
struct TwoHosts : testing::Test, TestHosts {
  void SetUp() override {
    set_policy(client_text("payments", 'a'));
    apply();
    ASSERT_TRUE(plan().steps.empty());
  }

  void edit_node1(const std::string& lines) { edit(file_with(2) + "role = observer\n" + lines); }
  void set_policy(const std::string& clients) {
    policy = "[role app]\nclasses = read\n" + clients;
    edit_node1("");
  }
  void revoke_payments() { set_policy(client_text("payments", 'a', "\nrevoked = yes")); }
  std::string errors() { return fmt::format("{}", fmt::join(plan().errors, "\n")); }

  // This is how an agent without revisions leaves the hosts.
  void forget_revisions() {
    for (auto& [name, host] : hosts) host.state.revision.clear();
  }
  std::string revocation_list(const std::string& certificate, const std::string& earlier = "") const {
    return x509::revoke(authority(), earlier, Texts{certificate}, x509::Validity::days(1)).value();
  }
  std::string issue_client(x509::Validity validity = x509::Validity::days(1)) const {
    return x509::issue(authority(), "client", x509::Usage::client, validity).value().certificate;
  }
};

TEST_F(TwoHosts, RefuseAnOldCopyUntilItSupersedesTheRevision) {
  const Texts backup = local.history;
  edit_node1("log.level = debug\n");
  ASSERT_EQ(apply(), Texts{"node1 restart"});
  const std::string id = hosts["host0"].state.revision.substr(9, 16);
  local.history = backup;
  EXPECT_EQ(errors(), "") << "an identical copy is not out of date";
  EXPECT_EQ(plan().revision, hosts["host0"].state.revision);

  revoke_payments();
  hosts["host1"].state.revision = backup.back();
  options.accepted = {Risk::outage};
  EXPECT_PRED_FORMAT2(IsSubstring, "out of date: another copy of it has changed host0 (", errors());
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept supersede:" + id, errors());
  EXPECT_EQ(fall_back(), Texts());
  options.superseded = {id};
  EXPECT_EQ(apply().size(), 2u);
}

TEST_F(TwoHosts, BringAHostThatWasRolledBackUpToDate) {
  const HostObservation snapshot = hosts["host1"];
  revoke_payments();
  apply();
  hosts["host1"] = snapshot;
  EXPECT_EQ(apply(), Texts{"node1 reload"});
}

TEST_F(TwoHosts, LiftARevocationOnlyByName) {
  const std::string node = std::string(128, 'c');
  const std::string issuer = "[issuer idp]\nissuer = https://idp.example\naudience = x\ndefault_role = app\n";
  set_policy(client_text("payments", 'a', "\nrevoked = yes") + issuer + "denied = mallory\n");
  edit_node1("p2p.deny = " + node + "\n");
  ASSERT_EQ(apply().size(), 2u);
  set_policy(client_text("payments", 'a') + issuer);
  options.accepted = {Risk::outage};
  for (const std::string& name : Texts{"client:payments", "token:idp/mallory", "node:" + node}) {
    EXPECT_PRED_FORMAT2(IsSubstring, fmt::format("--accept 'lift:{}'", name), errors());
    EXPECT_EQ(apply(), Texts());
    options.lifted.push_back(name);
  }
  EXPECT_EQ(apply().size(), 2u);
  policy.clear();
  edit_node1("");
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept 'lift:policy'", errors());
}

TEST_F(TwoHosts, TellADeletedKeyFromANewOne) {
  const Texts backup = local.history;
  set_policy(client_text("payments", 'b'));
  ASSERT_EQ(apply().size(), 2u);
  set_policy(client_text("payments", 'a'));
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept 'lift:key:aaaa", errors()) << "only access.ini was restored";
  local.history = backup;
  forget_revisions();
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept 'lift:key:aaaa", errors()) << "the whole directory was restored";
}

TEST_F(TwoHosts, MoveADeletedKeyFromAStoredHistoryIntoTheRecord) {
  for (const char* node : {"node0", "node1"}) local.history.push_back(fmt::format("deleted {} key:dddddddd", node));
  set_policy(client_text("payments", 'b'));
  ASSERT_EQ(apply().size(), 2u);
  EXPECT_EQ(std::erase_if(local.history, [](const std::string& line) { return line.starts_with("deleted "); }), 2u);
  set_policy(client_text("payments", 'd'));
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept 'lift:key:dddd", errors());
}

TEST_F(TwoHosts, ConsultTheRecordOfEachProcess) {
  set_policy(client_text("payments", 'a') + "certificates = ca/payments\n" +
             "[issuer idp]\nissuer = https://idp.example\naudience = x\ndefault_role = app\n");
  for (const std::string& name : Texts{"client:payments", "key:aaaaaaaa", "certificate:ca/payments", "token:idp/eve",
                                       "node:" + std::string(128, 'c')}) {
    state("node1").files[node::kRevokedNamesFile] = node::revocations_text({{{name, 1}}});
    EXPECT_PRED_FORMAT2(IsSubstring, fmt::format("--accept 'lift:{}'", name), errors());
    options.lifted = {name};
  }
  ASSERT_EQ(apply().size(), 2u);
  EXPECT_EQ(node::parse_revocations(state("node1").files[node::kRevokedNamesFile]).names(), node::RevocationNames());
}

TEST_F(TwoHosts, KeepTheExpiryOfARotatedKey) {
  set_policy(client_text("payments", 'a', " until 2020-01-01T00:00:00Z"));
  ASSERT_EQ(apply().size(), 2u);
  set_policy(client_text("payments", 'a'));
  EXPECT_PRED_FORMAT2(IsSubstring, "--accept 'lift:key:aaaa", errors());
}

TEST_F(TwoHosts, KeepARevocationThatWasMadeOnAHost) {
  state("node1").files[kPolicyFile] += "revoked = yes\n";
  EXPECT_PRED_FORMAT2(IsSubstring, "node1 rejects access", errors());
  state("node1").files[kPolicyFile] = "damaged";
  EXPECT_EQ(apply(), Texts{"node1 reload"});
}

TEST_F(TwoHosts, MergeTheRevocationListsOfAllCopies) {
  const std::string first = issue_client(), second = issue_client();
  local.revocation_lists = revocation_list(first);
  apply();
  local.revocation_lists = revocation_list(second, revocation_list(second));
  state("node1").files.erase(kRevocationFile);
  ASSERT_EQ(apply().size(), 2u);
  const auto lists = x509::parse_revocation_lists(state("node1").files.at(kRevocationFile)).value();
  ASSERT_EQ(lists.size(), 2u);
  EXPECT_TRUE(x509::revokes(lists[0], x509::parse_certificate(first).value()));
  local.revocation_lists.clear();
  EXPECT_EQ(apply(), Texts());
}

TEST_F(TwoHosts, DoNotCertifyAKeyThatOnlyTheHostsKnowAsRevoked) {
  state("node0").files[kRevocationFile] = revocation_list(state("node1").files.at(kCertificateFile));
  options.now_ms += 3 * kYearMs;
  EXPECT_PRED_FORMAT2(IsSubstring, "delete conf/tls.key on host1", errors());
}

TEST_F(TwoHosts, RevokeAlthoughANodeHasLostItsDirectory) {
  state("node1").is_running = false;
  state("node1").files.clear();
  state("node1").groups.clear();
  revoke_payments();
  EXPECT_PRED_FORMAT2(IsSubstring, "does not have the consensus key", errors());
  EXPECT_EQ(fall_back(), Texts{"node0"});
  EXPECT_EQ(state("node0").files.at(kPolicyFile), policy);
}

TEST_F(TwoHosts, OnlyReloadWhileAHostHasTheWrongKey) {
  hosts["host1"] = {.error = "the host key has changed", .has_wrong_key = true};
  revoke_payments();
  EXPECT_EQ(plan().errors.at(0), "host1: the host key has changed");
  EXPECT_EQ(fall_back(), Texts{"node0"});
}

TEST_F(TwoHosts, RevokeAlthoughARestartIsRefused) {
  revoke_payments();
  local.revocation_lists = revocation_list(issue_client());
  const std::string denied(128, 'c');
  edit_node1("[settings]\nlog.level = debug\np2p.deny = " + denied + "\n");
  ASSERT_EQ(apply(), Texts{"node1 restart"});
  EXPECT_EQ(fall_back(), Texts{"node0"});
  const Files& files = state("node0").files;
  EXPECT_EQ(files.at(kPolicyFile), policy);
  EXPECT_EQ(files.at(kRevocationFile), local.revocation_lists);
  EXPECT_EQ(settings_among(files)["p2p.deny"], denied);
  EXPECT_EQ(plan().steps.at(0).details.at(0), "set log.level = debug");
  EXPECT_EQ(fall_back(), Texts());
}

TEST_F(TwoHosts, IssueNothingByAClockThatMostHostsContradict) {
  revoke_payments();
  const std::string certificate = state("node0").files.at(kCertificateFile);
  options.now_ms += 3 * kYearMs;
  hosts["host0"].clock_ahead_ms = 0;
  hosts["host1"].clock_ahead_ms = -3 * kYearMs;
  EXPECT_EQ(errors(), "");
  hosts["host0"].clock_ahead_ms = -3 * kYearMs;
  EXPECT_PRED_FORMAT2(IsSubstring, "1095 days ahead of that of host0", errors());
  EXPECT_EQ(fall_back(), (Texts{"node0", "node1"}));
  EXPECT_EQ(state("node0").files.at(kCertificateFile), certificate);
  EXPECT_EQ(state("node0").files.at(kPolicyFile), policy);
}

TEST_F(TwoHosts, IssueNothingWithACaThatIsNotValidYet) {
  state("node1").files[kCertificateFile] = issue_client({.from_s = 86'400, .until_s = 500 * 86'400L});
  local.authorities[kOrganisationCa] = x509::create_authority("early", {86'400, 500 * 86'400L}).value().certificate;
  EXPECT_PRED_FORMAT2(IsSubstring, "CA early is not valid before", errors());
}

TEST_F(TwoHosts, ReplaceACertificateThatIsNotValidYet) {
  state("node1").files[kCertificateFile] = issue_client({.from_s = 86'400, .until_s = 500 * 86'400L});
  EXPECT_PRED_FORMAT2(IsSubstring, "because it is not valid before", plan().steps.at(0).details.at(0));
  EXPECT_EQ(apply(), Texts{"node1 reload"});
}

TEST_F(TwoHosts, ReloadFilesThatANodeHasRejected) {
  state("node1").rejection = "cannot load the new certificates: bad key";
  EXPECT_PRED_FORMAT2(IsSubstring, "bad key", plan().steps.at(0).details.at(0));
}

TEST_F(TwoHosts, KeepAndGuardAGroupThatOnlyAHostLists) {
  std::string& config = state("node1").files[kConfigFile];
  config = node::set_value(node::set_value(config, "groups", "trade", "groups/trade"), "rpc", "web3_groups", "trade");
  ObserveRequest request = observe_request(deployment, deployment.hosts[1]);
  EXPECT_TRUE(add_unlisted_groups(hosts["host1"].state, request));
  EXPECT_EQ(request.processes["node1"].groups, (Texts{"group0", "trade"}));
  EXPECT_EQ(apply(), Texts{"node1 reload"});
  EXPECT_EQ(settings_among(state("node1").files)["groups.trade"], "groups/trade");
  EXPECT_EQ(settings_among(state("node1").files)["rpc.web3_groups"], "trade");

  const std::string member = id("node1");
  state("node1").groups["trade"] = {.node_id = member, .sealers = {{member, 1}}, .answering = {member}};
  edit_node1("log.level = debug\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "trade would lose its quorum", plan().steps.at(0).obstacle);
  state("node1").files["groups/trade/status"] = "stopped\n";
  EXPECT_EQ(plan().steps.at(0).obstacle, "");
}

TEST_F(TwoHosts, RefuseToEndWhatWasSetUpOnAHost) {
  const std::string config = state("node1").files.at(kConfigFile);
  for (const auto& [section, key, value, loss] : {std::tuple("storage", "engine", "tikv", "database"),
                                                  {"failover", "port", "30600", "standby"},
                                                  {"site", "rpc_port", "30500", "services"}}) {
    state("node1").files[kConfigFile] = node::set_value(config, section, key, value);
    EXPECT_PRED_FORMAT2(IsSubstring, loss, plan().steps.at(0).obstacle);
  }
}

TEST_F(TwoHosts, NameAReplacedCaAsTheCause) {
  local.draft.authority = x509::create_authority("bank-a-ca-2", x509::Validity::days(9)).value().certificate;
  EXPECT_PRED_FORMAT2(IsSubstring, "trusts your CA bank-a-ca, but ca/ does not have it", errors());
}

}  // namespace
}  // namespace hanse::deploy
