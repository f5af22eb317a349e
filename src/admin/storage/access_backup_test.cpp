// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up and restores the access policy and the audit log of a stopped node.
#include <gtest/gtest.h>

#include <filesystem>

#include "access/auth/audit/audit_files.hpp"
#include "access/auth/audit/audit_log.hpp"
#include "access/auth/audit/audit_search.hpp"
#include "admin/access/test_access_chain.hpp"
#include "admin/storage/node_backup.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::admin {
namespace {

using testing::IsNotSubstring;
using testing::IsSubstring;

class AccessBackup : public testing::Test {
 protected:
  explicit AccessBackup(SitePlan site = {}) : chain_(std::move(site)) {
    kv::open_rocksdb(chain_.at("node0/groups/group0/data")).value();
  }

  // The client "payments" is revoked after the backup.
  void back_up_and_revoke() {
    chain_.init();
    chain_.add("payments");
    saved_ = back_up(chain_.at("node0"), chain_.at("backup"), notify_).value().contents;
    revoke_policy_client(chain_.request("payments"), kTestNowMs).value();
  }
  Result<RestoreReport> restore() { return restore_backup(chain_.at("backup"), chain_.at("node0"), {}, notify_); }
  void lose(const std::string& name) const { std::filesystem::remove_all(chain_.at("node0/" + name)); }
  auth::AuditVerification verify(const std::string& log = "node0/audit") const {
    return auth::verify_audit_log(chain_.at(log)).value();
  }

  const TestAccessChain chain_;
  node::BackedUp saved_;
  std::string warnings_;
  const Notify notify_ = [this](const std::string& line) { warnings_ += line + "\n"; };
};

TEST_F(AccessBackup, ARestoredPolicyAdmitsNoCredentialUntilItIsReviewed) {
  chain_.init();
  chain_.write("node0/conf/wallet.secret", std::string(32, 's'));
  chain_.edit("node0/conf/access.ini", {{"access", "mode", "log"},
                                        {"access", "anonymous", "reader"},
                                        {"access", "certificates", "app"},
                                        {"role customer", "classes", "status, read"},
                                        {"role customer", "confined", "yes"},
                                        {"wallet", "domains", "example.com"},
                                        {"wallet", "role", "customer"},
                                        {"wallet", "secret_file", "wallet.secret"}});
  back_up_and_revoke();
  EXPECT_TRUE(saved_.has_policy);
  EXPECT_PRED_FORMAT2(IsNotSubstring, "wallet.secret", chain_.read("backup/SHA256SUMS"));
  lose("conf/access.ini");
  EXPECT_TRUE(restore().value().contents.has_policy);
  const auth::Policy policy = chain_.policy();
  EXPECT_TRUE(policy.clients.empty());
  EXPECT_FALSE(policy.wallet);
  EXPECT_FALSE(policy.only_logs);
  EXPECT_FALSE(policy.anonymous_role);
  EXPECT_FALSE(policy.certificate_role);
  EXPECT_PRED_FORMAT2(IsSubstring, "[client payments]", chain_.read("node0/conf/access.ini.restored"));
  EXPECT_EQ(chain_.mode_of("node0/conf/access.ini.restored"), kSecretMode);
  EXPECT_PRED_FORMAT2(IsSubstring, "access.ini.restored", warnings_);
  EXPECT_PRED_FORMAT2(IsSubstring, "nothing was restored", error_text_of(restore()));
}

TEST_F(AccessBackup, NewerFilesAreLeftAlone) {
  back_up_and_revoke();
  const std::uint64_t last = verify().head.sequence;
  lose("groups/group0/data");
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_TRUE(chain_.policy().clients.at("payments").is_revoked);
  EXPECT_EQ(verify().head.sequence, last + 2);  // The records of the restore.
  EXPECT_EQ(warnings_, "");
}

TEST_F(AccessBackup, ARestoredLogIsReportedAsIncomplete) {
  back_up_and_revoke();
  const std::uint64_t saved_records = verify("backup/audit-logs/node").records;
  ASSERT_GT(saved_records, 0u);
  lose("audit");
  lose("checkpoint.audit");
  EXPECT_EQ(restore().value().contents.audit_logs, std::vector<std::string>{"node"});
  EXPECT_PRED_FORMAT2(IsSubstring, "restored from a backup", verify().open_loss);
  auth::acknowledge_audit_loss(chain_.at("node0/audit"), {.source = "cli"}).value();
  EXPECT_FALSE(verify().problem);
  EXPECT_EQ(verify().records, saved_records + 4);  // The loss, two of the restore and the acknowledgement.
}

TEST_F(AccessBackup, ARestoredLogReusesNoNumberThatTheCheckpointKnows) {
  back_up_and_revoke();
  const std::uint64_t last = verify().head.sequence;
  lose("audit");
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_EQ(verify().head.sequence, last + 4);  // The gap, the lost records and two of the restore.
  EXPECT_EQ(verify().first_sequence, 1u);
}

TEST_F(AccessBackup, OldRecordsReturnToALogThatContinuedAfterItsLoss) {
  back_up_and_revoke();
  lose("audit");
  chain_.add("reports");
  const std::uint64_t last = verify().head.sequence;
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_EQ(verify().head.sequence, last + 2);
  EXPECT_EQ(verify().first_sequence, 1u);
}

TEST_F(AccessBackup, ALogThatStartedAgainIsKeptAndReported) {
  back_up_and_revoke();
  for (const char* name : {"audit", "checkpoint.audit", "groups/group0/data"}) lose(name);
  chain_.add("reports");
  const std::string file = "node0/audit/" + auth::audit_file_name(1), records = chain_.read(file);
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_TRUE(chain_.read(file).starts_with(records));
  EXPECT_PRED_FORMAT2(IsSubstring, "lacks records", verify().open_loss);
}

TEST_F(AccessBackup, AnOlderBackupRestoresOnlyItsDatabases) {
  ASSERT_FALSE(back_up(chain_.at("node0"), chain_.at("backup"), notify_).value().contents.has_policy);
  chain_.init();
  for (const char* name : {"conf/access.ini", "groups/group0/data"}) lose(name);
  EXPECT_EQ(restore().value().contents.groups.size(), 1u);
  EXPECT_PRED_FORMAT2(IsSubstring, "is not in this backup", warnings_);
}

TEST_F(AccessBackup, AnOlderConfigWithoutThePolicyIsReported) {
  back_up_and_revoke();
  chain_.edit("node0/config.ini", {{"rpc", "access_policy", std::nullopt}});
  lose("groups/group0/data");
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "access control is off", warnings_);
}

class SiteAccessBackup : public AccessBackup {
 protected:
  SiteAccessBackup() : AccessBackup({.form = Form::pro}) {}
};

TEST_F(SiteAccessBackup, CoversTheLogsOfLocalServices) {
  auth::append_audit_event(chain_.at("node0/rpc0/audit"), {.source = "web3"}).value();
  back_up_and_revoke();
  lose("rpc0/audit");
  EXPECT_EQ(restore().value().contents.audit_logs, std::vector<std::string>{"rpc0"});
  EXPECT_EQ(verify("node0/rpc0/audit").first_sequence, 1u);
}

}  // namespace
}  // namespace hanse::admin
