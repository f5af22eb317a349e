// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// These tests work on the directory of a node that has never run.
#include <gtest/gtest.h>

#include <filesystem>

#include "admin/chain/new_chain.hpp"
#include "admin/storage/disk_recovery.hpp"
#include "admin/storage/ledger_storage.hpp"
#include "admin/storage/node_backup.hpp"
#include "admin/storage/node_encryption.hpp"
#include "base/temporary_folder.hpp"
#include "node/config/config_edit.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

template <class T>
std::optional<Code> rejection_of(const Result<T>& result) {
  return result ? std::nullopt : std::optional(result.error().code);
}

class StoppedNodeStorage : public testing::Test {
 protected:
  StoppedNodeStorage() { write_chain({.groups = {{"group0"}}, .node_count = 1}, at("chain")).value(); }

  std::string at(const std::string& name) const { return folder_.path() / name; }
  std::string write(const std::string& name, const std::string& text) const {
    write_small_file(at(name), text, kSecretMode, false).value();
    return at(name);
  }

  const TemporaryFolder folder_{"storage"};
  const std::string node_ = at("chain/node0");
  const Notify notify_ = [](const auto&) {};
};

TEST_F(StoppedNodeStorage, RestoreRejectsSwappedArguments) {
  write("backup.ini", "");
  EXPECT_EQ(rejection_of(restore_backup(node_, folder_.path(), {}, notify_)), Code::bad_request);
}

TEST_F(StoppedNodeStorage, RestoreToANewDirectoryNamesABackupWithoutConfiguration) {
  write("backup.ini", "");
  const auto restored = restore_backup(folder_.path(), at("new"), {}, notify_);
  ASSERT_FALSE(restored);
  EXPECT_TRUE(restored.error().text.contains("has no configuration")) << restored.error().text;
}

TEST_F(StoppedNodeStorage, ALedgerInMemoryHasNoDatabaseToWorkOn) {
  const std::string config = read_small_file(node_ + "/config.ini").value();
  write("chain/node0/config.ini", node::edit_config(config, "config.ini", {{"storage", "engine", "memory"}}).value());
  EXPECT_EQ(rejection_of(back_up(node_, at("backup"), notify_)), Code::not_supported);
  EXPECT_EQ(rejection_of(restore_backup(at("backup"), node_, {}, notify_)), Code::not_supported);
  EXPECT_EQ(rejection_of(move_storage(node_, std::nullopt, {})), Code::not_supported);
  EXPECT_FALSE(std::filesystem::exists(at("backup")));
}

TEST_F(StoppedNodeStorage, TikvCommandsRejectANodeOnRocksDb) {
  EXPECT_EQ(rejection_of(rebuild_journals(node_, {.accepted = {Risk::two_primaries}}, notify_)), Code::not_supported);
  EXPECT_EQ(rejection_of(prune_storage(node_, std::nullopt)), Code::bad_request);
}

TEST_F(StoppedNodeStorage, AnUnknownGroupIsAnErrorRatherThanNoWork) {
  EXPECT_EQ(rejection_of(verify_storage(node_, "other", notify_, {})), Code::group_not_found);
  EXPECT_EQ(rejection_of(name_lost_log({.folder = node_, .group = "other"}, notify_)), Code::group_not_found);
  EXPECT_EQ(rejection_of(recover_chain({.folder = at("chain"), .group = "other"}, notify_)), Code::group_not_found);
}

TEST_F(StoppedNodeStorage, RecoveryRejectsUnusableStatementFiles) {
  const std::string large = write("large", "");
  std::filesystem::resize_file(large, node::kStatementBytesMax + 1);
  for (const auto& [file, code] : {std::pair(at("absent"), Code::io), {large, Code::too_large}})
    EXPECT_EQ(rejection_of(apply_statements({.folder = node_, .files = {file}}, notify_)), code) << file;
}

TEST_F(StoppedNodeStorage, AStatementNeverReplacesAnotherFile) {
  const auto collected = collect_statement({.folder = node_, .to = write("notes", "mine")}, notify_);
  ASSERT_FALSE(collected);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "already exists", collected.error().text);
}

TEST_F(StoppedNodeStorage, EncryptionNeedsAKeyServiceAndRotationNeedsEncryption) {
  EXPECT_EQ(rejection_of(encryption_rotate({.folder = node_}, notify_)), Code::bad_config);
  EXPECT_EQ(rejection_of(encryption_on({.folder = node_}, notify_)), Code::bad_config);
  EXPECT_FALSE(encryption_status(node_).value().at(0).is_encrypted);
}

TEST_F(StoppedNodeStorage, RepeatingEncryptionCompletesAnInterruptedRun) {
  const std::string key_file = node::load_node_config(node_).value().groups.at(0).key_file;
  const std::string plain_key = read_small_file(key_file).value();
  const encryption::EncryptionPlan plan{{.password_file = write("password", "a long password for this test\n")}};
  ASSERT_TRUE(node::write_first_key(node::load_node_config(node_).value(), {plan.service, encryption::Cipher::aes}));
  EXPECT_FALSE(verdict_of(encryption_status(node_).value()).has_passed());
  EXPECT_TRUE(verdict_of(encryption_on({.folder = node_, .plan = plan}, notify_).value()).has_passed());
  ASSERT_TRUE(decrypt_file(key_file, at("key")));
  EXPECT_EQ(read_small_file(at("key")).value(), plain_key);
}

TEST_F(StoppedNodeStorage, DecryptionRejectsAPlainSourceAndAnExistingTarget) {
  const std::string plain = write("plain", "text");
  std::filesystem::create_symlink(at("absent"), at("link"));
  EXPECT_EQ(rejection_of(decrypt_file(plain, at("new"))), Code::bad_request);
  for (const std::string& target : {plain, at("link")})
    EXPECT_EQ(rejection_of(decrypt_file(plain, target)), Code::io) << target;
}

}  // namespace
}  // namespace hanse::admin
