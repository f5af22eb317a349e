// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/unlisted_work.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/config_list.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

constexpr std::string_view kGroupPrefix = "groups.";

std::vector<std::string> groups_among(const Files& files) {
  std::vector<std::string> ids;
  for (const auto& [key, value] : settings_among(files))
    if (key.starts_with(kGroupPrefix) && is_plain_path(key)) ids.push_back(key.substr(kGroupPrefix.size()));
  return ids;
}

void add_web3_group(const std::string& id, std::string& config) {
  std::vector<std::string> ids =
      parse_list(settings_in(config)["rpc.web3_groups"]).value_or(std::vector<std::string>());
  if (std::ranges::count(ids, id) > 0) return;
  ids.push_back(id);
  config = node::set_value(config, "rpc", "web3_groups", fmt::format("{}", fmt::join(ids, ", ")));
}

}  // namespace

bool add_unlisted_groups(const HostState& state, ObserveRequest& request) {
  bool has_added = false;
  for (auto& [name, query] : request.processes) {
    if (query.groups.empty() || !state.processes.contains(name)) continue;
    for (const std::string& id : groups_among(state.processes.at(name).files)) {
      if (std::ranges::count(query.groups, id) > 0) continue;
      query.groups.push_back(id);
      query.files.push_back(group_status_file(id));
      has_added = true;
    }
  }
  return has_added;
}

std::vector<std::string> unlisted_groups(const Context& context, const Process& process) {
  if (!process.files.contains(kConfigFile)) return {};
  std::vector<std::string> ids = groups_among(context.state_of(process).files);
  for (const std::string& id : groups_among(process.files)) std::erase(ids, id);
  return ids;
}

std::vector<std::string> running_unlisted_groups(const Context& context, const Process& process) {
  std::vector<std::string> ids = unlisted_groups(context, process);
  const Files& files = context.state_of(process).files;
  std::erase_if(ids, [&](const std::string& id) { return files.contains(group_status_file(id)); });
  return ids;
}

void keep_groups(const ProcessState& state, const std::vector<std::string>& groups, Files& files) {
  if (groups.empty()) return;
  Settings current = settings_among(state.files);
  const std::vector<std::string> with_web3 =
      parse_list(current["rpc.web3_groups"]).value_or(std::vector<std::string>());
  std::string& config = files.at(kConfigFile);
  // The node's first group stays first.
  const std::vector<std::string> listed = groups_among(files);
  std::string previous = listed.empty() ? "" : listed.back();
  for (const std::string& id : groups) {
    const std::string& directory = current["groups." + id];
    config = node::set_value(config, "groups", id, directory, previous);
    previous = id;
    if (const std::string path = genesis_file(id); state.record.digests.contains(path) && state.files.contains(path))
      files[path] = state.files.at(path);
  }
  for (const std::string& id : with_web3)
    if (std::ranges::count(groups, id) > 0) add_web3_group(id, config);
}

void inherit_added_groups(const Context& context, const Process& process, Files& files) {
  if (process.kind != Kind::rpc && process.kind != Kind::standby) return;
  const ProcessState& of_node = context.state_of(*context.deployment.find_process(process.node));
  for (const AddedGroup& group : context.deployment.added_groups) {
    const std::vector<std::string> listed = groups_among(files);
    const std::string path = genesis_file(group.id);
    if (!lists_group(of_node, group.id) || !of_node.files.contains(path) || std::ranges::count(listed, group.id) > 0)
      continue;
    std::string value = group.suite == Suite::sm ? "sm" : "standard";
    if (process.kind == Kind::standby) {
      value = "groups/" + group.id;
      files[path] = of_node.files.at(path);
    }
    std::string& config = files.at(kConfigFile);
    config = node::set_value(config, "groups", group.id, value, listed.empty() ? "" : listed.back());
    if (group.suite == Suite::standard) add_web3_group(group.id, config);
  }
}

void guard_unlisted_work(const Context& context, const Process& node, Step& step) {
  const ProcessState& state = context.state_of(node);
  Settings before = settings_among(state.files), after = settings_among(step.install.files);
  if (before.empty()) return;
  const auto uses_tikv = [](Settings& settings) { return settings["storage.engine"] == "tikv"; };
  if (uses_tikv(before) != uses_tikv(after) || (uses_tikv(before) && before["tikv.keyspace"] != after["tikv.keyspace"]))
    refuse(context, step,
           fmt::format("{} would leave its database behind; set storage.engine and tikv.keyspace as in its config.ini",
                       node.name),
           Risk::data_loss);
  for (const char* key : {"site.rpc_port", "site.gateway_port", "site.executor_port"})
    if (!before[key].empty() && after[key].empty() && !state.record.digests.contains(kSiteCaFile))
      refuse(context, step, fmt::format("{} would lose the services that were added by hand at {}", node.name, key),
             Risk::overwrite);
  if (node.has_peer() || !state.record.digests.contains(tls_certificate(kPeer).file)) return;
  for (const auto& [name, channel] : state.channels)
    if (channel.has_peer)
      refuse(context, step, fmt::format("{} would stop being a peer of channel {}", node.name, name), Risk::overwrite);
}

}  // namespace hanse::deploy
