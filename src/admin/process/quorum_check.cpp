// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/quorum_check.hpp"

#include <algorithm>
#include <map>

#include "admin/layout/site_addresses.hpp"
#include "admin/process/monitoring_client.hpp"
#include "admin/process/node_pair.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/channel_stores.hpp"

namespace hanse::admin {
namespace {

Result<RunningGroup> query_group(const LocalNode& node, const std::string& id) {
  const auto url = native_url(node.config);
  if (!url)
    return fail(Code::unreachable, "{} has no native RPC port, and none of its RPC services is running on this machine",
                node.name);
  auto members = ask_members(*url, id);
  if (!members) return fail(members.error(), "group {} at {}: {}", id, node.name, members.error().text);
  return RunningGroup{id, *url, std::move(*members)};
}

}  // namespace

Result<void> reject_risks(const std::vector<std::string>& risks) {
  if (risks.empty()) return {};
  return fail(Risk::outage, "{}. Nothing was changed; to proceed anyway, add --accept outage", fmt::join(risks, ". "));
}

std::set<NodeId> member_ids(const GroupMembers& members) {
  std::set<NodeId> ids(members.observers.begin(), members.observers.end());
  for (const Sealer& sealer : members.sealers) ids.insert(sealer.node);
  return ids;
}

Result<std::vector<RunningGroup>> query_running_groups(std::span<const LocalNode> nodes) {
  std::vector<RunningGroup> groups;
  std::map<std::string, Error> errors;
  for (const LocalNode& node : nodes) {
    if (!is_node_running(node)) continue;
    for (const node::GroupFolder& folder : node.config.groups) {
      if (!runs_group(node.config, folder.id) || std::ranges::count(groups, folder.id, &RunningGroup::id) > 0) continue;
      auto group = query_group(node, folder.id);
      errors.erase(folder.id);
      if (group) groups.push_back(std::move(*group));
      else errors.emplace(folder.id, group.error());
    }
  }
  if (!errors.empty()) return std::unexpected(errors.begin()->second);
  return groups;
}

Result<void> check_quorum(const std::string& group, const Sealers& sealers, const GroupMembers& members) {
  const auto reason = standstill(sealers, members.answering, members.voting);
  if (!reason) return {};
  return reject_risks({fmt::format("group {} would lose its quorum: {}", group, *reason)});
}

std::optional<std::string> risk_to_quorum(RunningGroup group, const LostMembers& change) {
  GroupMembers& members = group.members;
  if (standstill(members.sealers, members.answering, members.voting)) return std::nullopt;
  for (const NodeId& node : change.lost) members.answering.erase(node);
  if (const auto reason = standstill(members.sealers, members.answering, members.voting))
    return fmt::format(
        "group {0} would lose its quorum: {1}. First remove the affected sealers with "
        "`hanse node remove DIR NODE --group {0}`",
        group.id, *reason);
  if (!change.identified) return std::nullopt;
  const std::size_t unknown_count =
      std::erase_if(members.answering, [&](const NodeId& node) { return !change.identified->contains(node); });
  if (!standstill(members.sealers, members.answering, members.voting)) return std::nullopt;
  return fmt::format(
      "cannot check the quorum of group {}: the certificates of {} connected member(s) are unknown. Add their "
      "addresses to [p2p] peers",
      group.id, unknown_count);
}

Result<void> check_quorums_without(std::span<const LocalNode> nodes, const LostMembers& change) {
  if (change.lost.empty() && !change.identified) return {};
  auto groups = query_running_groups(nodes);
  if (!groups) return reject_risks({"cannot check the quorum: " + groups.error().text});
  std::vector<std::string> risks;
  for (RunningGroup& group : *groups)
    if (auto risk = risk_to_quorum(std::move(group), change)) risks.push_back(std::move(*risk));
  return reject_risks(risks);
}

Result<void> check_channel_quorums_after_stop(const LocalNode& stopping) {
  if (stopping.pid == 0 || !node::path_exists(stopping.folder + "/fabric.ini")) return {};
  const auto status = query_process_status(stopping.config.rpc);
  if (!status) return reject_risks({"cannot check the quorum of the node's channels: " + status.error().text});
  std::vector<std::string> risks;
  for (const rpc::ProcessStatus::Channel& channel : status->channels)
    if (channel.quorum_margin == 0)
      risks.push_back(
          fmt::format("channel {0} would lose its quorum without {1}. First remove the consenter with "
                      "`hanse channel update {0} --remove-consenter HOST:PORT`",
                      channel.id, stopping.name));
  for (const node::ChannelStore& store : node::ChannelFiles{stopping.folder}.stores()) {
    // An underscore marks a database that is being removed.
    if (store.role != node::kOrdererRole || store.id.starts_with('_')) continue;
    if (std::ranges::count(status->channels, store.id, &rpc::ProcessStatus::Channel::id) == 0)
      risks.push_back(fmt::format("cannot check the quorum of channel {}: {} does not report how many consenters vote",
                                  store.id, stopping.name));
  }
  return reject_risks(risks);
}

SessionCertificates query_session_certificates(const LocalNode& node) {
  SessionCertificates sessions;
  const auto add = [&](const LocalProcess& process, const rpc::RpcConfig& console) {
    if (process.pid == 0 || !has_console(console)) return;
    const auto status = query_process_status(console);
    if (status) std::ranges::copy(status->certificates, std::back_inserter(sessions.certificates));
    else
      sessions.errors.push_back(fmt::format("cannot check the quorum: the connections of {} are unknown: {}",
                                            label_of(process), status.error().text));
  };
  const LocalNode active = active_member(node);
  add(active, active.config.rpc);
  sessions.is_complete = has_console(active.config.rpc) && !node.config.site.gateway_port;
  for (const site::ServiceConfig& gateway : services_of(node.config, Role::gateway))
    add(process_at(gateway.folder, Role::gateway), gateway.rpc);
  return sessions;
}

}  // namespace hanse::admin
