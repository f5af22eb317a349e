// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/takeover_check.hpp"

#include <filesystem>

#include "access/gateway/gateway.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "fabric/service/credentials.hpp"
#include "keys/pem_file.hpp"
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
  Files files = read_takeover_files(config);
  if (!checks_now && error_.empty() && files == usable_) return;
  const auto loaded = load_takeover_files(config);
  auto certificates = certificates_of(config);
  if (loaded && files == read_takeover_files(config)) usable_ = std::move(files);
  const std::lock_guard lock(mutex_);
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

std::vector<std::string> TakeoverCheck::errors() const {
  std::vector<std::string> found;
  const std::lock_guard lock(mutex_);
  if (!error_.empty()) found.push_back(error_);
  for (const NetworkFacts::Certificate& one : certificates_)
    if (const auto problem = expiry_problem(one, wall_clock_ms());
        problem && problem->is_over && one.kind == NetworkFacts::Certificate::Kind::own)
      found.push_back(problem->text);
  return found;
}

std::string TakeoverCheck::first_error() const {
  const std::vector<std::string> all = errors();
  return all.empty() ? "" : all.front();
}

std::vector<port::Problem> TakeoverCheck::problems() const {
  const std::vector<std::string> causes = errors();
  std::vector<port::Problem> found;
  found.reserve(causes.size());
  for (const std::string& cause : causes)
    found.push_back({port::ProblemKind::certificate, port::Severity::error,
                     "the standby may be unable to take over: " + cause,
                     "correct the file in the standby's directory; `hanse site sync` copies it from a local node"});
  return found;
}

}  // namespace hanse::node
