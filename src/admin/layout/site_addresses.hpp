// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the addresses of a directory's processes in Air and Pro mode, and allocates free ports.
#pragma once

#include <set>

#include "admin/layout/site_folder.hpp"
#include "net/address.hpp"

namespace hanse::admin {

struct ListenPort {
  std::string key, host;  // "[rpc] web3_port"
  std::uint16_t number = 0;
};
std::vector<ListenPort> listen_ports(const node::NodeConfig& config);  // without those that take any free port
bool ports_collide(const ListenPort& one, const ListenPort& other);

// What the configurations of all roles have in common.
struct ProcessConfig {
  rpc::RpcConfig rpc;
  std::optional<site::LinkSettings> link;  // none: an Air node
  LogConfig log;
  std::vector<ListenPort> ports;
  std::optional<std::uint16_t> p2p_port;  // a gateway's first one
  std::vector<std::string> nodes;         // that a service dials
};
Result<ProcessConfig> load_process_config(const LocalProcess& process);

// Returns the address at which services of this role dial the node, or an empty string if it accepts none.
std::string site_address(const node::NodeConfig& node, Role role);
// Returns the node's index in a service's `[site] nodes`.
std::optional<std::size_t> place_in_service(const site::ServiceConfig& service, const node::NodeConfig& node);
// Returns the node's services of this role whose directories are on this machine.
std::vector<site::ServiceConfig> services_of(const node::NodeConfig& node, Role role);

rpc::RpcConfig client_ports(const node::NodeConfig& node);               // its first RPC service's, or its own
std::vector<net::HostPort> p2p_listeners(const node::NodeConfig& node);  // its gateways', or its own
std::string dial_address(const net::HostPort& listener);                 // from this machine

// Returns the ports configured for this node, its sibling directories and their sites.
std::set<std::uint16_t> ports_beside(const std::string& node_folder);
std::uint16_t default_site_port(const node::NodeConfig& node);

// Allocates ports in sequence. Once they are exhausted, it returns 0 and check() fails.
class PortAllocator {
 public:
  enum class Busy : std::uint8_t { skip, take };  // a port at which some program of this machine listens

  PortAllocator(std::uint16_t first, std::set<std::uint16_t> taken, Busy busy)
      : first_(first), next_(first), taken_(std::move(taken)), busy_(busy) {}
  std::uint16_t take(const std::string& host);
  Result<void> check() const;

 private:
  std::uint32_t first_, next_;
  std::set<std::uint16_t> taken_;
  Busy busy_;
  bool ran_out_ = false;
};

}  // namespace hanse::admin
