// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_standby.hpp"

#include <filesystem>
#include <random>

#include "admin/layout/policy_holders.hpp"
#include "admin/layout/standby_files.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/pair_checks.hpp"
#include "admin/process/site_health.hpp"
#include "admin/site/site_authority.hpp"
#include "base/hex.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/encryption/node_keys.hpp"
#include "keys/key_file.hpp"
#include "keys/pem_file.hpp"
#include "net/client/server_ca.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/server_tls.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/promotion.hpp"
#include "os/files.hpp"
#include "server/standby/stale_access.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

Result<void> write_files_for(const node::NodeConfig& home, const node::NodeConfig& own, SiteChange& change) {
  TRY(check_policy_can_be_copied(home));
  auto files = TRY(files_for(home, own));
  for (const node::FileWrite& file : TRY(record_writes(own.folder, TRY(merged_revocations(home.folder)))))
    change.files.write_as_is(file.path, file.text, file.mode);
  for (node::FileWrite& file : files) change.files.write_as_is(file.path, std::move(file.text), file.mode);
  return {};
}

Result<node::NodeConfig> standby_beside(const node::NodeConfig& home, PortAllocator& ports) {
  node::NodeConfig own{.folder = home.folder + "/" + kStandbyName, .name = home.name + "-standby", .site = home.site};
  const std::string& host = home.site.listen_host;
  for (auto* port : {&own.site.rpc_port, &own.site.gateway_port, &own.site.executor_port})
    if (*port) *port = ports.take(host);
  own.site.link = {own.folder + "/site/ca.crt", own.folder + "/site/tls.crt", own.folder + "/site/tls.key",
                   home.site.link.silence_ms};
  own.failover = home.failover;
  own.failover.port = ports.take(host);
  own.failover.peer = dial_address({host, home.failover.port.value_or(0)});
  own.failover.begins_as_standby = true;
  own.rpc.listen_host = home.rpc.listen_host;
  own.rpc.monitoring_clients = home.rpc.monitoring_clients;
  own.rpc.native_port = own.rpc.web3_port = own.rpc.wasm_port = std::nullopt;
  own.rpc.console_port = ports.take(own.rpc.listen_host);
  own.log = home.log;
  own.log.file = own.folder + "/log/node.log";
  TRY(ports.check());
  return own;
}

// Returns the files that the --etcd-* options name, as the node will store them, and points `etcd` at those copies.
Result<node::FileWrites> import_etcd_files(const node::NodeConfig& home, node::EtcdCredentials& etcd) {
  node::FileWrites files;
  const auto add = [&](std::string& path, const char* name, const std::string& text, unsigned mode) -> Result<void> {
    path = fs::path(home.folder) / "conf" / name;
    files.push_back({path, text, mode});
    if (mode != kSecretMode || !node::is_encrypted(home)) return {};
    const auto keys = TRY(encryption::load_node_keys(node::keys_file_in(home.folder)));
    files.back().text = encryption::encrypt_pem(keys.ring.front(), text);
    return {};
  };
  if (net::uses_tls(etcd.ca_file)) {
    const std::string authorities = TRY(read_pem_file(etcd.ca_file));
    TRY(add(etcd.ca_file, "etcd-ca.crt", authorities, kPublicMode));
  }
  if (!etcd.cert_file.empty()) {
    const std::string certificate = TRY(read_pem_file(etcd.cert_file));
    const std::string key = TRY(read_open_key_file(etcd.key_file));
    // One file may contain both.
    TRY(add(etcd.cert_file, "etcd.crt", certificate,
            encryption::has_open_private_key(certificate) ? kSecretMode : kPublicMode));
    TRY(add(etcd.key_file, "etcd.key", key, kSecretMode));
  }
  if (!etcd.password_file.empty()) {
    const std::string password = TRY(failover::read_etcd_password(etcd.password_file));
    TRY(add(etcd.password_file, "etcd.password", password + '\n', kSecretMode));
  }
  return files;
}

void add_optional_failover_keys(const node::NodeConfig& home, std::vector<node::ConfigEdit>& edits) {
  const node::EtcdCredentials& etcd = home.failover.etcd_credentials;
  for (const auto& [key, value] : {std::pair{"etcd_ca", path_inside(etcd.ca_file, home.folder)},
                                   {"etcd_certificate", path_inside(etcd.cert_file, home.folder)},
                                   {"etcd_key", path_inside(etcd.key_file, home.folder)},
                                   {"etcd_user", etcd.user},
                                   {"etcd_password_file", path_inside(etcd.password_file, home.folder)}})
    if (!value.empty()) edits.push_back({"failover", key, value});
  if (etcd.ca_file == net::kNoTls) edits.push_back({"failover", "etcd_ca", ""});
  if (!home.failover.sync_config) edits.push_back({"failover", "sync_config", "no"});
}

// Sets or clears [site] standbys in each service. Services restart one at a time, after the node.
Result<void> set_service_standbys(const std::string& home, const node::NodeConfig* standby, SiteChange& change) {
  for (const LocalProcess& service : services_in(home)) {
    const auto address = standby ? std::optional(site_address(*standby, service.role)) : std::nullopt;
    TRY(change.files.edit_config(service, {{"site", "standbys", address}}));
    change.restarts.push_back(service);
  }
  note_remote_processes(home,
                        standby ? "set [site] standbys in each service's config.ini and restart the service"
                                : "remove [site] standbys from each service's config.ini",
                        change);
  return {};
}

}  // namespace

Result<SiteChange> plan_add_standby(const std::string& folder, const SitePlan& plan, PortAllocator::Busy busy) {
  auto nodes = TRY(load_site_nodes(folder));
  LocalNode& home = nodes.front();
  node::FailoverSettings& failover = home.config.failover;
  if (failover.port) return fail(Code::bad_config, "{} already has a standby", home.folder);
  if (plan.etcd.empty())
    return fail(Code::bad_request, "a standby needs etcd to elect the primary; pass --etcd HOST:PORT");
  const auto authority = TRY(SiteAuthority::open(home.folder));
  const auto key = TRY(load_key_file(home.config.groups.front().key_file));

  PortAllocator ports(plan.first_port != 0 ? plan.first_port : default_site_port(home.config),
                      ports_beside(home.folder), busy);
  failover = {.port = ports.take(home.config.site.listen_host),
              .etcd = plan.etcd,
              .key = fmt::format("/hanse/{}/{:.16}/{:08x}", home.config.chain_id, to_hex(key.public_key),
                                 std::random_device()()),
              .etcd_credentials = plan.etcd_credentials,
              .sync_config = plan.sync_config};
  TRY(node::check_server_tls(failover));
  TRY(node::open_etcd(failover, home.config.site.link.silence_ms));  // Checks the files even if etcd is not contacted.
  TRY(home.pid != 0 ? node::life_in_etcd(failover) : 0);
  const auto etcd_files = TRY(import_etcd_files(home.config, failover.etcd_credentials));
  const auto own = TRY(standby_beside(home.config, ports));
  const LocalProcess standby = process_at(own.folder, Role::standby);
  SiteChange change{.adds_standby = true};
  change.restarts.push_back(home);
  TRY(write_files_for(home.config, own, change));  // first, so that its own key is encrypted like them
  for (const node::FileWrite& file : etcd_files)
    for (const fs::path folder : {home.config.folder, own.folder})
      change.files.write_as_is(folder / path_inside(file.path, home.config.folder), file.text, file.mode);
  TRY(authority.certify(standby, change));
  TRY(set_service_standbys(home.folder, &own, change));
  std::vector<node::ConfigEdit> edits{
      {"failover", "port", std::to_string(failover.port.value_or(0))},
      {"failover", "peer", dial_address({own.site.listen_host, own.failover.port.value_or(0)})},
      {"failover", "etcd", fmt::format("{}", fmt::join(failover.etcd, ", "))},
      {"failover", "key", failover.key}};
  add_optional_failover_keys(home.config, edits);
  TRY(change.files.edit_config(home, edits));
  if (home.pid != 0) change.starts.push_back(standby);
  change.report.done.push_back(fmt::format("{} is the standby of {}, with metrics port {}", standby.name, home.name,
                                           own.rpc.console_port.value_or(0)));
  return change;
}

Result<SiteChange> plan_sync(const std::string& folder) {
  const auto nodes = TRY(load_site_nodes(folder));
  const LocalNode& home = nodes.front();
  const Processes standbys = standbys_in(home.folder);
  if (has_remote_member(home.config))
    return fail(Code::not_found,
                "the standby of {} is on another machine; copy its directory to {}/{} without its databases, or copy "
                "the changed files to that machine and send the standby SIGHUP",
                home.name, home.folder, kStandbyName);
  if (standbys.empty()) return fail(Code::not_found, "{} has no {} directory", home.folder, kStandbyName);
  if (has_newer_files(standbys.front()))
    return fail(Code::refused, "nothing was copied, because {} has newer access files than {}: {}", kStandbyName,
                home.folder, node::stale_access_fix(home.folder));
  const auto own = TRY(load_paired_standby(home.config));
  SiteChange change;
  TRY(write_files_for(home.config, own, change));
  change.reloads = standbys;
  change.report.done.push_back(fmt::format("updated {} with the files of {}", own.folder, home.name));
  if (const auto files = files_for(home.config, own)) note_replaced_lines(own, files->back().text, change.report);
  change.report.next.push_back(
      "to apply changes other than certificates, revocation lists, access lists and the access policy: hanse site "
      "upgrade " +
      home.folder);
  return change;
}

// Only the primary's stores have all votes, so the process that stays must be the primary.
Result<void> take_out_standby(const LocalNode& home, SiteChange& change) {
  const ProcessHealth health = health_of({home}).front();
  if (home.pid == 0 && has_remote_member(home.config))
    return fail(Code::refused, "{} must be running as the primary to confirm that its remote standby is stopped",
                home.name);
  TRY(check_could_start(home));
  TRY(check_may_remove_standby(home));
  change.stops = standbys_in(home.folder);
  const bool runs_here = !change.stops.empty() && change.stops.front().pid != 0;
  if (!runs_here && (health.is_in_sync || health.links.contains(kStandbyName)))
    return fail(Code::refused, "the standby is running on another machine and would take over; stop it first");
  change.files.write(node::promotion_file(home.folder), "0\n", kPublicMode);
  change.removes_standby = true;
  change.stops.push_back(home);
  change.restarts.push_back(home);
  change.retired_folders.push_back(home.folder + "/" + kStandbyName);
  TRY(set_service_standbys(home.folder, nullptr, change));
  std::vector<node::ConfigEdit> edits;
  for (const char* key : {"port", "peer", "etcd", "key", "begins_as", "etcd_ca", "etcd_certificate", "etcd_key",
                          "etcd_user", "etcd_password_file", "sync_config"})
    edits.push_back({"failover", key, std::nullopt});
  return change.files.edit_config(home, edits);
}

}  // namespace hanse::admin
