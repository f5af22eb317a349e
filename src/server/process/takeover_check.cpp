// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/takeover_check.hpp"

#include <filesystem>

#include "access/gateway/gateway.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "fabric/service/credentials.hpp"
#include "keys/pem_file.hpp"
#include "net/address.hpp"
#include "net/io.hpp"
#include "net/tls/tls.hpp"
#include "node/group/health/expiry.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"
#include "server/process/group_slot.hpp"
#include "server/process/site_ports.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr TimeMs kTakeoverCheckEveryMs = 1'000;

struct TlsIdentityFiles {
  std::string certificate, key;
};

// The Web3 port is not among them, because NodeAccess keeps its certificate in memory.
std::vector<TlsIdentityFiles> tls_identities_of(const NodeConfig& config) {
  const rpc::RpcConfig clients = served_rpc(config);
  return {{config.gateway.cert_file, config.gateway.key_file},
          {clients.cert_file, clients.key_file},
          {config.console.cert_file, config.console.key_file},
          {config.site.link.cert_file, config.site.link.key_file}};
}

void add_fabric_paths(const std::string& folder, std::vector<std::string>& paths) {
  paths.push_back(fabric::settings_file_in(folder));
  const auto settings = fabric::has_settings(folder) ? fabric::load_settings(folder) : fabric::Settings();
  if (!settings) return;
  paths.push_back(settings->admin_ca_file);
  for (const auto& role : {settings->peer, settings->orderer}) {
    if (!role) continue;
    paths.insert(paths.end(), {role->tls_cert_file, role->tls_key_file, role->tls_ca_file, role->client_ca_file});
    std::error_code error;
    for (fs::recursive_directory_iterator at(role->msp_folder, error), end; !error && at != end; at.increment(error))
      paths.push_back(at->path());
  }
}

std::map<std::string, std::string> read_takeover_files(const NodeConfig& config) {
  std::vector<std::string> paths;
  for (const auto& [certificate, key] : tls_identities_of(config)) paths.insert(paths.end(), {certificate, key});
  for (const std::string& bundle : {config.gateway.ca_file, served_rpc(config).ca_file, config.site.link.ca_file})
    paths.insert(paths.end(), {bundle, net::revocation_file(bundle)});
  for (const GroupFolder& group : config.groups) paths.insert(paths.end(), {group.key_file, group.genesis_file});
  add_fabric_paths(config.folder, paths);
  std::map<std::string, std::string> files;
  for (const std::string& path : paths)
    if (std::error_code ignored; fs::is_regular_file(path, ignored))
      if (auto bytes = read_small_file(path)) files.emplace(path, std::move(*bytes));
  return files;
}

// Loads what NodeProcess::Impl::serve() loads.
Result<void> load_takeover_files(const NodeConfig& config) {
  TRY(gateway::read_tls(served_gateway(config)));
  rpc::RpcConfig clients = served_rpc(config);
  if (config.site.rpc_port) clients.native_port = 0;  // The services have this port even if the node does not.
  TRY(rpc::read_tls(clients));
  if (config.console.enabled && !config.console.cert_file.empty())
    TRY(net::TlsContext::for_browsers(config.console.cert_file, config.console.key_file));
  if (config.site.has_services()) TRY(read_link_config(config, site::Role::rpc));
  for (const GroupFolder& group : config.groups)
    if (group.status == GroupStatus::running) TRY(read_host_config(config, group, {}));
  if (!fabric::has_settings(config.folder)) return {};
  const auto settings = TRY(fabric::load_settings(config.folder));
  if (settings.peer) TRY(fabric::read_credentials(*settings.peer));
  if (settings.orderer) TRY(fabric::read_orderer_credentials(settings));
  return {};
}

// Both processes have the same Fabric ports, so a primary on this machine holds them until it stops.
Result<void> check_takeover_ports(const NodeConfig& config) {
  const auto check = [](const std::string& host, std::initializer_list<std::optional<std::uint16_t>> ports) {
    Result<void> free;
    for (const auto& port : ports)
      if (free && port.value_or(0) != 0) free = net::check_port_is_free(host, *port);
    return free;
  };
  if (!config.site.gateway_port) TRY(check(config.gateway.listen_host, {config.gateway.listen_port}));
  TRY(check(config.rpc.listen_host, {config.rpc.native_port, config.rpc.web3_port, config.rpc.wasm_port}));
  TRY(check(config.site.listen_host, {config.site.rpc_port, config.site.gateway_port, config.site.executor_port}));
  if (!fabric::has_settings(config.folder)) return {};
  const auto primary = net::parse_host_port(config.failover.peer);
  const auto loaded = fabric::load_settings(config.folder);
  if (!primary || !loaded || net::check_port_is_free(primary->host, 0)) return {};
  const fabric::Settings& settings = *loaded;
  if (settings.orderer) TRY(check(settings.listen_host, {settings.orderer->port, settings.admin_port}));
  if (!settings.peer) return {};
  TRY(check(fabric::kChaincodeHost, {settings.chaincode_port}));
  return check(settings.listen_host, {settings.peer->port});
}

bool is_matching_pair(const TlsIdentityFiles& files) {
  const auto certificate = read_pem_file(files.certificate);
  const auto key = read_open_key_file(files.key);
  return certificate && key && x509::certifies_key(*certificate, *key);
}

Result<void> put_back_file(const std::string& path, const std::string& bytes, const NodeConfig& config,
                           const Log& log) {
  std::error_code ignored;
  const fs::file_status status = fs::symlink_status(path, ignored);
  const fs::path inside = fs::path(path).lexically_normal().lexically_relative(config.folder);
  if (!fs::is_regular_file(status) || inside.empty() || *inside.begin() == "..") return {};
  const auto damaged = TRY(read_small_file(path));
  if (damaged == bytes) return {};
  TRY(write_small_file(path + ".damaged", damaged, kSecretMode));
  TRY(write_small_file(path, bytes, static_cast<unsigned>(status.permissions() & fs::perms::all)));
  log.error("{0} cannot be used; moved it to {0}.damaged, and put back its last usable version", path);
  return {};
}

NodeConfig settings_for_takeover(NodeConfig settings) {
  apply_takeover_settings(settings);
  return settings;
}

}  // namespace

void apply_takeover_settings(NodeConfig& settings) {
  const auto read = load_node_config(settings.folder);
  if (!read) return;
  settings.gateway = read->gateway;
  settings.rpc.ca_file = read->rpc.ca_file;
  settings.rpc.plain = read->rpc.plain;
  settings.rpc.allowed = read->rpc.allowed;
}

void TakeoverCheck::update(const NodeConfig& settings, TimeMs steady_ms, bool checks_now) {
  if (!checks_now && updated_ms_ && steady_ms - *updated_ms_ < kTakeoverCheckEveryMs) return;
  updated_ms_ = steady_ms;
  const NodeConfig config = settings_for_takeover(settings);
  const auto ports = check_takeover_ports(config);
  port_error_ = ports ? "" : ports.error().text;
  Files files = read_takeover_files(config);
  if (!checks_now && error_.empty() && files == usable_) return;
  const auto loaded = load_takeover_files(config);
  auto certificates = certificates_of(config);
  if (loaded && files == read_takeover_files(config)) usable_ = std::move(files);
  error_ = loaded ? "" : loaded.error().text;
  if (certificates) certificates_ = std::move(*certificates);
}

void TakeoverCheck::repair(const NodeConfig& settings, const Log& log) const {
  for (const TlsIdentityFiles& files : tls_identities_of(settings_for_takeover(settings))) {
    if (!usable_.contains(files.certificate) || !usable_.contains(files.key) || is_matching_pair(files)) continue;
    for (const std::string& path : {files.certificate, files.key})
      if (const auto repaired = put_back_file(path, usable_.at(path), settings, log); !repaired)
        log.error("cannot repair {}: {}", path, repaired.error().text);
  }
}

std::string TakeoverCheck::obstacle() const {
  if (has_busy_port()) return port_error_;
  if (!error_.empty()) return error_;
  for (const NetworkFacts::Certificate& one : certificates_)
    if (const auto problem = expiry_problem(one, wall_clock_ms());
        problem && problem->is_over && one.kind == NetworkFacts::Certificate::Kind::own)
      return problem->text;
  return "";
}

}  // namespace hanse::node
