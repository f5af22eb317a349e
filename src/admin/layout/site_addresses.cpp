// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/site_addresses.hpp"

#include <algorithm>
#include <filesystem>

#include "base/config_file.hpp"
#include "net/io.hpp"

namespace hanse::admin {
namespace {

void add_listen_port(std::vector<ListenPort>& ports, const char* key, const std::string& host,
                     std::optional<std::uint16_t> port) {
  if (port && *port != 0) ports.push_back({key, host, *port});
}

void add_rpc_ports(std::vector<ListenPort>& ports, const rpc::RpcConfig& config) {
  add_listen_port(ports, "[rpc] native_port", config.listen_host, config.native_port);
  add_listen_port(ports, "[rpc] web3_port", config.listen_host, config.web3_port);
  add_listen_port(ports, "[rpc] wasm_port", config.listen_host, config.wasm_port);
  add_listen_port(ports, "[rpc] console_port", config.listen_host, config.console_port);
}

// A Pro node reserves the ports that it would use again as an Air node.
void add_claimed_ports(const LocalProcess& process, std::set<std::uint16_t>& taken) {
  if (const auto config = load_process_config(process))
    for (const ListenPort& port : config->ports) taken.insert(port.number);
  if (process.role != Role::node) return;
  if (const auto config = node::load_node_config(process.folder)) taken.insert(config->gateway.listen_port);
  if (auto home = ConfigFile::load(process.folder + kHomeFile))
    for (const std::string& key : home->keys("rpc"))
      taken.insert(static_cast<std::uint16_t>(home->number_or("rpc", key, 0, 0, 65'535).value_or(0)));
}

}  // namespace

std::vector<ListenPort> listen_ports(const node::NodeConfig& config) {
  std::vector<ListenPort> ports;
  if (!config.site.gateway_port)
    add_listen_port(ports, "[p2p] listen_port", config.gateway.listen_host, config.gateway.listen_port);
  add_rpc_ports(ports, config.rpc);
  add_listen_port(ports, "[site] rpc_port", config.site.listen_host, config.site.rpc_port);
  add_listen_port(ports, "[site] gateway_port", config.site.listen_host, config.site.gateway_port);
  add_listen_port(ports, "[site] executor_port", config.site.listen_host, config.site.executor_port);
  add_listen_port(ports, "[failover] port", config.site.listen_host, config.failover.port);
  return ports;
}

bool ports_collide(const ListenPort& one, const ListenPort& other) {
  const auto is_wildcard = [](const std::string& host) { return net::reachable_host(host) != host; };
  return one.number == other.number && (one.host == other.host || is_wildcard(one.host) || is_wildcard(other.host));
}

Result<ProcessConfig> load_process_config(const LocalProcess& process) {
  if (is_node(process.role)) {
    const auto config = TRY(node::load_node_config(process.folder));
    ProcessConfig out{.rpc = config.rpc, .log = config.log, .ports = listen_ports(config)};
    if (config.site.has_services()) out.link = config.site.link;
    if (!config.site.gateway_port) out.p2p_port = config.gateway.listen_port;
    return out;
  }
  const auto config = TRY(node::load_service_config(process.folder));
  ProcessConfig out{.rpc = config.rpc, .link = config.link, .log = config.log, .nodes = config.nodes};
  for (const std::uint16_t port : config.p2p_ports)
    add_listen_port(out.ports, "[p2p] listen_port", config.p2p_host, port);
  add_rpc_ports(out.ports, config.rpc);
  if (!config.p2p_ports.empty()) out.p2p_port = config.p2p_ports.front();
  return out;
}

std::string dial_address(const net::HostPort& listener) {
  return net::to_text({net::reachable_host(listener.host), listener.port});
}

std::string site_address(const node::NodeConfig& node, Role role) {
  const auto port = role == Role::rpc       ? node.site.rpc_port
                    : role == Role::gateway ? node.site.gateway_port
                                            : node.site.executor_port;
  return port ? dial_address({node.site.listen_host, *port}) : "";
}

// A service may know the node's machine under another name; then the port decides.
std::optional<std::size_t> place_in_service(const site::ServiceConfig& service, const node::NodeConfig& node) {
  const std::string address = site_address(node, service.role);
  if (address.empty()) return std::nullopt;
  const std::string port = address.substr(address.rfind(':'));
  auto found = std::ranges::find(service.nodes, address);
  if (found == service.nodes.end())
    found = std::ranges::find_if(service.nodes, [&](const std::string& one) { return one.ends_with(port); });
  if (found == service.nodes.end()) return std::nullopt;
  return static_cast<std::size_t>(found - service.nodes.begin());
}

std::vector<site::ServiceConfig> services_of(const node::NodeConfig& node, Role role) {
  std::vector<site::ServiceConfig> services;
  if (site_address(node, role).empty()) return services;
  for (const LocalProcess& process : services_in(site_of(node.folder))) {
    if (process.role != role) continue;
    auto config = node::load_service_config(process.folder);
    if (config && config->role == role) services.push_back(std::move(*config));
  }
  return services;
}

rpc::RpcConfig client_ports(const node::NodeConfig& node) {
  const auto services = services_of(node, Role::rpc);
  return services.empty() ? node.rpc : services.front().rpc;
}

std::vector<net::HostPort> p2p_listeners(const node::NodeConfig& node) {
  std::vector<net::HostPort> listeners;
  for (const site::ServiceConfig& service : services_of(node, Role::gateway))
    if (const auto place = place_in_service(service, node))
      listeners.push_back({service.p2p_host, service.p2p_ports[*place]});
  if (listeners.empty()) listeners.push_back({node.gateway.listen_host, node.gateway.listen_port});
  return listeners;
}

std::set<std::uint16_t> ports_beside(const std::string& node_folder) {
  std::set<std::string> sites{site_of(node_folder)};
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(node_folder + "/..", ignored))
    if (std::filesystem::is_regular_file(entry.path() / "config.ini", ignored))
      sites.insert(site_of(entry.path().string()));
  std::set<std::uint16_t> taken;
  for (const std::string& folder : sites)
    for (const LocalProcess& process : sites_in(folder).value_or(Processes())) add_claimed_ports(process, taken);
  return taken;
}

// The port is derived from the P2P port, so that chains without port conflicts in Air mode rarely have any in Pro mode.
std::uint16_t default_site_port(const node::NodeConfig& node) {
  const unsigned p2p = node.gateway.listen_port;
  const auto above_p2p = static_cast<std::uint16_t>(p2p < 1'024 || p2p > 64'000 ? 30'500 : p2p + 200);
  const std::uint16_t own = node.site.rpc_port.value_or(0);
  return own != 0 ? own : above_p2p;
}

std::uint16_t PortAllocator::take(const std::string& host) {
  const bool probes = busy_ == Busy::skip && net::check_port_is_free(host, 0);  // else it is another machine's address
  while (next_ <= 65'535) {
    const auto port = static_cast<std::uint16_t>(next_++);
    if (!taken_.contains(port) && (!probes || net::check_port_is_free(host, port))) return port;
  }
  ran_out_ = true;
  return 0;
}

Result<void> PortAllocator::check() const {
  if (!ran_out_) return {};
  return fail(Code::bad_config, "not enough free ports from {} upwards; choose a lower --site-port", first_);
}

}  // namespace hanse::admin
