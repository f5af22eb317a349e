// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Restores, recovers and backs up stopped nodes whose databases have made-up blocks.
#include "admin/storage/history_checks.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <regex>
#include <utility>

#include "admin/access/test_access_chain.hpp"
#include "admin/chain/new_chain.hpp"
#include "admin/storage/disk_recovery.hpp"
#include "admin/storage/node_backup.hpp"
#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "node/stores/closed_group.hpp"
#include "os/files.hpp"
#include "scheduling/ordering/effects.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using testing::IsSubstring;

// Both nodes are sealers, so every quorum needs each of them.
class History : public testing::Test {
 protected:
  explicit History(std::size_t node_count = 2) {
    write_chain({.groups = {{"group0"}}, .node_count = node_count}, at("chain")).value();
    for (int index = 0; std::cmp_less(index, node_count); ++index) {  // Test blocks have no state tries.
      const std::string file = node_at(index) + "/groups/group0/genesis";
      const std::string text = read_small_file(file).value();
      std::ofstream(file) << std::regex_replace(text, std::regex("(state_trie|ethereum_header) = 1\n"), "");
    }
    grow(0, 0);
  }

  std::string at(const std::string& name) const { return folder_.path() / name; }
  std::string node_at(int index) const { return at(fmt::format("chain/node{}", index)); }
  std::string data(int index) const { return node_at(index) + "/groups/group0/data"; }
  std::unique_ptr<ledger::Ledger> open(int index) const {
    return node::open_ledger(data(index), Genesis::load(data(index) + "/../genesis").value(), 0).value();
  }
  // Blocks with the same number and `branch` are equal.
  void grow(int index, BlockNumber last, std::uint64_t branch = 0) const {
    fs::create_directories(data(index));
    const auto ledger = open(index);
    for (BlockNumber number = ledger->view()->head().number + 1; number <= last; ++number) {
      ledger::TestBlock block(number);
      block.header_hash = ledger::hash((branch * 1000) + static_cast<std::uint64_t>(number));
      block.append_to(*ledger, false);
    }
  }
  void save(int index, const std::string& name) { back_up(node_at(index), at("backups/" + name), notify_).value(); }
  std::string restore(const std::string& name, const node::RestoreOptions& options = {}) {
    fs::remove_all(data(0));
    return error_text_of(restore_backup(at("backups/" + name), node_at(0), options, notify_));
  }
  BlockNumber awaited_block() const {
    const auto record = tars::decode<ordering::Record>(open(0)->log().loaded().back().record).value();
    return std::get<ordering::VotesLostRecord>(record).backup.value().number;
  }
  std::string recover(bool loses_blocks = false) {
    return error_text_of(recover_chain({.folder = at("chain"),
                                        .group = "group0",
                                        .request = {.accepted = loses_blocks ? Risks{Risk::data_loss} : Risks()}},
                                       notify_));
  }

  const TemporaryFolder folder_{"history"};
  std::string warnings_;
  const Notify notify_ = [this](const std::string& line) { warnings_ += line + "\n"; };
};

TEST_F(History, RestoreNamesANewerBackupUnlessASealerHasItsBlocks) {
  grow(0, 2);
  save(0, "monday");
  grow(0, 4);
  save(0, "tuesday");
  EXPECT_PRED_FORMAT2(IsSubstring, "tuesday (through block 4) is newer", restore("monday"));
  EXPECT_FALSE(fs::exists(data(0)));
  EXPECT_EQ(restore("monday", {.accepted = {Risk::data_loss}}), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "gives up blocks", warnings_);
  EXPECT_EQ(restore("tuesday"), "");
  grow(1, 5);
  EXPECT_EQ(restore("monday"), "");
  EXPECT_EQ(awaited_block(), 2);
  EXPECT_PRED_FORMAT2(IsSubstring, "is newer", restore("monday", {.accepted = {Risk::absent_members}}));
}

TEST_F(History, RestoreNamesANewerDatabaseThatWasSetAsideAndANewerArchive) {
  save(0, "monday");
  grow(0, 3);
  fs::rename(data(0), data(0) + ".old");
  EXPECT_PRED_FORMAT2(IsSubstring, "data.old (through block 3) is newer", restore("monday"));
  std::ofstream(data(0) + ".old/CURRENT") << "damaged";
  EXPECT_EQ(restore("monday"), "");
  fs::create_directories(at("archive/group/group0"));
  std::ofstream(at("archive/group/group0/blocks-000000000001-000000000009.hanse-archive")) << "unreadable";
  std::ofstream(node_at(0) + "/config.ini", std::ios::app) << "\n[archive]\ndirectory = " << at("archive") << "\n";
  EXPECT_PRED_FORMAT2(IsSubstring, "group0 (through block 9) is newer", restore("monday"));
}

TEST_F(History, ARestoredNodeWaitsForTheBlocksOfAnotherMembersBackup) {
  save(0, "node0");
  grow(1, 5);
  save(1, "node1");
  fs::remove_all(data(1));
  EXPECT_EQ(restore("node0", {.accepted = {Risk::rollback}}), "");
  EXPECT_EQ(awaited_block(), 5);
  EXPECT_EQ(restore("node0", {.accepted = {Risk::rollback, Risk::absent_members}}), "");
  EXPECT_EQ(awaited_block(), 0);
}

TEST_F(History, RestoreAndRecoveryNameAFork) {
  for (const int index : {0, 1}) grow(index, 2);
  grow(0, 4, 1);
  grow(1, 6, 2);
  for (const bool loses_blocks : {false, true})
    EXPECT_PRED_FORMAT2(IsSubstring, "block 3 differs", recover(loses_blocks));
  save(0, "monday");
  EXPECT_PRED_FORMAT2(IsSubstring, "block 3 differs", restore("monday"));
}

TEST_F(History, RecoveryNamesABackupThatIsAheadOfAllDatabases) {
  grow(1, 2);
  grow(0, 4);
  save(0, "monday");
  fs::remove_all(data(0));
  std::ofstream(node_at(0) + "/config.ini", std::ios::app) << "\n[backup]\ndirectory = " << at("backups") << "\n";
  EXPECT_PRED_FORMAT2(IsSubstring, "monday (through block 4) has later blocks", recover());
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "has later blocks", recover(true));
}

TEST_F(History, AnExtraFileDoesNotDamageABackup) {
  save(0, "monday");
  std::ofstream(at("backups/monday/README.txt")) << "taken before the upgrade";
  EXPECT_EQ(restore("monday"), "");
  std::ofstream(at("backups/monday/groups/group0/data/999999.log")) << "stray";
  EXPECT_PRED_FORMAT2(IsSubstring, "has an extra file, groups/group0/data/999999.log", restore("monday"));
}

class HistoryOfFour : public History {
 protected:
  HistoryOfFour() : History(4) {}
};

TEST_F(HistoryOfFour, ANodeThatDoesNotVoteMayUseAnOlderBackup) {
  save(0, "monday");
  grow(0, 4);
  save(0, "tuesday");
  EXPECT_EQ(restore("monday"), "");
  EXPECT_PRED_FORMAT2(IsSubstring, "is newer", restore("monday", {.accepted = {Risk::rollback}}));
}

}  // namespace
}  // namespace hanse::admin
