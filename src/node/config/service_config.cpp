// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/service_config.hpp"

#include <set>

#include "access/port/balancer.hpp"
#include "node/config/config_keys.hpp"

namespace hanse::node {
namespace {

using namespace keys;
using site::Role;
using site::ServiceConfig;

constexpr Choice kSuites{"standard, sm"};

struct Ports {
  std::string_view items = "ports";

  Wrong read(const std::string& text, std::vector<std::uint16_t>& out) const {
    for (const std::string& item : items_of(text))
      if (Wrong wrong = kPort.read(item, out.emplace_back())) return wrong;
    return std::nullopt;
  }
  std::optional<std::string> write(const std::vector<std::uint16_t>& all) const {
    return fmt::format("{}", fmt::join(all, ", "));
  }
  std::string values() const { return fmt::format("{}, separated by commas", items); }
};

// clang-format off: tables
void service_keys(ServiceConfig& config, auto&& key, bool of_all_roles = false) {
  key("service", "role", config.role, Choice{"rpc, gateway, executor"}, "Required. The kind of service.");
  key("service", "chain", config.chain_id, Text(), "Chain ID. Must match the nodes' `[node] chain`.");
  if (config.role == Role::executor || of_all_roles) {
    key("executor", "threads", config.threads, Number{1, 1024}, "Executors only. Number of concurrent jobs of each kind. Defaults to the number of cores.");
    key("executor", "cache_mb", config.cache_mb, Number{1, 1u << 20, "MiB"}, "Executors only. Size of the state cache.");
  }
  if (config.role == Role::gateway || of_all_roles) {
    key("p2p", "listen_host", config.p2p_host, Text(), "Gateways only. Listen address for peer connections.");
    key("p2p", "listen_port", config.p2p_ports, Ports(), "Gateways only; required. One port for each entry of `[site] nodes`, in the same order.");
  }
  key("site", "nodes", config.nodes, kAddresses, "Required. Up to 64 nodes to serve. Use each node's `[site]` port for this role, such as `rpc_port`.");
  key("site", "standbys", config.standbys, kRareAddresses, "The nodes' standbys, in the same order as `nodes`. List nodes without a standby last in `nodes`.");
}
// clang-format on

void for_each_service_key(ServiceConfig& config, auto&& key) {
  const Path path{config.folder};
  service_keys(config, key);
  link_keys(config.link, path, key);
  rpc_keys(config.rpc, path, [&](std::string_view section, std::string_view name, auto&&... rest) {
    const bool is_for_monitoring = name == "listen_host" || name == "console_port" || name == "monitoring_clients";
    if (config.role == Role::rpc || is_for_monitoring) key(section, name, rest...);
  });
  log_keys(config.log, path, key);
}

void check_service(const ServiceConfig& config, Reader& reader) {
  const std::size_t count = config.nodes.size();
  if (count == 0 || count > port::Balancer::kNodesMax)
    reader.refuse("site", "nodes", fmt::format("lists {} nodes; expected 1 to {}", count, port::Balancer::kNodesMax));
  if (std::set(config.nodes.begin(), config.nodes.end()).size() != count)
    reader.refuse("site", "nodes", "lists a node twice");
  if (config.standbys.size() > count) reader.refuse("site", "standbys", "has more entries than `nodes`");
  reader.require_tls("site", config.link);
  if (config.role == Role::gateway && config.p2p_ports.size() != count)
    reader.refuse(
        "p2p", "listen_port",
        fmt::format("lists {} port(s) for {} node(s); each node needs its own", config.p2p_ports.size(), count));
  if (config.role == Role::rpc && config.groups.empty())
    reader.refuse("groups", "", "no group is listed; add `<id> = standard` or `<id> = sm` for each group");
  if (config.rpc.web3_port && std::ranges::count(std::views::values(config.groups), Suite::standard) == 0)
    reader.refuse("rpc", "web3_port", "requires a group with the standard suite");
  if (!(config.rpc.ca_file + config.rpc.cert_file + config.rpc.key_file).empty()) reader.require_tls("rpc", config.rpc);
  reader.check_web3_tls(config.rpc);
}

Result<ServiceConfig> read_service(ConfigFile& file, const std::string& folder) {
  if (!file.find("service", "role"))
    return std::unexpected(file.error_at(
        "service", "role", "is missing; is this a service directory created by `hanse site split` or `add`?"));
  ServiceConfig config{.folder = folder};
  Reader reader{file};
  for_each_service_key(config, reader);
  if (config.role == Role::rpc)
    for (const std::string& id : file.keys("groups"))
      reader("groups", id, config.groups.emplace_back(id, Suite::standard).second, kSuites, "");
  reader.refuse_unknown_keys();
  check_service(config, reader);
  if (reader.error) return std::unexpected(*reader.error);
  return config;
}

}  // namespace

Result<ServiceConfig> parse_service_config(std::string_view text, const std::string& folder) {
  auto file = TRY(ConfigFile::parse(text, folder + "/config.ini"));
  return read_service(file, folder);
}

Result<ServiceConfig> load_service_config(const std::string& folder) {
  auto file = TRY(ConfigFile::load((fs::path(folder) / "config.ini").string()));
  std::error_code ignored;
  return read_service(file, fs::absolute(folder.empty() ? "." : folder, ignored).lexically_normal().string());
}

std::string to_text(ServiceConfig config) {
  keys::Writer writer;
  for_each_service_key(config, writer);
  for (const auto& [id, suite] : config.groups) writer("groups", id, suite, kSuites, "");
  return writer.text;
}

ConfigValues config_values(ServiceConfig config) {
  Collector collector;
  for_each_service_key(config, collector);
  for (const auto& [id, suite] : config.groups) collector("groups", id, suite, kSuites, "");
  return std::move(collector.values);
}

std::string service_config_page() {
  ServiceConfig config;
  Describer describer{
      "\n# Service configuration\n\nThe `config.ini` of a [service](../operate/scale-out.md) has the keys below, and "
      "shares these with a node:\n\n- All services have [`[log]`](#log); `ca`, `certificate`, `key` and `silence_ms` "
      "in [`[site]`](#site); and `listen_host` and `console_port` in [`[rpc]`](#rpc).\n- An RPC service has all of "
      "`[rpc]`. If `ca`, `certificate` and `key` are unset there, it uses those of its first connected node. The same "
      "applies to `access_policy` and `web3_certificate`.\n\nAn RPC "
      "service also lists each group that it serves in `[groups]`, as `<id> = standard` or `<id> = sm`.\n",
      " of a service"};
  service_keys(config, describer, true);
  return describer.text;
}

}  // namespace hanse::node
