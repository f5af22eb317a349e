// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up, drills and restores a stopped node with a policy, a console and a Fabric CA.
#include <gtest/gtest.h>

#include <filesystem>

#include "access/auth/audit/audit_files.hpp"
#include "access/auth/audit/audit_search.hpp"
#include "admin/access/test_access_chain.hpp"
#include "admin/storage/backup_drill.hpp"
#include "admin/storage/backup_files.hpp"
#include "admin/storage/backup_rotation.hpp"
#include "admin/storage/node_encryption.hpp"
#include "admin/storage/storage_audit.hpp"
#include "keys/recovery_key.hpp"
#include "node/stores/recovery/backup_series.hpp"
#include "protocol/genesis.hpp"
#include "server/console/database.hpp"
#include "sqlite/statements.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using testing::IsNotSubstring;
using testing::IsSubstring;

class WholeBackup : public testing::Test {
 protected:
  explicit WholeBackup(SitePlan site = {}) : chain_(std::move(site)) {
    kv::open_rocksdb(at("node0/groups/group0/data")).value();
    chain_.init();
    chain_.add("payroll");
    fs::create_directory(at("node0/console"));
    query_console("INSERT INTO users VALUES ('annabelle', 'admin', 'abcd')");
    query_console("INSERT INTO sessions VALUES ('token', 'annabelle', 0)");
    fs::create_directory(at("ca"));
    fs::create_directory_symlink(at("ca"), at("node0/fabric-ca"));
    chain_.write("ca/ca.ini", "[ca]\nname = ca\n");
    chain_.write("ca/ca-key.pem", chain_.read("node0/conf/tls.key"));
    chain_.write("ca/ca.db", "");
    ca_ = sqlite::open_database(at("ca/ca.db"), sqlite::Access::write).value();  // Its row stays in the WAL.
    sqlite::run_script(ca_.get(), "PRAGMA journal_mode = WAL; CREATE TABLE t (id); INSERT INTO t VALUES ('registrar')")
        .value();
  }

  std::string at(const std::string& name) const { return chain_.at(name); }
  console::Json query_console(const std::string& statement) const {
    return console::Database::open(at("node0/console/console.db")).value()->run(statement).value();
  }
  void save(bool with_keys = true) { back_up(at("node0"), at("backup"), notify_, {.with_keys = with_keys}).value(); }
  Result<RestoreReport> restore(bool trusts_credentials = false) {
    const Risks accepted = trusts_credentials ? Risks{Risk::old_credentials} : Risks{};
    return restore_backup(at("backup"), at("node0"), {.accepted = accepted}, notify_);
  }
  void lose_node() const { fs::rename(at("node0"), at("lost")); }
  Result<RotatedBackup> rotate(std::uint32_t keep, const std::string& node = "node0") {
    return rotate_backups(at(node), at("series"), keep, {}, notify_);
  }
  // Returns the failed checks, or the error.
  std::string drill(const std::string& recovery_key_file = "") const {
    const auto checks = drill_backup({.backup = at("backup"), .recovery_key_file = recovery_key_file});
    std::string failures = error_text_of(checks);
    for (const DrillCheck& check : checks.value_or(std::vector<DrillCheck>()))
      if (!check.is_good) failures += check.subject + ": " + check.detail + "\n";
    return failures;
  }
  // Changes a file of the backup as if it had been damaged before the checksums were written.
  void replace_in_backup(const std::string& name, const std::string& text) const {
    const auto line_of = [&](const std::string& bytes) { return to_hex(sha256(as_bytes(bytes))) + "  " + name + "\n"; };
    std::string sums = chain_.read("backup/SHA256SUMS");
    const std::string line = line_of(chain_.read("backup/" + name));
    chain_.write("backup/SHA256SUMS", sums.replace(sums.find(line), line.size(), line_of(text)));
    chain_.write("backup/" + name, text);
  }
  std::string backup_contents() const {
    std::string all;
    for (const std::string& name : list_files_below(at("backup")).value_or(std::vector<std::string>()))
      all += read_whole_file(at("backup/" + name)).value();
    return all;
  }

  const TestAccessChain chain_;
  sqlite::DatabaseHandle ca_;
  std::string warnings_;
  const Notify notify_ = [this](const std::string& line) { warnings_ += line + "\n"; };
};

TEST_F(WholeBackup, RestoresEverythingButPutsNoCredentialIntoForce) {
  save();
  EXPECT_EQ(drill(), "");
  lose_node();
  EXPECT_TRUE(restore().value().contents.groups.at(0).waits_for_members);
  for (const std::string name : {"config.ini", "conf/tls.key", "conf/ca.crt", "groups/group0/node.key"})
    EXPECT_EQ(chain_.read("node0/" + name), chain_.read("lost/" + name)) << name;
  EXPECT_EQ(chain_.mode_of("node0/conf/tls.key"), kSecretMode);
  EXPECT_TRUE(chain_.policy().clients.empty());
  EXPECT_EQ(query_console("SELECT password FROM users").dump(), R"([{"password":"abc-"}])");
  EXPECT_TRUE(query_console("SELECT * FROM sessions").empty());
  EXPECT_FALSE(chain_.has("node0/fabric-ca/ca.db"));
  EXPECT_PRED_FORMAT2(IsSubstring, "registrar", chain_.read("node0/fabric-ca/ca.db.restored"));
  EXPECT_EQ(chain_.read("node0/fabric-ca/ca-key.pem"), chain_.read("ca/ca-key.pem"));
  for (const char* warning : {"Repeat later revocations", "1 console user", "CA does not start", "may lack records"})
    EXPECT_PRED_FORMAT2(IsSubstring, warning, warnings_);
  EXPECT_PRED_FORMAT2(IsSubstring, "nothing was restored", error_text_of(restore()));
}

TEST_F(WholeBackup, AnOperatorCanVouchForTheCredentials) {
  save();
  lose_node();
  ASSERT_EQ(error_text_of(restore(true)), "");
  EXPECT_TRUE(chain_.policy().clients.contains("payroll"));
  EXPECT_EQ(query_console("SELECT password FROM users").dump(), R"([{"password":"abcd"}])");
  EXPECT_TRUE(chain_.has("node0/fabric-ca/ca.db"));
}

TEST_F(WholeBackup, NewerDataIsKeptEvenIfTheOperatorVouches) {
  save();
  revoke_policy_client(chain_.request("payroll"), kTestNowMs).value();
  query_console("DELETE FROM users");
  fs::remove(at("node0/config.ini"));
  EXPECT_EQ(restore(true).value().contents.kept_parts,
            (std::vector<std::string>{"audit log", "access policy", "console data", "Fabric CA"}));
  EXPECT_TRUE(chain_.policy().clients.at("payroll").is_revoked);
  EXPECT_TRUE(query_console("SELECT * FROM users").empty());
}

TEST_F(WholeBackup, AFileThatWasDeletedFromAnIntactNodeStaysDeleted) {
  save();
  for (const char* name : {"conf/tls.key", "fabric-ca", "groups/group0/data"}) fs::remove_all(at("node0/") + name);
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_FALSE(chain_.has("node0/conf/tls.key"));
  EXPECT_PRED_FORMAT2(IsSubstring, "Fabric CA was not restored", warnings_);
}

TEST_F(WholeBackup, ByDefaultOnlyTheRecoveryKeyRestoresAnEmptyHost) {
  save(false);
  EXPECT_FALSE(backup_contents().contains("PRIVATE KEY"));
  lose_node();
  EXPECT_EQ(verdict_of(drill_backup({at("backup")}).value()).name(), "incomplete");
  EXPECT_PRED_FORMAT2(IsSubstring, "add --recovery-key", error_text_of(restore()));
  chain_.write("other.key", create_recovery_key().value());
  EXPECT_PRED_FORMAT2(IsSubstring, "does not open", drill(at("other.key")));
  EXPECT_FALSE(restore_backup(at("backup"), at("node0"), {.recovery_key_file = at("other.key")}, notify_));
  EXPECT_EQ(drill(at("recovery.key")), "");
  restore_backup(at("backup"), at("node0"), {.recovery_key_file = at("recovery.key")}, notify_).value();
  for (const std::string name : {"conf/tls.key", "conf/recovery.crt", "groups/group0/node.key"})
    EXPECT_EQ(chain_.read("node0/" + name), chain_.read("lost/" + name)) << name;
  EXPECT_FALSE(chain_.has("node0/restore.files"));
}

TEST_F(WholeBackup, TheRecoveryKeyAlsoRestoresALostPassword) {
  chain_.write("password", "correct horse battery\n");
  encryption_on({.folder = at("node0"), .plan = {{{.password_file = at("password")}}}}, notify_).value();
  save(false);
  EXPECT_FALSE(backup_contents().contains("correct horse"));
  lose_node();
  fs::remove(at("password"));
  EXPECT_EQ(drill(at("recovery.key")), "");
  restore_backup(at("backup"), at("node0"), {.recovery_key_file = at("recovery.key")}, notify_).value();
  EXPECT_EQ(chain_.read("password"), "correct horse battery\n");
}

TEST(SealedKeys, NameNoFileOutsideTheNode) {
  const x509::Identity recipient = create_recipient("recovery").value();
  for (const char* name : {"../node.key", "/etc/node.key", "conf/../../node.key", ""})
    EXPECT_FALSE(open_secrets(seal_secrets({{{name, "x"}}, ""}, recipient.certificate).value(), recipient.key)) << name;
}

TEST_F(WholeBackup, WithoutARecoveryKeyABackupFailsItsDrillAndItsRestoreAsksForTheRightKeys) {
  fs::remove(at("node0/conf/recovery.crt"));
  save(false);
  EXPECT_PRED_FORMAT2(IsSubstring, "cannot restore a lost host", drill(at("recovery.key")));
  EXPECT_EQ(error_text_of(rotate(1)), "") << "the schedule of a node from an earlier release continues";
  EXPECT_FALSE(backup_contents().contains("PRIVATE KEY"));
  lose_node();
  EXPECT_PRED_FORMAT2(IsSubstring, "node.key is missing", error_text_of(restore()));
  fs::create_directories(at("node0/groups/group0"));
  chain_.write("node0/groups/group0/node.key", chain_.read("node1/groups/group0/node.key"));
  EXPECT_PRED_FORMAT2(IsSubstring, "another node", error_text_of(restore()));
  EXPECT_FALSE(chain_.has("node0/config.ini"));
  chain_.write("node0/groups/group0/node.key", chain_.read("lost/groups/group0/node.key"));
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "conf/tls.key is missing", warnings_);
}

TEST_F(WholeBackup, AnEncryptedNodeRevealsNothingAndReturnsWithItsKeys) {
  chain_.write("password", "correct horse battery\n");
  const encryption::EncryptionPlan plan{.service = {.password_file = at("password")}};
  encryption_on({.folder = at("node0"), .plan = plan}, notify_).value();
  save(false);
  for (const char* word : {"PRIVATE KEY", "payroll", "annabelle", "registrar", "listen_port"})
    EXPECT_FALSE(backup_contents().contains(word)) << word;
  EXPECT_EQ(drill(), "");
  lose_node();
  ASSERT_EQ(error_text_of(restore()), "");
  EXPECT_EQ(chain_.read("node0/groups/group0/node.key"), chain_.read("lost/groups/group0/node.key"));
  EXPECT_EQ(query_console("SELECT name FROM users").size(), 1U);
  EXPECT_FALSE(chain_.has("node0/console/console.db"));
  EXPECT_FALSE(chain_.has("node0/restore.files"));
  std::string altered = chain_.read("backup/files/config.ini.enc");
  altered.back() ^= 1;
  replace_in_backup("files/config.ini.enc", altered);
  EXPECT_PRED_FORMAT2(IsSubstring, "config.ini.enc", drill());
}

TEST_F(WholeBackup, ADrillNamesEachDamagedPart) {
  save();
  const std::string audit = "audit-logs/node/" + auth::audit_file_name(1);
  std::string records = chain_.read("backup/" + audit), facts = chain_.read("backup/backup.ini");
  replace_in_backup(audit, records.replace(records.find("payroll"), 1, "P"));
  replace_in_backup("backup.ini", facts.insert(facts.find("block_hash = ") + 13, "00"));
  replace_in_backup("keys/groups/group0/node.key", chain_.read("node1/groups/group0/node.key"));
  for (const std::string name : {"sqlite/ca.db", "sqlite/console.db"})
    replace_in_backup(name, chain_.read("backup/" + name).replace(4096, 16, 16, 'x'));
  const std::string failures = drill();
  for (const char* subject : {"audit log (node):", "group group0:", "private keys:", "Fabric CA:", "console data:"})
    EXPECT_PRED_FORMAT2(IsSubstring, subject, failures);
  chain_.write("backup/files/config.ini", "");
  EXPECT_PRED_FORMAT2(IsSubstring, "files/config.ini does not match", drill());
}

TEST_F(WholeBackup, RotationDeletesOnlyTheOldestOfItsOwnBackups) {
  kv::open_rocksdb(at("node1/groups/group0/data")).value();
  const std::string foreign = rotate(1, "node1").value().path, first = rotate(2).value().path;
  fs::create_directory(first + ".saved");
  const std::string second = rotate(2).value().path;
  fs::create_directory(first + node::kPartialBackup);
  EXPECT_EQ(rotate(2).value().deleted, std::vector{first});
  EXPECT_EQ(node::list_backup_series(at("node0"), at("series")).value().size(), 2U);
  for (const std::string& path : {foreign, first + ".saved", second}) EXPECT_TRUE(fs::exists(path)) << path;
}

TEST_F(WholeBackup, AnIncompleteBackupNeverDisplacesAGoodOne) {
  const std::string good = rotate(1).value().path;
  fs::rename(at("ca"), at("unmounted"));
  for (int attempt = 0; attempt < 2; ++attempt)
    EXPECT_PRED_FORMAT2(IsSubstring, "fabric-ca/ca.db", error_text_of(rotate(1)));
  const auto series = node::list_backup_series(at("node0"), at("series")).value();
  ASSERT_EQ(series.size(), 2U);
  EXPECT_EQ(series[0].path, good);
  EXPECT_EQ(series[1].state, node::SeriesEntry::State::unverified);
  fs::rename(at("unmounted"), at("ca"));
  ASSERT_EQ(error_text_of(rotate(1)), "");
  EXPECT_EQ(node::list_backup_series(at("node0"), at("series")).value().size(), 1U);
}

TEST_F(WholeBackup, ABackupWithMoreBlocksThanTheNodeIsKept) {
  const std::string longer = rotate(1).value().path;
  write_small_file(longer + "/backup.ini", "[group0]\nblock_number = 9\n", kPublicMode).value();
  EXPECT_TRUE(rotate(1).value().deleted.empty());
  EXPECT_PRED_FORMAT2(IsSubstring, "that the node lacks", warnings_);
}

TEST_F(WholeBackup, ABackupOfAnotherHistoryIsKept) {
  const std::string forked = rotate(1).value().path;
  write_small_file(forked + "/backup.ini", "[group0]\nblock_number = 0\nblock_hash = " + to_hex(Hash()) + "\n",
                   kPublicMode)
      .value();
  EXPECT_TRUE(rotate(1).value().deleted.empty());
}

TEST_F(WholeBackup, ALostGroupKeepsItsLastBackupWhileTheOthersAreBackedUp) {
  const std::string group = at("node0/groups/trade");
  fs::copy(at("node0/groups/group0"), group);
  auto genesis = Genesis::load(group + "/genesis").value();
  genesis.config.group_id = "trade";
  chain_.write("node0/groups/trade/genesis", genesis.to_text());
  chain_.edit("node0/config.ini", {{"groups", "trade", "groups/trade"}});
  chain_.write("node0/groups/trade/data.initialised", "");
  kv::open_rocksdb(group + "/data").value();
  const std::string first = rotate(2).value().path, last = rotate(2).value().path;
  fs::remove_all(group + "/data");
  for (int round = 0; round < 3; ++round)
    EXPECT_PRED_FORMAT2(IsSubstring, "group trade was not backed up", error_text_of(rotate(2)));
  EXPECT_TRUE(fs::exists(first));
  EXPECT_TRUE(fs::exists(last));
  const BackupReport report = back_up(at("node0"), at("backup"), notify_).value();
  EXPECT_EQ(report.contents.groups.size(), 1U);
  EXPECT_EQ(report.verdict.name(), "incomplete");
}

TEST_F(WholeBackup, TheAuditLogRecordsBackupsRestoresKeyExportsAndEncryption) {
  save();
  fs::remove_all(at("node0/groups/group0/data"));
  restore(true).value();
  CommandAudit audit(notify_);
  begin_export_audit(audit, "account export", at("node0/groups/group0/node.key"), at("copy.pem")).value();
  audit.finish();
  chain_.write("password", "correct horse battery\n");
  encryption_on({.folder = at("node0"), .plan = {{{.password_file = at("password")}}}}, notify_).value();
  encryption_rotate({.folder = at("node0")}, notify_).value();
  const std::string records = chain_.read("node0/audit/" + auth::audit_file_name(1));
  for (const char* action : {"backup --with-keys", "restore", "account export", "encryption on", "encryption rotate"})
    EXPECT_PRED_FORMAT2(IsSubstring, fmt::format(R"("action":"{}")", action), records);
  EXPECT_PRED_FORMAT2(IsSubstring, "group0 through block 0 --accept old-credentials", records);
}

TEST_F(WholeBackup, ABackupIsRecordedBeforeItCopiesAnythingAndAgainWhenItEnds) {
  const auto newest_outcome = [this](const std::string& log) {
    return auth::search_audit_log(at(log), {.text = "backup --with-keys"}).value().records.at(0).event.outcome;
  };
  save();
  EXPECT_EQ(newest_outcome("backup/audit-logs/node"), "received");
  EXPECT_EQ(newest_outcome("node0/audit"), "ok");
  EXPECT_FALSE(back_up(at("node0"), at("backup"), notify_, {.with_keys = true}));
  EXPECT_EQ(newest_outcome("node0/audit"), "failed");
}

TEST_F(WholeBackup, AnUnwritableAuditLogRefusesEveryChangeExceptARevocation) {
  save();
  fs::remove_all(at("node0/audit"));
  chain_.write("node0/audit", "");
  chain_.write("password", "correct horse battery\n");
  const auto expect_refusal = [](const auto& result) {
    EXPECT_PRED_FORMAT2(IsSubstring, "the audit log cannot be written", error_text_of(result));
  };
  expect_refusal(back_up(at("node0"), at("second"), notify_));
  EXPECT_FALSE(chain_.has("second"));
  expect_refusal(add_policy_client(chain_.request("intruder"), kTestNowMs));
  EXPECT_FALSE(chain_.policy("node1").clients.contains("intruder"));
  expect_refusal(issue_web3_certificates({.folder = chain_.at(), .hosts = {"rpc.example.com"}}));
  expect_refusal(encryption_on({.folder = at("node0"), .plan = {{{.password_file = at("password")}}}}, notify_));
  EXPECT_FALSE(chain_.has("node0/encryption.ini"));
  fs::remove_all(at("node0/groups/group0/data"));
  expect_refusal(restore());
  EXPECT_FALSE(chain_.has("node0/groups/group0/data"));

  const auto revoked = revoke_policy_client(chain_.request("payroll"), kTestNowMs);
  EXPECT_PRED_FORMAT2(IsSubstring, "NOT RECORDED", revoked.value().policy.steps.text());
  EXPECT_TRUE(chain_.policy().clients.at("payroll").is_revoked);
}

class WholeSiteBackup : public WholeBackup {
 protected:
  WholeSiteBackup() : WholeBackup({.form = Form::pro}) {}
};

TEST_F(WholeSiteBackup, RestoresLocalServicesButNotTheirPolicies) {
  chain_.edit("node0/rpc0/config.ini", {{"rpc", "access_policy", "site/own.ini"}});
  chain_.write("node0/rpc0/site/own.ini", chain_.read("node0/conf/access.ini"));
  save();
  lose_node();
  ASSERT_EQ(error_text_of(restore()), "");
  for (const char* name : {"site/ca.key", "gateway0/config.ini", "rpc0/site/tls.key", "rpc0/site/own.ini.restored"})
    EXPECT_TRUE(chain_.has(std::string("node0/") + name)) << name;
  EXPECT_FALSE(chain_.has("node0/rpc0/site/own.ini"));
}

TEST(BackupSettings, AcceptUnitsInAnyCaseAndNameAWrongKey) {
  const auto parse = [](const std::string& keys) { return node::parse_backup_settings("[backup]\r\n" + keys, "/n"); };
  const auto settings = parse("directory = b\r\nevery = 90 M\r\nkeep = 3\r\n").value();
  EXPECT_EQ(settings, (node::BackupSettings{"/n/b", 5'400, 3}));
  EXPECT_EQ(node::parse_backup_settings(node::backup_section(settings), "/other").value(), settings);
  for (const std::string line : {"every = 24", "every = 0h", "every = 1.5h", "every = h", "keep = 0"})
    EXPECT_PRED_FORMAT2(IsSubstring, line, error_text_of(parse("directory = b\n" + line)));
  EXPECT_PRED_FORMAT2(IsSubstring, "directory", error_text_of(parse("keep = 3")));
}

TEST(ScheduleState, IsDueAfterItsIntervalAndOverdueAfterAnother) {
  constexpr std::int64_t kDay = kTestDayMs, kStart = kTestNowMs;
  node::ScheduleState state{.settings = {"/b"}, .configured_ms = kStart};
  EXPECT_TRUE(state.is_due(kStart));
  EXPECT_EQ(state.describe_problem(kStart), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "no good backup", state.describe_problem(kStart + kDay + 1));
  state.last_good_ms = kStart;
  EXPECT_FALSE(state.is_due(kStart + kDay - 1));
  EXPECT_TRUE(state.is_due(kStart + kDay));
  EXPECT_TRUE(state.is_due(kStart - kDay));
  EXPECT_EQ(state.describe_problem(kStart + 2 * kDay), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "overdue", state.describe_problem(kStart + 2 * kDay + 1));
  state.failed_ms = kStart;
  state.failure_count = 100;
  EXPECT_PRED_FORMAT2(IsNotSubstring, "overdue", state.describe_problem(kStart + 3 * kDay));
  EXPECT_FALSE(state.is_due(kStart + 3'599'999));
  EXPECT_TRUE(state.is_due(kStart + 3'600'000));
}

}  // namespace
}  // namespace hanse::admin
