// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/genesis.hpp"

#include "fabric/config/channel_config.hpp"
#include "fabric/config/ordering_options.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr const char* kAdmins = "Admins";

void set_policy(ConfigGroup& group, const std::string& name, TypedPolicy policy) {
  group.policies[name] = {0, std::move(policy), kAdmins};
}

TypedPolicy any_of(const std::string& msp_id, std::initializer_list<Role> roles) {
  std::vector<MspPrincipal> principals;
  for (const Role role : roles) principals.push_back(principal_of(msp_id, role));
  return {kSignaturePolicy, encode(n_out_of(1, std::move(principals)))};
}

TypedPolicy implicit(std::int32_t rule, const std::string& name) {
  return {kImplicitMetaPolicy, encode(ImplicitMetaPolicy{name, rule})};
}

ConfigGroup parent_group(const std::string& capability) {
  ConfigGroup group{.mod_policy = kAdmins};
  set_policy(group, "Readers", implicit(kAny, "Readers"));
  set_policy(group, "Writers", implicit(kAny, "Writers"));
  set_policy(group, kAdmins, implicit(kMajority, kAdmins));
  set_value(group, "Capabilities", encode(Capabilities{{{capability, {}}}}));
  return group;
}

// Without NodeOUs there are only members and administrators.
ConfigGroup msp_group(const FabricMspConfig& msp, bool has_roles) {
  using enum Role;
  ConfigGroup group{.mod_policy = kAdmins};
  set_value(group, "MSP", encode(MspConfig{0, encode(msp)}));
  set_policy(group, "Readers", has_roles ? any_of(msp.name, {admin, peer, client}) : any_of(msp.name, {member}));
  set_policy(group, "Writers", has_roles ? any_of(msp.name, {admin, client}) : any_of(msp.name, {member}));
  set_policy(group, kAdmins, any_of(msp.name, {admin}));
  return group;
}

ConfigGroup orderer_group(const ChannelPlan& plan) {
  ConfigGroup group = parent_group("V2_0"), organisation = msp_group(plan.orderer_msp, false);
  Addresses endpoints;
  for (const BftConsenter& one : plan.consenters)
    endpoints.addresses.push_back(one.host.contains(':') ? fmt::format("[{}]:{}", one.host, one.port)
                                                         : fmt::format("{}:{}", one.host, one.port));
  set_value(organisation, "Endpoints", encode(endpoints));
  group.groups["OrdererOrg"] = std::move(organisation);
  set_value(group, "BatchSize", encode(plan.batch));
  set_value(group, "BatchTimeout", encode(TextValue{plan.batch_timeout}));
  set_value(group, "ChannelRestrictions", "");
  set_policy(group, "BlockValidation", implicit(kAny, "Writers"));
  set_consenters(group, plan.consensus, plan.consenters);
  return group;
}

void add_capability(ConfigGroup& group, const std::string& name) {
  auto capabilities = *decode<Capabilities>(group.values.at("Capabilities").value);
  if (capabilities.names.try_emplace(name).second) set_value(group, "Capabilities", encode(capabilities));
}

}  // namespace

void set_value(ConfigGroup& group, const std::string& key, std::string value) {
  group.values.try_emplace(key, ConfigValue{.mod_policy = kAdmins}).first->second.value = std::move(value);
}

void enable_fabric_rules(ConfigGroup& application) { add_capability(application, kFabricRulesCapability); }

void enable_fabric_peers(ConfigGroup& root) {
  enable_fabric_rules(root.groups.at(kApplication));
  add_capability(root.groups.at(kApplication), kFabricPeersCapability);
  std::string& value = root.groups.at(kOrderer).values.at("ConsensusType").value;
  auto type = *decode<ConsensusType>(value);
  if (type.type != "BFT" || !type.metadata.empty()) return;
  type.metadata = default_smartbft_options();
  value = encode(type);
}

ConfigGroup organisation_group(const PeerOrganisationPlan& plan) {
  const bool has_roles = plan.msp.node_units && plan.msp.node_units->enable;
  ConfigGroup group = msp_group(plan.msp, has_roles);
  set_policy(group, "Endorsement", any_of(plan.msp.name, {has_roles ? Role::peer : Role::member}));
  if (!plan.anchors.empty()) set_value(group, "AnchorPeers", encode(AnchorPeers{plan.anchors}));
  return group;
}

std::vector<BftConsenter> get_consenters(const ConfigGroup& orderer, ConsensusKind kind) {
  if (kind != ConsensusKind::raft) return decode<BftConsenters>(orderer.values.at("Orderers").value)->consenters;
  std::vector<BftConsenter> all;
  const auto metadata = decode<RaftMetadata>(decode<ConsensusType>(orderer.values.at("ConsensusType").value)->metadata);
  for (const RaftConsenter& one : metadata->consenters)
    all.push_back({0, one.host, one.port, "", "", one.client_tls_cert, one.server_tls_cert});
  return all;
}

void set_consenters(ConfigGroup& orderer, ConsensusKind kind, const std::vector<BftConsenter>& consenters) {
  ConsensusType type;
  if (const auto found = orderer.values.find("ConsensusType"); found != orderer.values.end())
    type = decode<ConsensusType>(found->second.value).value_or(type);
  if (kind == ConsensusKind::raft) {
    RaftMetadata metadata{{}, decode<RaftMetadata>(type.metadata).value_or(RaftMetadata()).options};
    if (!metadata.options) metadata.options = {"500ms", 10, 1, 5, 16u << 20};
    for (const BftConsenter& one : consenters)
      metadata.consenters.push_back({one.host, one.port, one.client_tls_cert, one.server_tls_cert});
    type.type = "etcdraft";
    type.metadata = encode(metadata);
  } else {
    std::vector<MspPrincipal> principals;
    principals.reserve(consenters.size());
    for (const BftConsenter& one : consenters)
      principals.push_back({PrincipalKind::identity, encode(SerializedIdentity{one.msp_id, one.identity})});
    const std::size_t quorum = (consenters.size() + faulty_weight_max(kind, consenters.size()) + 2) / 2;  // Fabric's
    set_policy(orderer, "BlockValidation", {kSignaturePolicy, encode(n_out_of(quorum, std::move(principals)))});
    set_value(orderer, "Orderers", encode(BftConsenters{consenters}));
    type.type = "BFT";
  }
  set_value(orderer, "ConsensusType", encode(type));
}

Block genesis_block(const ChannelPlan& plan) {
  ConfigGroup root = parent_group("V3_0"), application = parent_group("V2_5");
  set_value(root, "HashingAlgorithm", encode(TextValue{"SHA256"}));
  set_value(root, "BlockDataHashingStructure", encode(NumberValue{~0u}));
  if (plan.rules == ValidationRules::fabric) enable_fabric_rules(application);
  set_policy(application, "Endorsement", implicit(kMajority, "Endorsement"));
  set_policy(application, "LifecycleEndorsement", implicit(kMajority, "Endorsement"));
  for (const PeerOrganisationPlan& one : plan.peers) application.groups[one.msp.name] = organisation_group(one);
  root.groups = {{kApplication, std::move(application)}, {kOrderer, orderer_group(plan)}};
  if (plan.has_fabric_peers) enable_fabric_peers(root);
  const std::string data = encode(ConfigEnvelope{{0, std::move(root)}});
  const SignatureHeader nobody{"", digest_of(data).substr(0, 24)};
  const ChannelHeader header{HeaderType::config, 1, timestamp_at(plan.time_ms), plan.id, tx_id_of(nobody)};
  Block block{.data = BlockData{{encode(Envelope{encode(Payload{Header{encode(header), encode(nobody)}, data})})}}};
  block.header.data_hash = hash_of(*block.data);
  block.metadata.slots.resize(kSlotCount);
  block.metadata.slots[kSignaturesSlot] = encode(Metadata{encode(OrdererBlockMetadata())});
  return block;
}

}  // namespace hanse::fabric
