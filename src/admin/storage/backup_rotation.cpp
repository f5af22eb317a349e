// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_rotation.hpp"

#include <random>
#include <ranges>

#include "admin/layout/local_node.hpp"
#include "admin/storage/backup_drill.hpp"
#include "admin/storage/backup_files.hpp"
#include "base/utc_time.hpp"
#include "node/folder/paths.hpp"
#include "node/folder/recovery/backup_series.hpp"
#include "node/folder/store_directory.hpp"
#include "os/directories.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"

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
  const auto checks = TRY(drill_backup({.backup = backup, .into = into, .files_into = files.path()}, on_progress));
  const auto failed = std::ranges::find(checks, false, &DrillCheck::is_good);
  if (failed == checks.end()) return {};
  return fail(Code::corrupt, "{}: {}", failed->subject, failed->detail);
}

// A node that has lost a database may have fetched only some of its blocks again. Returns that ledger's name.
std::string find_longer_ledger(const std::string& older, const std::string& newest) {
  auto before = ConfigFile::load(older + "/backup.ini"), now = ConfigFile::load(newest + "/backup.ini");
  if (!before || !now) return "";
  for (const std::string& section : before->sections()) {
    const auto then = number_in(before->text_or(section, "block_number", ""), 0, UINT64_MAX);
    const auto latest = number_in(now->text_or(section, "block_number", ""), 0, UINT64_MAX);
    if (then && latest && *then > *latest) return section;
  }
  return "";
}

// `earlier` does not include the newest backup.
Result<void> delete_oldest(const node::BackupSeries& earlier, std::uint32_t keep, RotatedBackup& newest,
                           const Notify& notify) {
  std::uint32_t kept = 1;
  bool has_longer = false;
  for (const node::SeriesEntry& entry : earlier | std::views::reverse) {
    if (entry.state != EntryState::verified || ++kept <= keep) continue;
    if (const std::string name = find_longer_ledger(entry.path, newest.path); !name.empty()) {
      if (!std::exchange(has_longer, true))
        notify(fmt::format("warning: {} is kept, because it has blocks of {} that the node lacks", entry.path, name));
      continue;
    }
    TRY(delete_series_entry(entry));
    newest.deleted.push_back(entry.path);
  }
  return {};
}

}  // namespace

Result<RotatedBackup> rotate_backups(const std::string& node_folder, const std::string& directory, std::uint32_t keep,
                                     const BackupOptions& options, const Notify& notify) {
  TRY(load_single_node(node_folder));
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
  const auto verified = drill_new_backup(node_folder, partial, scratch + node::kPartialBackup, options.on_progress);
  TRY(publish_path(partial, verified ? path : path + node::kUnverifiedBackup));
  for (const node::SeriesEntry& entry : series)
    if (entry.state == EntryState::unverified) TRY(delete_series_entry(entry));
  if (!verified)
    return fail(verified.error(), "{}{} failed its drill: {}", path, node::kUnverifiedBackup, verified.error().text);
  TRY(delete_oldest(series, keep, newest, notify));
  return newest;
}

}  // namespace hanse::admin
