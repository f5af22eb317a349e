// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/config_backup.hpp"

#include <filesystem>
#include <map>
#include <set>

#include "admin/layout/policy_holders.hpp"
#include "admin/storage/sealed_keys.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "keys/key_file.hpp"
#include "keys/recovery_key.hpp"
#include "net/tls/tls.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/recovery/backup.hpp"
#include "node/stores/store_state.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using LeftOutReason = LeftOutFile::Reason;

constexpr const char* kConfigurationParts[] = {"files", "keys"};
constexpr std::size_t kConfigurationFileSizeMax = 64U << 20;

// Staged and temporary files, policies that await a review, and the CA's database, which has its own procedure.
bool is_skipped_file(const fs::path& path) {
  const std::string name = path.filename();
  return std::ranges::any_of(path, [](const fs::path& part) { return part.native().starts_with('.'); }) ||
         name.ends_with(".new") || name.contains(".restored") || name.starts_with("ca.db");
}

bool is_public_file(const fs::path& name, const std::string& saved) {
  constexpr std::string_view kPublicNames[] = {"backup.id", "ca.ini",     "config.ini", "config.yaml",     "genesis",
                                               "governors", "fabric.ini", "home.ini",   "revoked.clients", "status"};
  const std::string text = decode_text(saved, name.native()).value_or(saved);
  if (text.contains(" KEY-----") && !text.contains("PUBLIC KEY-----")) return false;
  if (text.contains("PRIVATE KEY") || text.contains("pin-value")) return false;
  return text.empty() || text.contains("-----BEGIN ") || name.parent_path() == "site/nodes" ||
         name.extension() == ".restored" || std::ranges::count(kPublicNames, name.filename().native()) != 0;
}

// Finds the files to back up.
struct ConfigurationFiles {
  std::string home;
  BackupWriter& writer;
  std::map<std::string, std::string> paths = {};  // By name in the backup.
  std::set<std::string> outside = {};

  void add(const fs::path& path, const fs::path& name) {
    if (std::error_code ignored; !fs::is_directory(path, ignored)) {
      if (node::path_exists(path)) paths[name] = path;
      return;
    }
    const auto files = list_files_below(path);
    if (!files) writer.leave_out(LeftOutReason::failed, files.error().text);
    for (const std::string& file : files.value_or(std::vector<std::string>()))
      if (!is_skipped_file(file)) paths[name / file] = path / file;
  }

  void add_named(const std::string& path) {
    const std::string inside = path_inside(path, home);
    if (inside.empty() && node::path_exists(path)) outside.insert(fs::path(path).lexically_normal());
    if (!inside.empty() && inside != ".") add(path, inside);
  }

  // A policy is saved under another name, so that no restore puts it into force. The node's own is backed up elsewhere.
  void add_process(const fs::path& folder) {
    for (const char* name :
         {"config.ini", "revoked.clients", "revoked.crl", "backup.id", "conf", "site", "fabric-keys"})
      add_named(folder / name);
    auto file = ConfigFile::load(folder / "config.ini");
    const std::string policy = file ? file->text_or("rpc", "access_policy", "") : "";
    const std::string name = policy.empty() ? "" : path_inside(folder / policy, home);
    paths.erase(name);
    if (!name.empty() && folder != fs::path(home)) add(folder / policy, name + ".restored");
  }

  void add_node(const node::NodeConfig& config, const fs::path& name) {
    const rpc::RpcConfig& rpc = config.rpc;
    const node::EtcdCredentials& etcd = config.failover.etcd_credentials;
    for (const std::string& path :
         {config.gateway.cert_file, config.gateway.key_file, rpc.cert_file, rpc.key_file, rpc.web3_cert_file,
          rpc.web3_key_file, config.site.link.cert_file, config.site.link.key_file, config.console.cert_file,
          config.console.key_file, config.console.sign_in_file, config.tikv.ca_file, config.tikv.cert_file,
          config.tikv.key_file, etcd.ca_file, etcd.cert_file, etcd.key_file, etcd.password_file})
      add_named(path);
    for (const std::string& ca : {config.gateway.ca_file, rpc.ca_file, rpc.web3_ca_file, config.site.link.ca_file}) {
      add_named(ca);
      if (!ca.empty()) add_named(net::revocation_file(ca));
    }
    for (const node::GroupFolder& group : config.groups) {
      const fs::path from = node::folder_of(group), to = name / "groups" / group.id;
      for (const char* file : {"genesis", "node.key", "status"}) add(from / file, to / file);
      // A link leads to the organisation's voting key, which must not spread with the node's backups.
      std::error_code ignored;
      const fs::path governor = from / "governor.pem", target = fs::weakly_canonical(governor, ignored);
      if (!fs::is_symlink(governor, ignored)) add(governor, to / governor.filename());
      else if (node::path_exists(target)) outside.insert(target);
    }
    for (const char* role : {"peer", "orderer"})
      add_settings(node::ChannelFiles{config.folder}.settings_file(), role,
                   {"msp", "tls_cert", "tls_key", "tls_ca", "client_ca", "admin_ca"});
    add_process(config.folder);
  }

  void add_settings(const fs::path& path, const char* section, std::initializer_list<const char*> keys) {
    auto file = ConfigFile::load(path);
    if (!file) return;
    for (const char* key : keys)
      if (const std::string value = file->text_or(section, key, ""); !value.empty())
        add_named(path.parent_path() / value);
  }
};

// Returns the node's own configuration, also if its local standby is being backed up.
node::NodeConfig home_config_of(const node::NodeConfig& config) {
  if (role_of_folder(config.folder) != Role::standby) return config;
  return node::load_node_config(site_of(config.folder)).value_or(config);
}

Result<void> restore_missing_file(const fs::path& from, const fs::path& to, bool is_secret, const Notify& notify) {
  const std::string saved = TRY(read_whole_file(from, kConfigurationFileSizeMax));
  if (node::entry_exists(to)) {
    if (read_whole_file(to, kConfigurationFileSizeMax) != saved)
      notify(fmt::format("warning: {} differs from the backup, and was left unchanged", to.string()));
    return {};
  }
  TRY(make_directories(to.parent_path()));
  for (const fs::path& above : {to.parent_path() / "..", to.parent_path() / "../.."})
    std::ignore = sync_path(above);  // It may be unreadable, but then the restore has created nothing in it.
  return write_small_file(to, saved, is_secret || to.extension() == ".restored" ? kSecretMode : kPublicMode);
}

// `target_of` returns the path for a name in the backup, or an empty path to skip the file.
Result<void> restore_missing_files(const fs::path& source, const std::function<fs::path(const fs::path&)>& target_of,
                                   const Notify& notify) {
  for (const std::string_view part : kConfigurationParts) {
    const auto names = TRY(list_files_below(source / part));
    for (const std::string& name : names)
      if (const fs::path to = target_of(name); !to.empty())
        TRY(restore_missing_file(source / part / name, to, part == "keys", notify));
  }
  return {};
}

Result<void> check_node_keys(ConfigFile& facts, const std::string& backup, const std::string& source,
                             const node::NodeConfig& config) {
  const std::string advice =
      node::path_exists(backup + "/" + kSealedKeysFile)
          ? "The backup's keys are encrypted; add --recovery-key with the path of your recovery.key"
          : fmt::format(
                "The backup has no private keys. Copy the keys into {}, for example from keys/ in a backup made with "
                "--with-keys, and run this command again",
                config.folder);
  for (const node::GroupFolder& group : config.groups) {
    const std::string id = facts.text_or(group.id, "node", "");
    if (id.empty()) continue;
    if (node::entry_exists(group.key_file)) {
      if (to_hex(TRY(load_key_file(group.key_file)).public_key) != id)
        return fail(Code::bad_config, "nothing was restored: {} is the key of another node", group.key_file);
    } else if (!node::path_exists(fs::path(source) / "keys/groups" / group.id / "node.key")) {
      return fail(Code::bad_key, "nothing was restored: {} is missing. {}", group.key_file, advice);
    }
  }
  return {};
}

// The mark keeps the node from starting a second history if the restore is interrupted before the databases.
Result<void> mark_databases_as_missing(ConfigFile& facts, const node::NodeConfig& config) {
  for (const node::GroupFolder& group : config.groups) {
    const std::string id = facts.text_or(group.id, "node", "");
    if (id.empty() || TRY(node::read_store_owner(group.data_folder))) continue;
    TRY(make_directories(node::folder_of(group)));
    TRY(node::write_store_owner(group.data_folder, id));
  }
  return {};
}

// Without a `status` file a group runs, so an old one must not join a group's remaining files.
fs::path target_in_node(const fs::path& name, const node::NodeConfig& config, const std::set<std::string>& present) {
  if (name == "config.ini" || *name.begin() == kCaInNode) return {};
  for (const node::GroupFolder& group : config.groups) {
    if (name.parent_path() != fs::path("groups") / group.id) continue;
    if (name.filename() == "status" && present.contains(group.id)) return {};
    return node::folder_of(group) / name.filename();
  }
  return config.folder / name;
}

// Returns the directory with the plaintext of files/ and keys/. A missing password file is restored first.
Result<std::string> open_configuration(const std::string& backup, const std::string& folder,
                                       const std::string& recovery_key_file, const ScratchDirectory& scratch) {
  const Secrets secrets = TRY(open_backup_secrets(backup, recovery_key_file));
  if (!secrets.password.empty() && !node::is_encrypted({.folder = folder})) {
    const fs::path path = TRY(encryption::load_wrapped_keys(node::keys_file_in(backup))).service.password_file;
    TRY(make_private_directory(path.parent_path()));
    if (!node::entry_exists(path)) TRY(write_small_file(path, secrets.password, kSecretMode));
  }
  if (secrets.files.empty()) return open_backup_parts(backup, kConfigurationParts, folder, scratch);
  scratch.clear();
  TRY(unpack_backup(backup, kConfigurationParts, "", scratch.path()));
  TRY(write_secret_files(secrets, scratch.path() + "/keys"));
  return scratch.path();
}

void warn_of_left_out(const LeftOutFiles& left_out, const fs::path& folder, const Notify& notify) {
  for (const auto& [reason, text] : left_out)
    if (reason == LeftOutReason::failed) notify("warning: the backup is incomplete: " + text);
    else if (!node::path_exists(folder / text))
      notify(fmt::format("warning: {} is missing, and is not in the backup", (folder / text).string()));
}

}  // namespace

Result<std::string> back_up_configuration(const node::NodeConfig& config, bool with_keys, BackupWriter& writer) {
  const node::NodeConfig home = home_config_of(config);
  const fs::path folder = home.folder;
  ConfigurationFiles files{home.folder, writer};
  files.add_node(home, "");
  for (const LocalProcess& service : services_in(home.folder)) files.add_process(service.folder);
  for (const LocalProcess& standby : standbys_in(home.folder)) {
    if (const auto own = node::load_node_config(standby.folder)) files.add_node(*own, kStandbyName);
    for (const char* name : {"encryption.ini", "fabric.ini"}) files.add_named(folder / kStandbyName / name);
  }
  files.add(folder / kCaInNode, kCaInNode);
  files.add_settings(folder / kCaInNode / "ca.ini", "ca", {"key"});
  const bool seals_keys = node::entry_exists(folder / kRecoveryCertificateFile);
  Secrets secrets;
  for (const auto& [name, path] : files.paths) {
    const auto saved = read_whole_file(path, kConfigurationFileSizeMax);
    if (!saved) writer.leave_out(LeftOutReason::failed, saved.error().text);
    else if (is_public_file(name, *saved)) TRY(writer.write("files/" + name, *saved));
    else if (with_keys || writer.is_encrypted()) TRY(writer.write("keys/" + name, *saved));
    else if (seals_keys) secrets.files[name] = *saved;
    else writer.leave_out(LeftOutReason::secret, name);
  }
  if (seals_keys) TRY(writer.seal(std::move(secrets), folder / kRecoveryCertificateFile));
  for (const std::string& path : files.outside) writer.leave_out(LeftOutReason::outside, path);
  return home.folder;
}

bool lacks_configuration_of(const std::string& backup, const std::string& folder) {
  return !node::entry_exists(folder + "/config.ini") && node::path_exists(backup + "/files");
}

Result<void> restore_configuration(const std::string& backup, const std::string& folder,
                                   const std::string& recovery_key_file, const Notify& notify) {
  if (node::path_exists(folder + "/node0/config.ini"))
    return fail(Code::bad_request, "{} is the directory of a chain; give the directory of one node", folder);
  auto facts = TRY(node::verify_backup(backup));
  TRY(make_private_directory(folder));
  const auto lock = TRY(node::NodeLock::take(folder));
  const ScratchDirectory scratch(folder + "/restore.files");
  const std::string source = TRY(open_configuration(backup, folder, recovery_key_file, scratch));
  const std::string text = TRY(read_small_file(source + "/files/config.ini"));
  std::error_code ignored;
  const auto config = TRY(node::parse_node_config(text, fs::absolute(folder, ignored).lexically_normal()));
  TRY(check_node_keys(facts, backup, source, config));
  if (node::path_exists(node::keys_file_in(backup)) && !node::is_encrypted(config))
    TRY(node::copy_keys_file(node::keys_file_in(backup), folder));
  std::set<std::string> present;
  for (const node::GroupFolder& group : config.groups)
    if (node::path_exists(group.data_folder)) present.insert(group.id);
  TRY(mark_databases_as_missing(facts, config));
  const auto target_of = [&](const fs::path& name) { return target_in_node(name, config, present); };
  TRY(restore_missing_files(source, target_of, notify));
  if (node::is_encrypted(config)) TRY(node::encrypt_private_keys(config));
  const std::string ca = folder + "/" + kCaInNode;
  if (node::path_exists(source + "/files/" + kCaInNode) && !node::entry_exists(ca)) TRY(make_private_directory(ca));
  TRY(restore_ca_files(source, folder, notify));
  warn_of_left_out(TRY(read_left_out(backup)).value_or(LeftOutFiles()), config.folder, notify);
  notify(
      fmt::format("warning: the configuration, trusted CAs, revocation lists and deny lists are those of {}. Repeat "
                  "later revocations before you start the node, and make sure that the original node is not running; "
                  "see docs/operate/backup-and-archive.md#restore-a-whole-node",
                  facts.text_or("backup", "time", "the backup")));
  scratch.clear();
  return write_small_file(folder + "/config.ini", text, kPublicMode);
}

Result<void> restore_ca_files(const std::string& source, const std::string& folder, const Notify& notify) {
  const std::string ca = folder + "/" + kCaInNode;
  if (!node::path_exists(ca) || node::path_exists(ca + "/ca.db")) return {};
  const auto target_of = [&](const fs::path& name) { return *name.begin() == kCaInNode ? folder / name : fs::path(); };
  return restore_missing_files(source, target_of, notify);
}

}  // namespace hanse::admin
