// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The backups that one node keeps in a directory, and the rules of its schedule. Each backup is named
// hanse-SERIES-NUMBER-TIME. SERIES is the random ID in the node's backup.id, so that nodes can share a directory.
// NUMBER orders the backups even if the clock was wrong.
//
// A backup has the extension .partial while it is written, verified or deleted. A name without an extension therefore
// proves that the backup passed its drill.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/config/backup_settings.hpp"

namespace hanse::node {

inline constexpr const char* kPartialBackup = ".partial";
inline constexpr const char* kUnverifiedBackup = ".unverified";

struct SeriesEntry {
  enum class State : std::uint8_t { verified, unverified, partial };
  std::string path;
  std::uint64_t number = 0;
  std::int64_t started_ms = 0;
  State state = State::verified;
};
using BackupSeries = std::vector<SeriesEntry>;  // Oldest first.

// `name` is the part of the directory's name after the series' prefix, such as 000012-20270101T020000Z.partial. Returns
// nothing unless the node could have chosen it.
std::optional<SeriesEntry> parse_series_entry(const std::string& path, std::string_view name);
std::string series_id_file(const std::string& node_folder);
// Lists only the directories that this node has named. A missing directory has none. Errors: io.
Result<BackupSeries> list_backup_series(const std::string& node_folder, const std::string& directory);
// Returns the path, without an extension, of the backup that follows `series`. Errors: io.
Result<std::string> next_backup_path(const std::string& node_folder, const std::string& directory,
                                     const BackupSeries& series, std::int64_t now_ms);

// Returns false if the node has a recovery certificate, and the backup's keys are not encrypted for it.
bool has_current_recovery_key(const std::string& node_folder, const std::string& backup);

// Removes what a killed backup of a series has left in the node's directory. Does nothing while a backup runs.
void remove_interrupted_series_copies(const std::string& node_folder);

struct ScheduleState {
  BackupSettings settings = {};
  std::int64_t configured_ms = 0;                 // When this process first saw the directory.
  std::optional<std::int64_t> last_good_ms = {};  // The start of the newest verified backup.
  bool has_partial = false;
  std::string failure = {};  // Of the latest attempt.
  std::int64_t failed_ms = 0;
  std::uint32_t failure_count = 0;  // Since the latest success.

  bool is_due(std::int64_t now_ms) const;
  // Describes a failing or overdue schedule, or returns an empty text.
  std::string describe_problem(std::int64_t now_ms) const;
};

}  // namespace hanse::node
