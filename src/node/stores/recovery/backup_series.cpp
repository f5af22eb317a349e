// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/backup_series.hpp"

#include <algorithm>
#include <filesystem>

#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/paths.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/pending_operation.hpp"
#include "node/stores/recovery/backup.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kFirstRetryMs = 5'000, kRetryMsMax = 3'600'000, kGraceMsMin = 600'000;

Result<std::string> series_prefix(const std::string& node_folder) {
  const std::string id = TRY(read_text_file(series_id_file(node_folder)));
  return fmt::format("hanse-{}-", trimmed(id));
}

std::string series_entry_name(std::uint64_t number, std::int64_t started_ms) {
  std::string time = utc_text(started_ms);
  std::erase_if(time, [](char c) { return c == '-' || c == ':'; });
  return fmt::format("{:06}-{}", number, time);
}

}  // namespace

std::optional<SeriesEntry> parse_series_entry(const std::string& path, std::string_view name) {
  constexpr std::size_t kTimeSize = 16;
  const std::size_t dash = name.find('-');
  if (dash == name.npos || name.size() - dash - 1 < kTimeSize) return std::nullopt;
  const std::string_view time = name.substr(dash + 1, kTimeSize), extension = name.substr(dash + 1 + kTimeSize);
  const auto number = number_in(name.substr(0, dash), 1, UINT32_MAX);
  const auto started_ms = parse_rfc3339(fmt::format("{}-{}-{}:{}:{}", time.substr(0, 4), time.substr(4, 2),
                                                    time.substr(6, 5), time.substr(11, 2), time.substr(13)));
  if (!number || !started_ms || !name.starts_with(series_entry_name(*number, *started_ms))) return std::nullopt;
  SeriesEntry entry{path, *number, *started_ms};
  if (extension == kPartialBackup) entry.state = SeriesEntry::State::partial;
  else if (!extension.empty() && extension != kUnverifiedBackup) return std::nullopt;
  else if (!extension.empty() || !path_exists(path + "/SHA256SUMS")) entry.state = SeriesEntry::State::unverified;
  return entry;
}

std::string series_id_file(const std::string& node_folder) { return node_folder + "/backup.id"; }

Result<BackupSeries> list_backup_series(const std::string& node_folder, const std::string& directory) {
  BackupSeries series;
  if (!path_exists(series_id_file(node_folder))) return series;
  const std::string prefix = TRY(series_prefix(node_folder));
  std::error_code error, ignored;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename();
    if (!name.starts_with(prefix) || !fs::is_directory(at->symlink_status(ignored))) continue;
    if (auto entry = parse_series_entry(at->path(), std::string_view(name).substr(prefix.size())))
      series.push_back(std::move(*entry));
  }
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot read {}: {}", directory, error.message());
  std::ranges::sort(series, {}, &SeriesEntry::number);
  return series;
}

Result<std::string> next_backup_path(const std::string& node_folder, const std::string& directory,
                                     const BackupSeries& series, std::int64_t now_ms) {
  const std::string prefix = TRY(series_prefix(node_folder));
  const std::uint64_t number = series.empty() ? 1 : series.back().number + 1;
  return (fs::path(directory) / (prefix + series_entry_name(number, now_ms))).string();
}

bool has_current_recovery_key(const std::string& node_folder, const std::string& backup) {
  const auto current = read_text_file(node_folder + "/" + kRecoveryCertificateFile);
  return !current || read_text_file(backup + "/" + kRecoveryCertificateInBackup) == *current;
}

void remove_interrupted_series_copies(const std::string& node_folder) {
  const auto is_of_series = [](const InterruptedOperation& one) {
    return one.name == "backup" && one.command.ends_with(kPartialBackup);
  };
  if (std::ranges::none_of(interrupted_operations(node_folder), is_of_series)) return;
  const auto config = load_node_config(node_folder);
  auto operation = PendingOperation::begin(node_folder, "backup", "");
  if (!config || !operation) return;
  for (const GroupFolder& group : config->groups) withdraw_copy_request(group.data_folder);
  withdraw_copy_request(ChannelFiles{node_folder}.copy_name());
  std::ignore = operation->finish();  // Otherwise `hanse doctor` reports the record.
}

// A time in the future comes from a wrong clock, and must not postpone anything.
bool ScheduleState::is_due(std::int64_t now_ms) const {
  if (settings.directory.empty()) return false;
  const std::int64_t every_ms = settings.every_s * 1000;
  if (failure_count > 0) {
    const std::int64_t delay_ms = std::min({kFirstRetryMs << std::min(failure_count - 1, 10U), kRetryMsMax, every_ms});
    return now_ms < failed_ms || now_ms - failed_ms >= delay_ms;
  }
  return has_partial || !last_good_ms || now_ms < *last_good_ms || now_ms - *last_good_ms >= every_ms;
}

std::string ScheduleState::describe_problem(std::int64_t now_ms) const {
  if (settings.directory.empty()) return "";
  const std::string last =
      last_good_ms ? "the last good backup is from " + utc_text(*last_good_ms) : "there is no good backup yet";
  if (failure_count > 0) return fmt::format("the scheduled backup failed, and {}: {}", last, failure);
  const std::int64_t every_ms = settings.every_s * 1000;
  const std::int64_t due_ms = last_good_ms ? *last_good_ms + every_ms : configured_ms;
  if (now_ms - due_ms <= std::max(every_ms, kGraceMsMin)) return "";
  return fmt::format("the scheduled backup to {} is overdue, and {}", settings.directory, last);
}

}  // namespace hanse::node
