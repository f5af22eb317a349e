// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/takeover.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "apps/deploy/file/fabric_layout.hpp"
#include "apps/deploy/plan/releases.hpp"
#include "base/split.hpp"
#include "node/settings/running_settings.hpp"

namespace hanse::deploy {
namespace {

using SectionLines = std::vector<std::string>;

bool was_installed_by_hand(const Process& node, const ProcessState& state) {
  return node.kind == Kind::node && !state.is_installed() && state.files.contains(kConfigFile) &&
         !state.files.at(kConfigFile).starts_with(kConfigHeader);
}

// Returns the values that apply, including defaults, by "section.key".
Settings effective_settings(const node::NodeConfig& config) {
  Settings settings;
  for (const auto& [name, value] : node::config_values(config)) {
    const std::size_t end = name.find("] ");
    settings[fmt::format("{}.{}", name.substr(1, end - 1), name.substr(end + 2))] = value;
  }
  return settings;
}

// Returns what no line of the file can express, or an empty string.
std::string unsupported_layout(const Context& context, const Process& node, const node::NodeConfig& current,
                               const node::NodeConfig& wanted) {
  if (current.site.has_services() || current.failover.port)
    return "it has services or a standby; run `hanse site merge` on it first";
  if (node.files.contains(kFabricFile) && context.state_of(node).files.contains(kFabricFile))
    return "its Fabric identities would be replaced; remove `fabric` from its section, which leaves them as they are";
  if (current.chain_id != wanted.chain_id) return fmt::format("set [chain] id = {}", current.chain_id);
  for (std::size_t i = 0; i < wanted.groups.size(); ++i)
    if (i >= current.groups.size() || current.groups[i].key_file != wanted.groups[i].key_file)
      return fmt::format(
          "[chain] groups must list the first groups of its config.ini, which has to have them in "
          "alphabetical order and in groups/ID; {} differs",
          wanted.groups[i].id);
  const auto tls_files = [](const node::NodeConfig& config) {
    return std::tie(config.gateway.ca_file, config.gateway.cert_file, config.gateway.key_file);
  };
  if (tls_files(current) != tls_files(wanted))
    return "move its TLS files to conf/ca.crt, conf/tls.crt and conf/tls.key";
  return "";
}

bool is_within(const std::string& list, const std::set<std::string>& known) {
  return std::ranges::all_of(split_list(list), [&](const std::string& entry) { return known.contains(entry); });
}

std::set<std::string> known_peers(const Context& context, const node::NodeConfig& wanted) {
  std::set<std::string> peers(wanted.gateway.peers.begin(), wanted.gateway.peers.end());
  for (const Process& process : context.deployment.processes)
    peers.insert(process.p2p_addresses.begin(), process.p2p_addresses.end());
  for (const auto& [organisation, requests] : context.local.requests)
    for (const admin::NodeRequest& request : requests) peers.insert(request.address);
  if (const auto& invitation = context.local.invitation)
    peers.insert(invitation->peers.begin(), invitation->peers.end());
  return peers;
}

SectionLines missing_settings(const Context& context, const node::NodeConfig& current, const node::NodeConfig& wanted) {
  Settings before = effective_settings(current), after = effective_settings(wanted);
  const std::vector<std::string> hosts = split_list(after["rpc.allowed_hosts"]);
  std::set<std::string> harmless{"node.name", "rpc.web3_groups"};
  if (is_within(before["p2p.peers"], known_peers(context, wanted))) harmless.insert("p2p.peers");
  if (is_within(before["rpc.allowed_hosts"], {hosts.begin(), hosts.end()})) harmless.insert("rpc.allowed_hosts");
  // Without other organisations, the node trusts no CA but the one that the default names.
  if (!before.contains("rpc.ca") && context.local.requests.empty() && !context.local.invitation)
    harmless.insert("rpc.ca");
  before.try_emplace("rpc.ca", kTrustFile);
  for (const auto& [key, value] : after) before.try_emplace(key);
  SectionLines lines;
  for (const auto& [key, value] : before)
    if (after[key] != value && !harmless.contains(key) && !key.starts_with("groups."))
      lines.push_back(fmt::format("{} = {}", key, value));
  return lines;
}

void add_missing_role(const Context& context, const Process& node, SectionLines& lines) {
  const std::string& group = context.deployment.chain.groups.front().id;
  const auto view = context.view_of(group);
  if (!view) return;
  const std::string id = context.node_id(node, group);
  if (const auto seat = view->state->sealers.find(id); seat != view->state->sealers.end()) {
    if (node.role != Role::sealer) lines.emplace_back("role = sealer");
    if (node.weight != seat->second) lines.push_back(fmt::format("weight = {}", seat->second));
  } else if (view->has_member(id) && node.role != Role::observer) {
    lines.emplace_back("role = observer");
  }
}

std::string takeover_error(const Context& context, const Process& node) {
  const ProcessState& state = context.state_of(node);
  const bool is_by_hand = was_installed_by_hand(node, state);
  if (!is_by_hand && !node.must_exist) return "";
  for (const admin::GroupPlan& group : context.deployment.chain.groups)
    if (!state.groups.contains(group.id) || state.groups.at(group.id).node_id.empty())
      return fmt::format("{}/{} on {} has no key for {}; check the node's name, data_directory and [chain] groups",
                         context.hosts.at(node.host).state.data_directory, node.name, node.host, group.id);
  if (!is_by_hand) return "";
  const auto current = node::parse_node_config(state.files.at(kConfigFile), node.name);
  const auto wanted = node::parse_node_config(node.files.at(kConfigFile), node.name);
  if (!current || !wanted) return (current ? wanted : current).error().text;
  if (std::string layout = unsupported_layout(context, node, *current, *wanted); !layout.empty()) return layout;
  SectionLines lines = missing_settings(context, *current, *wanted);
  add_missing_role(context, node, lines);
  if (lines.empty() || context.accepts(Risk::overwrite)) return "";
  return fmt::format("that would change it. Until it has been taken over, [node {}] needs: {}", node.name,
                     fmt::join(lines, "; "));
}

}  // namespace

void check_takeovers(const Context& context, Plan& plan) {
  for (const Process* node : context.active_nodes()) {
    if (!context.is_known(node->host) || !context.hosts.at(node->host).has_agent) continue;
    if (const std::string error = takeover_error(context, *node); !error.empty())
      block_process(node->name, fmt::format("cannot take over {}: {}", node->name, error), plan);
  }
}

void plan_takeover(const Context& context, const Process& node, Step& step) {
  const ProcessState& state = context.state_of(node);
  if (!was_installed_by_hand(node, state) && !(node.kind == Kind::node && state.runs_outside_unit)) return;
  step.summary = "take over the node";
  step.install.takes_over = true;
  // A config.ini from `hanse node request` spells out every default.
  if (!context.accepts(Risk::overwrite))
    std::erase_if(step.details, [](const std::string& detail) { return detail.starts_with("unset "); });
  const ReleaseInfo release = release_on_host(context, node.host, step.install.record.release);
  if (const std::string obstacle = version_obstacle(state.version, release.version); !obstacle.empty())
    refuse(context, step, obstacle, Risk::version);
}

}  // namespace hanse::deploy
