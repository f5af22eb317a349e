// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/config_update.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "fabric/config/config_changes.hpp"
#include "fabric/config/test_network.hpp"

namespace hanse::fabric {
namespace {

ConfigValue& batch_size_in(ConfigGroup& root) { return root.groups[kOrderer].values["BatchSize"]; }
void resize_batches(ConfigGroup& root) { batch_size_in(root).value = encode(BatchSize{7, 1u << 20, 1u << 20}); }
void remove_c(ConfigGroup& root) { root.groups[kApplication].groups.erase("C"); }

void add_anchor_of_a(ConfigGroup& root) {
  set_value(root.groups[kApplication].groups["A"], "AnchorPeers", encode(AnchorPeers{{{"localhost", 7051}}}));
}

void raise_versions(ConfigGroup& group, const ConfigGroup& written) {
  group.version = written.version;
  for (const auto& [name, value] : written.values) group.values.at(name).version = value.version;
  for (const auto& [name, policy] : written.policies) group.policies.at(name).version = policy.version;
  for (const auto& [name, below] : written.groups) raise_versions(group.groups.at(name), below);
}

class ConfigUpdates : public testing::Test {
 protected:
  ConfigUpdate update_for(const std::function<void(ConfigGroup&)>& edit) const {
    ConfigGroup next = config_->tree.channel_group;
    edit(next);
    return compute_update("channel", config_->tree.channel_group, next).value();
  }

  Envelope sign(const ConfigUpdate& update, std::string_view names) const {
    ConfigUpdateEnvelope envelope{encode(update)};
    for (const char name : names) {
      const Signer& signer = network_.signers.at(name);
      const std::string header = encode(signer.new_header());
      envelope.signatures.push_back({header, signer.sign({header, envelope.config_update})});
    }
    return network_.signers.at('A').envelope({HeaderType::config_update}, encode(envelope));
  }

  Result<ConfigPtr> apply(const ConfigUpdate& update, std::string_view names) {
    return apply_update(*config_, sign(update, names), cache_);
  }

  const TestNetwork network_;
  ConfigPtr config_ = network_.config();
  SignatureCache cache_;
};

TEST_F(ConfigUpdates, NeedTheModPolicyOfEachChangedElement) {
  const struct {
    void (*edit)(ConfigGroup&);
    const char* signers;
    bool is_accepted;
  } cases[] = {
      {resize_batches, "O", true},  {resize_batches, "o", false},    {resize_batches, "ABC", false},
      {add_anchor_of_a, "A", true}, {add_anchor_of_a, "BCO", false}, {add_anchor_of_a, "", false},
      {remove_c, "AB", true},       {remove_c, "AA", false},         {remove_c, "Ab", false},
      {remove_c, "AX", false},      {remove_c, "XBC", true},
  };
  for (const auto& test : cases)
    EXPECT_EQ(apply(update_for(test.edit), test.signers).has_value(), test.is_accepted) << test.signers;
}

// Fabric reports these causes only as text.
TEST_F(ConfigUpdates, AreRejectedWithFabricsReasonIfMalformed) {
  const std::pair<const char*, void (*)(ConfigUpdate&)> cases[] = {
      {"but envelope for channel", [](ConfigUpdate& update) { update.channel_id = "other"; }},
      {"currently at version 0", [](ConfigUpdate& update) { update.read_set->version = 1; }},
      {"does not contain element", [](ConfigUpdate& update) { update.read_set->values["New"] = {}; }},
      {"delta set was empty", [](ConfigUpdate& update) { update.write_set = update.read_set; }},
      {"to version 2", [](ConfigUpdate& update) { batch_size_in(*update.write_set).version = 2; }},
      {"to version 0", [](ConfigUpdate& update) { batch_size_in(*update.write_set).version = 0; }},
      {"mod_policy not set", [](ConfigUpdate& update) { batch_size_in(*update.write_set).mod_policy = ""; }},
      {"invalid mod_policy", [](ConfigUpdate& update) { batch_size_in(*update.write_set).mod_policy = "../A"; }},
      {"config ID", [](ConfigUpdate& update) { update.write_set->values["a b"] = {}; }},
      {"key does not exist", [](ConfigUpdate& update) { update.write_set->values["New"] = {1, "", "Admins"}; }},
      {"did not appear", [](ConfigUpdate& update) { update.write_set->values["New"] = {0, "", "Admins"}; }},
  };
  for (const auto& [reason, damage] : cases) {
    ConfigUpdate update = update_for(resize_batches);
    damage(update);
    const auto next = apply(update, "ABCO");
    ASSERT_FALSE(next) << reason;
    EXPECT_PRED_FORMAT2(testing::IsSubstring, reason, next.error().text);
  }
}

TEST_F(ConfigUpdates, ApplyOnceAndDoNotConflictWithUnrelatedUpdates) {
  const ConfigUpdate first = update_for(resize_batches);
  const ConfigUpdate unrelated = update_for(remove_c);
  config_ = apply(first, "O").value();
  EXPECT_FALSE(apply(first, "O"));
  config_ = apply(unrelated, "AB").value();
  EXPECT_EQ(config_->tree.sequence, 2u);
  EXPECT_EQ(config_->batch.max_message_count, 7u);
  EXPECT_EQ(config_->organisation("C"), nullptr);
}

TEST_F(ConfigUpdates, AddOneConsenterAtATime) {
  std::vector<BftConsenter> all = network_.plan.consenters;
  const auto edit = [&](ConfigGroup& root) { set_consenters(root.groups[kOrderer], ConsensusKind::raft, all); };
  all.push_back(TestNetwork::new_consenter(2));
  EXPECT_TRUE(apply(update_for(edit), "O"));
  all.push_back(TestNetwork::new_consenter(3));
  EXPECT_FALSE(apply(update_for(edit), "O"));
}

void set_type(ConfigGroup& root, const char* type) {
  set_value(root.groups[kOrderer], "ConsensusType", encode(ConsensusType{type}));
}

void set_raft_consenters(ConfigGroup& root, const std::vector<BftConsenter>& all) {
  set_consenters(root.groups[kOrderer], ConsensusKind::raft, all);
}

TEST_F(ConfigUpdates, AreAcceptedByPeersEvenIfHanseCannotOrderThem) {
  const BftConsenter first = network_.plan.consenters.front();
  const BftConsenter second = TestNetwork::new_consenter(2), third = TestNetwork::new_consenter(3);
  const std::pair<const char*, std::function<void(ConfigGroup&)>> cases[] = {
      {"Raft to BFT", [&](ConfigGroup& root) { set_consenters(root.groups[kOrderer], ConsensusKind::pbft, {first}); }},
      {"two new consenters", [&](ConfigGroup& root) { set_raft_consenters(root, {first, second, third}); }},
      {"two consenters with one key", [&](ConfigGroup& root) { set_raft_consenters(root, {first, first}); }},
      {"a malformed certificate", [](ConfigGroup& root) { set_raft_consenters(root, {{1, "localhost"}}); }},
      {"solo", [](ConfigGroup& root) { set_type(root, "solo"); }},
      {"kafka", [](ConfigGroup& root) { set_type(root, "kafka"); }},
      {"200,000 messages",
       [](ConfigGroup& root) { batch_size_in(root).value = encode(BatchSize{200'000, 1u << 20, 1u << 20}); }},
      {"an Idemix organisation",
       [](ConfigGroup& root) {
         ConfigGroup& added = root.groups[kApplication].groups["I"] = {.mod_policy = "Admins"};
         set_value(added, "MSP", encode(MspConfig{1, encode(TextValue{"I"})}));
       }},
      {"Application capability V1_4_2",
       [](ConfigGroup& root) {
         set_value(root.groups[kApplication], "Capabilities", encode(Capabilities{{{"V1_4_2", {}}}}));
       }},
  };
  for (const auto& [name, edit] : cases) {
    const ConfigUpdate update = update_for(edit);
    ConfigGroup next = config_->tree.channel_group;
    edit(next);
    raise_versions(next, *update.write_set);
    const std::string envelope = encode(ConfigEnvelope{{1, next}, sign(update, "ABCO")});
    const auto at_peer = next_peer_config(*config_, envelope, cache_);
    EXPECT_TRUE(at_peer) << name << ": " << at_peer.error().text;
    EXPECT_FALSE(next_config(*config_, envelope, cache_)) << name;
    EXPECT_FALSE(apply(update, "ABCO")) << name;
  }
}

TEST_F(ConfigUpdates, EnableFabricsRulesWithTheApprovalOfThePeerOrganisations) {
  ChannelPlan plan = network_.plan;
  plan.rules = ValidationRules::legacy;
  config_ = ChannelConfig::from(genesis_block(plan)).value();
  EXPECT_EQ(config_->rules, ValidationRules::legacy);
  EXPECT_EQ(ChannelConfig::from(genesis_block(plan), Origin::fabric).value()->rules, ValidationRules::fabric);
  const ConfigUpdate update = update_for([](ConfigGroup& root) { enable_fabric_rules(root.groups[kApplication]); });
  EXPECT_FALSE(apply(update, "AO"));
  EXPECT_EQ(apply(update, "AB").value()->rules, ValidationRules::fabric);
}

TEST_F(ConfigUpdates, KeepTheChannelsOrigin) {
  config_ = ChannelConfig::from("channel", config_->tree, Origin::fabric).value();
  EXPECT_EQ(apply(update_for(resize_batches), "O").value()->origin, Origin::fabric);
}

TEST(ChannelOrigin, FollowsFromTheConsenterMetadataOrType) {
  const std::tuple<const char*, std::string, bool> cases[] = {
      {"etcdraft", "", false},
      {"BFT", std::string(32, 'd'), false},
      {"etcdraft", encode(Metadata{"\x0a\x01\x01\x10\x02\x18\x03"}), true},
      {"BFT", "\x10\x01", true},
      {"solo", "", true},
  };
  Config tree = TestNetwork().config()->tree;
  for (const auto& [type, metadata, is_fabric] : cases) {
    set_type(tree.channel_group, type);
    const Block block{.metadata = {{encode(Metadata{encode(OrdererBlockMetadata{{}, metadata})})}}};
    EXPECT_EQ(began_under_fabric(block, *ChannelConfig::from("channel", tree).value()), is_fabric) << type;
  }
}

TEST_F(ConfigUpdates, MustProduceTheConfigurationInTheirBlock) {
  const Envelope update = sign(update_for(resize_batches), "O");
  Config tree = apply_update(*config_, update, cache_).value()->tree;
  EXPECT_TRUE(next_config(*config_, encode(ConfigEnvelope{tree, update}), cache_));
  EXPECT_FALSE(next_config(*config_, encode(ConfigEnvelope{tree}), cache_));
  EXPECT_FALSE(next_config(*config_, encode(ConfigEnvelope{{2, tree.channel_group}, update}), cache_));
  remove_c(tree.channel_group);
  EXPECT_FALSE(next_config(*config_, encode(ConfigEnvelope{tree, update}), cache_));
}

TEST_F(ConfigUpdates, ShowSignersTheOldAndNewValues) {
  const auto preview = [&](const std::function<void(ConfigGroup&)>& edit) {
    std::string text;
    const auto entries = preview_update(*config_, encode(update_for(edit))).value();
    for (const std::string& entry : entries) text += entry + "\n";
    return text;
  };
  EXPECT_EQ(preview(add_anchor_of_a),
            "adds /Channel/Application/A/AnchorPeers\n  + localhost:7051\n  + mod_policy: Admins\n");
  const std::string resized = preview(resize_batches);
  EXPECT_TRUE(resized.contains(fmt::format("  - max_message_count: {}\n", config_->batch.max_message_count)))
      << resized;
  EXPECT_TRUE(resized.contains("  + max_message_count: 7\n")) << resized;
  const std::string usurped = preview([](ConfigGroup& root) {
    root.groups[kApplication].policies["Admins"].policy =
        TypedPolicy{kSignaturePolicy, encode(n_out_of(1, {principal_of("C", Role::admin)}))};
  });
  EXPECT_EQ(usurped, "changes the policy /Channel/Application/Admins\n  - MAJORITY Admins\n  + OutOf(1, 'C.admin')\n");
}

TEST_F(ConfigUpdates, ShowEveryCertificateOfANewOrganisationAndUnknownFields) {
  ConfigGroup before = config_->tree.channel_group, after = before;
  remove_c(before);
  batch_size_in(after).value += "\x78\x01";
  std::string text;
  for (const std::string& entry : describe_changes(before, after)) text += entry + "\n";
  const Hash root = x509::parse_certificate(network_.plan.peers[2].msp.root_certs[0]).value().fingerprint;
  EXPECT_TRUE(text.contains("  + root CA: ca, SHA-256 fingerprint " + to_hex(root))) << text;
  EXPECT_TRUE(text.contains("adds the policy /Channel/Application/C/Admins\n  + OutOf(1, 'C.admin')")) << text;
  EXPECT_TRUE(text.contains("BatchSize\n  + not fully decoded")) << text;
}

}  // namespace
}  // namespace hanse::fabric
