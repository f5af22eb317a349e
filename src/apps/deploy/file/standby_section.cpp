// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/standby_section.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "apps/deploy/file/service_section.hpp"
#include "net/address.hpp"
#include "net/client/server_url.hpp"
#include "node/config/node_config.hpp"
#include "node/config/server_tls.hpp"

namespace hanse::deploy {
namespace {

constexpr std::uint16_t kFailoverPort = 30'600;

// Returns the address at which other hosts reach a member whose site.listen_host has this value.
std::string site_host_of(const Process& member, const std::string& listen_host, const Deployment& deployment) {
  const bool is_specific = !listen_host.empty() && net::reachable_host(listen_host) == listen_host;
  return is_specific ? listen_host : address_of_host(member, deployment);
}

std::string standby_address(ProcessDraft& standby, unsigned node_port, const Deployment& deployment) {
  return net::to_text({site_host_of(standby.process, standby.section.text("site.listen_host"), deployment),
                       static_cast<std::uint16_t>(node_port + standby.port_offset)});
}

void check_standby_keys(Section& section) {
  for (const std::string& key : section.keys())
    if (key.contains('.') && key != "site.listen_host" && key != "rpc.listen_host" && !key.starts_with("log."))
      section.reject(key, "belongs in the node's section; the standby inherits it");
}

void check_can_pair(ProcessDraft& standby, ProcessDraft& node, const std::vector<ProcessDraft>& services) {
  const std::string& name = node.process.name;
  const auto is_gateway = [&](const ProcessDraft& service) {
    return service.process.kind == Kind::gateway && service.process.node == name;
  };
  if (std::ranges::none_of(services, is_gateway))
    standby.section.reject("node",
                           fmt::format("= {0} needs a gateway, through which its peers reach either process; add "
                                       "a [gateway NAME] section with node = {0}",
                                       name));
  if (standby.process.host == node.process.host)
    standby.section.reject("host", "must differ from the node's host, whose failure the standby is to survive");
}

void add_failover_keys(ProcessDraft& standby, ProcessDraft& node, const Deployment& deployment) {
  Section& section = standby.section;
  section.required("etcd", "the HOST:PORT of each member of an etcd cluster");
  node.set("site", "listen_host", wildcard_for(address_of_host(node.process, deployment)));
  node.set_port("failover", "port", kFailoverPort);
  node.set("failover", "peer", standby_address(standby, kFailoverPort + node.port_offset, deployment));
  const std::vector<std::string> endpoints = section.list("etcd");
  if (!std::ranges::all_of(endpoints, [](const std::string& one) { return net::parse_host_port(one).has_value(); }))
    section.reject("etcd", "must list HOST:PORT addresses");
  node.set("failover", "etcd", fmt::format("{}", fmt::join(endpoints, ", ")));
  node.set("failover", "key",
           fmt::format("/hanse/{}/{}/{}/{}", deployment.chain.chain_id, deployment.organisation, node.process.name,
                       standby.process.name));
  node.set("failover", "sync_config", "no");
  if (std::ranges::count(section.keys(), "etcd_ca") > 0) node.set("failover", "etcd_ca", section.text("etcd_ca"));
  for (const char* key : {"etcd_certificate", "etcd_key", "etcd_user", "etcd_password_file"})
    if (std::string value = section.text(key); !value.empty()) node.set("failover", key, std::move(value));
}

// Copies the node's settings, and replaces those that belong to one process.
void inherit_node_config(ProcessDraft& draft, const Process& node, ConfigFile file, const node::NodeConfig& config,
                         const Deployment& deployment) {
  for (const std::string& section : file.sections())
    for (const std::string& key : file.keys(section)) draft.set(section, key, file.text_or(section, key, ""));
  for (const Port& port : node.ports) {
    const std::size_t dot = port.purpose.find('.');
    draft.set_port(port.purpose.substr(0, dot), port.purpose.substr(dot + 1), port.number);
  }
  const std::string address = address_of_host(draft.process, deployment);
  draft.set("node", "name", config.name + "-standby");
  draft.set("site", "listen_host", wildcard_for(address));
  if (const std::string& host = config.rpc.listen_host;
      net::reachable_host(host) == host && !net::is_loopback_host(host))
    draft.set("rpc", "listen_host", address);
  draft.set("failover", "begins_as", "standby");
  draft.set("failover", "peer",
            net::to_text({site_host_of(node, config.site.listen_host, deployment), config.failover.port.value_or(0)}));
}

}  // namespace

std::vector<ProcessDraft> draft_standbys(SectionList& sections, std::vector<ProcessDraft>& nodes,
                                         const std::vector<ProcessDraft>& services, const Deployment& deployment) {
  std::vector<ProcessDraft> standbys;
  for (const Section& section : sections.named("standby")) {
    ProcessDraft draft = start_draft(section, Kind::standby, deployment);
    const std::string name = draft.section.required("node", "the name of a [node NAME] section");
    draft.process.node = name;
    check_standby_keys(draft.section);
    const auto node = std::ranges::find(nodes, name, [](const ProcessDraft& one) { return one.process.name; });
    if (node == nodes.end()) {
      draft.section.reject("node", fmt::format("= {0} is not defined; add a [node {0}] section", name));
      continue;
    }
    if (std::ranges::count(standbys, name, [](const ProcessDraft& one) { return one.process.node; }) > 0)
      draft.section.reject("node", fmt::format("= {} already has a standby", name));
    check_can_pair(draft, *node, services);
    add_failover_keys(draft, *node, deployment);
    standbys.push_back(std::move(draft));
  }
  return standbys;
}

void direct_services(ProcessDraft& standby, Process& node, std::vector<ProcessDraft>& services,
                     const Deployment& deployment) {
  const auto config = node::parse_node_config(node.files[kConfigFile], "node");
  if (!config) return;
  const site::NodeSettings& site = config->site;
  if (net::is_loopback_host(site.listen_host))
    standby.section.reject("host", fmt::format("cannot reach {}, whose site.listen_host is {}; remove that setting",
                                               node.name, site.listen_host));
  if (node.has_peer() || node.has_orderer())
    standby.section.reject("node", "has Fabric roles, whose keys hanse deploy cannot give to a standby");
  node.ports.push_back({kFailoverPortKey, site.listen_host, config->failover.port.value_or(0)});
  for (ProcessDraft& service : services) {
    const Kind kind = service.process.kind;
    const auto port = kind == Kind::rpc       ? site.rpc_port
                      : kind == Kind::gateway ? site.gateway_port
                                              : site.executor_port;
    if (service.process.node == node.name)
      service.set("site", "standbys", standby_address(standby, port.value_or(0), deployment));
  }
}

Process finish_standby(ProcessDraft draft, const Process& node, const Deployment& deployment) {
  const auto file = ConfigFile::parse(node.files.at(kConfigFile), kConfigFile);
  const auto inherited = node::parse_node_config(node.files.at(kConfigFile), "node");
  if (!file || !inherited) return std::move(draft.process);
  inherit_node_config(draft, node, *file, *inherited, deployment);
  const std::string text = build_config(draft, {}, [](const std::string& candidate) -> Result<void> {
    const auto config = TRY(node::parse_node_config(candidate, "node"));
    TRY(node::check_server_tls(config.failover));
    return check_remote_clients(config.rpc, !config.rpc.access_policy_file.empty(), !config.rpc.web3_cert_file.empty());
  });
  Process process = std::move(draft.process);
  process.command = node.command;
  process.files = node.files;
  process.files[kConfigFile] = text;
  process.authority_files = node.authority_files;
  process.certificates = node.certificates;
  for (CertificateSpec& certificate : process.certificates)
    if (certificate.key_file == kSiteKeyFile) certificate.name = site_certificate_name(process);
  process.encryption = node.encryption;
  process.key_uris = node.key_uris;
  process.writable_directories = node.writable_directories;
  const auto config = node::parse_node_config(text, "node");
  if (!config) return process;
  add_rpc_ports(process, config->rpc);
  for (const Port& port : node.ports)
    if (!port.purpose.starts_with("rpc."))
      process.ports.push_back(
          {port.purpose, config->site.listen_host, static_cast<std::uint16_t>(port.number + draft.port_offset)});
  return process;
}

}  // namespace hanse::deploy
