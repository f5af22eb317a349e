// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/backup.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <thread>

#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "keys/key_file.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/recovery/restore_backup.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"
#include "scheduling/ordering/effects.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

// The files of a node in a group of some sealers, with a store that holds the genesis block.
struct Node {
  explicit Node(std::size_t sealers = 4, std::string chain = "chain0") {
    genesis.config.chain_id = config.chain_id = std::move(chain);
    genesis.config.sealers = {{key.public_key, 1}};
    while (genesis.config.sealers.size() < sealers)
      genesis.config.sealers.push_back({KeyPair::generate(Suite::standard).public_key, 1});
    config.folder = folder.path();
    config.groups = {{"group0", path("genesis"), path("node.key"), path("data")}};
    EXPECT_TRUE(write_small_file(path("genesis"), genesis.to_text(), kPublicMode));
    EXPECT_TRUE(save_key_file(path("node.key"), key));
    EXPECT_TRUE(open());
  }
  std::string path(const std::string& name) const { return (folder.path() / name).string(); }
  Result<std::unique_ptr<kv::KvStore>> open() const {
    return open_store({path("data"), genesis, key.public_key}, Log());
  }
  Result<BackedUpGroups> back_up() const { return write_backup(config, path("backup"), copy_closed_store); }
  std::optional<ordering::VotesLostRecord> lost_record() const {
    const auto ledger = ledger::Ledger::open(std::move(*open()), genesis);
    const auto& records = (*ledger)->log().loaded();
    if (records.empty()) return std::nullopt;
    return std::get<ordering::VotesLostRecord>(*tars::decode<ordering::Record>(records.back().record));
  }

  TemporaryFolder folder{"backup"};
  KeyPair key = KeyPair::generate(Suite::standard);
  Genesis genesis;
  NodeConfig config;
};

template <class T>
std::string refusal(const Result<T>& result) {
  return result ? "it was taken" : result.error().text;
}

TEST(Backup, IsRestoredWithSilenceWhereTheOthersAreAQuorum) {
  for (const std::size_t sealers : {1, 3, 4}) {
    const Node node(sealers);
    const auto written = node.back_up();
    ASSERT_TRUE(written) << written.error().text;
    EXPECT_FALSE(fs::exists(copy_folder(node.path("data"))));
    EXPECT_NE(refusal(restore_backup(node.path("backup"), node.config, {})).find("data exists"), std::string::npos);
    fs::remove_all(node.path("data"));
    const auto restored = restore_backup(node.path("backup"), node.config, {});
    ASSERT_TRUE(restored) << restored.error().text;
    EXPECT_EQ(restored->restored.at(0).block, written->at(0).block);
    const auto record = node.lost_record();
    EXPECT_EQ(record.has_value(), sealers > 1);
    EXPECT_EQ(record && record->backup, sealers == 3);
  }
}

TEST(Backup, WaitsOnlyForTheOtherBackupsIfEveryMemberIsRestored) {
  const Node node;
  ASSERT_TRUE(node.back_up());
  fs::remove_all(node.path("data"));
  ASSERT_TRUE(restore_backup(node.path("backup"), node.config, {.accepted = {Risk::rollback}}));
  EXPECT_TRUE(node.lost_record().value().backup);
}

TEST(Backup, AnIncompleteRestoreIsNotOpenedAndIsRepeated) {
  const Node node(1);
  ASSERT_TRUE(node.back_up());
  ASSERT_TRUE(begin_filling(node.path("data")));
  ASSERT_TRUE(copy_files(node.path("backup/groups/group0/data"), node.path("data")));
  EXPECT_FALSE(node.open());
  ASSERT_TRUE(restore_backup(node.path("backup"), node.config, {}));
  EXPECT_TRUE(node.open());
}

TEST(Backup, AGroupThatItLacksDoesNotStartFromItsGenesis) {
  Node node(1);
  const Node later(1);
  ASSERT_TRUE(node.back_up());
  node.config.groups.push_back(group_in("later", later.config.folder));
  for (const std::string& path : {node.path("data"), later.path("data"), later.path("data.initialised")})
    fs::remove_all(path);
  const auto restored = restore_backup(node.path("backup"), node.config, {});
  ASSERT_TRUE(restored) << restored.error().text;
  EXPECT_EQ(restored->missing, std::vector<std::string>{"later"});
  EXPECT_FALSE(later.open());
}

TEST(Backup, IsRejectedWhileAnotherOneOfTheNodeRuns) {
  const Node node;
  const auto running = PendingOperation::begin(node.config.folder, "backup", "hanse backup");
  EXPECT_NE(refusal(node.back_up()).find("wait for it"), std::string::npos);
  EXPECT_TRUE(interrupted_operations(node.config.folder).empty());
}

TEST(LedgerLocation, RejectsAnotherEngineEvenWithoutTheMark) {
  Node node;
  GroupFolder& group = node.config.groups.front();
  fs::remove(node.path("data.initialised"));
  EXPECT_TRUE(check_ledger_location(node.config, group));
  node.config.storage = StorageEngine::memory;
  EXPECT_FALSE(check_ledger_location(node.config, group));
  node.config.storage = StorageEngine::tikv;
  group.data_folder = node.path("journal");
  EXPECT_FALSE(check_ledger_location(node.config, group));
  fs::remove_all(node.path("data"));
  EXPECT_TRUE(check_ledger_location(node.config, group));
}

TEST(Backup, OfAnotherNodeOrChainIsRefusedWithTheReason) {
  const Node node, other, elsewhere(4, "chain9");
  for (const Node* from : {&other, &elsewhere}) ASSERT_TRUE(from->back_up());
  fs::remove_all(node.path("data"));
  EXPECT_NE(refusal(restore_backup(other.path("backup"), node.config, {})).find("a backup of another node"),
            std::string::npos);
  EXPECT_NE(refusal(restore_backup(elsewhere.path("backup"), node.config, {})).find("a backup of chain chain9"),
            std::string::npos);
  EXPECT_FALSE(fs::exists(node.path("data")));
}

TEST(Backup, ThatIsNotWholeIsRefusedByTheNameOfTheFile) {
  const Node node;
  ASSERT_TRUE(node.back_up());
  fs::remove_all(node.path("data"));
  const std::string current = node.path("backup/groups/group0/data/CURRENT"), text = *read_small_file(current);
  std::ofstream(current) << "MANIFEST-999999\n";
  EXPECT_NE(refusal(restore_backup(node.path("backup"), node.config, {})).find("data/CURRENT does not match"),
            std::string::npos);
  fs::remove(current);
  EXPECT_NE(refusal(restore_backup(node.path("backup"), node.config, {})).find("is missing"), std::string::npos);
  std::ofstream(current) << text;
  fs::remove(node.path("backup/SHA256SUMS"));
  EXPECT_NE(refusal(restore_backup(node.path("backup"), node.config, {})).find("not a complete backup"),
            std::string::npos);
  EXPECT_FALSE(fs::exists(node.path("data")));
  EXPECT_NE(refusal(node.back_up()).find("already exists"), std::string::npos);
}

TEST(Backup, RejectsADestinationInsideADatabase) {
  const Node node;
  fs::create_directory_symlink(node.path("data"), node.path("link"));
  for (const char* name : {"data/backup", "data/new/../backup/", "link/backup"})
    EXPECT_TRUE(refusal(write_backup(node.config, node.path(name), copy_closed_store)).contains("inside the database"));
  EXPECT_FALSE(fs::exists(node.path("data/backup")));
  EXPECT_TRUE(write_backup(node.config, node.path("data-backup"), copy_closed_store));
}

TEST(CopyRequest, IsAnsweredByTheNodeOrSaysWhyNot) {
  const Node node;
  const auto store = *node.open();
  std::atomic<bool> has_room{true};
  const std::jthread process([&](const std::stop_token& stop) {
    const auto copy = [&](const std::string& to) {
      return has_room ? store->copy_to(to) : Result<void>(fail(Code::io, "no room"));
    };
    while (!stop.stop_requested()) EXPECT_TRUE(answer_copy_request(node.path("data"), copy) || !has_room);
  });
  const auto request = [&] { return request_copy(node.path("data"), std::chrono::seconds(20)); };
  const auto written = write_backup(node.config, node.path("backup"), [&](const GroupFolder&) { return request(); });
  ASSERT_TRUE(written) << written.error().text;
  has_room = false;
  const auto refused = request();
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().text.find("no room"), std::string::npos);
}

TEST(CopyRequest, IsGivenUpWhereNobodyAnswers) {
  const Node node;
  EXPECT_EQ(request_copy(node.path("data"), std::chrono::seconds(0)).error().code, Code::timeout);
  EXPECT_FALSE(fs::exists(node.path("data.copy.wanted")));
}

}  // namespace
}  // namespace hanse::node
