// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/rebuild.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "admin/storage/backup_files.hpp"
#include "admin/storage/backup_summary.hpp"
#include "admin/storage/disk_recovery.hpp"
#include "admin/storage/node_backup.hpp"
#include "admin/storage/sealed_keys.hpp"
#include "apps/deploy/agent/key_protection.hpp"
#include "apps/deploy/agent/systemd.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/encoding/base64.hpp"
#include "base/utc_time.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/encrypted_node.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/store_directory.hpp"
#include "os/file_descriptor.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

constexpr unsigned kRecoveryStepSeconds = 600;

Result<void> write_missing_file(const std::string& path, std::string_view text, unsigned mode) {
  if (node::entry_exists(path)) return {};
  TRY(node::create_parent_directories(path));
  return write_small_file(path, text, mode);
}

// The path comes from deploy.ini and not from the backup, because root writes it.
Result<void> restore_password_file(const std::string& directory, const std::string& path, const std::string& password) {
  if (path.empty() || password.empty() || node::entry_exists(path)) return {};
  TRY(write_missing_file(path, password, S_IRUSR));
  struct stat owner{};
  if (::stat(directory.c_str(), &owner) == 0 && ::lchown(path.c_str(), owner.st_uid, owner.st_gid) == 0) return {};
  return fail(Code::io, "cannot give {} to the owner of {}", path, directory);
}

Result<void> check_is_restorable(const admin::BackupSummary& backup) {
  TRY(node::verify_backup(backup.path));
  if (const std::string keys = node::keys_file_in(backup.path); node::path_exists(keys))
    TRY(encryption::load_node_keys(keys));
  return {};
}

// The configuration and the TLS identities come from the deployment directory, which is newer. Channels name Fabric's
// certificates, so those must return.
Result<void> restore_group_and_fabric_files(const std::string& directory, const std::string& backup,
                                            const admin::Secrets& secrets) {
  constexpr const char* kParts[] = {"files", "keys"};
  const admin::ScratchDirectory scratch(directory + "/restore.files");
  TRY(admin::unpack_backup(backup, kParts, node::keys_file_in(backup), scratch.path()));
  TRY(admin::write_secret_files(secrets, scratch.path() + "/keys"));
  for (const char* part : kParts) {
    const fs::path source = fs::path(scratch.path()) / part;
    for (const std::string& name : TRY(admin::list_files_below(source)))
      if (name.starts_with("groups/") || name.starts_with("fabric-keys/"))
        TRY(write_missing_file(fs::path(directory) / name, TRY(read_small_file(source / name)), kSecretMode));
  }
  return {};
}

// The saved request names the chosen backup in `backup_directory`.
Result<std::string> prepare_directory(const std::string& directory, RebuildRequest request,
                                      const admin::Secrets& secrets) {
  const auto uploaded = admin::find_newest_backup(directory + "/" + kRebuildDirectory, request.node_ids);
  if (uploaded) TRY(check_is_restorable(*uploaded));
  auto chosen = admin::find_newest_backup(fs::path(directory) / request.backup_directory, request.node_ids);
  if (!chosen || (uploaded && uploaded->time_ms > chosen->time_ms) || !check_is_restorable(*chosen)) chosen = uploaded;
  if (request.copies_standby) chosen.reset();
  if (!chosen && !request.rolled_back_groups.empty())
    return fail(Code::not_found, "no other sealer has the ledger, and there is no backup of {}", request.process);
  request.backup_directory = chosen ? chosen->path : "";
  const std::string saved = directory + "/" + kRebuildFile;
  TRY(node::create_parent_directories(saved));
  TRY(write_small_file(saved, encode(request), kSecretMode));
  if (chosen && node::path_exists(node::keys_file_in(chosen->path)) && !node::is_encrypted({.folder = directory}))
    TRY(node::copy_keys_file(node::keys_file_in(chosen->path), directory));
  TRY(encrypt_new_directory(directory, request.encryption));
  for (const auto& [name, text] : request.files) {
    if (!is_plain_path(name) || name.starts_with('/')) return fail(Code::bad_request, "invalid file name {}", name);
    TRY(write_missing_file(fs::path(directory) / name, text, kPublicMode));
  }
  if (uploaded) TRY(restore_group_and_fabric_files(directory, uploaded->path, secrets));
  if (chosen) return "it will restore the backup of " + utc_text(chosen->time_ms);
  return request.copies_standby ? "it will copy the standby's ledger" : "it will download the ledger from its peers";
}

Result<void> create_databases(const node::NodeConfig& config, const RebuildRequest& request, const Notify& notify) {
  const std::string& backup = request.backup_directory;
  node::RestoreOptions options;
  if (!request.rolled_back_groups.empty()) options.accepted.add(Risk::rollback);
  for (const node::GroupFolder& group : config.groups)
    if (!request.rolled_back_groups.contains(group.id)) options.silent_groups.insert(group.id);
  // TiKV has more blocks than any backup.
  if (config.storage == node::StorageEngine::tikv && std::ranges::any_of(config.groups, node::lacks_journal))
    if (const auto rebuilt = node::rebuild_journals(config, options);
        !rebuilt && rebuilt.error().code != Code::not_found)
      return pass(rebuilt);
  bool needs_backup = !node::check_no_partial_restore(config);
  for (const node::GroupFolder& group : config.groups) {
    if (group.status == node::GroupStatus::removed || !node::is_given_up(group.data_folder)) continue;
    if (!backup.empty() && node::path_exists(backup + "/groups/" + group.id)) needs_backup = true;
    else TRY(node::find_lost_log(config, group));
  }
  if (needs_backup) TRY(admin::restore_backup(backup, config.folder, options, notify));
  if (!config.failover.port) return {};
  // etcd still names the lost databases. The promotion keeps the record of the lost votes.
  return node::promote(config, true, [] { return Result<void>(); });
}

Result<RecoveryReply> recover_stopped_node(const std::string& directory, const RecoverRequest& request) {
  const admin::ScratchDirectory scratch(directory + "/recover.files");
  scratch.clear();
  TRY(admin::make_private_directory(scratch.path()));
  const Notify ignore = [](const std::string&) {};
  admin::RecoveryRequest step{directory, request.group, scratch.path() + "/own", {}, {.lost = request.lost}};
  for (const std::string& statement : request.statements) {
    step.files.push_back(fmt::format("{}/{}", scratch.path(), step.files.size()));
    TRY(write_small_file(step.files.back(), TRY(from_base64(statement)), kSecretMode, false));
  }
  if (!step.files.empty()) {
    TRY(admin::apply_statements(step, ignore));
    return RecoveryReply();
  }
  if (request.lost.empty()) {
    const auto config = TRY(node::load_node_config(directory));
    const node::GroupFolder* group = node::find_group(config, request.group);
    if (group == nullptr) return fail(Code::group_not_found, "{} has no group {}", request.process, request.group);
    if (TRY(node::inspect_log(config, *group)).kind != node::LogState::Kind::lost) return RecoveryReply();
    return RecoveryReply{.lost = TRY(admin::name_lost_log(step, ignore))};
  }
  if (request.view != 0) step.request.view = request.view;
  if (request.accepts_data_loss) step.request.accepted.add(Risk::data_loss);
  step.request.trusts_blank_log = true;  // A node that has lost its directory returns only through finish_rebuild().
  const auto made = admin::collect_statement(step, ignore);
  if (!made) return made.error().code == Code::not_found ? Result<RecoveryReply>(RecoveryReply()) : pass(made);
  return RecoveryReply{.statement = to_base64(TRY(read_whole_file(step.to))), .view = made->statement.view};
}

}  // namespace

Result<void> store_upload(const std::string& directory, const UploadRequest& request) {
  if (!is_plain_path(request.name) || request.name.starts_with('/'))
    return fail(Code::bad_request, "invalid file name");
  const std::string path = fs::path(directory) / kRebuildDirectory / request.name;
  const AsOwnerOf owner(directory);
  TRY(node::create_parent_directories(path));
  const auto file = FileDescriptor::open(path, O_WRONLY | O_CREAT | (request.offset == 0 ? O_TRUNC : 0), kSecretMode);
  if (!file || ::lseek(file.get(), static_cast<off_t>(request.offset), SEEK_SET) < 0)
    return fail(Code::io, "cannot write {}: {}", path, std::generic_category().message(errno));
  return write_and_sync(file.get(), TRY(from_base64(request.data)), path);
}

Result<Done> prepare_rebuild(const std::string& directory, RebuildRequest request, const std::string& recipient_key) {
  const std::string envelope = std::exchange(request.secrets, "");
  const admin::Secrets secrets =
      TRY(envelope.empty() ? Result<admin::Secrets>(admin::Secrets()) : admin::open_secrets(envelope, recipient_key));
  TRY(restore_password_file(directory, request.encryption.service.password_file, secrets.password));
  const auto prepare = [&] { return prepare_directory(directory, request, secrets); };
  return Done{TRY(run_as_owner(directory, kEncryptionSecondsMax, prepare))};
}

Result<std::string> finish_rebuild(const std::string& directory) {
  const std::string saved = directory + "/" + kRebuildFile;
  return run_as_owner(directory, kEncryptionSecondsMax, [&]() -> Result<std::string> {
    const auto request = TRY(decode<RebuildRequest>(TRY(read_small_file(saved))));
    const auto config = TRY(node::load_node_config(directory));
    std::string warnings;
    const Notify notify = [&](const std::string& line) { warnings += (warnings.empty() ? "" : "\n") + line; };
    if (!request.copies_standby && config.storage != node::StorageEngine::memory)
      TRY(create_databases(config, request, notify));
    TRY(node::remove_tree(directory + "/" + kRebuildDirectory));
    TRY(sync_path(directory));
    return warnings;
  });
}

Result<RecoveryReply> run_recovery_step(const HostLayout& layout, const RecoverRequest& request) {
  TRY(Unit(layout, request.process).stop());
  if (request.group.empty()) return RecoveryReply();
  const std::string directory = layout.directory(request.process);
  const auto step = [&]() -> Result<std::string> { return encode(TRY(recover_stopped_node(directory, request))); };
  return decode<RecoveryReply>(TRY(run_as_owner(directory, kRecoveryStepSeconds, step)));
}

}  // namespace hanse::deploy
