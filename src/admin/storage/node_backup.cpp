// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/node_backup.hpp"

#include <filesystem>

#include "admin/process/node_pair.hpp"
#include "admin/storage/audit_backup.hpp"
#include "admin/storage/policy_backup.hpp"
#include "node/folder/closed_group.hpp"
#include "node/folder/group_status.hpp"
#include "node/folder/open_store.hpp"
#include "node/folder/paths.hpp"
#include "node/folder/promotion.hpp"
#include "node/folder/store_directory.hpp"

namespace hanse::admin {
namespace {

Result<node::BackedUp> back_up_process(const std::string& node_folder, const std::string& to, const Notify& notify,
                                       const OnProgress& on_progress) {
  const auto config = TRY(node::load_node_config(node_folder));
  if (config.failover.port && TRY(query_is_standby(process_at(node_folder, Role::node))))
    return fail(Code::refused, "{} is currently the standby; run the backup on the primary's machine", node_folder);
  if (config.storage == node::StorageEngine::memory)
    return fail(Code::not_supported, "{} stores its blocks in memory, so there is nothing to back up", node_folder);
  std::optional<node::NodeLock> lock;  // keeps a stopped node from starting during the backup
  const bool is_running = node::running_process(node_folder).has_value();
  if (!is_running) lock.emplace(TRY(node::NodeLock::take(node_folder)));
  bool has_policy = false;
  std::vector<std::string> audit_logs;
  const auto copy_access_files = [&]() -> Result<void> {
    has_policy = TRY(back_up_policy(config, to, notify));
    audit_logs = TRY(back_up_audit_logs(node_folder, to));
    return {};
  };
  auto written = TRY(node::back_up_node(config, to, is_running, copy_access_files, on_progress));
  written.has_policy = has_policy;
  written.audit_logs = std::move(audit_logs);
  for (const node::GroupFolder& group : config.groups)
    if (group.status == node::GroupStatus::running &&
        std::ranges::count(written.groups, group.id, &node::BackedUpGroup::id) == 0)
      notify(fmt::format("warning: group {} has no database yet and was not backed up", group.id));
  const node::ChannelFiles channels{node_folder};
  for (const node::ChannelStore& store : channels.lost())
    notify(fmt::format("warning: {} is missing and was not backed up", channels.folder_of(store)));
  return written;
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
      "This node has a standby. If neither process becomes primary after you start both: hanse site promote {} --votes",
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

// `config` is that of the pair member that gets the databases. The policy is restored in `node_folder` itself.
Result<node::BackedUp> restore_contents(const std::string& from, const std::string& node_folder,
                                        const node::NodeConfig& config, const node::RestoreOptions& options,
                                        const Notify& notify) {
  if (!options.group.empty()) return node::restore_node(from, config, options, nullptr);
  const auto named = TRY(node::load_node_config(node_folder));
  bool has_policy = false;
  std::vector<std::string> audit_logs;
  const node::CopyMore copy_access_files = [&]() -> Result<void> {
    audit_logs = TRY(restore_audit_logs(from, node_folder, notify));
    has_policy = TRY(restore_policy(from, named, notify));
    return {};
  };
  const bool lacks_files = lacks_policy_of(from, named) || lacks_audit_logs_of(from, node_folder);
  auto restored = TRY(node::restore_node(from, config, options, lacks_files ? copy_access_files : nullptr));
  if (!lacks_files) TRY(copy_access_files());  // It copies nothing, but reports what differs.
  restored.has_policy = has_policy;
  restored.audit_logs = std::move(audit_logs);
  return restored;
}

}  // namespace

Result<node::BackedUp> back_up(const std::string& node_folder, const std::string& to, const Notify& notify,
                               const OnProgress& on_progress) {
  const auto current = TRY(current_member(node_folder));
  if (!current.warning.empty()) notify(fmt::format("warning: {}", current.warning));
  return back_up_process(current.node.folder, to, notify, on_progress);
}

Result<RestoreReport> restore_backup(const std::string& from, const std::string& node_folder,
                                     const node::RestoreOptions& options, const Notify& notify) {
  if (node::path_exists(node_folder + "/backup.ini"))
    return fail(Code::bad_request, "{} is a backup; give the backup first and the node's directory second",
                node_folder);
  const auto config = TRY(restore_target(node_folder));
  if (config.storage == node::StorageEngine::memory)
    return fail(Code::not_supported, "{} stores its blocks in memory; set [storage] engine = rocksdb first",
                node_folder);
  const auto locks = TRY(lock_pair(node_folder));
  if (options.group.empty()) TRY(protect_other_members_channels(from, config, notify));
  const auto restored = TRY(restore_contents(from, node_folder, config, options, notify));
  for (const std::string& id : restored.missing)
    notify(
        fmt::format("warning: group {} has no database and is not in this backup: restore another backup, or see "
                    "docs/operate/runbooks/recovery.md#lost-disk",
                    id));
  if (options.group.empty()) warn_of_channels({config.folder}, restored.channels, notify);
  return RestoreReport{restored, step_after_restore(config, restored.groups)};
}

}  // namespace hanse::admin
