// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor_upgrade.hpp"

#include "admin/access/test_access_chain.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {
namespace {

// Returns what `hanse doctor` finds about one subject in node0.
Findings findings_about(const TestAccessChain& chain, std::string_view subject) {
  Findings findings = examine_folder(chain.at("node0")).value().front().findings;
  std::erase_if(findings, [&](const Finding& one) { return one.subject != subject; });
  return findings;
}

TEST(DoctorUpgrade, WarnsUntilTheBackupDirectoryExists) {
  const TestAccessChain chain;
  chain.edit("node0/config.ini", {{"backup", "directory", chain.at("volume")}});
  const Findings findings = findings_about(chain, "backup");
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, chain.at("volume"), findings.front().text);
  EXPECT_TRUE(findings.front().is_advisory);
  std::filesystem::create_directory(chain.at("volume"));
  EXPECT_TRUE(findings_about(chain, "backup").empty());
}

TEST(DoctorUpgrade, AcceptsABackupDirectoryThatTheScheduleCreates) {
  const TestAccessChain chain;
  chain.edit("node0/config.ini", {{"backup", "directory", "backups"}});
  EXPECT_TRUE(findings_about(chain, "backup").empty());
}

TEST(DoctorUpgrade, ChecksTheBackupDirectoryOfAStandby) {
  const TestAccessChain chain({.form = Form::pro, .etcd = {"127.0.0.1:1"}});
  chain.edit("node0/standby0/config.ini", {{"backup", "directory", chain.at("volume")}});
  Findings findings;
  look_at_backup_directories(chain.at("node0"), findings);
  EXPECT_EQ(findings.size(), 1U);
}

TEST(DoctorUpgrade, WarnsOfARoleThatIsDeniedCallButNotCallAtBlock) {
  const TestAccessChain chain;
  chain.init();
  const std::pair<const char*, std::size_t> cases[] = {
      {"classes = read\ndenied_methods = call", 1},
      {"classes = status\nmethods = call*\ndenied_methods = call", 1},
      {"classes = read\ndenied_methods = call, callAtBlock", 0},
      {"classes = read\ndenied_methods = call*", 0},
      {"classes = status\ndenied_methods = call", 0},
      {"classes = read", 0},
  };
  for (const auto& [keys, count] : cases) {
    chain.write("node0/conf/access.ini", fmt::format("[role reader]\n{}\n", keys));
    EXPECT_EQ(findings_about(chain, "clients").size(), count) << keys;
  }
}

TEST(DoctorUpgrade, WarnsOfEachRoleThatWasGrantedToTheMachine) {
  const TestAccessChain chain;
  chain.init();
  chain.edit("node0/config.ini", {{"console", "enabled", "yes"}, {"console", "local_role", "none"}});
  EXPECT_TRUE(findings_about(chain, "clients").empty());
  chain.edit("node0/config.ini", {{"console", "local_role", "viewer"}});
  chain.edit("node0/conf/access.ini", {{"access", "local", "admin"}});
  const Findings findings = findings_about(chain, "clients");
  ASSERT_EQ(findings.size(), 2U);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "[access] local = admin", findings[0].text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "hanse client add", findings[0].fix);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "[console] local_role = viewer", findings[1].text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "save-user", findings[1].fix);
}

TEST(DoctorUpgrade, FailsUntilRemoteEtcdHasTlsOrTheChoiceToDoWithout) {
  const TestAccessChain chain({.form = Form::pro, .etcd = {"127.0.0.1:1"}});
  chain.edit("node0/config.ini", {{"failover", "etcd", "etcd.invalid:2379"}});
  const auto look = [&] {
    Findings findings;
    look_at_tikv({.config = node::load_node_config(chain.at("node0")).value()}, findings);
    return findings;
  };
  ASSERT_EQ(look().size(), 1U);
  EXPECT_TRUE(look().front().stops);
  chain.edit("node0/config.ini", {{"failover", "etcd_ca", ""}});
  EXPECT_TRUE(look().empty());
}

TEST(DoctorUpgrade, NotesAGroupThatIsKnownToLackTheProtectionFromVariants) {
  const TemporaryFolder temporary("doctor");
  const auto count_notes = [&](const char* chain, std::optional<bool> is_enabled) {
    const auto config = node::load_node_config(temporary.path() / chain / "node0").value();
    return find_unprotected_groups(config, [&](const std::string&) { return is_enabled; }).size();
  };
  ChainPlan plan{.groups = {{"group0"}}, .node_count = 1};
  ASSERT_TRUE(write_chain(plan, temporary.path() / "new"));
  ASSERT_TRUE(write_chain(plan, temporary.path() / "old"));
  const std::string file = temporary.path() / "old/node0/groups/group0/genesis";
  Genesis genesis = Genesis::load(file).value();
  genesis.config.features.bits &= (std::uint64_t{1} << std::to_underlying(Feature::execution_v2)) - 1;
  ASSERT_TRUE(write_small_file(file, genesis.to_text(), kPublicMode));
  EXPECT_EQ(count_notes("old", false), 1U);
  EXPECT_EQ(count_notes("old", true), 0U);
  EXPECT_EQ(count_notes("old", std::nullopt), 0U);
  EXPECT_EQ(count_notes("new", false), 0U);
}

}  // namespace
}  // namespace hanse::admin
