// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor_production.hpp"

#include "admin/access/test_access_chain.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/recovery/backup_series.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"
#include "testing/source_dir.hpp"

namespace hanse::admin {
namespace {

using testing::IsSubstring;

// Runs one check. Returns "passed", or a line for each finding.
std::string production_verdict(const std::string& folder, const std::string& check, TimeMs days_later = 0) {
  std::vector<std::string> others = production_check_names();
  EXPECT_EQ(std::erase(others, check), 1u);
  Examined node;
  look_at_production(folder, others, wall_clock_ms() + days_later * kTestDayMs, node);
  std::string text = std::ranges::count(node.notes, "passed: " + check) > 0 ? "passed" : "";
  for (const Finding& one : node.findings) text += one.text + "\n";
  for (const std::string& what : node.unchecked) text += what.substr(0, what.rfind(';')) + "\n";
  return text;
}

void edit_node0(const TestAccessChain& chain, const std::vector<node::ConfigEdit>& edits) {
  chain.edit("node0/config.ini", edits);
}

GroupMembers members_weighing(const std::vector<Weight>& weights, ConsensusKind kind = ConsensusKind::pbft) {
  GroupMembers members{.voting = {.kind = kind}};
  for (const Weight weight : weights) members.sealers.push_back({.weight = weight});
  return members;
}

TEST(DoctorProduction, AGroupMustSurviveTheFailureOfAnySealer) {
  EXPECT_EQ(find_sealer_shortfall(members_weighing({1, 1, 1, 1})), "");
  EXPECT_EQ(find_sealer_shortfall(members_weighing({1, 1, 1}, ConsensusKind::raft)), "");
  EXPECT_NE(find_sealer_shortfall(members_weighing({1, 1, 1})), "");
  EXPECT_NE(find_sealer_shortfall(members_weighing({1, 1, 1, 1, 4})), "");
  EXPECT_NE(find_sealer_shortfall(members_weighing({})), "");
}

TEST(DoctorProduction, NoGovernorMayHaveAMajorityOrAPublicKey) {
  const auto shortfall = [](std::vector<Governor> governors) {
    return find_committee_shortfall({.governors = std::move(governors)}, Suite::standard);
  };
  const Address test0 = *fixed_from_hex<Address::kSize>("f39fd6e51aad88f6f4ce6ab8827279cfffb92266");
  const Governor first{.account = built_in(1)}, second{.account = built_in(2)};
  EXPECT_EQ(shortfall({first, second}), "");
  EXPECT_EQ(shortfall({}), kOpenGroup);
  EXPECT_PRED_FORMAT2(IsSubstring, "more than half", shortfall({first}));
  EXPECT_PRED_FORMAT2(IsSubstring, "more than half", shortfall({first, second, {.account = built_in(3), .weight = 3}}));
  EXPECT_PRED_FORMAT2(IsSubstring, "test account", shortfall({first, {.account = test0}}));
  EXPECT_PRED_FORMAT2(IsSubstring, "test account", shortfall({first, {.signers = {{.account = test0}}}}));
}

TEST(DoctorProduction, ACheckWithoutItsFactsDoesNotPass) {
  const TestAccessChain chain;
  const std::string node = chain.at("node0");
  EXPECT_EQ(production_verdict(node, "sealers"), "cannot check sealers: the node is not running\n");
  EXPECT_EQ(production_verdict(node, "committee"), "cannot check committee: the node is not running\n");
  chain.init();
  for (const char* file : {"conf/access.ini", "conf/ca.crt", "groups/group0/genesis", "encryption.ini"})
    chain.write(std::string("node0/") + file, "damaged");
  for (const char* check : {"access", "audit", "organisations", "certificates", "development", "encryption"})
    EXPECT_TRUE(production_verdict(node, check).starts_with("cannot check ")) << check;
  chain.write("node0/config.ini", "damaged");
  EXPECT_TRUE(production_verdict(node, "console").starts_with("cannot run the production checks: "));
}

TEST(DoctorProduction, FindsTestAccountsAndGovernorKeys) {
  const TemporaryFolder temporary("production");
  const std::string funded = temporary.path() / "funded", governed = temporary.path() / "governed";
  write_chain({.groups = {{"g", Suite::sm}}, .node_count = 1, .fund_test_accounts = true}, funded).value();
  write_chain({.groups = {{"g"}}, .node_count = 1, .governed = true}, governed).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "funds test accounts", production_verdict(funded + "/node0", "development"));
  EXPECT_EQ(production_verdict(governed + "/node0", "development"), "passed");
  for (const char* key : {"/ca/ca.key", "/recovery.key", "/node0/groups/g/governor.pem"}) {
    EXPECT_PRED_FORMAT2(IsSubstring, key, production_verdict(governed + "/node0", "keys"));
    std::filesystem::remove(governed + key);
  }
  EXPECT_EQ(production_verdict(governed + "/node0", "keys"), "passed");
}

TEST(DoctorProduction, NeedsASecondCaAndLastingCertificates) {
  const TestAccessChain chain({}, Suite::sm);  // Its CA has two certificates.
  const std::string node = chain.at("node0"), other = chain.at("other");
  EXPECT_PRED_FORMAT2(IsSubstring, "only one CA", production_verdict(node, "organisations"));
  write_chain({.chain_id = "other", .groups = {{"g"}}, .node_count = 1}, other).value();
  chain.write("node0/conf/ca.crt", chain.read("node0/conf/ca.crt") + chain.read("other/ca/ca.crt"));
  EXPECT_EQ(production_verdict(node, "organisations"), "passed");
  EXPECT_EQ(production_verdict(node, "certificates", 3550), "passed");
  EXPECT_PRED_FORMAT2(IsSubstring, "less than 90 more days", production_verdict(node, "certificates", 3570));
}

TEST(DoctorProduction, AGroupFoundedWithoutPaymentIdsMustShowThatItHasThem) {
  const TestAccessChain chain;
  EXPECT_EQ(production_verdict(chain.at("node0"), "features"), "passed");
  const std::string file = chain.at("node0/groups/group0/genesis");
  Genesis genesis = Genesis::load(file).value();
  genesis.config.features.bits &= ~(std::uint64_t{1} << std::to_underlying(Feature::payment_ids));
  ASSERT_TRUE(write_small_file(file, genesis.to_text(), kPublicMode));
  EXPECT_PRED_FORMAT2(IsSubstring, "cannot check", production_verdict(chain.at("node0"), "features"));
}

TEST(DoctorProduction, AGroupFoundedWithTheTestChainIdMustShowThatItHasAnother) {
  const TestAccessChain chain;
  EXPECT_EQ(production_verdict(chain.at("node0"), "chain-id"), "passed");
  const std::string file = chain.at("node0/groups/group0/genesis");
  Genesis genesis = Genesis::load(file).value();
  genesis.config.web3_chain_id = 20'200;
  ASSERT_TRUE(write_small_file(file, genesis.to_text(), kPublicMode));
  EXPECT_PRED_FORMAT2(IsSubstring, "cannot check", production_verdict(chain.at("node0"), "chain-id"));
}

TEST(DoctorProduction, EncryptionMustCoverThePrivateKeys) {
  const TestAccessChain chain;
  const std::string node = chain.at("node0");
  EXPECT_PRED_FORMAT2(IsSubstring, "not encrypted", production_verdict(node, "encryption"));
  chain.write("password", "a password for the test\n");
  const encryption::EncryptionPlan plan{{.password_file = chain.at("password")}, encryption::Cipher::aes};
  node::write_first_key(chain.config("node0"), plan).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "node.key", production_verdict(node, "encryption"));
  node::encrypt_private_keys(chain.config("node0")).value();
  EXPECT_EQ(production_verdict(node, "encryption"), "passed");
}

TEST(DoctorProduction, AccessAndAuditNeedAStrictPolicy) {
  const TestAccessChain chain;
  const std::string node = chain.at("node0");
  EXPECT_EQ(production_verdict(node, "access"), "there is no access policy\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "no audit log", production_verdict(node, "audit"));
  chain.init();
  EXPECT_EQ(production_verdict(node, "access"), "passed");
  EXPECT_EQ(production_verdict(node, "audit"), "passed");
  chain.edit("node0/conf/access.ini",
             {{"access", "mode", "log"}, {"access", "anonymous", "reader"}, {"audit", "when_failing", "continue"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "mode = log", production_verdict(node, "access"));
  EXPECT_PRED_FORMAT2(IsSubstring, "without a credential", production_verdict(node, "access"));
  EXPECT_PRED_FORMAT2(IsSubstring, "when_failing", production_verdict(node, "audit"));
}

TEST(DoctorProduction, ReachablePortsMustBeProtected) {
  const TestAccessChain chain;
  const std::string node = chain.at("node0");
  for (const char* check : {"tls", "monitoring", "console"}) EXPECT_EQ(production_verdict(node, check), "passed");
  edit_node0(chain, {{"rpc", "listen_host", "0.0.0.0"}, {"rpc", "remote_clients", "open"}});
  EXPECT_EQ(production_verdict(node, "tls"), "node0 accepts remote Ethereum clients without TLS\n");
  chain.enable_tls();
  EXPECT_EQ(production_verdict(node, "tls"), "passed");
  edit_node0(chain, {{"rpc", "console_port", std::nullopt}});
  EXPECT_PRED_FORMAT2(IsSubstring, "no port for metrics", production_verdict(node, "monitoring"));
  edit_node0(chain, {{"rpc", "console_port", "8600"}});
  edit_node0(chain, {{"rpc", "plain", "all"}, {"rpc", "web3_plain", "all"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "FISCO BCOS clients", production_verdict(node, "tls"));
  EXPECT_PRED_FORMAT2(IsSubstring, "Ethereum clients", production_verdict(node, "tls"));
  edit_node0(chain, {{"console", "enabled", "yes"}, {"console", "local_role", "admin"}});  // It has no effect.
  EXPECT_EQ(production_verdict(node, "console"), "passed");
  edit_node0(chain, {{"console", "anonymous", "viewer"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "role viewer", production_verdict(node, "console"));
}

TEST(DoctorProduction, AnRpcServiceCountsItsNodesCertificate) {
  const TestAccessChain chain({.form = Form::pro, .rpc_count = 1, .gateway_count = 1});
  const std::string node = chain.at("node0");
  chain.edit("node0/rpc0/config.ini", {{"rpc", "listen_host", "0.0.0.0"}, {"rpc", "remote_clients", "open"}});
  EXPECT_EQ(production_verdict(node, "tls"), "rpc0 accepts remote Ethereum clients without TLS\n");
  chain.enable_tls();
  EXPECT_EQ(production_verdict(node, "tls"), "passed");
  std::filesystem::rename(chain.at("node0/rpc0"), chain.at("elsewhere"));
  EXPECT_TRUE(production_verdict(node, "tls").starts_with("cannot check "));
  EXPECT_TRUE(production_verdict(chain.at("elsewhere"), "tls").starts_with("cannot check "));
}

TEST(DoctorProduction, NeedsARecentVerifiedBackup) {
  const TestAccessChain chain;
  const std::string node = chain.at("node0"), backups = chain.at("backups");
  EXPECT_EQ(production_verdict(node, "backups"), "no backups are scheduled\n");
  edit_node0(chain, {{"backup", "directory", backups}});
  chain.write("node0/backup.id", "0123abcd\n");
  const std::string backup = node::next_backup_path(node, backups, {}, wall_clock_ms()).value();
  std::filesystem::create_directories(backup + node::kUnverifiedBackup);
  write_small_file(backup + node::kUnverifiedBackup + "/SHA256SUMS", "", kSecretMode, false).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "no verified backup", production_verdict(node, "backups"));
  std::filesystem::rename(backup + node::kUnverifiedBackup, backup);
  write_small_file(backup + "/left-out.txt", "", kSecretMode, false).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "none can restore", production_verdict(node, "backups")) << "another recovery key";
  std::filesystem::copy(node + "/conf/recovery.crt", backup);
  EXPECT_EQ(production_verdict(node, "backups", 1), "passed");
  write_small_file(backup + "/left-out.txt", "secret groups/group0/node.key\n", kSecretMode, false).value();
  EXPECT_PRED_FORMAT2(IsSubstring, "none can restore", production_verdict(node, "backups"));
  EXPECT_PRED_FORMAT2(IsSubstring, "no verified backup", production_verdict(node, "backups", 3));
}

TEST(DoctorProduction, TheChecklistNamesEveryCheck) {
  const std::string page = read_small_file(std::string(kSourceDir) + "/docs/operate/going-live.md").value();
  ASSERT_FALSE(production_check_names().empty());
  for (const std::string& name : production_check_names()) EXPECT_TRUE(page.contains("\n- `" + name + "`: ")) << name;
}

}  // namespace
}  // namespace hanse::admin
