// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <filesystem>

#include "admin/site/site_authority.hpp"
#include "admin/site/site_standby.hpp"
#include "base/config_file.hpp"
#include "base/display/name_list.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::admin {
namespace {

void note_lost_address(const net::HostPort& listener, SiteChange& change) {
  change.report.next.push_back(
      fmt::format("the other members can remove {} from their [p2p] peers", net::to_text(listener)));
}

// The node takes its first gateway's address, and its settings for clients from `[rpc]` in `rpc_file`, if there is one.
Result<void> return_to_air(const LocalNode& pro, const std::string& rpc_file, SiteChange& change) {
  if (pro.config.failover.port || !standbys_in(pro.folder).empty())
    return fail(Code::refused, "{0} has a standby; run `hanse site remove {0} {1}` first", pro.folder, kStandbyName);
  const std::vector<net::HostPort> listeners = p2p_listeners(pro.config);
  std::vector<node::ConfigEdit> edits{{"p2p", "listen_host", listeners.front().host},
                                      {"p2p", "listen_port", std::to_string(listeners.front().port)}};
  for (std::size_t i = 1; i < listeners.size(); ++i) note_lost_address(listeners[i], change);
  if (rpc_file.empty()) {
    change.report.next.emplace_back(
        "no RPC service directory is on this machine: set the node's [rpc] native_port and web3_port");
  } else {
    auto file = TRY(ConfigFile::load(rpc_file));
    for (const node::ConfigKey& one : node::config_keys())
      if (auto value = file.find(one.section, one.key); value && one.has(node::kPerService))
        edits.push_back({one.section, one.key, std::move(value)});
    if (file.find("rpc", "ca"))
      return fail(Code::refused,
                  "{} has its own [rpc] ca, certificate and key; move them to the node first, or the node would accept "
                  "a different set of clients",
                  rpc_file);
  }
  for (const char* key :
       {"listen_host", "rpc_port", "gateway_port", "executor_port", "ca", "certificate", "key", "silence_ms"})
    edits.push_back({"site", key, std::nullopt});
  change.stops.insert(change.stops.begin(), pro);
  if (pro.pid != 0) change.starts.push_back(pro);
  change.retired_folders.push_back(pro.folder + "/site");
  change.report.done.push_back(pro.folder + " is now an Air node, with the same keys and data");
  return change.files.edit_config(pro, edits);
}

std::vector<node::ConfigEdit> edits_without(site::ServiceConfig service, std::size_t place, const LocalNode& leaving,
                                            const std::vector<LocalNode>& nodes) {
  service.nodes.erase(service.nodes.begin() + static_cast<std::ptrdiff_t>(place));
  std::vector<node::ConfigEdit> edits{{"site", "nodes", fmt::format("{}", fmt::join(service.nodes, ", "))}};
  if (service.role == Role::gateway) {
    service.p2p_ports.erase(service.p2p_ports.begin() + static_cast<std::ptrdiff_t>(place));
    edits.push_back({"p2p", "listen_port", fmt::format("{}", fmt::join(service.p2p_ports, ", "))});
  }
  if (service.role != Role::rpc) return edits;
  for (const node::GroupFolder& group : leaving.config.groups) {
    const auto hosts_it = [&](const LocalNode& one) {
      return std::ranges::count(one.config.groups, group.id, &node::GroupFolder::id) > 0;
    };
    if (std::ranges::count_if(nodes, hosts_it) == 1) edits.push_back({"groups", group.id, std::nullopt});
  }
  return edits;
}

Result<void> remove_site_node(const std::vector<LocalNode>& nodes, const LocalNode& leaving, SiteChange& change) {
  const std::string& home = nodes.front().folder;
  for (const LocalProcess& process : services_in(home)) {
    const auto service = TRY(node::load_service_config(process.folder));
    const auto place = place_in_service(service, leaving.config);
    if (!place) continue;
    TRY(change.files.edit_config(process, edits_without(service, *place, leaving, nodes)));
    change.restarts.push_back(process);
  }
  change.files.remove(fmt::format("{}/site/nodes/{}", home, leaving.name));
  note_remote_processes(home, "remove the node from each service's config.ini and restart the service", change);
  return return_to_air(leaving, leaving.folder + kHomeFile, change);
}

Result<void> remove_site_service(const std::string& home, const std::string& name, SiteChange& change) {
  const Role role = service_role_in(name).value_or(Role::gateway);
  const auto has_role = [&](const std::string& one) { return one != name && number_in_name(one, role).has_value(); };
  if (role != Role::executor && std::ranges::none_of(certified_names(home), has_role))
    return fail(Code::refused,
                "{0} is the site's last {1} service; run `hanse site add {1} {2}` first, or use `hanse site merge {2}`",
                name, site::name_of(role), home);
  const std::string folder = fmt::format("{}/{}", home, name);
  change.stops.push_back(process_at(folder, role));
  change.retired_folders.push_back(folder);
  if (const auto service = node::load_service_config(folder))
    for (const std::uint16_t port : service->p2p_ports) note_lost_address({service->p2p_host, port}, change);
  return {};
}

}  // namespace

Result<SiteChange> plan_remove(const std::string& folder, const std::string& name) {
  const auto nodes = TRY(load_site_nodes(folder));
  const std::string& home = nodes.front().folder;
  const std::string own = certified_name(nodes.front());
  if (name == nodes.front().name || name == own)
    return fail(Code::refused,
                "cannot remove {}, the site's main node; to convert it to an Air node, run `hanse site merge {}`", name,
                home);
  const std::vector<std::string> names = certified_names(home);
  const bool is_certified = std::ranges::count(names, name) > 0;
  // The process's certificate may already be revoked.
  const bool is_present = std::ranges::count(processes_of_site(home), name, &LocalProcess::name) > 0 ||
                          (name == kStandbyName && nodes.front().config.failover.port);
  if (!is_certified && !is_present)
    return fail(Code::not_found, "the site has no process \"{}\"; available: {}", name, some_of(names));
  const auto authority = TRY(SiteAuthority::open(home));
  SiteChange change;
  if (is_certified) TRY(authority.revoke(name, change));
  const auto leaving = std::ranges::find(nodes, name, &LocalNode::name);
  if (leaving != nodes.end()) TRY(remove_site_node(nodes, *leaving, change));
  else if (name == kStandbyName) TRY(take_out_standby(nodes.front(), change));
  else if (!number_in_name(name, Role::node)) TRY(remove_site_service(home, name, change));
  else
    change.report.next.push_back(
        name + " is not on this machine: remove it from each service's config.ini and restart the service");
  if (name != kStandbyName && has_remote_member(nodes.front().config))
    change.report.next.push_back(
        fmt::format("the standby on another machine still accepts {}: copy {}/site/crl.pem to its site/ directory and "
                    "send it SIGHUP",
                    name, home));
  for (const std::string& other : names)
    if (number_in_name(other, Role::node) && other != own && other != name &&
        std::ranges::count(nodes, other, &LocalNode::name) == 0)
      change.report.next.push_back(
          fmt::format("copy {}/site/crl.pem to the site/ directory of {} and send it SIGHUP", home, other));
  return change;
}

Result<SiteChange> plan_merge(const std::string& node_folder) {
  const auto nodes = TRY(load_site_nodes(node_folder));
  const LocalNode& home = nodes.front();
  std::error_code ignored;
  for (const LocalNode& further : std::span(nodes).subspan(1))
    if (std::filesystem::equivalent(further.folder, node_folder, ignored))
      return plan_remove(home.folder, further.name);
  if (nodes.size() > 1)
    return fail(Code::refused, "{} also uses these services; run `hanse site remove {} {}` first", nodes.back().folder,
                home.folder, nodes.back().name);
  SiteChange change;
  change.stops = services_in(home.folder);
  std::string rpc_file;
  for (const LocalProcess& service : change.stops) {
    const auto config = TRY(node::load_service_config(service.folder));
    if (!config.rpc.access_policy_file.empty() || !config.rpc.web3_cert_file.empty())
      return fail(Code::refused,
                  "{}/config.ini has its own [rpc] access_policy or web3_certificate; move these settings and their "
                  "files to the node first, or the node would accept a different set of clients",
                  service.folder);
    change.retired_folders.push_back(service.folder);
    if (service.role == Role::rpc && rpc_file.empty()) rpc_file = service.folder + "/config.ini";
  }
  TRY(return_to_air(home, rpc_file, change));
  note_remote_processes(home.folder, "stop the services", change);
  return change;
}

}  // namespace hanse::admin
