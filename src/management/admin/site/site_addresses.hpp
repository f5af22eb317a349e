// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where the processes of a folder listen, where a node is reached in either form, and which ports are still free.
#pragma once

#include <set>

#include "access/net/address.hpp"
#include "management/admin/site/site_folder.hpp"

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

// The address at which services of this role dial the node; empty: it takes none.
std::string site_address(const node::NodeConfig& node, Role role);
// The node's place in a service's `[site] nodes`.
std::optional<std::size_t> place_in_service(const site::ServiceConfig& service, const node::NodeConfig& node);
// The services of this role that stand in front of the node, as far as their folders are here.
std::vector<site::ServiceConfig> services_of(const node::NodeConfig& node, Role role);

rpc::RpcConfig client_ports(const node::NodeConfig& node);               // its first RPC service's, or its own
std::vector<net::HostPort> p2p_listeners(const node::NodeConfig& node);  // its gateways', or its own
std::string dial_address(const net::HostPort& listener);                 // from this machine

// The ports that this node's folder and those beside it are configured for, with their sites.
std::set<std::uint16_t> ports_beside(const std::string& node_folder);
std::uint16_t default_site_port(const node::NodeConfig& node);

// Hands out ports one after the other. After the last one it answers 0, and check() fails.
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
