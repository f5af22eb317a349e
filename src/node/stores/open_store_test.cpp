// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/open_store.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "node/stores/store_directory.hpp"
#include "node/stores/store_identity.hpp"
#include "scheduling/ordering/effects.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

KeyPair key(std::uint8_t name) {
  SecretKey secret;
  secret.bytes[31] = name;
  return *KeyPair::from_secret(Suite::standard, secret);
}
Genesis genesis_of(std::size_t sealers) {
  Genesis genesis;
  for (std::uint8_t i = 1; i <= sealers; ++i) genesis.config.sealers.push_back({key(i).public_key, 1});
  return genesis;
}

struct Node {
  explicit Node(std::size_t sealers = 4) : genesis(genesis_of(sealers)) {}

  std::string data() const { return (folder.path() / "data").string(); }
  StorePlace place() const { return {data(), genesis, self}; }
  Result<std::unique_ptr<kv::KvStore>> open() const { return open_store(place(), Log()); }
  void enter(Epoch epoch, std::size_t sealers) const {
    GroupConfig config = genesis_of(sealers).config;
    config.epoch = epoch;
    ASSERT_TRUE(keep_config(place(), config));
  }
  // What the core is told about its votes.
  std::vector<ordering::Record> records() const {
    auto store = open();
    EXPECT_TRUE(store) << store.error().text;
    const auto ledger = ledger::Ledger::open(std::move(*store), genesis);
    std::vector<ordering::Record> out;
    for (const auto& record : (*ledger)->log().loaded()) out.push_back(*tars::decode<ordering::Record>(record.record));
    return out;
  }
  void vote() const {
    auto ledger = *ledger::Ledger::open(std::move(*open()), genesis);
    kv::WriteBatch batch;
    const ordering::Record record = pbft::ViewRecord{0, 3, {}};
    ledger->log().add(batch, {ledger->log().next_position(), std::nullopt, tars::encode(record)});
    ASSERT_TRUE(ledger->write(batch, true));
  }
  // The log of votes and everything else that was written last.
  std::string damage() const {
    for (const auto& entry : fs::directory_iterator(data())) {
      if (entry.path().extension() != ".log" || entry.file_size() < 50) continue;
      std::fstream file(entry.path(), std::ios::in | std::ios::out | std::ios::binary);
      file.seekp(20);
      file.put('!');
      return entry.path().filename().string();
    }
    return {};
  }
  std::vector<std::string> aside() const {
    std::vector<std::string> out;
    for (const auto& entry : fs::directory_iterator(folder.path()))
      if (entry.path().filename().string().starts_with("data.damaged-")) out.push_back(entry.path().string());
    return out;
  }

  Genesis genesis;
  NodeId self = key(1).public_key;
  TemporaryFolder folder{"node"};
};

TEST(OpenStore, OpensWhatItWroteAgain) {
  const Node node;
  EXPECT_TRUE(node.records().empty());
  node.vote();
  ASSERT_EQ(node.records().size(), 1u);
  EXPECT_TRUE(std::holds_alternative<pbft::ViewRecord>(node.records()[0]));
}

TEST(OpenStore, RecognisesTheFileNamesOfAnEncryptedDatabase) {
  const Node node;
  node.vote();
  fs::rename(node.data() + "/IDENTITY", node.data() + "/IDENTITY.enc");
  ASSERT_TRUE(remember_store(node.data()));
  EXPECT_FALSE(may_be_copy(node.data()));
}

TEST(OpenStore, TellsACopyFromTheDatabaseThatRanLast) {
  const Node node;
  EXPECT_FALSE(may_be_copy(node.data()));
  node.vote();
  EXPECT_TRUE(may_be_copy(node.data()));
  ASSERT_TRUE(remember_store(node.data()));
  fs::copy(node.data(), node.data() + ".old", fs::copy_options::recursive);
  node.vote();
  EXPECT_FALSE(may_be_copy(node.data()));
  fs::remove_all(node.data());
  fs::rename(node.data() + ".old", node.data());
  EXPECT_TRUE(may_be_copy(node.data()));
}

TEST(OpenStore, ADamagedStoreIsSetAsideAndTheNodeKnowsThatItsVotesAreLost) {
  const Node node;
  node.vote();
  ASSERT_FALSE(node.damage().empty());
  const auto records = node.records();
  ASSERT_EQ(records.size(), 1u);
  ASSERT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(records[0]));
  EXPECT_NE(std::get<ordering::VotesLostRecord>(records[0]).question, 0u);
  EXPECT_EQ(node.aside().size(), 1u);
  const auto again = node.records();
  EXPECT_EQ(std::get<ordering::VotesLostRecord>(again.at(0)).question,
            std::get<ordering::VotesLostRecord>(records[0]).question);
  EXPECT_EQ(node.aside().size(), 1u) << "it is done once";
}

// A link stands for a mount point, which only root could create.
TEST(OpenStore, ADamagedStoreOnItsOwnVolumeIsSetAsideWithinIt) {
  const Node node;
  const TemporaryFolder volume("volume");
  fs::create_directory_symlink(volume.path(), node.data());
  node.vote();
  const std::string file = node.damage();
  ASSERT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(node.records().at(0)));
  EXPECT_TRUE(fs::is_symlink(node.data()));
  const auto aside = damaged_stores_of(node.data());
  ASSERT_EQ(aside.size(), 1u);
  ASSERT_TRUE(begin_filling(node.data()));  // as a snapshot or a restore does
  abandon_filling(node.data());
  EXPECT_TRUE(is_vacant(node.data()));
  EXPECT_TRUE(fs::exists(volume.path() / fs::path(aside[0]).filename() / file));
}

TEST(OpenStore, ACrashWhileTheStoreIsReplacedForgetsNothing) {
  const Node node;
  node.vote();
  ASSERT_TRUE(give_up_store(node.data(), "a block could not be read"));   // and the process ends here
  ASSERT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(node.records().at(0)));
  fs::remove_all(node.data());                                            // or between setting aside and beginning again
  ASSERT_TRUE(give_up_store(node.data(), "a block could not be read"));
  EXPECT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(node.records().at(0)));
}

TEST(OpenStore, WithoutAQuorumOfOthersADamagedStoreStaysWhereItIs) {
  for (const std::size_t sealers : {1, 2, 3}) {
    const Node node(sealers);
    node.vote();
    const std::string file = node.damage();
    const auto refused = node.open();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, Code::corrupt);
    EXPECT_NE(refused.error().text.find(file), std::string::npos) << refused.error().text;
    EXPECT_NE(refused.error().text.find("backup"), std::string::npos) << refused.error().text;
    ASSERT_TRUE(give_up_store(node.data(), "a person said so"));
    ASSERT_FALSE(node.open());
    EXPECT_NE(node.open().error().text.find("data.lost"), std::string::npos);
    EXPECT_TRUE(node.aside().empty());
    EXPECT_TRUE(fs::exists(node.data()));
  }
}

TEST(OpenStore, AFileThatCannotBeReadIsNoDamage) {
  const Node node;
  node.vote();
  ASSERT_EQ(node.records().size(), 1u);  // the second opening writes a table
  std::vector<fs::path> files{node.data() + ".initialised"};
  for (const auto& entry : fs::directory_iterator(node.data())) files.push_back(entry.path());
  for (const fs::path& file : files) {
    const fs::path away = node.folder.path() / "away";
    fs::rename(file, away);
    fs::create_symlink(file, file);  // which nobody can follow, not even root
    const auto refused = node.open();
    ASSERT_FALSE(refused) << file;
    EXPECT_EQ(refused.error().code, Code::io) << refused.error().text;
    EXPECT_NE(refused.error().text.find(file.filename().string()), std::string::npos) << refused.error().text;
    fs::remove(file);
    fs::rename(away, file);
  }
  EXPECT_TRUE(node.aside().empty());
  EXPECT_EQ(node.records().size(), 1u);
}

TEST(OpenStore, TheSealersOfTodayDecideWhetherADamagedStoreIsReplaced) {
  const Node shrunk(4), grown(1);
  for (const Node* node : {&shrunk, &grown}) {
    node->vote();
    node->enter(1, node == &shrunk ? 3 : 7);
    node->enter(0, node->genesis.config.sealers.size());   // a ledger that began again
    ASSERT_FALSE(node->damage().empty());
  }
  const auto refused = shrunk.open();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::corrupt);
  EXPECT_TRUE(shrunk.aside().empty());
  EXPECT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(grown.records().at(0)));
}

TEST(OpenStore, NothingIsSetAsideWhileTheDiskTakesNoWrites) {
  const Node node;
  node.vote();
  ASSERT_FALSE(node.damage().empty());
  fs::create_directories(node.data() + ".trial/in the way");
  for (int start = 0; start < 2; ++start) {
    const auto refused = node.open();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, Code::io);
    EXPECT_TRUE(node.aside().empty());
  }
  fs::remove_all(node.data() + ".trial");
  EXPECT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(node.records().at(0)));
}

TEST(OpenStore, AFolderThatIsGoneIsRefusedUntilSomebodySaysThatItIsLost) {
  const Node node;
  node.vote();
  fs::remove_all(node.data());
  const auto refused = node.open();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::bad_config);
  EXPECT_NE(refused.error().text.find("data.lost"), std::string::npos) << refused.error().text;
  fs::rename(node.data() + ".initialised", node.data() + ".lost");
  EXPECT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(node.records().at(0)));
}

TEST(OpenStore, AnotherNodeKeyIsRefused) {
  Node node;
  node.vote();
  node.self = key(2).public_key;
  const auto refused = node.open();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::bad_config);
  EXPECT_NE(refused.error().text.find("node.key"), std::string::npos) << refused.error().text;
}

TEST(OpenStore, ASecondProcessIsRefusedAndNothingIsSetAside) {
  const Node node;
  const auto first = node.open();
  const auto second = node.open();
  ASSERT_FALSE(second);
  EXPECT_EQ(second.error().code, Code::in_use);
  EXPECT_NE(second.error().text.find(node.data()), std::string::npos) << second.error().text;
  EXPECT_TRUE(node.aside().empty());
}

}  // namespace
}  // namespace hanse::node
