// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/fabric_checks.hpp"

#include <gtest/gtest.h>

#include "crypto/x509/x509_revocation.hpp"
#include "fabric/config/ordering_options.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/config/update_admission.hpp"

namespace hanse::fabric {
namespace {

constexpr auto kDay = x509::Validity::days(1);

class FabricChecks : public testing::Test {
 protected:
  FabricChecks() { msp() = {.name = "A", .root_certs = {ca_.certificate}, .admins = {admin_}}; }

  FabricMspConfig& msp() { return network_.plan.peers.front().msp; }
  std::string problem(const std::function<void(ConfigGroup&)>& edit = [](ConfigGroup&) {}) const {
    Config tree = network_.config()->tree;
    edit(tree.channel_group);
    const auto defects = defects_for_fabric(*ChannelConfig::from("channel", tree).value());
    return defects.empty() ? "" : defects.front();
  }
  bool accepts(const ChannelConfig& current, const ChannelConfig& next, bool serves_fabric,
               const ConfigUpdateEnvelope& update = {}) const {
    const Envelope envelope = network_.signers.at('B').envelope({HeaderType::config_update}, encode(update));
    return check_update_for_fabric(current, next, encode(ConfigEnvelope{next.tree, envelope}), serves_fabric)
        .has_value();
  }

  TestNetwork network_;
  const x509::Identity ca_ = x509::create_authority("ca", kDay).value();
  const std::string admin_ = x509::issue(ca_, "admin", x509::Usage::node, kDay).value().certificate;
};

TEST_F(FabricChecks, AcceptANewChannel) { EXPECT_EQ(problem(), ""); }

TEST_F(FabricChecks, RequireAnAdministrator) {
  msp().admins.clear();
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "has no administrator", problem());
  msp().node_units = NodeUnits{.enable = true, .admin = UnitIdentifier{"", "admin"}};
  EXPECT_EQ(problem(), "");
}

TEST_F(FabricChecks, RejectARevokedOrForeignAdministrator) {
  msp().revocation_lists = {x509::revoke(ca_, "", {&admin_, 1}, kDay).value()};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "has been revoked", problem());
  msp().admins = network_.plan.orderer_msp.admins;
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "invalid certificate in admincerts", problem());
}

TEST_F(FabricChecks, RejectAnAdministratorOutsideTheNodeUnits) {
  msp().node_units = NodeUnits{.enable = true, .client = UnitIdentifier{"", "client"}};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "neither a client's nor an admin's", problem());
}

TEST_F(FabricChecks, RejectALeafCertificateInThePlaceOfACa) {
  msp().tls_root_certs = {admin_};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "invalid TLS CAs", problem());
  msp().tls_root_certs.clear();
  msp().units = {{admin_, "unit"}};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "is not one of its CAs", problem());
}

TEST_F(FabricChecks, RejectSm3) {
  msp().crypto = CryptoConfig{kSm3Family};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "SM3", problem());
}

TEST_F(FabricChecks, ApplyTheRulesForOrdererAddresses) {
  const auto add_global = [](ConfigGroup& root) { set_value(root, "OrdererAddresses", encode(Addresses{{"a:1"}})); };
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "does not allow OrdererAddresses", problem(add_global));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "requires Endpoints", problem([](ConfigGroup& root) {
                        root.groups[kOrderer].groups["OrdererOrg"].values.erase("Endpoints");
                      }));
  EXPECT_EQ(problem([&](ConfigGroup& root) {
              add_global(root);
              set_value(root, "Capabilities", encode(Capabilities{{{"V2_0", {}}}}));
            }),
            "");
}

TEST_F(FabricChecks, ParseTheBatchTimeoutAsGoDoes) {
  for (const auto& [text, is_valid] : {std::pair("1m30.5s", true),
                                       {"500ms", true},
                                       {"2ss", false},
                                       {"1.2.3s", false},
                                       {"0.1ns", false},
                                       {"3000000h", false}}) {
    const std::string value = encode(TextValue{text});
    const auto edit = [&](ConfigGroup& root) { set_value(root.groups[kOrderer], "BatchTimeout", value); };
    EXPECT_EQ(problem(edit).empty(), is_valid) << text;
  }
}

TEST_F(FabricChecks, RequireTheCapabilitiesThatFabricNeeds) {
  EXPECT_NE(problem([](ConfigGroup& root) { root.groups[kOrderer].values.erase("Capabilities"); }), "");
  const auto use_v2 = [](ConfigGroup& root) { set_value(root, "Capabilities", encode(Capabilities{{{"V2_0", {}}}})); };
  EXPECT_EQ(problem(use_v2), "");
  network_.plan.consensus = ConsensusKind::pbft;
  EXPECT_EQ(problem(use_v2), "BFT requires the Channel capability V3_0");
}

TEST_F(FabricChecks, RejectNamesThatAreNotUtf8) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "sub-policy", problem([](ConfigGroup& root) {
                        root.groups[kApplication].policies["Extra"] = {
                            0, TypedPolicy{kImplicitMetaPolicy, encode(ImplicitMetaPolicy{"\xff"})}, "Admins"};
                      }));
  msp().node_units = NodeUnits{.peer = UnitIdentifier{"", "\xff"}};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "not valid UTF-8", problem());
}

TEST_F(FabricChecks, RejectUnknownFieldsInTheTreeOfAnUpdate) {
  const ConfigPtr config = network_.config();
  EXPECT_TRUE(accepts(*config, *config, true, {std::string("\x1a\x02\x08\x00", 4)}))
      << "a write set with an explicit version 0";
  EXPECT_FALSE(accepts(*config, *config, true, {"\x1a\x02\x30\x01"})) << "a write set with field 6";
  EXPECT_FALSE(accepts(*config, *config, true, {"\x1a\x02\x28\x01"})) << "a mod_policy that is an integer";
}

TEST(OrderingOptions, FollowTheRulesOfSmartBft) {
  // A field that is appended replaces the default.
  const auto accepts = [](const std::string& field, const BatchSize& batch = ChannelPlan().batch) {
    return check_ordering_options({"BFT", default_smartbft_options() + field}, batch).has_value();
  };
  EXPECT_TRUE(accepts(std::string("\x72\x02") + "1s"));
  EXPECT_FALSE(accepts(std::string("\x72\x01") + "1")) << "a CollectTimeout without a unit";
  EXPECT_FALSE(accepts(std::string("\x32\x02") + "1m")) << "a RequestForwardTimeout above RequestComplainTimeout";
  EXPECT_FALSE(accepts(std::string("\x52\x02") + "1m")) << "a ViewChangeResendInterval above ViewChangeTimeout";
  EXPECT_FALSE(accepts(std::string("\x28\x00", 2))) << "a RequestPoolSize of 0";
  EXPECT_FALSE(accepts("\x88\x01\x02")) << "LeaderRotation without DecisionsPerLeader";
  EXPECT_FALSE(accepts("", {1, 1000, 1000}));
}

TEST_F(FabricChecks, RejectANewDefectAlongsideAToleratedOne) {
  msp().admins.clear();
  const ConfigPtr current = network_.config();
  network_.plan.peers.back().msp.admins.clear();
  EXPECT_FALSE(accepts(*current, *network_.config(), true));
}

TEST_F(FabricChecks, ApplyToUpdatesOnlyIfTheChannelServesFabric) {
  const ConfigPtr current = network_.config();
  msp().admins.clear();
  const ConfigPtr next = network_.config();
  EXPECT_TRUE(accepts(*current, *next, false));
  EXPECT_FALSE(accepts(*current, *next, true));
  EXPECT_TRUE(accepts(*next, *next, true)) << "Fabric's peers already run on this defect";
  network_.plan.has_fabric_peers = true;
  EXPECT_FALSE(accepts(*next, *network_.config(), false));
}

}  // namespace
}  // namespace hanse::fabric
