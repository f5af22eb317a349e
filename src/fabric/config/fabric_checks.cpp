// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/fabric_checks.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

template <class T>
T value_or_empty(const ConfigGroup& group, const std::string& key) {
  const auto found = group.values.find(key);
  return found == group.values.end() ? T() : decode<T>(found->second.value).value_or(T());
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
  if (const auto checked = config.msps->find(one.msp_id)->check_like_fabric(); !checked)
    return fail(Code::bad_config, "the MSP of {:.250} {}", name, checked.error().text);
  return {};
}

// Accepts the positive durations of Go's time.ParseDuration().
bool is_go_duration(std::string_view text) {
  if (text.find_first_of("123456789") == text.npos) return false;
  while (!text.empty()) {
    const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
    text.remove_prefix(number.size());
    const std::string_view unit = text.substr(0, text.find_first_of("0123456789."));
    text.remove_prefix(unit.size());
    const auto dot_count = static_cast<std::size_t>(std::ranges::count(number, '.'));
    constexpr std::string_view kUnits[] = {"ns", "us", "µs", "μs", "ms", "s", "m", "h"};
    if (dot_count > 1 || number.size() == dot_count || std::ranges::count(kUnits, unit) == 0) return false;
  }
  return true;
}

Result<void> check_channel_values(const ChannelConfig& config) {
  const ConfigGroup& root = config.tree.channel_group;
  if (value_or_empty<NumberValue>(root, "BlockDataHashingStructure").number != ~0U)
    return fail(Code::bad_config, "the width in BlockDataHashingStructure must be {}", ~0U);
  if (config.consensus != ConsensusKind::raft &&
      !value_or_empty<Capabilities>(root, "Capabilities").names.contains("V3_0"))
    return fail(Code::bad_config, "BFT requires the Channel capability V3_0");
  for (const auto& [resource, policy] : config.acls.policies)
    if (!is_utf8(resource) || !is_utf8(policy.text)) return fail(Code::bad_config, "an ACL is not valid UTF-8");
  return {};
}

Result<void> check_orderer_values(const ConfigGroup& orderer) {
  if (!orderer.values.contains("Capabilities")) return fail(Code::bad_config, "the Orderer group has no Capabilities");
  if (!is_go_duration(value_or_empty<TextValue>(orderer, "BatchTimeout").text))
    return fail(Code::bad_config, "BatchTimeout must be a duration such as 2s");
  const auto type = value_or_empty<ConsensusType>(orderer, "ConsensusType");
  if (type.type != "etcdraft") return {};
  const auto options = decode<RaftMetadata>(type.metadata).value_or(RaftMetadata()).options.value_or(RaftOptions());
  if (is_go_duration(options.tick_interval) && options.heartbeat_tick > 0 &&
      options.election_tick > options.heartbeat_tick && options.max_inflight_blocks > 0)
    return {};
  return fail(Code::bad_config,
              "the Raft options need a TickInterval, MaxInflightBlocks, and an ElectionTick above the HeartbeatTick");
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

}  // namespace hanse::fabric
