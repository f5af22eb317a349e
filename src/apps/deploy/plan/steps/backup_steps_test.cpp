// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/backup_steps.hpp"

#include "apps/deploy/plan/test_hosts.hpp"

namespace hanse::deploy {
namespace {

struct BackupPlan : testing::Test, TestHosts {
  BackupPlan() {
    edit(file_with(2));
    apply();
  }

  std::vector<std::string> pending() {
    std::vector<std::string> lines;
    for (const Step& step : plan().steps) lines.push_back(fmt::format("{} {}", name_of(step.action), step.path));
    return lines;
  }
};

TEST_F(BackupPlan, IsUnfinishedWhileTheDirectoryLacksAnythingThatARebuildNeeds) {
  constexpr std::int64_t kThreeDaysMs = std::int64_t{3} * 86'400'000;
  const std::vector<std::pair<std::function<void()>, std::string>> losses{
      {[&] { local.sealed_keys.erase("node1"); }, "back_up "},
      {[&] { local.sealed_keys["node1"]["group0"] = id("node0"); }, "back_up "},
      {[&] { local.backups.erase("node1"); }, "back_up backups/node1"},
      {[&] { local.backups["node1"].recovery_certificate = "another"; }, "back_up backups/node1"},
      {[&] { local.backups["node1"].ledgers.clear(); }, "back_up backups/node1"},
      {[&] { local.backups["node0"].time_ms -= kThreeDaysMs; }, "back_up backups/node0"},
      {[&] { local.backups["node0"].time_ms += kThreeDaysMs; }, "back_up backups/node0"}};
  for (const auto& [lose, step] : losses) {
    ASSERT_EQ(pending(), std::vector<std::string>());
    lose();
    EXPECT_EQ(pending(), std::vector{step});
    apply();
  }
}

TEST_F(BackupPlan, GivesHostsOnlyTheCertificate) {
  EXPECT_EQ(state("node0").files.at("conf/recovery.crt"), local.recovery_certificate);
  EXPECT_FALSE(local.recovery_certificate.contains("PRIVATE KEY"));
}

TEST_F(BackupPlan, NeedsTheLedgerUnlessAnotherOrganisationRunsASealer) {
  EXPECT_FALSE(is_shared_group(deployment, "group0"));
  deployment.members = {{"bank-b", Role::observer}};
  EXPECT_FALSE(is_shared_group(deployment, "group0"));
  deployment.founders = {"bank-c"};
  EXPECT_TRUE(is_shared_group(deployment, "group0"));
  deployment.members.push_back({"bank-c", Role::removed});
  EXPECT_FALSE(is_shared_group(deployment, "group0"));
}

TEST_F(BackupPlan, AdvisesARebuildForALostNode) {
  state("node1") = {};
  const Plan planned = plan();
  ASSERT_FALSE(planned.errors.empty());
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "hanse deploy rebuild --host host1", planned.errors.front());
}

}  // namespace
}  // namespace hanse::deploy
