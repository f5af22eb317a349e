// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/install_import.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "node/group/restore.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/recovery/restore_backup.hpp"
#include "node/stores/store_directory.hpp"
#include "node/stores/store_identity.hpp"
#include "os/files.hpp"
#include "storage/ledger/test_block.hpp"
#include "storage/ledger/test_history.hpp"
#include "storage/ledger/verify_ledger.hpp"

namespace hanse::node {
namespace {

struct InstallImport : testing::Test {
  InstallImport() {
    old_genesis.config.sealers = {{key.public_key, 1}};
    genesis = old_genesis;
    config.folder = folder.path();
    config.groups = {{"group0", path("genesis"), path("node.key"), path("data")}};
    EXPECT_TRUE(write_small_file(path("genesis"), old_genesis.to_text(), kPublicMode));
    EXPECT_TRUE(save_key_file(path("node.key"), key));
    const auto writer = ledger::HistoryWriter::open(kv::open_rocksdb(source()).value(), 1u << 20).value();
    ledger::TestHistory().extend(*writer, 5);
    ledger::TestHistory::finish(*writer, genesis);
  }

  std::string path(const std::string& name) const { return folder.path() / name; }
  std::string source() const { return work.path() / "ledger"; }
  Result<bool> install() const { return install_import(config, config.groups[0], genesis, source()); }
  std::unique_ptr<ledger::Ledger> start() const {
    const Genesis own = Genesis::load(path("genesis")).value();
    return ledger::Ledger::open(open_store({path("data"), own, key.public_key}, Log()).value(), own, 0, 0, 77).value();
  }
  void expect_installed() const {
    EXPECT_TRUE(check_no_partial_restore(config));
    EXPECT_EQ(ledger::verify_ledger(*start()->view()).value().number, 6);
  }

  TemporaryFolder folder{"install"}, work{"import"};
  KeyPair key = KeyPair::generate(Suite::standard);
  Genesis old_genesis, genesis;
  NodeConfig config;
};

TEST_F(InstallImport, GivesANewNodeTheLedgerOnce) {
  EXPECT_TRUE(install().value());
  EXPECT_FALSE(may_be_copy(path("data")));
  expect_installed();
  EXPECT_FALSE(install().value());
  const auto ledger = start();
  BodyStore bodies(0);
  const auto restored = restore(*ledger, key.public_key, bodies).value();
  EXPECT_EQ(restored.begun_ms, 77);
  EXPECT_FALSE(restored.head.certificate.has_value());
  EXPECT_TRUE(restored.recent.empty());
}

TEST_F(InstallImport, SetsAsideALedgerWithoutBlocks) {
  start();
  EXPECT_TRUE(install().value());
  expect_installed();
  EXPECT_TRUE(open_ledger(path("data.before-import"), Genesis::load(path("genesis.before-import")).value(), 0));
}

TEST_F(InstallImport, RefusesAGroupWithABlock) {
  ledger::TestBlock(1).append_to(*start());
  EXPECT_TRUE(install().error().text.contains("already has 1 block"));
  EXPECT_EQ(start()->view()->head().number, 1);
}

TEST_F(InstallImport, RefusesANodeThatLostItsDatabase) {
  ASSERT_TRUE(install());
  start();
  ASSERT_TRUE(remove_tree(path("data")));
  EXPECT_TRUE(install().error().text.contains("was lost"));
}

TEST_F(InstallImport, RefusesTheLedgerOfAnotherGenesis) {
  ++genesis.timestamp_ms;
  EXPECT_EQ(install().error().code, Code::wrong_genesis);
  EXPECT_EQ(read_small_file(path("genesis")).value(), old_genesis.to_text());
}

TEST_F(InstallImport, KeepsTheGroupFromStartingUntilAnInterruptedRunIsRepeated) {
  start();
  std::filesystem::create_directory(source() + "/blocker");  // Copying it fails.
  EXPECT_FALSE(install());
  EXPECT_TRUE(check_no_partial_restore(config).error().text.contains("switch` was interrupted"));
  ASSERT_TRUE(remove_tree(source() + "/blocker"));
  EXPECT_TRUE(install().value());
  expect_installed();
  EXPECT_EQ(read_small_file(path("genesis.before-import")).value(), old_genesis.to_text());
}

TEST_F(InstallImport, GivesAStandbyOnlyTheGenesis) {
  config.failover = {.port = 1, .begins_as_standby = true};
  EXPECT_TRUE(install().value());
  EXPECT_EQ(read_small_file(path("genesis")).value(), genesis.to_text());
  EXPECT_FALSE(path_exists(path("data")));
}

TEST_F(InstallImport, LeavesALedgerThatABackupRestores) {
  ASSERT_TRUE(install());
  start();
  ASSERT_TRUE(write_backup(config, path("backup"), copy_closed_store));
  ASSERT_TRUE(remove_tree(path("data")));
  ASSERT_TRUE(restore_backup(path("backup"), config, {}));
  expect_installed();
}

}  // namespace
}  // namespace hanse::node
