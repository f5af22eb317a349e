// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "access/gateway/gateway.hpp"
#include "admin/doctor/doctor.hpp"
#include "admin/governance/governance.hpp"
#include "admin/process/node_pair.hpp"
#include "base/hex.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/device/device_key.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/key_file.hpp"
#include "node/config/certificates.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/group/health/expiry.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/recovery/backup.hpp"
#include "node/stores/store_directory.hpp"
#include "node/stores/store_state.hpp"
#include "os/files.hpp"
#include "protocol/chain_name.hpp"
#include "protocol/genesis.hpp"
#include "storage/kv/kv_store.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

void look_at_validity(const node::NodeConfig& config, std::int64_t now_s, Findings& out) {
  const auto all = node::certificates_of(config);
  if (!all)
    return out.push_back({true, "certificate", all.error().text,
                          "restore the file, or have a new certificate issued; see docs/operate/certificates.md"});
  for (const auto& one : *all)
    if (auto problem = node::expiry_problem(one, now_s * 1000))
      out.push_back({problem->is_over, "certificate", std::move(problem->text), std::move(problem->fix),
                     "docs/operate/runbooks/network.md#expiring-certificate"});
}

Result<Genesis> load_genesis(const node::NodeConfig& config, const node::GroupFolder& group) {
  auto genesis = TRY(Genesis::load(group.genesis_file));
  if (genesis.config.group_id != group.id || chain_name_of(genesis.config.chain_id) != config.chain_id)
    return fail(Code::bad_config,
                "{} is the genesis of group {} of chain {}, but config.ini specifies group {} of chain {}",
                group.genesis_file, genesis.config.group_id, genesis.config.chain_id, group.id, config.chain_id);
  return genesis;
}

void look_at_group_key(const node::GroupFolder& group, const Result<Genesis>& genesis, Findings& out) {
  const auto key = load_key_file(group.key_file);
  if (!key && encryption::is_encrypted_pem(read_text_file(group.key_file).value_or("")))
    return out.push_back({true, "key", key.error().text, "run `hanse encryption status` for details"});
  if (!key)
    return out.push_back({true, "key", key.error().text,
                          "restore node.key; the node's identity depends on it. If the database is missing too, do "
                          "not start the node yet; see docs/operate/runbooks/recovery.md#lost-disk"});
  const std::string id = to_hex(key->public_key);
  const auto writer = node::read_store_owner(group.data_folder).value_or(std::nullopt);
  const bool has_run = writer && *writer == id;  // what it is in the group it finds out by itself
  if (writer && !writer->empty() && !has_run)
    out.push_back({true, "key",
                   fmt::format("{} does not match the key that {} was written with ({:.16}…)", group.key_file,
                               group.data_folder, *writer),
                   "restore the correct node.key"});
  if (!genesis) return;
  if (key->suite != genesis->config.suite)
    out.push_back({true, "key",
                   fmt::format("{} uses a different crypto suite from {}", group.key_file, group.genesis_file),
                   "restore the correct node.key"});
  else if (!has_run && !is_member(genesis->config, key->public_key))
    out.push_back(
        {false, "key",
         fmt::format("{} ({:.16}…) is not listed as a member in {}", group.key_file, id, group.genesis_file),
         "this is expected if the node joined later, has replaced its keys or is waiting to be added; otherwise "
         "restore the correct node.key"});
}

void look_at_device(const std::string& key_file, Findings& out) {
  const auto key = load_key_file(key_file);
  if (!key || !key->device) return;
  if (const auto signs = key->device->probe(); !signs)
    out.push_back({true, "key", signs.error().text, "reconnect the key device, or correct " + key_file});
}

// Who holds the lock of the store; none: nobody.
std::optional<pid_t> holder_of(const std::string& lock_file) {
  const int descriptor = ::open(lock_file.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return std::nullopt;
  struct flock lock{};
  lock.l_type = F_WRLCK;
  const bool asked = ::fcntl(descriptor, F_GETLK, &lock) == 0;
  ::close(descriptor);
  return asked && lock.l_type != F_UNLCK && lock.l_pid > 0 ? std::optional(lock.l_pid) : std::nullopt;
}

void look_at_leftovers(const std::string& data, Findings& out) {
  for (const std::string& path : node::damaged_stores_of(data))
    out.push_back({false, "data", path + " is a damaged database that was moved aside",
                   "check the disk, and delete the directory once the node has recovered"});
}

bool is_backup_running(const std::string& folder) {
  return std::ranges::any_of(pair_members(folder), [](const LocalProcess& member) {
    const auto interrupted = node::interrupted_operations(member.folder);
    return node::path_exists(member.folder + "/backup.incomplete") &&
           std::ranges::count(interrupted, std::string("backup"), &node::InterruptedOperation::name) == 0;
  });
}

void look_at_copy(const std::string& data, const std::string& folder, Findings& out) {
  if (const std::string copy = node::copy_folder(data); node::path_exists(copy) && !is_backup_running(folder))
    out.push_back({false, "data", copy + " is left over from an interrupted backup and uses disk space",
                   "if no backup is running: rm -r " + copy, runbook_for("interrupted")});
}

Finding unreadable_store(const Error& error) {
  const Code code = error.code;
  if (code == Code::newer_data || code == Code::older_data)
    return {true, "data", error.text, "run the version of hanse that wrote the database", runbook_for("version")};
  if (code == Code::bad_key || code == Code::bad_config)
    return {true, "data", error.text, "run `hanse encryption status` for details; the database is not damaged",
            runbook_for("key")};
  if (code != Code::corrupt)
    return {true, "data", error.text, "fix the cause; this error does not mean that the database is damaged",
            runbook_for("health")};
  return {true, "data", error.text,
          "start the node, which repairs the database from other members. Restore a backup, or on TiKV run `hanse "
          "storage rebuild-journal`, only if the node then asks for it"};
}

bool is_read_soon(const std::string& data) {
  constexpr std::uintmax_t kBytesMax = std::uintmax_t{2} << 30;
  std::uintmax_t bytes = 0;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(data, ignored))
    if (entry.is_regular_file(ignored)) bytes += entry.file_size(ignored);
  return bytes <= kBytesMax;
}

void look_at_rotation(const node::NodeConfig& config, Findings& out) {
  if (!node::is_encrypted(config)) return;
  const auto keys = encryption::load_node_keys(node::keys_file_in(config.folder));
  if (!keys) return;  // look_at_group_key() tells
  for (const node::EncryptedPart& part : node::encrypted_parts(config, *keys))
    if (part.state == node::EncryptedPart::State::failing)
      out.push_back({false, "data", part.path + ": " + part.detail, "run `hanse encryption status` for details",
                     runbook_for("key")});
}

Result<void> read_store(const std::string& data) {
  return is_read_soon(data) ? kv::verify_rocksdb(data) : kv::inspect_rocksdb(data);
}

std::string fix_of_missing_store(const std::string& data, const node::NodeConfig& config) {
  if (std::error_code ignored; fs::is_symlink(data, ignored) && !fs::exists(data, ignored))
    return "mount the disk that this symbolic link points to; do not replace the database";
  if (config.failover.port)
    return "put the directory back, or follow docs/operate/runbooks/sites.md#no-standby (#no-primary if this was "
           "the primary); do not restore a backup while the other member of the pair has the ledger";
  if (config.storage == node::StorageEngine::tikv)
    return "put the directory back, or run `hanse storage rebuild-journal`";
  return fmt::format(
      "mount its disk, put the directory back, or restore a backup. Warning: discarding the data is safe only if a "
      "quorum of other "
      "sealers is running with intact data; otherwise the group stalls and blocks may be lost (see `hanse recover`). "
      "To download the ledger from peers: mv {0}.initialised {0}.lost",
      data);
}

void look_at_store(const std::string& data, const Patient& node, Findings& out) {
  const node::StoreState state = node::store_state(data);
  if (state == node::StoreState::lost)
    out.push_back(
        {false, "data", data + " is marked as lost",
         "start the node to replace the database and download the missing blocks. Warning: the node cannot vote "
         "again unless a quorum of other sealers is running with intact data",
         "docs/operate/runbooks/recovery.md#lost-disk"});
  else if (state == node::StoreState::missing)
    out.push_back({true, "data", data + " is missing, but this node has voted", fix_of_missing_store(data, node.config),
                   node.config.storage == node::StorageEngine::tikv ? "docs/operate/runbooks/sites.md#lost-journal"
                                                                    : "docs/operate/runbooks/recovery.md#lost-disk"});
  look_at_leftovers(data, out);
  look_at_copy(data, node.config.folder, out);
  if (state != node::StoreState::present || node.pid) return;
  if (const auto holder = holder_of(data + "/LOCK"))
    return out.push_back({true, "data", fmt::format("process {} has {} open, but is not this node", *holder, data),
                          "stop that process first", runbook_for("health")});
  if (const auto good = read_store(data); !good) out.push_back(unreadable_store(good.error()));
}

// A running standby reports its own problems.
void look_at_stopped_standby(const node::NodeConfig& config, Findings& out) {
  const auto standby = config.failover.port ? other_member(config.folder) : std::nullopt;
  if (!standby || standby->pid != 0 || standby->role != Role::standby) return;
  const Patient stopped{standby->config, std::nullopt, {}};
  for (const node::GroupFolder& group : stopped.config.groups) look_at_store(group.data_folder, stopped, out);
}

// A command may have worked on the standby's databases, if that member led last.
void look_at_operations(const node::NodeConfig& config, Findings& out) {
  for (const LocalProcess& member : pair_members(config.folder))
    for (const node::InterruptedOperation& operation : node::interrupted_operations(member.folder))
      out.push_back({operation.name == node::kRestoreOperation, "data",
                     fmt::format("`{}` was interrupted and is incomplete", operation.command),
                     "run it again with the same arguments", runbook_for("interrupted")});
}

}  // namespace

void look_at_mode(const std::string& path, Findings& out) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return;  // whoever reads it says so
  if ((status.st_mode & 077) == 0) return;
  out.push_back({false, "key", fmt::format("{} is accessible to other users (mode {:o})", path, status.st_mode & 0777),
                 "chmod 600 " + path, runbook_for("access")});
}

void look_at_certificates(const Patient& node, std::chrono::system_clock::time_point now, Findings& out) {
  const auto& p2p = node.config.gateway;
  const auto now_s = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
  const std::size_t before = out.size();
  look_at_validity(node.config, now_s, out);
  look_at_mode(p2p.key_file, out);
  if (out.size() > before) return;
  const auto context = gateway::read_tls(served_gateway(node.config));
  if (!context)
    return out.push_back({true, "certificate", context.error().text,
                          "correct the file; the certificate, key and CA certificate must match"});
  if (const auto own = (*context)->check_own_certificate(); !own)
    out.push_back({true, "certificate", fmt::format("{}: {}", p2p.cert_file, own.error().text),
                   "restore a matching certificate, key and CA certificate"});
  if (const auto for_clients = rpc::read_tls(served_rpc(node.config)); !for_clients)
    out.push_back(
        {true, "certificate", for_clients.error().text, "correct the [rpc] section or the files that it refers to"});
  if (!p2p.protocols.empty() && net::protocol_named(p2p.protocols.front()) != net::TlsProtocol::tls &&
      x509::suite_of((*context)->files().certificate.text) != Suite::sm)
    out.push_back({false, "certificate",
                   fmt::format("{} has no SM2 certificates, so the node uses standard TLS for outgoing connections",
                               p2p.cert_file),
                   "issue SM2 certificates; see docs/operate/sm-crypto.md"});
}

void look_at_keys(const Patient& node, Findings& out) {
  for (const node::GroupFolder& group : node.config.groups) {
    if (const auto present = node::check_has_folder(group); !present) {
      out.push_back({true, "genesis", present.error().text,
                     "restore the group's directory, or remove the group from config.ini", runbook_for("config")});
      continue;
    }
    const auto genesis = load_genesis(node.config, group);
    if (!genesis) out.push_back({true, "genesis", genesis.error().text, "copy the genesis file from another member"});
    look_at_mode(group.key_file, out);
    look_at_mode(governance_key_file(group), out);
    look_at_group_key(group, genesis, out);
    if (!node.pid) look_at_device(group.key_file, out);  // a node that runs tells of it by itself
  }
}

void look_at_data(const Patient& node, Findings& out) {
  const std::size_t before = out.size();
  look_at_operations(node.config, out);
  if (const auto restored = node::check_no_partial_restore(node.config); !restored) {
    if (out.size() == before)
      out.push_back({true, "data", restored.error().text, "complete the restore; the node cannot start until then",
                     runbook_for("interrupted")});
    return;
  }
  for (const node::GroupFolder& group : node.config.groups)
    if (const auto located = node::check_ledger_location(node.config, group); !located)
      out.push_back(
          {true, "config", located.error().text, "edit config.ini; the group cannot start with this setting"});
  if (node.config.storage == node::StorageEngine::memory) return;
  for (const node::GroupFolder& group : node.config.groups) look_at_store(group.data_folder, node, out);
  look_at_stopped_standby(node.config, out);
  look_at_rotation(node.config, out);
}

void look_at_channels(const Patient& node, Findings& out) {
  for (const auto& [is_error, subject, text, fix] : node.channels.findings)
    out.push_back({is_error, subject, text, fix,
                   subject == "data" ? "docs/operate/runbooks/fabric.md#restore-a-channel" : runbook_for(subject)});
  for (const std::string& file : node.channels.key_files) look_at_mode(file, out);
  if (node.pid) return;
  const node::ChannelFiles files{node.config.folder};
  for (const node::ChannelStore& store : files.stores())
    if (const auto good = read_store(files.folder_of(store)); !good)
      out.push_back(good.error().code == Code::corrupt
                        ? Finding{true, "data", good.error().text,
                                  "restore the channel's database as the runbook describes",
                                  "docs/operate/runbooks/fabric.md#restore-a-channel"}
                        : unreadable_store(good.error()));
}

}  // namespace hanse::admin
