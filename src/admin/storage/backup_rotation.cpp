// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_rotation.hpp"

#include <algorithm>
#include <random>
#include <ranges>

#include "admin/layout/local_node.hpp"
#include "admin/process/stale_node.hpp"
#include "admin/storage/backup_drill.hpp"
#include "admin/storage/backup_files.hpp"
#include "admin/storage/ledger_copies.hpp"
#include "base/utc_time.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/recovery/backup_series.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::admin {
namespace {

using EntryState = node::SeriesEntry::State;

Result<FileDescriptor> lock_series(const std::string& node_folder) {
  const std::string path = node::series_id_file(node_folder);
  std::random_device entropy;
  if (!node::path_exists(path))
    TRY(write_small_file(path, fmt::format("{:08x}{:08x}\n", entropy(), entropy()), kPublicMode));
  auto lock = FileDescriptor::open(path, O_RDONLY);
  if (!lock) return fail(Code::io, "cannot read {}", path);
  if (try_lock_file(lock) == LockStatus::busy)
    return fail(Code::in_use, "another backup of {} is running; wait for it to finish", node_folder);
  return lock;
}

// The rename comes first, so that a half-deleted backup is never taken for a good one.
Result<void> delete_series_entry(const node::SeriesEntry& entry) {
  if (entry.state == EntryState::partial) return node::remove_tree(entry.path);
  std::string doomed = entry.path;
  if (doomed.ends_with(node::kUnverifiedBackup)) doomed.resize(doomed.rfind('.'));
  doomed += node::kPartialBackup;
  TRY(publish_path(entry.path, doomed));
  return node::remove_tree(doomed);
}

// The ledgers are checked next to the backup, where they are mostly hard links. Decrypted files stay on the node's
// disk.
Result<void> drill_new_backup(const std::string& node_folder, const std::string& backup, const std::string& into,
                              const OnProgress& on_progress) {
  const ScratchDirectory ledgers(into), files(node_folder + "/backup.drill");
  files.clear();
  const auto checks = TRY(drill_backup(
      {.backup = backup, .into = into, .files_into = files.path(), .skips_sealed_keys = true}, on_progress));
  const auto failed = std::ranges::find(checks, false, &DrillCheck::is_good);
  if (failed == checks.end()) return {};
  return fail(Code::corrupt, "{}: {}", failed->subject, failed->detail);
}

// A schedule's first backup is due when the node starts, before it has met its peers.
Result<void> wait_until_current(const LocalNode& local) {
  constexpr std::int64_t kWaitSecondsMax = 3'600;
  const std::string text = TRY(read_small_file(local.folder + "/config.ini"));
  const std::int64_t every_s = TRY(node::parse_backup_settings(text, local.folder)).every_s;
  const auto is_current = [&](const node::GroupFolder& group) {
    return group.status != node::GroupStatus::running || check_is_current(local, group.id).has_passed();
  };
  poll_until(
      std::chrono::seconds(std::min(every_s, kWaitSecondsMax)),
      [&] { return std::ranges::all_of(local.config.groups, is_current); }, std::chrono::seconds(1));
  return {};
}

// Deletes the `surplus` backups, newest first in the list, except those with blocks that no remaining backup has. A
// node may have lost a ledger, have fetched only a part of it again, or have continued from an older backup.
Result<void> delete_surplus(const node::NodeConfig& config, const node::BackupSeries& surplus,
                            const std::string& newest, std::vector<std::string>& deleted, const Notify& notify) {
  if (surplus.empty()) return {};
  const std::string database = config.groups.empty() ? config.folder + "/data" : config.groups.front().data_folder;
  std::map<std::string, LedgerCopies> ledgers;
  for (auto& [name, copy] : TRY(read_backup_copies(newest, database))) ledgers[name].push_back(std::move(copy));
  std::map<std::string, std::string> reasons;  // By the path of a backup that must be kept.
  for (const node::SeriesEntry& entry : surplus) {
    auto copies = read_backup_copies(entry.path, database);
    if (!copies && entry.state == EntryState::verified) reasons[entry.path] = copies.error().text;
    if (!copies) continue;
    for (auto& [name, copy] : *copies) ledgers[name].push_back(std::move(copy));
  }
  for (const auto& [name, copies] : ledgers) {
    const NewestHistory history = find_newest_history(copies);
    for (const node::SeriesEntry& entry : surplus)
      if (history.needs(path_of_copy(entry.path)))
        reasons[entry.path] = fmt::format("it has blocks of {} that the node lacks", name);
  }
  for (const node::SeriesEntry& entry : surplus) {
    if (reasons.contains(entry.path)) {
      notify(fmt::format("warning: {} is kept, because {}; to end this warning, rename or delete it", entry.path,
                         reasons.at(entry.path)));
      continue;
    }
    TRY(delete_series_entry(entry));
    if (entry.state == EntryState::verified) deleted.push_back(entry.path);
  }
  return {};
}

// Returns the backups in this state, newest first, without the first `skipped` of them.
node::BackupSeries select_backups(const node::BackupSeries& series, EntryState state, std::uint32_t skipped) {
  node::BackupSeries selected;
  std::uint32_t count = 0;
  for (const node::SeriesEntry& entry : series | std::views::reverse)
    if (entry.state == state && count++ >= skipped) selected.push_back(entry);
  return selected;
}

}  // namespace

Result<RotatedBackup> rotate_backups(const std::string& node_folder, const std::string& directory, std::uint32_t keep,
                                     const BackupOptions& options, const Notify& notify) {
  const LocalNode local = TRY(load_single_node(node_folder));
  const node::NodeConfig& config = local.config;
  if (options.is_scheduled) TRY(wait_until_current(local));
  const auto lock = TRY(lock_series(node_folder));
  node::BackupSeries series = TRY(node::list_backup_series(node_folder, directory));
  for (const node::SeriesEntry& entry : series)
    if (entry.state == EntryState::partial) TRY(delete_series_entry(entry));
  const std::string path = TRY(node::next_backup_path(node_folder, directory, series, wall_clock_ms()));
  const std::string partial = path + node::kPartialBackup;
  RotatedBackup newest{path, TRY(back_up(node_folder, partial, notify, options))};
  // The drill's directory is named like the next backup, so that it is cleaned up in the same way.
  const node::BackupSeries with_newest = TRY(node::list_backup_series(node_folder, directory));
  const std::string scratch = TRY(node::next_backup_path(node_folder, directory, with_newest, wall_clock_ms()));
  auto verified = drill_new_backup(node_folder, partial, scratch + node::kPartialBackup, options.on_progress);
  if (const Verdict& verdict = newest.report.verdict; verified && !verdict.has_passed())
    verified = fail(Code::not_current, "{}", verdict.unchecked().front());
  const std::string published = verified ? path : path + node::kUnverifiedBackup;
  TRY(publish_path(partial, published));
  TRY(delete_surplus(config, select_backups(series, EntryState::unverified, 0), published, newest.deleted, notify));
  if (!verified) return fail(verified.error(), "{} failed its drill: {}", published, verified.error().text);
  TRY(delete_surplus(config, select_backups(series, EntryState::verified, keep - 1), path, newest.deleted, notify));
  return newest;
}

}  // namespace hanse::admin
