// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/channel_quorum.hpp"

#include <algorithm>

#include "apps/deploy/file/fabric_layout.hpp"
#include "base/encoding/base64.hpp"

namespace hanse::deploy {
namespace {

// The organisation's running orderers of one channel, apart from the one that would stop.
struct OtherOrderers {
  std::int64_t ready = 0;
  std::int64_t lagging = 0;            // They are not ready, but a margin may count them.
  std::optional<std::int64_t> margin;  // the lowest that a ready one reports
};

std::optional<std::int64_t> margin_of(const ProcessState& state, const std::string& channel) {
  const auto found = state.channel_margins.find(channel);
  return found == state.channel_margins.end() ? std::nullopt : std::optional(found->second);
}

const ChannelState* find_ordered_channel(const ProcessState& state, const std::string& channel) {
  const auto found = state.channels.find(channel);
  return found != state.channels.end() && found->second.has_orderer ? &found->second : nullptr;
}

OtherOrderers survey_other_orderers(const Context& context, const Process& node, const std::string& channel) {
  OtherOrderers others;
  for (const Process& other : context.deployment.processes) {
    const ProcessState& state = context.state_of(other);
    const ChannelState* joined = find_ordered_channel(state, channel);
    const auto margin = margin_of(state, channel);
    if (other.name == node.name || !state.is_running || joined == nullptr || margin.value_or(0) < 0) continue;
    const bool is_ready = joined->not_ready.empty();
    ++(is_ready ? others.ready : others.lagging);
    if (is_ready && margin) others.margin = std::min(*margin, others.margin.value_or(*margin));
  }
  return others;
}

// Returns the quorum, or nothing unless the genesis block is at hand and still describes the channel.
std::optional<std::int64_t> known_quorum(const ChannelState& channel) {
  const auto genesis = fabric::summarise_genesis(from_base64(channel.genesis).value_or(""));
  if (!genesis || !channel.has_first_config) return std::nullopt;
  return static_cast<std::int64_t>(quorum_weight(genesis->consensus, genesis->consenters.size()));
}

ChannelVerdict verdict_for(const std::string& channel, std::int64_t tolerance) {
  if (tolerance <= 0) return {false, fmt::format("channel {} would lose its quorum", channel)};
  return {true, fmt::format("channel {} keeps its quorum; its fault tolerance goes from {} to {} during this step",
                            channel, tolerance, tolerance - 1)};
}

ChannelVerdict assess_restart(const Context& context, const Process& node, const std::string& channel) {
  const ProcessState& state = context.state_of(node);
  const OtherOrderers others = survey_other_orderers(context, node, channel);
  if (const auto margin = margin_of(state, channel)) return verdict_for(channel, *margin - others.lagging);
  if (others.margin && *others.margin > others.lagging) return verdict_for(channel, *others.margin - others.lagging);
  if (const auto quorum = known_quorum(state.channels.at(channel)); quorum && others.ready >= *quorum)
    return verdict_for(channel, others.ready + 1 - *quorum);
  return {false, fmt::format("channel {} may lose its quorum: {} does not report how many consenters vote, and your "
                             "other orderers are not known to form a quorum",
                             channel, node.name)};
}

}  // namespace

std::vector<ChannelVerdict> assess_channels(const Context& context, const Process& node) {
  const ProcessState& state = context.state_of(node);
  // An orderer can also come from a fabric.ini that the operator has written by hand.
  const bool is_managed = state.record.digests.contains(kFabricFile);
  const bool had_orderer = !is_managed || state.record.digests.contains(tls_certificate(kOrderer).file);
  const bool retires = context.is_removed(node) || (is_managed && !node.has_orderer());
  std::set<std::string> channels;
  for (const auto& [name, margin] : state.channel_margins) channels.insert(name);
  for (const auto& [name, channel] : state.channels)
    if (channel.has_orderer && had_orderer && (is_managed || channel.not_ready.empty())) channels.insert(name);
  std::vector<ChannelVerdict> verdicts;
  for (const std::string& channel : channels) {
    // With a negative margin, the orderer is not a consenter or has no quorum, so it contributes nothing.
    if (margin_of(state, channel).value_or(0) < 0) continue;
    if (retires)
      verdicts.push_back({false, fmt::format("{0} is still a consenter of channel {1}; remove it first with `hanse "
                                             "channel update {1} --remove-consenter HOST:PORT`",
                                             node.name, channel)});
    else verdicts.push_back(assess_restart(context, node, channel));
  }
  return verdicts;
}

std::string missing_consenters(const Context& context) {
  for (const Channel& channel : context.deployment.channels)
    for (const std::string& name : channel.nodes) {
      const Process& node = *context.deployment.find_process(name);
      const ChannelState* joined = find_ordered_channel(context.state_of(node), channel.name);
      if (node.has_orderer() && (!context.is_known(node.host) || (joined != nullptr && !joined->not_ready.empty())))
        return fmt::format("consenter {} of channel {} is down or not ready", name, channel.name);
    }
  for (const Process& node : context.deployment.processes)
    for (const auto& [channel, count] : context.state_of(node).unavailable_consenters)
      if (count > 0 && margin_of(context.state_of(node), channel).value_or(0) >= 0)
        return fmt::format("{} reports that {} of the consenters of channel {} {} down or not voting", node.name, count,
                           channel, count == 1 ? "is" : "are");
  return "";
}

bool is_ready_on_channels(const ProcessState& state) {
  return std::ranges::all_of(state.channels, [](const auto& channel) { return channel.second.not_ready.empty(); });
}

}  // namespace hanse::deploy
