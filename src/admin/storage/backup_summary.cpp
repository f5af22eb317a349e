// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_summary.hpp"

#include <algorithm>
#include <filesystem>

#include "base/config_file.hpp"
#include "base/split.hpp"
#include "base/utc_time.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

std::optional<BackupSummary> summarise_backup(const std::filesystem::path& path) {
  constexpr std::size_t kSumSize = 66;  // With the spaces that follow it.
  auto facts = ConfigFile::load(path / "backup.ini");
  const auto sums = read_whole_file(path / "SHA256SUMS");
  const auto time_ms = facts ? parse_rfc3339(facts->text_or("backup", "time", "")) : std::nullopt;
  if (!sums || !time_ms) return std::nullopt;
  for (const std::string& line : split(*sums, '\n'))
    if (line.size() > kSumSize && !node::path_exists(path / line.substr(kSumSize))) return std::nullopt;
  BackupSummary backup{path, *time_ms, {}, read_text_file(path / kRecoveryCertificateInBackup).value_or("")};
  for (const std::string& section : std::vector(facts->sections()))
    if (facts->find(section, "block_hash")) backup.ledgers[section] = facts->text_or(section, "node", "");
  return backup;
}

}  // namespace

std::optional<BackupSummary> find_newest_backup(const std::string& directory,
                                                const std::map<std::string, std::string>& node_ids) {
  std::optional<BackupSummary> newest;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(directory, failed), end; one != end; one.increment(failed)) {
    auto backup = one->path().native().ends_with('Z') ? summarise_backup(one->path()) : std::nullopt;
    if (!backup || std::ranges::find_first_of(backup->ledgers, node_ids) == backup->ledgers.end()) continue;
    if (!newest || std::tie(backup->time_ms, backup->path) > std::tie(newest->time_ms, newest->path))
      newest = std::move(backup);
  }
  return newest;
}

}  // namespace hanse::admin
