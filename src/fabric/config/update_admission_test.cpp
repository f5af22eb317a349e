// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/update_admission.hpp"

#include <gtest/gtest.h>

#include <ctime>

#include "crypto/x509/x509_revocation.hpp"
#include "fabric/config/genesis.hpp"

namespace hanse::fabric {
namespace {

class UpdateAdmission : public testing::Test {
 protected:
  static constexpr auto kDay = x509::Validity::days(1);
  static x509::Identity new_ca() { return x509::create_authority("ca", kDay).value(); }
  static BftConsenter consenter(const x509::Identity& ca, std::uint32_t id) {
    const std::string pem = x509::issue(ca, "orderer", x509::Usage::node, kDay).value().certificate;
    return {id, "localhost", 7050 + id, "O", pem, pem, pem};
  }

  // Returns the configuration that `plan_` describes at the moment.
  ConfigGroup tree() const { return ChannelConfig::from(genesis_block(plan_)).value()->tree.channel_group; }
  bool admits(const ConfigGroup& current, const ConfigGroup& next) const {
    return check_update_admission(*ChannelConfig::from("c", {0, current}).value(),
                                  *ChannelConfig::from("c", {1, next}).value(), now_ms_)
        .has_value();
  }
  ConfigGroup tree_in_maintenance() const {
    ConfigGroup root = tree();
    std::string& value = root.groups.at(kOrderer).values.at("ConsensusType").value;
    ConsensusType type = decode<ConsensusType>(value).value();
    type.state = 1;
    value = encode(type);
    return root;
  }

  const x509::Identity ca_ = new_ca();
  ChannelPlan plan_{"c",
                    {},
                    {.name = "O", .root_certs = {ca_.certificate}, .tls_root_certs = {ca_.certificate}},
                    {consenter(ca_, 1), consenter(ca_, 2)},
                    ConsensusKind::pbft};
  const ConfigGroup first_ = tree();
  std::int64_t now_ms_ = (std::time(nullptr) + 600) * 1000;
};

TEST_F(UpdateAdmission, RequiresBlockValidationToMatchTheBftConsenters) {
  plan_.consenters.push_back(consenter(ca_, 3));
  ConfigGroup stale = tree();
  stale.groups.at(kOrderer).policies = first_.groups.at(kOrderer).policies;
  EXPECT_TRUE(admits(first_, tree()));
  EXPECT_FALSE(admits(first_, stale)) << "only the consenters change";
  EXPECT_FALSE(admits(tree(), stale)) << "only the policy changes";
  EXPECT_TRUE(admits(stale, stale)) << "an existing mismatch blocks no other update";
  EXPECT_TRUE(admits(stale, tree()));
}

TEST_F(UpdateAdmission, RejectsEachCertificateFromAnotherCa) {
  for (const auto field : {&BftConsenter::identity, &BftConsenter::client_tls_cert, &BftConsenter::server_tls_cert}) {
    plan_.consenters.back() = consenter(ca_, 2);
    plan_.consenters.back().*field = consenter(new_ca(), 2).identity;
    EXPECT_FALSE(admits(first_, tree()));
    EXPECT_TRUE(admits(tree(), tree()));
  }
}

TEST_F(UpdateAdmission, ChecksExpiryOfNewConsentersOnly) {
  now_ms_ += 2LL * 86'400'000;
  plan_.consenters.pop_back();
  EXPECT_TRUE(admits(first_, tree()));
  EXPECT_FALSE(admits(tree(), first_));
}

TEST_F(UpdateAdmission, RejectsRemovingATlsCaThatIsInUse) {
  plan_.consensus = ConsensusKind::raft;
  const ConfigGroup current = tree();
  plan_.orderer_msp.tls_root_certs = {new_ca().certificate};
  EXPECT_FALSE(admits(current, tree()));
}

TEST_F(UpdateAdmission, RevokesABftConsenterOnlyWithItsRemoval) {
  plan_.orderer_msp.revocation_lists = {x509::revoke(ca_, "", {&plan_.consenters.back().identity, 1}, kDay).value()};
  EXPECT_FALSE(admits(first_, tree()));
  plan_.consenters.pop_back();
  EXPECT_TRUE(admits(first_, tree()));
}

TEST_F(UpdateAdmission, LeavesNoRevokedCertificateInAdmincerts) {
  const std::string admin = consenter(ca_, 3).identity;
  plan_.consensus = ConsensusKind::raft;
  plan_.orderer_msp.admins = {admin};
  plan_.orderer_msp.node_units = NodeUnits{.enable = true, .client = UnitIdentifier{"", "client"}};
  plan_.orderer_msp.revocation_lists = {x509::revoke(ca_, "", {&admin, 1}, kDay).value()};
  plan_.rules = ValidationRules::legacy;
  const ConfigGroup current = tree();
  EXPECT_TRUE(admits(current, current));
  plan_.rules = ValidationRules::fabric;
  EXPECT_FALSE(admits(current, tree()));
  plan_.orderer_msp.admins.clear();
  EXPECT_TRUE(admits(current, tree()));
}

TEST_F(UpdateAdmission, ChangesNothingElseWithMaintenanceMode) {
  const ConfigGroup entered = tree_in_maintenance();
  EXPECT_TRUE(admits(first_, entered));
  EXPECT_TRUE(admits(entered, first_));
  ++plan_.batch.max_message_count;
  EXPECT_FALSE(admits(first_, tree_in_maintenance()));
  EXPECT_FALSE(admits(entered, tree()));
  EXPECT_TRUE(admits(entered, tree_in_maintenance()));
}

TEST_F(UpdateAdmission, ChangesNoRaftConsenterWithMaintenanceMode) {
  plan_.consensus = ConsensusKind::raft;
  const ConfigGroup current = tree();
  plan_.consenters.back() = consenter(ca_, 2);
  EXPECT_TRUE(admits(current, tree()));
  EXPECT_FALSE(admits(current, tree_in_maintenance()));
}

}  // namespace
}  // namespace hanse::fabric
