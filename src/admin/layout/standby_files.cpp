// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/standby_files.hpp"

#include <filesystem>
#include <map>

#include "admin/layout/policy_holders.hpp"
#include "admin/layout/standby_channels.hpp"
#include "net/tls/tls.hpp"
#include "node/config/backup_settings.hpp"
#include "node/config/group_status.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/files.hpp"

namespace hanse::admin {

namespace fs = std::filesystem;

namespace {

// Loading `config` has validated the section.
std::string backup_section_of(const node::NodeConfig& config) {
  const std::string text = read_small_file(config.folder + "/config.ini").value_or("");
  return node::backup_section(node::parse_backup_settings(text, config.folder).value_or(node::BackupSettings()));
}

}  // namespace

Result<node::FileWrites> files_for(const node::NodeConfig& home, const node::NodeConfig& own) {
  node::NodeConfig config = home;
  config.folder = own.folder;
  config.name = own.name;
  config.site = own.site;
  config.failover = own.failover;
  config.failover.etcd_credentials = home.failover.etcd_credentials;
  config.failover.sync_config = home.failover.sync_config;
  config.log = own.log;
  config.rpc.listen_host = own.rpc.listen_host;
  config.rpc.native_port = own.rpc.native_port;
  config.rpc.web3_port = own.rpc.web3_port;
  config.rpc.wasm_port = own.rpc.wasm_port;
  config.rpc.console_port = own.rpc.console_port;

  std::vector<std::pair<std::string, std::string>> copies;  // from, to
  // A file outside the node's folder is the operator's to provide on both machines.
  const auto copy = [&](std::string& path) {
    const fs::path inside = fs::path(path).lexically_relative(home.folder);
    if (path.empty() || inside.empty() || *inside.begin() == "..") return;
    const std::string from = std::exchange(path, (own.folder / inside).string());
    copies.emplace_back(from, path);
  };
  for (const std::string& bundle : {home.gateway.ca_file, served_rpc(home).ca_file, home.rpc.web3_ca_file})
    if (std::string list = net::revocation_file(bundle); !bundle.empty()) copy(list);
  // An invalid policy is not copied, so that the standby can still take over with its last valid one.
  const std::string& policy = home.rpc.access_policy_file;
  if (check_policy_can_be_copied(home))
    for (const std::string& file : policy_files_inside(policy, home.folder).value_or(std::vector<std::string>()))
      copies.emplace_back(fs::path(home.folder) / file, fs::path(own.folder) / file);
  if (const std::string inside = path_inside(policy, home.folder); !inside.empty())
    config.rpc.access_policy_file = fs::path(own.folder) / inside;
  for (std::string* path :
       {&config.gateway.ca_file, &config.gateway.cert_file, &config.gateway.key_file, &config.rpc.ca_file,
        &config.rpc.cert_file, &config.rpc.key_file, &config.tikv.ca_file, &config.tikv.cert_file,
        &config.tikv.key_file, &config.console.cert_file, &config.console.key_file, &config.rpc.web3_ca_file,
        &config.rpc.web3_cert_file, &config.rpc.web3_key_file})
    copy(*path);
  node::EtcdCredentials& etcd = config.failover.etcd_credentials;
  for (std::string* path : {&etcd.ca_file, &etcd.cert_file, &etcd.key_file, &etcd.password_file}) copy(*path);
  if (node::is_encrypted(home)) copies.emplace_back(node::keys_file_in(home.folder), node::keys_file_in(own.folder));
  for (node::GroupFolder& group : config.groups) {
    const std::string from = folder_of(group), to = fmt::format("{}/groups/{}", own.folder, group.id);
    for (const char* name : {"/genesis", "/node.key", "/status"}) copies.emplace_back(from + name, to + name);
    group = node::group_in(group.id, to);
  }
  const auto channels = TRY(standby_channel_files(home.folder, own.folder));
  copies.insert(copies.end(), channels.copies.begin(), channels.copies.end());

  node::FileWrites files;
  for (const auto& [from, to] : std::map(copies.begin(), copies.end())) {
    std::error_code none;
    const fs::file_status status = fs::status(from, none);
    const auto text = TRY(fs::exists(status) ? read_small_file(from) : Result<std::string>(""));
    files.push_back({to, text, static_cast<unsigned>(status.permissions() & fs::perms::all)});
  }
  files.push_back({node::ChannelFiles{own.folder}.settings_file(), channels.settings, kPublicMode});
  files.push_back({own.folder + "/config.ini", to_text(std::move(config)) + backup_section_of(home), kPublicMode});
  return files;
}

Result<void> check_policy_can_be_copied(const node::NodeConfig& home) {
  if (home.rpc.access_policy_file.empty()) return {};
  const auto loaded = load_policy(home.rpc.access_policy_file);
  const auto record = merged_revocations(home.folder);
  const auto checked = !loaded   ? pass(loaded)
                       : !record ? pass(record)
                                 : node::check_keeps_revocations(loaded->policy, loaded->files.path, *record);
  if (checked) return {};
  return fail(checked.error(), "the standby cannot get the node's access policy: {}", checked.error().text);
}

Result<node::Revocations> merged_revocations(const std::string& folder) {
  node::Revocations record = TRY(node::read_revocations(folder));
  record.merge(TRY(node::read_revocations(folder + "/" + kStandbyName)));
  return record;
}

Result<node::FileWrites> record_writes(const std::string& folder, const node::Revocations& added) {
  node::FileWrites files;
  for (const auto& [path, text] : TRY(node::plan_record_merge(folder, added)))
    files.push_back({path, text, kPublicMode, true});
  return files;
}

Result<node::NodeConfig> load_paired_standby(const node::NodeConfig& home) {
  auto own = node::load_node_config(home.folder + "/" + kStandbyName);
  if (!own || (own->failover.port && home.failover.port)) return own;
  return fail(Code::refused, "{}/config.ini has no [failover] section, so the two processes are no longer a pair",
              home.failover.port ? own->folder : home.folder);
}

bool is_stale_copy(const node::FileWrite& file, const node::NodeConfig& own) {
  const bool is_config = file.path == own.folder + "/config.ini";
  return file.text != (is_config ? to_text(own) + backup_section_of(own) : read_small_file(file.path).value_or(""));
}

std::vector<std::string> stale_files(const LocalProcess& standby) {
  const std::string beside = site_of(standby.folder);
  const auto home = node::load_node_config(beside), own = node::load_node_config(standby.folder);
  if (!home || !own || role_of_folder(beside) != Role::node) return {};
  std::vector<std::string> stale;
  for (const node::FileWrite& file : files_for(*home, *own).value_or(node::FileWrites())) {
    if (is_stale_copy(file, *own)) stale.push_back(fs::path(file.path).lexically_relative(own->folder).string());
  }
  return stale;
}

}  // namespace hanse::admin
