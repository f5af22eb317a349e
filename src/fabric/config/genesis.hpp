// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The first block of a channel, with the policies of Fabric's test network.
#pragma once
#include "fabric/wire/configuration.hpp"
#include "fabric/wire/validation_rules.hpp"
#include "protocol/consensus_kind.hpp"

namespace hanse::fabric {

struct PeerOrganisationPlan {
  FabricMspConfig msp;
  std::vector<AnchorPeer> anchors;
};

struct ChannelPlan {
  std::string id;
  std::vector<PeerOrganisationPlan> peers;
  FabricMspConfig orderer_msp;
  std::vector<BftConsenter> consenters;
  ConsensusKind consensus = ConsensusKind::raft;
  BatchSize batch{500, 10u << 20, 2u << 20};
  std::int64_t time_ms = 0;
  ValidationRules rules = ValidationRules::fabric;
  bool has_fabric_peers = false;
  std::string batch_timeout = "2s";
};

Block genesis_block(const ChannelPlan& plan);

// Returns the configuration group of a peer organisation, with the default policies.
ConfigGroup organisation_group(const PeerOrganisationPlan& plan);
// Returns the consenters in the Orderer group of a valid configuration. Under Raft they have no id and no identity.
std::vector<BftConsenter> get_consenters(const ConfigGroup& orderer, ConsensusKind kind);
void set_consenters(ConfigGroup& orderer, ConsensusKind kind, const std::vector<BftConsenter>& consenters);
// Adds the capability that enables Fabric's validation rules to the Application group of a valid configuration.
void enable_fabric_rules(ConfigGroup& application);
// Gives the Channel group of a valid configuration what Fabric's own nodes need: Fabric's validation rules,
// kFabricPeersCapability and, under BFT, options for SmartBFT.
void enable_fabric_peers(ConfigGroup& root);
void set_value(ConfigGroup& group, const std::string& key, std::string value);

}  // namespace hanse::fabric
