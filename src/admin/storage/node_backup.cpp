// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/node_backup.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "access/auth/audit/audit_files.hpp"
#include "access/auth/audit/audit_log.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/stale_node.hpp"
#include "admin/storage/audit_backup.hpp"
#include "admin/storage/config_backup.hpp"
#include "admin/storage/history_checks.hpp"
#include "admin/storage/ledger_copies.hpp"
#include "admin/storage/ledger_storage.hpp"
#include "admin/storage/policy_backup.hpp"
#include "admin/storage/sqlite_backup.hpp"
#include "admin/storage/storage_audit.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/store_directory.hpp"

namespace hanse::admin {
namespace {

// A part that is lost or unreadable must not keep the ledgers from being backed up. The backup records it instead.
Result<void> back_up_rest(const node::NodeConfig& config, const std::string& to, bool with_keys, BackupReport& report) {
  node::BackedUp& out = report.contents;
  BackupWriter writer = TRY(BackupWriter::open(config, to));
  const std::string home = TRY(back_up_configuration(config, with_keys, writer));
  out.parts.emplace_back("configuration");
  if (std::ranges::count(writer.left_out(), LeftOutFile::Reason::secret, &LeftOutFile::reason) == 0)
    out.parts.emplace_back("private keys");
  else
    report.keys.omit(
        "the backup lacks the private keys, because the node has no conf/recovery.crt; see "
        "docs/operate/backup-and-archive.md#the-recovery-key");
  out.has_policy = TRY(back_up_policy(config, writer));
  out.audit_logs = TRY(back_up_audit_logs(config.folder, writer));
  if (TRY(back_up_console(config, writer))) out.parts.emplace_back("console data");
  if (TRY(back_up_ca(home, writer))) out.parts.emplace_back("Fabric CA");
  const node::ChannelFiles channels{config.folder};
  for (const node::ChannelStore& store : channels.lost())
    writer.leave_out(LeftOutFile::Reason::failed, channels.folder_of(store) + " is missing and was not backed up");
  for (const node::GroupFolder& group : config.groups) {
    if (group.status == node::GroupStatus::removed || node::path_exists(to + "/groups/" + group.id)) continue;
    if (node::store_state(group.data_folder) != node::StoreState::unused)
      writer.leave_out(
          LeftOutFile::Reason::failed,
          fmt::format("group {} was not backed up, because {} is missing or being replaced; see `hanse doctor`",
                      group.id, group.data_folder));
    else if (group.status == node::GroupStatus::running)
      report.verdict.omit(fmt::format("group {} has no database yet and was not backed up", group.id));
  }
  for (const auto& [reason, text] : writer.left_out())
    if (reason == LeftOutFile::Reason::failed) report.verdict.omit(text);
    else out.left_out.push_back(text);
  return writer.finish();
}

Result<BackupReport> back_up_process(const std::string& node_folder, const std::string& to,
                                     const BackupOptions& options) {
  const auto config = TRY(node::load_node_config(node_folder));
  if (config.failover.port && TRY(query_is_standby(process_at(node_folder, Role::node))))
    return fail(Code::refused, "{} is currently the standby; run the backup on the primary's machine", node_folder);
  if (config.storage == node::StorageEngine::memory)
    return fail(Code::not_supported, "{} stores its blocks in memory, so there is nothing to back up", node_folder);
  std::optional<node::NodeLock> lock;  // keeps a stopped node from starting during the backup
  const bool is_running = node::running_process(node_folder).has_value();
  if (!is_running) lock.emplace(TRY(node::NodeLock::take(node_folder)));
  BackupReport written;
  for (const node::GroupFolder& group : config.groups)
    if (is_running && group.status == node::GroupStatus::running)
      written.verdict.add(check_is_current({process_at(node_folder, Role::node), config}, group.id));
  const auto copy_rest = [&] { return back_up_rest(config, to, options.with_keys, written); };
  auto ledgers = TRY(node::back_up_node(config, to, is_running, copy_rest, options.on_progress));
  written.contents.groups = std::move(ledgers.groups);
  written.contents.channels = std::move(ledgers.channels);
  return written;
}

// Summarises a backup or a restore for the audit log.
std::string describe_contents(const node::BackedUp& contents) {
  std::vector<std::string> parts = contents.parts;
  for (const node::BackedUpGroup& group : contents.groups)
    parts.push_back(fmt::format("{} through block {}", group.id, group.number));
  for (const node::BackedUpChannel& channel : contents.channels)
    parts.push_back(fmt::format("{} through block {}", channel.store.name(), channel.number));
  if (contents.has_policy) parts.emplace_back("access policy");
  if (!contents.audit_logs.empty()) parts.emplace_back("audit logs");
  return fmt::to_string(fmt::join(parts, ", "));
}

// A restored member of a pair leads only after a promotion, which overwrites the other member's databases.
std::string step_after_restore(const node::NodeConfig& config, const node::BackedUpGroups& restored) {
  if (!config.failover.port) return "";
  for (const LocalProcess& member : pair_members(config.folder)) {
    const auto other = node::load_node_config(member.folder);
    if (std::error_code ignored; !other || std::filesystem::equivalent(member.folder, config.folder, ignored)) continue;
    for (const node::BackedUpGroup& group : restored)
      if (const auto* same = node::find_group(*other, group.id);
          same != nullptr && !node::is_given_up(same->data_folder))
        return fmt::format(
            "warning: this node has a standby, and {} may be newer than the backup. Do not promote the "
            "restored copy: see docs/operate/runbooks/sites.md#no-primary",
            same->data_folder);
  }
  return fmt::format(
      "This node has a standby. If the standby still has the ledger, do not promote this copy: see "
      "docs/operate/runbooks/sites.md#lost-machine-of-a-pair. If both have lost it, and neither becomes primary after "
      "you start both: hanse site promote {} --accept double-vote",
      config.folder);
}

// Databases that both members of a pair have lost belong with the remaining ones of the member that led last.
Result<node::NodeConfig> restore_target(const std::string& node_folder) {
  const auto later = later_leader(node_folder);
  auto named = node::load_node_config(node_folder);
  auto leader = named && later ? node::load_node_config(later->folder) : named;
  if (!leader) return leader;
  const auto is_lost = [&](const node::GroupFolder& group) {
    const node::GroupFolder* copy = node::find_group(*named, group.id);
    if (copy != nullptr && !node::is_given_up(copy->data_folder)) return false;
    return group.status == node::GroupStatus::running && node::is_given_up(group.data_folder);
  };
  if (!node::ChannelFiles{leader->folder}.lost().empty()) return leader;
  return std::ranges::any_of(leader->groups, is_lost) || !node::check_no_partial_restore(*leader) ? leader : named;
}

// A process whose groups are intact becomes primary without a promotion, and overwrites the other process's channels.
Result<void> protect_other_members_channels(const std::string& backup, const node::NodeConfig& config,
                                            const Notify& notify) {
  if (!config.failover.port || !node::has_pair_marks(config)) return {};
  const auto other = other_member(config.folder);
  for (const node::ChannelStore& store : node::ChannelFiles{backup}.stores()) {
    if (!node::can_fill(node::ChannelFiles{config.folder}.folder_of(store))) continue;
    constexpr const char* kRunbook = "docs/operate/runbooks/fabric.md#restore-a-channel";
    if (!other)
      notify(
          fmt::format("warning: the standby's copy of {} may be newer than the backup, and starting this node "
                      "replaces it; first see {}",
                      store.name(), kRunbook));
    else if (const auto copy = node::ChannelFiles{other->folder}.folder_of(store); !node::can_fill(copy))
      return fail(Code::refused,
                  "nothing was restored: {} may be newer than the backup and would be overwritten; see {}", copy,
                  kRunbook);
  }
  return {};
}

void warn_of_channels(const node::ChannelFiles& files, const node::BackedUpChannels& restored, const Notify& notify) {
  for (const node::ChannelStore& store : files.lost())
    notify(fmt::format(
        "warning: {} was not restored: the backup does not contain it, or predates the channel's other consenters. "
        "Restore a newer backup, or join the channel again: see docs/operate/runbooks/fabric.md#restore-a-channel",
        files.folder_of(store)));
  for (const node::BackedUpChannel& one : restored)
    if (one.store.role == node::kOrdererRole && !one.silent && !one.waits_for_members)
      notify(
          fmt::format("warning: the orderer of channel {} will not wait for other consenters. If consenters were added "
                      "after the backup, do not start it; see docs/operate/runbooks/fabric.md#restore-a-channel",
                      one.store.id));
}

// Restores the parts other than ledgers, configuration and audit logs.
struct RestOfNode {
  const std::string& source;
  const node::NodeConfig& named;     // The directory that the operator gave.
  const std::string& leader_folder;  // The pair member that gets the databases.
  bool trusts_credentials = false;

  bool is_lacking() const {
    return lacks_policy_of(source, named) || lacks_audit_logs_of(source, named.folder) ||
           lacks_console_of(source, named.folder) || lacks_ca_of(source, named.folder, trusts_credentials);
  }

  Result<void> restore(node::BackedUp& out, const Notify& notify) const {
    if (out.audit_logs.empty() && node::path_exists(source + "/audit-logs")) out.kept_parts.emplace_back("audit log");
    out.has_policy = TRY(restore_policy(source, named, trusts_credentials, notify));
    if (!out.has_policy && node::path_exists(source + "/policy") && node::path_exists(named.rpc.access_policy_file))
      out.kept_parts.emplace_back("access policy");
    const bool lacks_console = lacks_console_of(source, named.folder);
    if (lacks_console) TRY(restore_console(source, leader_folder, trusts_credentials, notify));
    if (has_console_in(source)) (lacks_console ? out.parts : out.kept_parts).emplace_back("console data");
    const bool lacks_ca = lacks_ca_of(source, named.folder, trusts_credentials);
    if (lacks_ca) TRY(restore_ca(source, named.folder, trusts_credentials, notify));
    if (!has_ca_in(source)) return {};
    if (const std::string ca = std::filesystem::path(named.folder) / kCaInNode; !node::path_exists(ca))
      notify(fmt::format("warning: the Fabric CA was not restored; if it is lost, create the directory {}", ca));
    else (lacks_ca ? out.parts : out.kept_parts).emplace_back("Fabric CA");
    return {};
  }
};

// `config` is that of the pair member that gets the databases. The policy is restored in `node_folder` itself.
Result<node::RestoredNode> restore_contents(const std::string& from, const std::string& node_folder,
                                            const node::NodeConfig& config, const node::RestoreOptions& options,
                                            bool has_restored_files, CommandAudit& audit, const Notify& notify) {
  const auth::AuditEvent event{.action = "restore", .target = path_of_copy(from)};
  // A record in a lost log would start a new chain, so the backup's records come first.
  const auto log_files = auth::list_audit_files(auth::audit_directory(node_folder));
  const bool restores_log_first = options.group.empty() && log_files && log_files->empty();
  if (!restores_log_first) TRY(begin_storage_audit(audit, node_folder, event));
  if (!options.group.empty()) return node::restore_node(from, config, options, nullptr, false);
  const auto named = TRY(node::load_node_config(node_folder));
  const ScratchDirectory scratch(node_folder + "/restore.files");
  // An error waits until the backup has been checked, which names a damaged file or another node's backup better.
  const auto opened = open_backup_parts(from, kBackupParts, node_folder, scratch);
  const std::string source = opened.value_or("");
  const RestOfNode rest{source, named, config.folder, options.accepted.has(Risk::old_credentials)};
  node::BackedUp restored;
  const node::CopyMore restore_rest = [&]() -> Result<void> {
    if (!opened) return pass(opened);
    restored.audit_logs = TRY(restore_audit_logs(source, named.folder, notify));
    if (restores_log_first) TRY(begin_storage_audit(audit, node_folder, event));
    TRY(rest.restore(restored, notify));
    scratch.clear();
    return {};
  };
  const bool has_work = has_restored_files || !opened || rest.is_lacking();
  auto [operation, ledgers] = TRY(node::restore_node(from, config, options, restore_rest, has_work));
  restored.groups = std::move(ledgers.groups);
  restored.channels = std::move(ledgers.channels);
  restored.kept = std::move(ledgers.kept);
  restored.missing = std::move(ledgers.missing);
  return node::RestoredNode{std::move(operation), std::move(restored)};
}

}  // namespace

Result<BackupReport> back_up(const std::string& node_folder, const std::string& to, const Notify& notify,
                             const BackupOptions& options) {
  const auto current = TRY(current_member(node_folder));
  if (!current.warning.empty()) notify(fmt::format("warning: {}", current.warning));
  CommandAudit audit(notify);
  TRY(begin_storage_audit(audit, current.node.folder,
                          {.action = options.with_keys ? "backup --with-keys" : "backup", .target = path_of_copy(to)}));
  auto written = TRY(back_up_process(current.node.folder, to, options));
  audit.finish(describe_contents(written.contents));
  return written;
}

Result<RestoreReport> restore_backup(const std::string& from, const std::string& node_folder,
                                     const node::RestoreOptions& options, const Notify& notify) {
  if (node::path_exists(node_folder + "/backup.ini"))
    return fail(Code::bad_request, "{} is a backup; give the backup first and the node's directory second",
                node_folder);
  // Otherwise a mistyped backup would be reported as a node without config.ini.
  if (node::path_exists(from) || !node::entry_exists(node_folder + "/config.ini")) TRY(check_is_one_backup(from));
  const bool lacks_configuration = options.group.empty() && lacks_configuration_of(from, node_folder);
  if (lacks_configuration) TRY(restore_configuration(from, node_folder, options.recovery_key_file, notify));
  if (!node::entry_exists(node_folder) && node::path_exists(from + "/backup.ini") &&
      !node::path_exists(from + "/files"))
    return fail(
        Code::bad_config,
        "{} has no configuration, as in backups of release 0.2.0; first copy the node's configuration and keys to {}",
        from, node_folder);
  const auto config = TRY(restore_target(node_folder));
  if (config.storage == node::StorageEngine::memory)
    return fail(Code::not_supported, "{} stores its blocks in memory; set [storage] engine = rocksdb first",
                node_folder);
  const auto locks = TRY(lock_pair(node_folder));
  if (options.group.empty()) TRY(protect_other_members_channels(from, config, notify));
  if (options.accepted.has(Risk::data_loss)) TRY(check_no_node_uses_lost_ledgers(config, options.group));
  const std::filesystem::path backup = path_of_copy(from);
  node::RestoreOptions checked = options;
  checked.check_history = [&](const node::GroupFolder& group, const GroupConfig& known, bool is_silent) {
    return check_resumed_copy(find_ledger_copies(config, group, backup), backup, known, is_silent, options, notify);
  };
  CommandAudit audit(notify);
  auto [operation, restored] =
      TRY(restore_contents(from, node_folder, config, checked, lacks_configuration, audit, notify));
  if (options.group.empty() && node::path_exists(from + "/files"))
    (lacks_configuration ? restored.parts : restored.kept_parts).emplace_back("configuration");
  for (const std::string& id : restored.missing)
    notify(
        fmt::format("warning: group {} has no database and is not in this backup: restore another backup, or see "
                    "docs/operate/runbooks/recovery.md#lost-disk",
                    id));
  if (options.group.empty()) warn_of_channels({config.folder}, restored.channels, notify);
  audit.finish(describe_contents(restored) + node::accepted_risks(options));
  TRY(operation.finish());
  return RestoreReport{restored, step_after_restore(config, restored.groups)};
}

}  // namespace hanse::admin
