// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/block_import.hpp"

#include <gtest/gtest.h>

#include "fabric/config/config_update.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/consenter/votes.hpp"
#include "storage/kv/format.hpp"

namespace hanse::fabric {
namespace {

class BlockImports : public testing::Test {
 protected:
  // The import verifies the orderer's signature of a configuration block, but not the update in it.
  Block next_block(std::optional<std::int32_t> consensus_state = {}) {
    const Signer& orderer = network_.signers.at('o');
    BlockSeal seal{blocks_.size(), sha256_of({der_of(blocks_.back().header)})};
    Envelope envelope = orderer.envelope({.channel_id = "channel"}, "data");
    if (consensus_state) {
      std::string& value = tree_.channel_group.groups.at(kOrderer).values.at("ConsensusType").value;
      ConsensusType type = decode<ConsensusType>(value).value();
      type.state = *consensus_state;
      value = encode(type);
      ++tree_.sequence;
      envelope = orderer.envelope({.type = HeaderType::config, .channel_id = "channel"}, encode(ConfigEnvelope{tree_}));
    }
    seal.data_hash = sha256_of({encode(envelope)});
    return blocks_.emplace_back(
        Block{seal.header(), BlockData{{encode(envelope)}}, {{signature_by(orderer, seal).value()}}});
  }

  BlockImport open() { return BlockImport::open(*store_, "channel").value(); }
  BlockImport import_all() {
    BlockImport import = open();
    while (import.height() < blocks_.size()) import.add(blocks_[import.height()], cache_).value();
    return import;
  }

  TestNetwork network_;
  std::vector<Block> blocks_{genesis_block(network_.plan)};
  Config tree_ = network_.config()->tree;
  const std::shared_ptr<kv::KvStore> store_ = kv::open_memory();
  SignatureCache cache_;
};

TEST_F(BlockImports, StartTheCoreAtAMaintenanceBlock) {
  next_block();
  EXPECT_FALSE(import_all().finish(1));
  EXPECT_FALSE(OrderedBlocks::has_begun(*store_).value());
  next_block(1);
  ASSERT_TRUE(import_all().finish(7));
  OrderedBlocks blocks(*store_);
  const auto loaded = blocks.load().value();
  EXPECT_EQ(loaded.restored.head.number, 2);
  EXPECT_EQ(loaded.store_id, 7);
  EXPECT_EQ(blocks.base(), (ChannelBase{2, sha256_of({der_of(blocks_[2].header)})}));
  for (const Block& block : blocks_) EXPECT_EQ(blocks.block(block.header.number).value(), encode(block));
}

TEST_F(BlockImports, RejectForgedAndForeignBlocks) {
  BlockImport import = import_all();
  const Block good = next_block();
  const auto code_with = [&](const std::function<void(Block&)>& edit) {
    Block block = good;
    edit(block);
    return import.add(block, cache_).error().code;
  };
  EXPECT_EQ(code_with([](Block& block) { ++block.header.number; }), Code::refused);
  EXPECT_EQ(code_with([](Block& block) { block.header.previous_hash[0] ^= 1; }), Code::wrong_genesis);
  EXPECT_EQ(code_with([](Block& block) { block.data->envelopes[0].back() ^= 1; }), Code::refused);
  EXPECT_EQ(code_with([](Block& block) { block.metadata.slots[0].back() ^= 1; }), Code::refused);
  EXPECT_EQ(code_with([](Block& block) { block.data.reset(); }), Code::refused);
  EXPECT_TRUE(import.add(good, cache_));
  const auto other_store = kv::open_memory();
  EXPECT_EQ(BlockImport::open(*other_store, "other")->add(blocks_[0], cache_).error().code, Code::wrong_genesis);
}

TEST_F(BlockImports, EraseTheVotesOfAnEarlierBase) {
  ASSERT_TRUE(OrderedBlocks::begin(*store_, blocks_[0], 1));
  OrderedBlocks earlier(*store_);
  ASSERT_TRUE(earlier.add_record({earlier.load()->restored.next_position, group::VotesLostRecord{1}}, {}, {}));
  next_block(1);
  ASSERT_TRUE(import_all().finish(2));
  OrderedBlocks blocks(*store_);
  EXPECT_TRUE(blocks.load().value().restored.records.empty());
  EXPECT_EQ(blocks.block(0).value(), encode(blocks_[0]));
}

TEST_F(BlockImports, KeepTheirFormatWhenAProposalIsCompressed) {
  next_block(1);
  ASSERT_TRUE(import_all().finish(1));
  OrderedBlocks blocks(*store_);
  ASSERT_TRUE(blocks.load());
  ASSERT_TRUE(blocks.add_block({}, {std::make_shared<const std::string>(100'000, 'x')}));
  EXPECT_EQ(read_be<std::uint32_t>(store_->get(Bytes{kv::kFormatTag}).value()->data()),
            kv::kImportedBlocksFormatVersion);
}

TEST_F(BlockImports, StartAgainAfterADiscard) {
  next_block(1);
  BlockImport import = import_all();
  ASSERT_TRUE(import.discard());
  EXPECT_EQ(import.height(), 0U);
  EXPECT_EQ(open().height(), 0U);
}

// A peer that joins with a snapshot chooses its validation rules by the next block.
TEST(CutBlock, ShowsThatAChannelBeganUnderFabric) {
  const TestNetwork network;
  SignatureCache cache;
  for (const Origin origin : {Origin::hanse, Origin::fabric}) {
    const ConfigPtr config = ChannelConfig::from(genesis_block(network.plan), origin).value();
    const BlockSeal seal = cut_block(*config, {}, {}, cache, true).seal;
    const Block block{seal.header(), BlockData(), {{signature_by(network.signers.at('o'), seal).value()}}};
    EXPECT_EQ(began_under_fabric(block, *config), origin == Origin::fabric);
  }
}

// A Byzantine consenter can propose a configuration that no honest orderer would have admitted.
TEST(CutBlock, LeavesOutAConfigurationThatFabricRejects) {
  const TestNetwork network;
  const ConfigPtr config = network.config();
  const Signer& admin = network.signers.at('O');
  SignatureCache cache;
  const auto is_ordered = [&](const std::string& timeout, HeaderType type, bool for_fabric) {
    ConfigGroup changed = config->tree.channel_group;
    set_value(changed.groups.at(kOrderer), "BatchTimeout", encode(TextValue{timeout}));
    const std::string delta = encode(compute_update("channel", config->tree.channel_group, changed).value());
    const std::string header = encode(admin.new_header());
    const Envelope update =
        admin.envelope({.type = type, .channel_id = "channel"},
                       encode(ConfigUpdateEnvelope{delta, {{header, admin.sign({header, delta})}}}));
    const ConfigEnvelope data{apply_update(*config, update, cache).value()->tree, update};
    const Envelope envelope = admin.envelope({.type = HeaderType::config, .channel_id = "channel"}, encode(data));
    const EnvelopeList list{std::make_shared<const std::string>(encode(envelope))};
    return cut_block(*config, {}, list, cache, for_fabric).next_config != nullptr;
  };
  EXPECT_TRUE(is_ordered("1s", HeaderType::config_update, true));
  EXPECT_FALSE(is_ordered("1ss", HeaderType::config_update, true));
  EXPECT_FALSE(is_ordered("1s", HeaderType::message, true));
  EXPECT_TRUE(is_ordered("1ss", HeaderType::message, false)) << "older releases order it";
}

TEST(CutBlock, FillsAnEmptyBlockOnlyForFabric) {
  const TestNetwork network;
  SignatureCache cache;
  const auto cut = [&](char signer, const std::string& tx_id, bool for_fabric) {
    const Envelope envelope = network.signers.at(signer).envelope({.channel_id = "channel", .tx_id = tx_id}, "data");
    const EnvelopeList list{std::make_shared<const std::string>(encode(envelope))};
    return cut_block(*network.config(), {}, list, cache, for_fabric);
  };
  EXPECT_EQ(cut('x', "id", false).seal.data_hash, sha256_of({}));
  const BlockSeal filled = cut('x', "id", true).seal;
  EXPECT_EQ(filled.data_hash, sha256_of({filler_envelope("channel", filled)}));
  EXPECT_TRUE(is_canonical_envelope(filler_envelope("channel", filled)));
  EXPECT_TRUE(cut('a', "id", true).left_out.empty());
  EXPECT_TRUE(cut('a', "\xff", false).left_out.empty());
  EXPECT_FALSE(cut('a', "\xff", true).left_out.empty());
}

}  // namespace
}  // namespace hanse::fabric
