// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts and stops the groups of a node process.
#include <algorithm>

#include "node/stores/encrypted_node.hpp"
#include "server/process/node_process_private.hpp"

namespace hanse::node {

Result<GroupSlot*> NodeProcess::Impl::slot_for(const GroupFolder& group) {
  for (GroupSlot& slot : groups)
    if (slot.name().id == group.id) return &slot;
  if (groups.size() == gateway::kClaimCountMax)
    return fail(Code::bad_config, "more than {} groups; delete removed groups from [groups] and restart the node",
                gateway::kClaimCountMax);
  TRY(check_has_folder(group));
  const auto genesis = TRY(Genesis::load(group.genesis_file));
  std::unique_lock lock(groups_mutex);
  GroupSlot& slot = groups.emplace_back(port::GroupName{group.id, genesis.config.suite}, threads, metrics, log);
  lock.unlock();
  site_ports->add_group(slot.for_gateway(), slot.for_rpc_services());
  return &slot;
}

// Also at the start of the process, before there is a gateway or an RPC server.
Result<void> NodeProcess::Impl::start_group(const GroupFolder& group) {
  const auto found = TRY(slot_for(group));
  GroupSlot& slot = *found;
  if (slot.runs()) return {};
  TRY(check_encryption_reaches(settings, group));
  std::vector<MemoryShare> taken;
  for (const GroupSlot& other : groups)
    if (other.runs()) taken.push_back(other.memory());
  const auto share = memory.share_beside(taken);
  if (!share)
    return fail(Code::bad_config,
                "other groups have used up the memory budget; raise [limits] memory_budget_mb or restart the node to "
                "redistribute it");
  auto started = slot.start(settings, group, *share, network_of(group.id), executors ? &*executors : nullptr,
                            failover ? &failover->pair() : nullptr);
  if (started && own_gateway) started = own_gateway->add_group(slot.for_gateway());
  if (!started) {
    slot.stop();
    return started;
  }
  site_ports->with_gateway_hub([&](site::GatewayHub& hub) { hub.start_group(group.id, slot.for_gateway().node_id); });
  if (!rpc) return {};
  rpc->add_group(slot.for_rpc());
  log.info("group {} has started", group.id);
  return {};
}

// The host ends before the gateway hears of it, so that the next hello has no claim for the group.
void NodeProcess::Impl::stop_group(GroupSlot& group) {
  const std::string& id = group.name().id;
  rpc->remove_group(id);
  group.stop();
  if (own_gateway) own_gateway->remove_group(id);
  site_ports->with_gateway_hub([&](site::GatewayHub& hub) { hub.stop_group(id); });
  metrics.erase("group", id);
  log.info("group {} has stopped", id);
}

// The other groups, the channels and the ports keep working meanwhile.
Result<void> NodeProcess::Impl::restart_group(GroupSlot& group) {
  const auto folder = std::ranges::find(settings.groups, group.name().id, &GroupFolder::id);
  stop_group(group);
  TRY(start_group(*folder));
  add_web3_paths();
  return {};
}

Result<void> NodeProcess::Impl::follow_folder(GroupsReport& report) {
  auto read = TRY(load_node_config(settings.folder));
  if (failover) {
    const auto runs_alike = [&](const GroupFolder& group) {
      return runs_group(read, group.id) == runs_group(settings, group.id);
    };
    if (std::ranges::all_of(read.groups, runs_alike) && std::ranges::all_of(settings.groups, runs_alike)) return {};
    return fail(Code::not_supported, "stop both the primary and the standby before changing their groups");
  }
  TRY(divide_memory(read));
  settings.groups = std::move(read.groups);
  settings.memory_budget_mb = read.memory_budget_mb;
  for (const std::string& id : settings.rpc.web3_groups)  // A path is served until the process stops.
    if (std::ranges::count(read.rpc.web3_groups, id) == 0) read.rpc.web3_groups.push_back(id);
  settings.rpc.web3_groups = std::move(read.rpc.web3_groups);
  for (GroupSlot& group : groups)
    if (group.runs() && !runs_group(settings, group.name().id)) stop_group(group);
  for (GroupFolder& group : settings.groups) {
    const auto started = group.status == GroupStatus::running ? start_group(group) : Result<void>();
    if (started) continue;
    group.status = GroupStatus::stopped;
    metrics.erase("group", group.id);
    report.groups[group.id] = started.error().text;
    log.error("group {} cannot start: {}", group.id, started.error().text);
  }
  add_web3_paths();
  return {};
}

}  // namespace hanse::node
