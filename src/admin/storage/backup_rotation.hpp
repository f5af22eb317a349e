// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Adds a backup to a node's series (node/stores/recovery/backup_series.hpp), and deletes the oldest ones. A schedule
// runs this in a child process.
#pragma once

#include "admin/storage/node_backup.hpp"

namespace hanse::admin {

struct RotatedBackup {
  std::string path;
  BackupReport report;
  std::vector<std::string> deleted = {};
};

// Never deletes the last backup that has certain blocks of a group or channel, and warns of each such backup.
// Deletes verified backups only after the new one has passed its drill. If it fails the drill or the node was stale, it
// is kept with the extension .unverified until the next attempt has a result. Safe to repeat after an interruption.
// Errors: in_use, corrupt (the drill failed), not_current, and those of back_up().
Result<RotatedBackup> rotate_backups(const std::string& node_folder, const std::string& directory, std::uint32_t keep,
                                     const BackupOptions& options, const Notify& notify);

}  // namespace hanse::admin
