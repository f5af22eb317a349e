// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/fabric_checks.hpp"

#include <algorithm>

#include "base/display/printable.hpp"
#include "base/encoding/utf8.hpp"
#include "fabric/config/ordering_options.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

template <class T>
T value_or_empty(const ConfigGroup& group, const std::string& key) {
  const auto found = group.values.find(key);
  return found == group.values.end() ? T() : decode<T>(found->second.value).value_or(T());
}

// The field of FabricMSPConfig that belongs only in a node's local MSP.
struct LocalMspFields {
  std::optional<std::string> signing_identity;
  static void fields(auto& self, auto&& field) { field(6, self.signing_identity); }
};

bool has_v3_capability(const ConfigGroup& root) {
  return value_or_empty<Capabilities>(root, "Capabilities").names.contains("V3_0");
}

Result<void> check_orderer_addresses(const ConfigGroup& root) {
  const auto capabilities = value_or_empty<Capabilities>(root, "Capabilities").names;
  const bool is_v3 = capabilities.contains("V3_0");
  const bool allows_endpoints =
      is_v3 || capabilities.contains("V2_0") || capabilities.contains("V1_4_3") || capabilities.contains("V1_4_2");
  const std::vector<std::string> global = value_or_empty<Addresses>(root, "OrdererAddresses").addresses;
  if (!std::ranges::all_of(global, is_utf8)) return fail(Code::bad_config, "OrdererAddresses is not valid UTF-8");
  if (is_v3 && !global.empty()) return fail(Code::bad_config, "capability V3_0 does not allow OrdererAddresses");
  if (!allows_endpoints && global.empty())
    return fail(Code::bad_config, "OrdererAddresses is required without the Channel capability V1_4_2");
  for (const auto& [name, group] : root.groups.at(kOrderer).groups) {
    if (is_v3 && value_or_empty<Addresses>(group, "Endpoints").addresses.empty())
      return fail(Code::bad_config, "capability V3_0 requires Endpoints for {:.250}", printable(name));
    if (!allows_endpoints && group.values.contains("Endpoints"))
      return fail(Code::bad_config, "the Endpoints of {:.250} require the Channel capability V1_4_2", printable(name));
  }
  return {};
}

Result<void> check_organisation(const ChannelConfig& config, const ConfigGroup& parent, const Organisation& one) {
  const std::string name = printable(one.group);
  if (!parent.groups.at(one.group).groups.empty())
    return fail(Code::bad_config, "organisation {:.250} has subgroups", name);
  if (!is_utf8(one.msp_id) || !std::ranges::all_of(one.addresses, is_utf8))
    return fail(Code::bad_config, "the MSP ID or an address of {:.250} is not valid UTF-8", name);
  const auto msp = value_or_empty<MspConfig>(parent.groups.at(one.group), "MSP");
  if (decode<LocalMspFields>(msp.config).value_or(LocalMspFields()).signing_identity)
    return fail(Code::bad_config, "the MSP of {:.250} contains a signing identity", name);
  const bool allows_ed25519 = has_v3_capability(config.tree.channel_group);
  if (const auto checked = config.msps->find(one.msp_id)->check_like_fabric(allows_ed25519); !checked)
    return fail(Code::bad_config, "the MSP of {:.250} {}", name, checked.error().text);
  return {};
}

bool are_policy_names_utf8(const ConfigGroup& group) {
  for (const auto& [name, one] : group.policies)
    if (one.policy && one.policy->type == kImplicitMetaPolicy &&
        !is_utf8(decode<ImplicitMetaPolicy>(one.policy->value).value_or(ImplicitMetaPolicy()).sub_policy))
      return false;
  return std::ranges::all_of(group.groups, [](const auto& one) { return are_policy_names_utf8(one.second); });
}

Result<void> check_channel_values(const ChannelConfig& config) {
  const ConfigGroup& root = config.tree.channel_group;
  if (value_or_empty<NumberValue>(root, "BlockDataHashingStructure").number != ~0U)
    return fail(Code::bad_config, "the width in BlockDataHashingStructure must be {}", ~0U);
  if (config.consensus != ConsensusKind::raft && !has_v3_capability(root))
    return fail(Code::bad_config, "BFT requires the Channel capability V3_0");
  for (const auto& [resource, policy] : config.acls.policies)
    if (!is_utf8(resource) || !is_utf8(policy.text)) return fail(Code::bad_config, "an ACL is not valid UTF-8");
  if (!are_policy_names_utf8(root)) return fail(Code::bad_config, "the name of a sub-policy is not valid UTF-8");
  return {};
}

Result<void> check_orderer_values(const ConfigGroup& orderer) {
  if (!orderer.values.contains("Capabilities")) return fail(Code::bad_config, "the Orderer group has no Capabilities");
  if (parse_go_duration(value_or_empty<TextValue>(orderer, "BatchTimeout").text) == 0)
    return fail(Code::bad_config, "BatchTimeout must be a duration such as 2s");
  return check_ordering_options(value_or_empty<ConsensusType>(orderer, "ConsensusType"),
                                value_or_empty<BatchSize>(orderer, "BatchSize"));
}

// Fabric's peers apply the update again, and decode it more strictly than apply_update() does.
Result<void> check_update_encoding(std::string_view config_envelope) {
  constexpr auto kRules = ValidationRules::fabric;
  const auto outer = TRY(decode_under<ConfigEnvelope>(kRules, config_envelope));
  const Envelope update = outer.last_update.value_or(Envelope());
  const auto payload = TRY(open_payload(update.payload, kRules));
  if (payload.channel.type != HeaderType::config_update)
    return fail(Code::bad_encoding, "its type is not CONFIG_UPDATE");
  const auto envelope = TRY(decode_under<ConfigUpdateEnvelope>(kRules, payload.data));
  TRY(decode_under<ConfigUpdate>(kRules, envelope.config_update));
  for (const ConfigSignature& one : envelope.signatures)
    TRY(decode_under<SignatureHeader>(kRules, one.signature_header));
  return {};
}

}  // namespace

std::vector<std::string> defects_for_fabric(const ChannelConfig& config) {
  const ConfigGroup& root = config.tree.channel_group;
  std::vector<std::string> defects;
  const auto add = [&](const Result<void>& checked) {
    if (!checked) defects.push_back(checked.error().text);
  };
  add(check_channel_values(config));
  add(check_orderer_values(root.groups.at(kOrderer)));
  add(check_orderer_addresses(root));
  for (const Organisation& one : config.peers) add(check_organisation(config, root.groups.at(kApplication), one));
  for (const Organisation& one : config.orderers) add(check_organisation(config, root.groups.at(kOrderer), one));
  return defects;
}

Result<void> check_no_new_defects(const ChannelConfig& current, const ChannelConfig& next, bool serves_fabric) {
  // If Fabric's peers run on the current configuration, they tolerate the defects that it has.
  const auto tolerated = serves_fabric ? defects_for_fabric(current) : std::vector<std::string>();
  for (const std::string& defect : defects_for_fabric(next))
    if (std::ranges::count(tolerated, defect) == 0)
      return fail(Code::bad_request, "Fabric's nodes would reject this configuration: {}", defect);
  return {};
}

Result<void> check_update_for_fabric(const ChannelConfig& current, const ChannelConfig& next,
                                     std::string_view config_envelope, bool serves_fabric) {
  if (!serves_fabric && !next.has_capability(kFabricPeersCapability)) return {};
  TRY(check_no_new_defects(current, next, serves_fabric));
  if (const auto checked = check_update_encoding(config_envelope); !checked)
    return fail(Code::bad_request,
                "Fabric's nodes would reject this update because it is malformed or has unknown fields: {}",
                checked.error().text);
  return {};
}

}  // namespace hanse::fabric
