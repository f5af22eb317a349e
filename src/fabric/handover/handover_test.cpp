// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <filesystem>

#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/consenter/votes.hpp"
#include "fabric/handover/orderer_export.hpp"
#include "fabric/migration/block_files.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

// The channel has a genesis block, a transaction block, and a block that starts maintenance mode.
class OrdererHandover : public testing::Test {
 protected:
  OrdererHandover() {
    const x509::Identity ca = x509::create_authority("ca", x509::Validity::days(1)).value();
    const x509::Identity tls = x509::issue(ca, "orderer", x509::Usage::node, x509::Validity::days(1)).value();
    keys_ = {network_.signers.at('o'), Signer::from_tls(tls.certificate, tls.key).value()};
    network_.plan.consenters = {{1, "localhost", 7050, "O", tls.certificate, tls.certificate, tls.certificate}};
    blocks_.push_back(genesis_block(network_.plan));
    blocks_.push_back(block_at(1, {.channel_id = "channel"}, "data"));
    Config tree = network_.config()->tree;
    std::string& value = tree.channel_group.groups.at(kOrderer).values.at("ConsensusType").value;
    ConsensusType type = decode<ConsensusType>(value).value();
    type.state = 1;
    value = encode(type);
    ++tree.sequence;
    blocks_.push_back(block_at(2, {.type = HeaderType::config, .channel_id = "channel"}, encode(ConfigEnvelope{tree})));
    for (const std::string& directory : {request_.block_directory, target_.wal_directory + "/channel"})
      std::filesystem::create_directories(directory);
  }

  Block block_at(std::uint64_t number, const ChannelHeader& header, const std::string& data) const {
    const std::string envelope = encode(keys_.identity.envelope(header, data));
    BlockSeal seal{number, sha256_of({der_of(blocks_.at(number - 1).header)})};
    seal.data_hash = sha256_of({envelope});
    return {seal.header(), BlockData{{envelope}}, {{signature_by(keys_.identity, seal).value()}}};
  }

  // Gives the Fabric orderer the first blocks, with the end of the last record missing.
  void write_blocks(std::size_t count, std::size_t missing_bytes = 0) const {
    std::string bytes;
    for (const Block& block : std::span(blocks_).first(count)) {
      const std::string record = encode_block_record(block);
      protobuf::append_varint(bytes, record.size());
      bytes += record;
    }
    bytes.resize(bytes.size() - missing_bytes);
    write_small_file(block_file_, bytes, kPublicMode, false).value();
  }

  Result<CopiedChannel> run_import() { return import_ordered_blocks(request_, *store_, keys_, {}); }
  Result<CopiedChannel> run_export() { return export_ordered_blocks(target_, *store_, {}); }
  void import_blocks(std::size_t count) {
    write_blocks(count);
    run_import().value();
  }

  const TemporaryFolder folder_{"handover"};
  const OrdererExport target_{"channel", folder_.path(), folder_.path() / "wal", folder_.path() / "snap"};
  OrdererImport request_{"channel", folder_.path() / "chains/channel", true, 1, 7050};
  const std::string block_file_ = block_file_path(request_.block_directory, 0);
  const std::shared_ptr<kv::KvStore> store_ = kv::open_memory();
  TestNetwork network_;
  OrdererKeys keys_;
  std::vector<Block> blocks_;
};

using Obstacles = std::vector<std::string>;

TEST_F(OrdererHandover, ImportResumesAndFinishesOnlyWithoutObstacles) {
  write_blocks(3, 10);
  EXPECT_EQ(run_import().value().obstacles, Obstacles{"the channel is not in maintenance mode"});
  write_blocks(3);
  request_.is_source_stopped = false;
  const CopiedChannel resumed = run_import().value();
  EXPECT_EQ(resumed.block_count, 1U);
  EXPECT_EQ(resumed.obstacles, Obstacles{"the Fabric orderer is running"});
  EXPECT_FALSE(OrderedBlocks::has_begun(*store_).value());
  request_.is_source_stopped = true;
  EXPECT_EQ(run_import().value().obstacles, Obstacles());
  EXPECT_TRUE(OrderedBlocks::has_begun(*store_).value());
}

TEST_F(OrdererHandover, ImportNamesEachKeyThatTheChannelRejects) {
  write_blocks(3);
  keys_ = {network_.signers.at('a'), network_.signers.at('o')};
  const Obstacles obstacles = run_import().value().obstacles;
  ASSERT_EQ(obstacles.size(), 2U);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "TLS certificate", obstacles[0]);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "rejects this orderer's identity", obstacles[1]);
}

TEST_F(OrdererHandover, RejectsATargetThatIsAheadOrOnAnotherChain) {
  const auto code_of = [](const Result<CopiedChannel>& copied) {
    return copied ? std::nullopt : std::optional(copied.error().code);
  };
  import_blocks(2);
  write_blocks(1);
  EXPECT_EQ(code_of(run_import()), Code::refused);
  write_blocks(3);
  EXPECT_EQ(code_of(run_export()), Code::refused);
  blocks_[1] = block_at(1, {.channel_id = "channel"}, "other data");
  write_blocks(2);
  EXPECT_EQ(code_of(run_import()), Code::wrong_genesis);
  EXPECT_EQ(code_of(run_export()), Code::wrong_genesis);
}

TEST_F(OrdererHandover, ExportReplacesATornRecordAndKeepsTheOldWal) {
  import_blocks(3);
  const std::string complete = read_small_file(block_file_).value();
  write_blocks(3, 10);
  EXPECT_EQ(run_export().value().block_count, 1U);
  EXPECT_EQ(read_small_file(block_file_).value(), complete);
  EXPECT_TRUE(std::filesystem::exists(target_.wal_directory + "/_channel_2"));
  EXPECT_EQ(run_export().value().block_count, 0U);
}

TEST_F(OrdererHandover, ExportChangesNothingOutsideMaintenanceMode) {
  import_blocks(2);
  write_blocks(1);
  EXPECT_EQ(run_export().value().obstacles, Obstacles{"the channel is not in maintenance mode"});
  EXPECT_EQ(BlockFiles::open(request_.block_directory).value().height(), 1U);
  EXPECT_TRUE(std::filesystem::exists(target_.wal_directory + "/channel"));
}

TEST_F(OrdererHandover, ExportRejectsAMistypedSnapshotDirectoryBeforeRenamingTheWal) {
  import_blocks(3);
  write_blocks(2);
  std::filesystem::create_directory(folder_.path() / "index");
  const auto copied = run_export();
  ASSERT_FALSE(copied);
  EXPECT_EQ(copied.error().code, Code::not_found);
  EXPECT_TRUE(std::filesystem::exists(target_.wal_directory + "/channel"));
}

}  // namespace
}  // namespace hanse::fabric
