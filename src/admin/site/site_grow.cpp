// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "admin/layout/chain_config.hpp"
#include "admin/layout/service_settings.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/process_control.hpp"
#include "admin/site/inherited_access.hpp"
#include "admin/site/site_authority.hpp"
#include "admin/site/site_plans.hpp"
#include "keys/key_file.hpp"
#include "node/config/config_edit.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using site::ServiceConfig;

Result<LocalNode> load_air_node(const std::string& folder) {
  auto air = load_single_node(folder);
  if (!air || !air->config.site.has_services()) return air;
  return fail(Code::bad_config, "{} is already part of a site; use `hanse site add` to add services", folder);
}

void take_site_ports(site::NodeSettings& settings, PortAllocator& ports) {
  settings.rpc_port = ports.take(settings.listen_host);
  settings.gateway_port = ports.take(settings.listen_host);
}

// The node's config.ini is the last file of a change: should the machine stop before, the node is still an Air node.
Result<void> put_behind_services(const LocalNode& air, const SiteAuthority& authority, SiteChange& change,
                                 std::vector<node::ConfigEdit> edits = {}) {
  TRY(authority.certify(air, change));
  change.stops.push_back(air);
  if (air.pid != 0) change.starts.insert(change.starts.begin(), air);
  const auto executor_port = air.config.site.executor_port;
  edits.insert(edits.end(),
               {{"rpc", "native_port", std::nullopt},
                {"rpc", "web3_port", std::nullopt},
                {"rpc", "wasm_port", std::nullopt},
                {"site", "listen_host", air.config.site.listen_host},
                {"site", "rpc_port", std::to_string(air.config.site.rpc_port.value_or(0))},
                {"site", "gateway_port", std::to_string(air.config.site.gateway_port.value_or(0))},
                {"site", "executor_port", executor_port ? std::optional(std::to_string(*executor_port)) : std::nullopt},
                {"site", "ca", "site/ca.crt"},
                {"site", "certificate", "site/tls.crt"},
                {"site", "key", "site/tls.key"}});
  return change.files.edit_config(air, edits);
}

// The suite is read from the key, because a node that has only requested to join has no genesis yet.
Result<void> add_node_to(ServiceConfig& service, const node::NodeConfig& config) {
  service.nodes.push_back(site_address(config, service.role));
  if (service.role == Role::gateway) {
    service.p2p_ports.push_back(config.gateway.listen_port);
    return {};
  }
  if (service.role != Role::rpc) return {};
  for (const node::GroupFolder& group : config.groups) {
    const auto key = TRY(load_key_file(group.key_file));
    const std::pair entry(group.id, key.suite);
    if (std::ranges::count(service.groups, entry) == 0) service.groups.push_back(entry);
  }
  return {};
}

// A service with the settings and the ports that the first of these nodes has as an Air node.
Result<ServiceConfig> service_like(const std::vector<LocalNode>& nodes, Role role) {
  const node::NodeConfig& first = nodes.front().config;
  ServiceConfig service = inherit_service_settings(first, role);
  service.rpc.web3_plain.reset();  // The service follows the running node.
  for (const LocalNode& one : nodes) TRY(add_node_to(service, one.config));
  for (const LocalProcess& standby : standbys_in(first.folder))
    if (const auto config = node::load_node_config(standby.folder); config && !site_address(*config, role).empty())
      service.standbys.push_back(site_address(*config, role));
  return service;
}

void take_public_ports(ServiceConfig& service, PortAllocator& ports) {
  for (std::uint16_t& port : service.p2p_ports) port = ports.take(service.p2p_host);
  if (service.rpc.native_port) service.rpc.native_port = ports.take(service.rpc.listen_host);
  if (service.rpc.web3_port) service.rpc.web3_port = ports.take(service.rpc.listen_host);
  if (service.rpc.wasm_port) service.rpc.wasm_port = ports.take(service.rpc.listen_host);
}

void note_new_address(const net::HostPort& listener, SiteChange& change) {
  change.report.next.push_back(
      fmt::format("ask the other members to add {} to their [p2p] peers", net::to_text(listener)));
}

// Plans a service directory, such as rpc<number>, in the site directory.
Result<LocalProcess> add_service_folder(const std::string& home, std::size_t number, ServiceConfig service,
                                        const SiteAuthority& authority, PortAllocator& ports, SiteChange& change) {
  const std::string folder = fmt::format("{}/{}{}", home, site::name_of(service.role), number);
  LocalProcess process = process_at(folder, service.role);
  service.folder = folder;
  service.link = {folder + "/site/ca.crt", folder + "/site/tls.crt", folder + "/site/tls.key", service.link.silence_ms};
  service.log.file = folder + "/log/node.log";
  std::string line = process.name + " uses ports";
  if (service.rpc.web3_port) line += fmt::format(" Web3 {},", *service.rpc.web3_port);
  if (service.rpc.wasm_port) line += fmt::format(" Liquid {},", *service.rpc.wasm_port);
  if (service.rpc.native_port) line += fmt::format(" FISCO BCOS {},", *service.rpc.native_port);
  for (const std::uint16_t port : service.p2p_ports) {
    line += fmt::format(" P2P {},", port);
    if (number > 0) note_new_address({service.p2p_host, port}, change);
  }
  change.report.done.push_back(
      fmt::format("{} metrics {}", line, service.rpc.console_port.emplace(ports.take(service.rpc.listen_host))));
  TRY(ports.check());
  TRY(authority.certify(process, change));
  change.files.write(folder + "/config.ini", node::to_text(std::move(service)), kPublicMode);
  return process;
}

// A new service copies the settings of the first local service of its role, or else those of the nodes.
Result<ServiceConfig> model_service(const std::vector<LocalNode>& nodes, Role role) {
  if (site_address(nodes.front().config, role).empty())
    return fail(Code::bad_config, "{}/config.ini has no [site] {}_port", nodes.front().folder, site::name_of(role));
  if (const auto present = services_of(nodes.front().config, role); !present.empty()) return present.front();
  auto service = service_like(nodes, role);
  if (!service || role != Role::rpc) return service;
  service->rpc.native_port = 0;
  for (const auto& group : service->groups)
    if (group.second == Suite::standard) service->rpc.web3_port = 0;
  return service;
}

// For the first executor, the nodes and the standby get a port, and restart one at a time.
Result<ServiceConfig> open_executor_ports(std::vector<LocalNode> nodes, PortAllocator& ports, SiteChange& change) {
  const auto open = [&](LocalNode& one) {
    site::NodeSettings& settings = one.config.site;
    if (settings.executor_port) return Result<void>();
    change.restarts.push_back(one);
    const std::uint16_t port = settings.executor_port.emplace(ports.take(settings.listen_host));
    return change.files.edit_config(one, {{"site", "executor_port", std::to_string(port)}});
  };
  for (LocalNode& one : nodes) TRY(open(one));
  auto service = service_like(nodes, Role::executor);
  for (const LocalProcess& process : standbys_in(nodes.front().folder)) {
    auto config = node::load_node_config(process.folder);
    if (!config || !service) return config ? service : pass(config);
    LocalNode standby{process, std::move(*config)};
    TRY(open(standby));
    service->standbys = {site_address(standby.config, Role::executor)};
  }
  return service;
}

// An RPC service treats nodes with the same group id as replicas.
Result<void> check_same_chain(const node::NodeConfig& present, const node::NodeConfig& added) {
  if (present.chain_id != added.chain_id)
    return fail(Code::bad_config, "{} belongs to chain {}, but the site belongs to chain {}", added.folder,
                added.chain_id, present.chain_id);
  for (const node::GroupFolder& group : added.groups) {
    const auto same = std::ranges::find(present.groups, group.id, &node::GroupFolder::id);
    if (same == present.groups.end()) continue;
    const auto ours = TRY(Genesis::load(same->genesis_file));
    const auto theirs = TRY(Genesis::load(group.genesis_file));
    if (ours.to_text() != theirs.to_text())
      return fail(Code::wrong_genesis, "{} and {} differ; a site cannot serve two different groups named {}",
                  same->genesis_file, group.genesis_file, group.id);
  }
  return {};
}

// The first gateway takes over the node's P2P port, so that its peers need no change.
Result<void> introduce_node(const std::string& home, const node::NodeConfig& added, PortAllocator& ports,
                            SiteChange& change) {
  for (const LocalProcess& process : services_in(home)) {
    auto service = TRY(node::load_service_config(process.folder));
    TRY(add_node_to(service, added));
    std::vector<node::ConfigEdit> edits{{"site", "nodes", fmt::format("{}", fmt::join(service.nodes, ", "))}};
    if (service.role == Role::gateway) {
      std::uint16_t& port = service.p2p_ports.back();
      if (!change.restarts.empty() || std::ranges::count(service.p2p_ports, port) > 1) {
        port = ports.take(service.p2p_host);
        note_new_address({service.p2p_host, port}, change);
      }
      edits.push_back({"p2p", "listen_port", fmt::format("{}", fmt::join(service.p2p_ports, ", "))});
    }
    for (const auto& [id, suite] : service.groups)
      edits.push_back({"groups", id, suite == Suite::sm ? "sm" : "standard"});
    TRY(ports.check());
    TRY(change.files.edit_config(process, edits));
    change.restarts.push_back(process);
  }
  return ports.check();
}

void link_folders(const std::string& home, const LocalNode& added, SiteChange& change) {
  std::error_code ignored;
  std::string text = fmt::format(
      "# For `hanse site`: where this node's services are, and the ports that it had as an Air node.\n"
      "[site]\nfolder = {}\n\n[rpc]\n",
      fs::relative(home, added.folder, ignored).string());
  if (const auto port = added.config.rpc.native_port) text += fmt::format("native_port = {}\n", *port);
  if (const auto port = added.config.rpc.web3_port) text += fmt::format("web3_port = {}\n", *port);
  if (const auto port = added.config.rpc.wasm_port) text += fmt::format("wasm_port = {}\n", *port);
  change.files.write(added.folder + kHomeFile, std::move(text), kPublicMode);
  change.files.write(fmt::format("{}/site/nodes/{}", home, added.name),
                     fs::relative(added.folder, home, ignored).string() + '\n', kPublicMode);
}

}  // namespace

Result<SiteChange> plan_split(const std::string& node_folder, const SitePlan& plan, PortAllocator::Busy busy) {
  auto air = TRY(load_air_node(node_folder));
  SiteChange change;
  change.report.done.push_back(air.name + " is now a Pro site, with the same keys and data");
  const auto authority = TRY(SiteAuthority::create(air.folder, change));
  PortAllocator ports(plan.first_port != 0 ? plan.first_port : default_site_port(air.config), ports_beside(air.folder),
                      busy);
  take_site_ports(air.config.site, ports);
  for (const Role role : {Role::rpc, Role::gateway}) {
    auto service = TRY(service_like({air}, role));
    for (std::size_t number = 0; number < plan.count_of(role); ++number) {
      if (number > 0) take_public_ports(service, ports);
      const auto process = TRY(add_service_folder(air.folder, number, service, authority, ports, change));
      if (air.pid != 0) change.starts.push_back(process);
    }
  }
  TRY(put_behind_services(air, authority, change));
  return change;
}

Result<SiteChange> plan_add_service(const std::string& folder, Role role, std::uint16_t first_port,
                                    PortAllocator::Busy busy) {
  const auto nodes = TRY(load_site_nodes(folder));
  const LocalNode& home = nodes.front();
  const auto authority = TRY(SiteAuthority::open(home.folder));
  std::size_t number = 0, count = 0;
  for (const std::string& name : certified_names(home.folder))
    if (const auto present = number_in_name(name, role)) {
      number = std::max(number, *present + 1);
      ++count;
    }
  if (count >= kServiceCountMax)
    return fail(Code::bad_config, "a node supports at most {} services per role", kServiceCountMax);
  PortAllocator ports(first_port != 0 ? first_port : default_site_port(home.config), ports_beside(home.folder), busy);
  SiteChange change;
  auto service =
      TRY(role == Role::executor && !home.config.site.executor_port ? open_executor_ports(nodes, ports, change)
                                                                    : model_service(nodes, role));
  if (has_remote_member(home.config) && service.standbys.empty())
    change.report.next.push_back(
        fmt::format("the standby is on another machine: add the address of its [site] {}_port to [site] standbys in "
                    "the new service's config.ini",
                    site::name_of(role)));
  take_public_ports(service, ports);
  const auto process = TRY(add_service_folder(home.folder, number, service, authority, ports, change));
  const auto runs_from_here = [](const LocalProcess& one) { return one.pid != 0 && check_restartable(one); };
  if (std::ranges::any_of(processes_of_site(home.folder), runs_from_here)) change.starts.push_back(process);
  else
    change.report.next.push_back(fmt::format("start {} in the same way as the site's other processes", process.folder));
  return change;
}

Result<SiteChange> plan_add_node(const std::string& folder, const std::string& node_folder, std::uint16_t first_port) {
  const auto nodes = TRY(load_site_nodes(folder));
  const LocalNode& home = nodes.front();
  auto added = TRY(load_air_node(node_folder));
  for (const LocalNode& present : nodes) TRY(check_same_chain(present.config, added.config));
  const auto authority = TRY(SiteAuthority::open(home.folder));
  std::size_t index = index_of(added.folder);
  for (const auto names = certified_names(home.folder); std::ranges::count(names, node_name(index)) > 0;) ++index;
  added.name = node_name(index);
  std::set<std::uint16_t> taken = ports_beside(home.folder);
  taken.merge(ports_beside(added.folder));
  PortAllocator ports(first_port != 0 ? first_port : default_site_port(home.config), std::move(taken),
                      PortAllocator::Busy::skip);
  added.config.site.listen_host = home.config.site.listen_host;
  take_site_ports(added.config.site, ports);
  if (home.config.site.executor_port) added.config.site.executor_port = ports.take(home.config.site.listen_host);
  SiteChange change;
  change.report.done.push_back(fmt::format("{} is now {} of site {}; its clients must use the site's RPC services",
                                           added.folder, added.name, home.name));
  auto access_edits = TRY(plan_site_access(home.config, added.config, change));
  TRY(introduce_node(home.folder, added.config, ports, change));
  link_folders(home.folder, added, change);
  TRY(put_behind_services(added, authority, change, std::move(access_edits)));
  if (home.pid == 0) change.report.next.push_back("hanse chain start " + home.folder);
  note_remote_processes(home.folder, "add the node to each service's config.ini and restart the service", change);
  return change;
}

}  // namespace hanse::admin
