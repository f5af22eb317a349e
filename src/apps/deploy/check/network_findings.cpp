// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "apps/deploy/check/survey.hpp"
#include "base/display/name_list.hpp"
#include "net/address.hpp"
#include "node/config/node_config.hpp"

namespace hanse::deploy {
namespace {

using NamesByReason = std::map<std::string, std::vector<std::string>>;

// Returns the part of a port's purpose before the first dot, such as "p2p".
std::string_view section_of(const Port& port) {
  return std::string_view(port.purpose).substr(0, port.purpose.find('.'));
}

bool has_port_in(const Process& process, std::string_view section) {
  return std::ranges::any_of(process.ports, [&](const Port& port) { return section_of(port) == section; });
}

// Clients and Prometheus are outside the deployment, so their connections are not probed.
bool connects_to(const Process& source, const Process& target, const Port& port) {
  if (source.name == target.name) return false;
  if (section_of(port) == "p2p") return has_port_in(source, "p2p") && source.node != target.node;
  if (port.purpose == "rpc.native_port") return source.source == target.name;
  if (port.purpose == "fabric.orderer.port") return source.has_orderer() || source.has_peer();
  if (port.purpose == "fabric.peer.port") return source.has_peer();
  if (section_of(port) == "failover") return source.node == target.node && source.runs_groups();
  return source.node == target.node && port.purpose == fmt::format("site.{}_port", name_of(source.kind));
}

// Peers always use the host's address. Other processes use the address that the port listens on, unless it is a
// wildcard.
std::string address_to_dial(const Host& host, const Port& port) {
  const bool is_public = section_of(port) == "p2p" || section_of(port) == "fabric";
  const bool is_wildcard = net::reachable_host(port.listen_host) != port.listen_host;
  return net::to_text({is_public || is_wildcard ? host.address : port.listen_host, port.number});
}

std::set<std::string> member_addresses(const Deployment& deployment, const LocalState& local) {
  std::set<std::string> addresses;
  if (local.invitation) addresses.insert(local.invitation->peers.begin(), local.invitation->peers.end());
  for (const Process* process : active_processes(deployment)) {
    if (process->kind != Kind::node) continue;
    if (const auto config = node::parse_node_config(process->files.at(kConfigFile), process->name))
      addresses.insert(config->gateway.peers.begin(), config->gateway.peers.end());
  }
  for (const auto& [organisation, requests] : local.requests) {
    const auto member = std::ranges::find(deployment.members, organisation, &Member::name);
    const bool is_removed = member != deployment.members.end() && member->role == Role::removed;
    for (const admin::NodeRequest& request : requests)
      if (is_removed) addresses.erase(request.address);
      else addresses.insert(request.address);
  }
  for (const Process& process : deployment.processes)
    for (const std::string& own : process.p2p_addresses) addresses.erase(own);
  return addresses;
}

void check_needed_port(const NeededPort& needed, const Surveys& surveys, CheckFindings& findings) {
  const std::string name = fmt::format("{} ({} of {})", needed.address, needed.port.purpose, needed.process);
  const auto& states = surveys.at(needed.host).ports;
  if (const auto state = states.find(needed.port.number); state != states.end() && state->second.use == PortUse::free)
    findings.push_back({false, needed.host, "network",
                        name + " was not tested, because its process is starting or has failed",
                        fmt::format("see `hanse deploy logs --process {}`, then repeat the check", needed.process)});
  NamesByReason sources;
  for (const std::string& source : needed.sources)
    if (const auto& failures = surveys.at(source).probe_failures; failures.contains(needed.address))
      sources[failures.at(needed.address)].push_back(source);
  for (const auto& [reason, hosts] : sources)
    findings.push_back(
        {true, needed.host, "network", fmt::format("{} cannot be reached from {}: {}", name, some_of(hosts), reason),
         fmt::format("allow TCP port {} in the firewalls between these hosts, and check the address in [host {}]",
                     needed.port.number, needed.host)});
}

}  // namespace

NetworkNeeds network_needs(const Deployment& deployment, const LocalState& local) {
  NetworkNeeds needs{.member_addresses = member_addresses(deployment, local)};
  const std::vector<const Process*> processes = active_processes(deployment);
  for (const Process* target : processes) {
    if (has_port_in(*target, "p2p")) needs.p2p_hosts.insert(target->host);
    for (const Port& port : target->ports) {
      const std::string address = address_to_dial(*deployment.find_host(target->host), port);
      NeededPort needed{.host = target->host, .process = target->name, .port = port, .address = address};
      // On one host, only peers use the host's public address.
      for (const Process* source : processes)
        if (connects_to(*source, *target, port) && (source->host != target->host || section_of(port) == "p2p"))
          needed.sources.insert(source->host);
      if (!needed.sources.empty()) needs.ports.push_back(std::move(needed));
    }
  }
  return needs;
}

CheckFindings network_findings(const NetworkNeeds& needs, const Surveys& surveys) {
  CheckFindings findings;
  for (const NeededPort& needed : needs.ports) {
    const auto twin = std::ranges::find_if(needs.ports, [&](const NeededPort& other) {
      return other.address == needed.address && other.host != needed.host;
    });
    // A probe cannot tell which of the two hosts the address belongs to.
    if (twin == needs.ports.end()) check_needed_port(needed, surveys, findings);
    else
      findings.push_back(
          {true, needed.host, "network",
           fmt::format("{} has the same address as {}: {}", needed.process, twin->process, needed.address),
           "correct the address of one of their hosts, or set port_offset"});
  }
  // These are warnings, because another organisation may not have started its node yet.
  for (const std::string& host : needs.p2p_hosts) {
    NamesByReason addresses;
    for (const auto& [address, reason] : surveys.at(host).probe_failures)
      if (needs.member_addresses.contains(address)) addresses[reason].push_back(address);
    for (const auto& [reason, list] : addresses)
      findings.push_back({false, host, "network",
                          fmt::format("cannot reach other members at {}: {}", some_of(list), reason),
                          "if their nodes are running, allow the connection in your firewall and in theirs"});
  }
  return findings;
}

}  // namespace hanse::deploy
