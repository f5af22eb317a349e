// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/settings_in_force.hpp"

#include <algorithm>

#include "access/auth/policy/policy_files.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/process/monitoring_client.hpp"
#include "base/display/name_list.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

using SettingKind = UnappliedSetting::Kind;

SettingKind kind_of_setting(std::string_view name) {
  if (node::has_trait(name, node::kMayLag)) return SettingKind::harmless;
  const bool is_about_clients = name.starts_with("[rpc] ") || name.starts_with("[console] ");
  return is_about_clients || node::has_trait(name, node::kAdmits) ? SettingKind::access : SettingKind::other;
}

std::string shown_setting(const std::optional<std::string>& value) {
  constexpr std::size_t kShownMax = 60;
  if (!value) return "unset";
  return fmt::format("`{}{}`", printable(value->substr(0, kShownMax)), value->size() > kShownMax ? "…" : "");
}

std::string fix_of_difference(const node::SettingDifference& difference, const node::RunningSettings& running) {
  const std::string& name = difference.name;
  if (running.role != Role::node) return "restart the service";
  if (name == "[rpc] access_policy" && !difference.saved)
    return "set it again, or restart the node and its RPC services to turn access control off";
  if (node::has_trait(name, node::kReloads)) return "send the node SIGHUP";
  if (difference.saved && node::has_trait(name, node::kReloadsIfSet))
    return "run `hanse client reload`; if that does not apply it, restart the node";
  if (!running.value_of("[site] rpc_port").empty() && node::has_trait(name, node::kPerService))
    return "restart the node; its RPC services have their own value, so edit their config.ini and restart them too";
  return "restart the node";
}

// An operator who sets one of these keys on the node expects it to apply to the node's clients.
void find_overridden_settings(const LocalProcess& service, std::vector<UnappliedSetting>& out) {
  const auto own = node::load_service_config(service.folder);
  const auto home = node::load_node_config(site_of(service.folder));
  if (!own || !home) return;
  const auto report = [&](std::string_view key) {
    out.push_back({SettingKind::other,
                   fmt::format("the node's [rpc] {} is not in force, because this service has its own value", key),
                   "give the key the same value in the service's config.ini, and restart the service"});
  };
  if (own->rpc.plain < home->rpc.plain) report("plain");
  const auto ours = own->rpc.web3_plain, theirs = home->rpc.web3_plain;
  if (!ours || !theirs || ours == theirs) return;
  if (ours > theirs || !own->rpc.web3_cert_file.empty()) report("web3_plain");
}

}  // namespace

std::optional<node::RunningSettings> running_settings(const LocalProcess& process) {
  if (process.pid == 0) return std::nullopt;
  auto running = node::read_running_settings(process.folder);
  if (running && running->pid != process.pid && process.pid != node::kForeignPid) return std::nullopt;
  return running;
}

Result<rpc::RpcConfig> running_console_port(const LocalProcess& process) {
  const auto running = running_settings(process);
  if (!running) return TRY(load_process_config(process)).rpc;
  return rpc::RpcConfig{.listen_host = running->value_of("[rpc] listen_host"),
                        .console_port = parse_int<std::uint16_t>(running->value_of("[rpc] console_port"))};
}

Result<std::uint64_t> running_policy_fingerprint(const LocalProcess& process) {
  if (const auto running = running_settings(process); running && running->role == Role::node)
    return auth::fingerprint(running->policy);
  return query_policy_fingerprint(TRY(running_console_port(process)));
}

std::vector<UnappliedSetting> find_unapplied_settings(const LocalProcess& process) {
  std::vector<UnappliedSetting> out;
  const auto running = running_settings(process);
  if (process.role == Role::rpc && process.pid != 0) find_overridden_settings(process, out);
  if (!running) return out;
  const auto differences = node::find_setting_differences(process.folder, *running);
  if (!differences) return out;
  std::vector<std::string> of_fabric;  // Their values may be secrets.
  for (const node::SettingDifference& one : *differences) {
    if (one.name.starts_with(node::kFabricSetting)) {
      of_fabric.push_back(one.name.substr(node::kFabricSetting.size()));
      continue;
    }
    out.push_back({kind_of_setting(one.name),
                   fmt::format("{} is not in force: it is {} in config.ini, but {} in the running process", one.name,
                               shown_setting(one.saved), shown_setting(one.running)),
                   fix_of_difference(one, *running)});
  }
  if (!of_fabric.empty())
    out.push_back(
        {SettingKind::other, "changes to fabric.ini are not in force: " + some_of(of_fabric), "restart the node"});
  return out;
}

}  // namespace hanse::admin
