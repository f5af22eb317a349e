// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/service_section.hpp"

#include <algorithm>

#include "admin/layout/service_settings.hpp"
#include "admin/layout/site_addresses.hpp"
#include "net/address.hpp"
#include "net/client/server_url.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::deploy {
namespace {

struct ServiceKind {
  Kind kind;
  site::Role role;
  std::uint16_t site_port, metrics_port;
};
constexpr std::array kServiceKinds{ServiceKind{Kind::rpc, site::Role::rpc, 30'500, 8'625},
                                   ServiceKind{Kind::gateway, site::Role::gateway, 30'525, 8'650},
                                   ServiceKind{Kind::executor, site::Role::executor, 30'550, 8'675}};
// The agent still queries a node whose client ports have moved to RPC services.
constexpr std::uint16_t kAgentPort = 30'575;

// Both kinds of configuration are parsed in one imaginary directory, so that inherited paths stay relative.
constexpr const char* kSiteDirectory = "site-member";
constexpr const char* kSiteCertificateFile = "site/tls.crt";

const ServiceKind& service_kind(Kind kind) { return *std::ranges::find(kServiceKinds, kind, &ServiceKind::kind); }

bool is_wildcard(const std::string& listen_host) { return net::reachable_host(listen_host) != listen_host; }

std::vector<ProcessDraft*> services_of(const Process& node, std::vector<ProcessDraft>& services) {
  std::vector<ProcessDraft*> own;
  for (ProcessDraft& service : services)
    if (service.process.node == node.name) own.push_back(&service);
  return own;
}

auto count_kind(const std::vector<ProcessDraft*>& services, Kind kind) {
  return std::ranges::count(services, kind, [](const ProcessDraft* service) { return service->process.kind; });
}

void reject_site_settings(Section section) {
  constexpr std::array<std::string_view, 5> kManaged{"site.ca", "site.certificate", "site.key", "site.nodes",
                                                     "site.standbys"};
  for (const std::string& key : section.keys())
    if (key.starts_with("failover."))
      section.reject(key, "is managed by hanse deploy; remove this line, and add a [standby NAME] section");
    else if (key.starts_with("service.") || key.starts_with("groups.") || std::ranges::count(kManaged, key) > 0)
      section.reject(key, "is managed by hanse deploy; remove this line");
}

void add_site_identity(ProcessDraft& draft) {
  Process& process = draft.process;
  const std::string authority = kSiteAuthorities + process.node;
  process.authority_files[kSiteCaFile] = authority;
  process.certificates.push_back({.key_file = kSiteKeyFile,
                                  .file = kSiteCertificateFile,
                                  .name = site_certificate_name(process),
                                  .authority = authority});
  draft.set("site", "ca", kSiteCaFile);
  draft.set("site", "certificate", kSiteCertificateFile);
  draft.set("site", "key", kSiteKeyFile);
}

ProcessDraft draft_service(const Section& section, const ServiceKind& kind, const std::vector<ProcessDraft>& nodes,
                           const Deployment& deployment) {
  ProcessDraft draft = start_draft(section, kind.kind, deployment);
  Process& process = draft.process;
  process.command = {section.kind(), "run", "--dir", std::string(kDirectoryPlaceholder)};
  process.node = draft.section.required("node", "the name of a [node NAME] section");
  const auto node = std::ranges::find(nodes, process.node, [](const ProcessDraft& one) { return one.process.name; });
  if (node == nodes.end())
    draft.section.reject("node", fmt::format("= {0} is not defined; add a [node {0}] section", process.node));
  reject_site_settings(draft.section);
  if (!draft.section.text("access_policy").empty())
    draft.section.reject("access_policy",
                         fmt::format("belongs in [node {}]; the service inherits it from the node", process.node));
  add_site_identity(draft);
  if (kind.kind == Kind::rpc) read_web3_hosts(draft, deployment);
  draft.set("service", "role", section.kind());
  const unsigned node_offset = node == nodes.end() ? 0 : node->port_offset;
  draft.set("rpc", "console_port", std::to_string(kind.metrics_port + node_offset + draft.port_offset));
  return draft;
}

void open_site_ports(ProcessDraft& node, Section settings, const std::vector<ProcessDraft*>& services,
                     const Deployment& deployment) {
  for (const ServiceKind& kind : kServiceKinds) {
    const std::string key = site_port_key(kind.kind);
    const auto count = static_cast<std::size_t>(count_kind(services, kind.kind));
    if (count > admin::kServiceCountMax)
      node.section.reject(
          "", fmt::format("has more than {} [{} NAME] sections", admin::kServiceCountMax, name_of(kind.kind)));
    if (count > 0) node.set_port("site", key.substr(key.find('.') + 1), kind.site_port);
    for (Section* section : {&node.section, &settings})
      if (count == 0 && std::ranges::count(section->keys(), key) > 0)
        section->reject(key, fmt::format("has no effect; add a [{} NAME] section with node = {}, or remove this line",
                                         name_of(kind.kind), node.process.name));
  }
  if (services.empty()) return;
  add_site_identity(node);
  const auto is_remote = [&](const ProcessDraft* service) { return service->process.host != node.process.host; };
  if (std::ranges::any_of(services, is_remote))
    node.set("site", "listen_host", wildcard_for(address_of_host(node.process, deployment)));
}

// Returns the HOST:PORT at which the service connects to its node.
std::string site_address_for(ProcessDraft& service, const Process& node, const node::NodeConfig& config,
                             const Deployment& deployment) {
  std::string local = admin::site_address(config, service_kind(service.process.kind).role);
  if (service.process.host == node.host) return local;
  if (net::is_loopback_host(config.site.listen_host))
    service.section.reject("host", fmt::format("cannot reach {}, whose site.listen_host is {}; remove that setting",
                                               node.name, config.site.listen_host));
  const auto listener = net::parse_host_port(local);
  if (!listener || !is_wildcard(config.site.listen_host)) return local;
  return net::to_text({address_of_host(node, deployment), listener->port});
}

// Replaces the inherited addresses that belong to the node's host.
void move_to_host(site::ServiceConfig& service, const std::string& address) {
  service.p2p_host = wildcard_for(address);
  rpc::RpcConfig& rpc = service.rpc;
  if (!is_wildcard(rpc.listen_host) && !net::is_loopback_host(rpc.listen_host)) rpc.listen_host = address;
  if (rpc.allowed.hosts && net::is_host_pattern(address) && std::ranges::count(*rpc.allowed.hosts, address) == 0)
    rpc.allowed.hosts->push_back(address);
}

// Only keys that differ from their defaults are written, so that the file also suits other releases.
std::vector<node::ConfigEdit> edits_for(const site::ServiceConfig& service) {
  auto wanted = ConfigFile::parse(node::to_text(service), kConfigFile);
  auto defaults = ConfigFile::parse(node::to_text(site::ServiceConfig{.role = service.role}), kConfigFile);
  std::vector<node::ConfigEdit> edits;
  if (!wanted || !defaults) return edits;
  for (const std::string& section : wanted->sections())
    for (const std::string& key : wanted->keys(section))
      if (auto value = wanted->find(section, key); value != defaults->find(section, key))
        edits.push_back({section, key, std::move(value)});
  return edits;
}

void inherit_settings(ProcessDraft& draft, const Process& node, const node::NodeConfig& config,
                      const Deployment& deployment) {
  site::ServiceConfig service = admin::inherit_service_settings(config, service_kind(draft.process.kind).role);
  service.folder = config.folder;
  service.log.file = config.folder + "/log/node.log";
  service.nodes = {site_address_for(draft, node, config, deployment)};
  if (draft.process.host != node.host) move_to_host(service, address_of_host(draft.process, deployment));
  if (service.role == site::Role::rpc)
    for (const admin::GroupPlan& group : deployment.chain.groups) service.groups.emplace_back(group.id, group.suite);
  const std::vector<node::ConfigEdit> inherited = edits_for(service);
  draft.defaults.insert(draft.defaults.begin(), inherited.begin(), inherited.end());
  if (service.role == site::Role::gateway) draft.set_port("p2p", "listen_port", config.gateway.listen_port);
  if (const auto port = service.rpc.native_port) draft.set_port("rpc", "native_port", *port);
  if (const auto port = service.rpc.web3_port) draft.set_port("rpc", "web3_port", *port);
  if (const auto port = service.rpc.wasm_port) draft.set_port("rpc", "wasm_port", *port);
}

// An RPC service keeps its node's policy and Web3 certificate until it restarts. A change of this file restarts it.
std::string describe_inheritance(const rpc::RpcConfig& node) {
  return fmt::format("# What this service receives from its node.\naccess_policy = {}\nweb3_certificate = {}\n",
                     !node.access_policy_file.empty(), !node.web3_cert_file.empty());
}

void finish_service(ProcessDraft& draft, Process& node, const node::NodeConfig& config, const Deployment& deployment) {
  inherit_settings(draft, node, config, deployment);
  const std::string text = build_config(draft, {}, [&](const std::string& candidate) -> Result<void> {
    const auto service = TRY(node::parse_service_config(candidate, kSiteDirectory));
    return check_remote_clients(service.rpc, !(config.rpc.access_policy_file + service.rpc.access_policy_file).empty(),
                                !(config.rpc.web3_cert_file + service.rpc.web3_cert_file).empty());
  });
  Process& process = draft.process;
  process.files[kConfigFile] = text;
  if (process.kind == Kind::rpc) process.files["inherited.ini"] = describe_inheritance(config.rpc);
  const auto service = node::parse_service_config(text, kSiteDirectory);
  if (!service) return;
  add_rpc_ports(process, service->rpc);
  for (const std::uint16_t port : service->p2p_ports) {
    process.ports.push_back({"p2p.listen_port", service->p2p_host, port});
    node.p2p_addresses.push_back(net::to_text({address_of_host(process, deployment), port}));
  }
}

void close_client_ports(Process& node, std::uint16_t agent_port) {
  const std::vector<node::ConfigEdit> edits{
      {"rpc", "native_port", std::to_string(agent_port)}, {"rpc", "web3_port", {}}, {"rpc", "wasm_port", {}}};
  std::string& text = node.files[kConfigFile];
  text = node::edit_config(text, kConfigFile, edits).value_or(text);
  std::erase_if(node.ports,
                [](const Port& port) { return port.purpose == "rpc.web3_port" || port.purpose == "rpc.wasm_port"; });
  for (Port& port : node.ports)
    if (port.purpose == "rpc.native_port") port.number = agent_port;
}

}  // namespace

std::string wildcard_for(const std::string& address) { return address.contains(':') ? "::" : "0.0.0.0"; }

std::string address_of_host(const Process& process, const Deployment& deployment) {
  const Host* host = deployment.find_host(process.host);
  return host != nullptr ? host->address : "";
}

std::vector<ProcessDraft> draft_services(SectionList& sections, std::vector<ProcessDraft>& nodes,
                                         const Deployment& deployment) {
  const Section settings = sections.single("settings");
  reject_site_settings(settings);
  std::vector<ProcessDraft> services;
  for (const ServiceKind& kind : kServiceKinds)
    for (const Section& section : sections.named(name_of(kind.kind)))
      services.push_back(draft_service(section, kind, nodes, deployment));
  for (ProcessDraft& node : nodes) {
    reject_site_settings(node.section);
    open_site_ports(node, settings, services_of(node.process, services), deployment);
  }
  return services;
}

void finish_site(const ProcessDraft& draft, Process& node, std::vector<ProcessDraft>& services,
                 const Deployment& deployment) {
  const std::vector<ProcessDraft*> own = services_of(node, services);
  if (own.empty()) return;
  const auto config = node::parse_node_config(node.files[kConfigFile], kSiteDirectory);
  if (!config) return;
  for (ProcessDraft* service : own) finish_service(*service, node, *config, deployment);
  const site::NodeSettings& site = config->site;
  for (const auto& [kind, port] : {std::pair(Kind::rpc, site.rpc_port), std::pair(Kind::gateway, site.gateway_port),
                                   std::pair(Kind::executor, site.executor_port)})
    if (port) node.ports.push_back({site_port_key(kind), site.listen_host, *port});
  if (site.rpc_port) close_client_ports(node, static_cast<std::uint16_t>(kAgentPort + draft.port_offset));
}

std::string site_certificate_name(const Process& process) {
  const std::string_view role = name_of(process.kind);
  return process.name.starts_with(role) ? process.name : fmt::format("{}-{}", role, process.name);
}

std::string site_port_key(Kind kind) { return fmt::format("site.{}_port", name_of(kind)); }

}  // namespace hanse::deploy
