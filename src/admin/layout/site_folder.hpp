// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which processes a folder stands for. A site's folder is that of its first node (docs/operate/scale-out.md):
//
//   site/ca.crt ca.key crl.pem     the site's own authority
//   site/tls.crt tls.key           the node's identity towards its services
//   site/issued/NAME.crt           all certificates of a process, also of one whose folder is on another machine
//   site/nodes/NAME                the path to a further node behind these services, whose site/home.ini leads back
//   rpc<i>/ gateway<i>/ executor<i>/   config.ini, site/ca.crt tls.crt tls.key, log/
//   standby0/                      the same, and copies of the node's conf/ and of its groups' files
//   removed/                       folders that are out of use
//
// Processes are found by names alone, because one may run although its config.ini has been broken since.
#pragma once

#include <sys/types.h>

#include "node/config/node_config.hpp"
#include "node/config/service_config.hpp"

namespace hanse::admin {

using site::Role;

constexpr const char* kHomeFile = "/site/home.ini";
constexpr const char* kStandbyName = "standby0";

constexpr bool is_node(Role role) { return role == Role::node || role == Role::standby; }  // by its config.ini

struct LocalProcess {
  std::string name;  // node0, rpc1
  std::string folder;
  Role role = Role::node;
  pid_t pid = 0;             // 0: does not run
  bool was_running = false;  // when it was looked up

  static void fields(auto& self, auto&& field) {
    field(1, self.name);
    field(2, self.folder);
    field(3, self.role);
    field(4, self.pid);
  }
};
using Processes = std::vector<LocalProcess>;

LocalProcess process_at(const std::string& folder, Role role);
std::string label_of(const LocalProcess& process);  // "node0", "node0/rpc1"

std::optional<std::size_t> number_in_name(std::string_view name, Role role);  // 1 of "rpc1"
Role role_of_folder(const std::string& folder);
// Returns the site directory of a node or service. An Air node or a standalone service is its own site.
std::string site_of(const std::string& folder);

Processes services_in(const std::string& site_folder);        // gateways first, each role by number
Processes nodes_of_site(const std::string& site_folder);      // its own node first
Processes standbys_in(const std::string& site_folder);        // none or one
Processes processes_of_site(const std::string& site_folder);  // nodes, the standby, then services
std::optional<Role> service_role_in(std::string_view name);   // rpc of "rpc1"
std::vector<std::string> certified_names(const std::string& site_folder);

// Lists the processes in a chain's, node's or service's directory: each node, then its services. Errors: io.
Result<Processes> processes_in(const std::string& folder);
// Lists all processes of these nodes' sites. For a service's directory, it lists only that service. Errors: io.
Result<Processes> sites_in(const std::string& folder);

// Returns these processes and the running services of those that are nodes of a site, each once.
std::vector<int> with_services(const std::vector<int>& pids);

}  // namespace hanse::admin
