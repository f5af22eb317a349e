// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/history_proof.hpp"

#include <gtest/gtest.h>

#include "fabric/config/config_update.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/consenter/consenter.hpp"
#include "fabric/consenter/test_consenter.hpp"

namespace hanse::fabric {
namespace {

// The only consenter of a channel. Two of these that order the same envelopes have the same blocks.
class HistoryProofs : public testing::TestWithParam<ConsensusKind> {
 protected:
  BftConsenter consenter_of(char name) const {
    const std::string pem = decode<SerializedIdentity>(network_.signers.at(name).identity().serialized)->certificate;
    return {static_cast<std::uint32_t>(name), "localhost", static_cast<std::uint32_t>(name), "O", pem, pem, pem};
  }

  Block make_genesis() {
    network_.plan.consensus = GetParam();
    network_.plan.consenters = {consenter_of('o')};
    return genesis_block(network_.plan);
  }

  Envelope transaction() const { return orderer_.envelope({.channel_id = "channel"}, "data"); }

  Envelope update(const SoleConsenter& at, const std::function<void(ConfigGroup&)>& edit_orderer) {
    const ChannelConfig& config = *at->config();
    ConfigGroup root = config.tree.channel_group;
    edit_orderer(root.groups.at(kOrderer));
    ConfigUpdateEnvelope update{encode(compute_update("channel", config.tree.channel_group, root).value())};
    const Signer& admin = network_.signers.at('O');
    const std::string header = encode(admin.new_header());
    update.signatures.push_back({header, admin.sign({header, update.config_update})});
    const Envelope sent = admin.envelope({.type = HeaderType::config_update, .channel_id = "channel"}, encode(update));
    const ConfigPtr next = apply_update(config, sent, cache_).value();
    return orderer_.envelope({.type = HeaderType::config, .channel_id = "channel"},
                             encode(ConfigEnvelope{next->tree, sent}));
  }

  Envelope resize_batches(const SoleConsenter& at, std::uint32_t count) {
    return update(
        at, [&](ConfigGroup& group) { set_value(group, "BatchSize", encode(BatchSize{count, 1u << 20, 1u << 20})); });
  }

  Envelope change_consenters(const SoleConsenter& at, const std::vector<BftConsenter>& consenters) {
    return update(at, [&](ConfigGroup& group) { set_consenters(group, GetParam(), consenters); });
  }

  void add_second_consenter() {
    ASSERT_TRUE(current_.order(change_consenters(current_, {consenter_of('o'), consenter_of('O')})));
  }

  void order_at_both(const Envelope& envelope) {
    ASSERT_TRUE(current_.order(envelope));
    ASSERT_TRUE(stale_.order(envelope));
  }

  HistoryProof proof_for(const HistoryRequest& request) const {
    return decode_history_proof(encode_history(current_->prove_history(request).value().value())).value();
  }

  // Runs the whole exchange.
  HistoryComparison compare() const {
    HistoryComparison comparison;
    for (int round = 0; round < 3; ++round) {
      comparison = stale_->compare_history(proof_for(comparison.request), sender_).value();
      if (!comparison.request.needs_configs) break;
    }
    return comparison;
  }

  TestNetwork network_;
  SignatureCache cache_;
  const Signer& orderer_ = network_.signers.at('o');
  const PublicKey sender_ = network_.signers.at('O').identity().key_id;
  const Block genesis_ = make_genesis();
  SoleConsenter current_{genesis_, orderer_};
  SoleConsenter stale_{genesis_, orderer_};
};

TEST_P(HistoryProofs, ShowTheConfigurationsThatACopyHasMissed) {
  order_at_both(resize_batches(current_, 5));
  order_at_both(transaction());
  EXPECT_FALSE(compare().config);
  ASSERT_TRUE(current_.order(transaction()));
  ASSERT_TRUE(current_.order(resize_batches(current_, 6)));
  add_second_consenter();
  const HistoryComparison comparison = compare();
  ASSERT_TRUE(comparison.config);
  EXPECT_EQ(comparison.config->consenters.size(), 2u);
  EXPECT_EQ(hash_of(comparison.config_block.header), hash_of(current_->opened_block(5)->header));
  EXPECT_TRUE(ChannelConfig::from(comparison.config_block));
  EXPECT_FALSE(comparison.forked_block);
}

TEST_P(HistoryProofs, RevealAForkBelowAndAtTheMissedConfiguration) {
  ASSERT_TRUE(current_.order(transaction()));
  add_second_consenter();
  ASSERT_TRUE(stale_.order(transaction()));
  EXPECT_EQ(compare().forked_block, 1u);
  ASSERT_TRUE(stale_.order(resize_batches(stale_, 5)));
  EXPECT_EQ(compare().forked_block, 2u);
}

TEST_P(HistoryProofs, AreRejectedIfForgedOrSentByAStranger) {
  order_at_both(transaction());
  add_second_consenter();
  const HistoryProof good = proof_for({.needs_configs = true, .block_number = 1});
  const auto accepts = [&](const std::function<void(HistoryProof&)>& edit) {
    HistoryProof proof = good;
    edit(proof);
    return stale_->compare_history(proof, sender_).has_value();
  };
  EXPECT_TRUE(accepts([](HistoryProof&) {}));
  EXPECT_FALSE(accepts([](HistoryProof& proof) { proof.configs[0].certificate.signatures.clear(); }));
  EXPECT_FALSE(accepts([](HistoryProof& proof) { proof.configs[0].certificate.signatures[0].node = 1; }));
  EXPECT_FALSE(accepts([](HistoryProof& proof) { ++proof.configs[0].certificate.view; }));
  EXPECT_FALSE(accepts([](HistoryProof& proof) { proof.configs[0].config_envelope.back() ^= 1; }));
  EXPECT_FALSE(accepts([](HistoryProof& proof) { proof.requested_block->seal.data_hash = Hash(); }));
  EXPECT_FALSE(stale_->compare_history(good, network_.signers.at('x').identity().key_id));
}

TEST_P(HistoryProofs, AreRejectedIfOnlyFormerConsentersSignedThem) {
  ASSERT_TRUE(stale_.order(resize_batches(stale_, 5)));
  add_second_consenter();
  const HistoryProof proof = proof_for({.needs_configs = true});
  EXPECT_TRUE(stale_->compare_history(proof, sender_));
  stale_.use_key(network_.signers.at('x'));
  EXPECT_FALSE(stale_->compare_history(proof, sender_));
}

TEST_P(HistoryProofs, HaveTimeToArriveOnlyIfTheStoreMayBeACopy) {
  stale_.restart(false);
  EXPECT_TRUE(stale_.order(transaction()));
  stale_.restart(true);
  EXPECT_FALSE(stale_.order(transaction(), 4'000));
  EXPECT_TRUE(stale_->may_be_copy());
  stale_.run_for(3'000);
  EXPECT_FALSE(stale_->may_be_copy());
  EXPECT_EQ(stale_->height(), 3u);
}

INSTANTIATE_TEST_SUITE_P(Consensus, HistoryProofs, testing::Values(ConsensusKind::raft, ConsensusKind::pbft));

}  // namespace
}  // namespace hanse::fabric
