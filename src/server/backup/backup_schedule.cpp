// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/backup/backup_schedule.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <condition_variable>
#include <csignal>
#include <filesystem>

#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "node/config/node_config.hpp"
#include "os/files.hpp"
#include "os/memory_file.hpp"
#include "os/own_program.hpp"
#include "os/process.hpp"

namespace hanse::node {
namespace {

constexpr const char* kScheduleVariable = "HANSE_SCHEDULING_NODE";  // Its value is the node's process ID.
constexpr std::chrono::seconds kScheduleTick{1};
constexpr std::chrono::hours kBackupTimeoutMin{24};
constexpr std::int64_t kSeriesListedEveryMs = 60'000;

std::vector<std::string> backup_environment() {
  std::vector<std::string> environment{fmt::format("{}={}", kScheduleVariable, ::getpid())};
  for (char** entry = environ; *entry != nullptr; ++entry)
    if (!std::string_view(*entry).starts_with("HANSE_PROFILE=")) environment.emplace_back(*entry);
  return environment;
}

}  // namespace

BackupSchedule::BackupSchedule(std::string node_folder, Registry& metrics, Log log)
    : folder_(std::move(node_folder)), metrics_(metrics), log_(std::move(log)) {
  remove_interrupted_series_copies(folder_);
}

void BackupSchedule::start() {
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

std::vector<port::Problem> BackupSchedule::problems() const {
  const std::lock_guard lock(mutex_);
  if (!config_error_.empty())
    return {{port::ProblemKind::backup, port::Severity::warning,
             "scheduled backups cannot run while config.ini is invalid: " + config_error_, "correct the file"}};
  std::string text = published_.describe_problem(wall_clock_ms());
  if (text.empty()) return {};
  return {
      {port::ProblemKind::backup, port::Severity::warning, std::move(text),
       "check the free space and permissions of [backup] directory, and the node's log; the node retries by itself"}};
}

// No restart follows an edit of [backup], so nothing else would reveal a mistake in it.
void BackupSchedule::check_config() {
  const bool wants_backups = decode_text(config_text_, "config.ini").value_or("").contains("[backup]");
  const auto config = parse_node_config(config_text_, folder_);
  const std::string error = wants_backups && !config ? config.error().text : "";
  if (!error.empty()) log_.error("scheduled backups cannot run: {}", error);
  const std::lock_guard lock(mutex_);
  config_error_ = error;
}

// While config.ini is invalid, the previous settings apply and each backup fails with the cause.
void BackupSchedule::read_settings() {
  const auto text = read_small_file(folder_ + "/config.ini");
  if (!text || *text == config_text_) return;
  config_text_ = *text;
  check_config();
  const auto settings = parse_backup_settings(*text, folder_);
  if (!settings || *settings == state_.settings) return;
  if (settings->directory != state_.settings.directory) {
    metrics_.erase("backup_directory", state_.settings.directory);
    state_ = {.configured_ms = wall_clock_ms()};
    listed_ms_ = 0;
    good_count_ = 0;
  }
  state_.settings = *settings;
  if (settings->directory.empty()) log_.info("scheduled backups are off");
  else log_.info("keeping {} backup(s) in {}, one every {} s", settings->keep, settings->directory, settings->every_s);
  publish();
}

// An unreadable directory counts as empty. The backup that is then due reports the cause.
void BackupSchedule::read_series() {
  listed_ms_ = wall_clock_ms();
  const BackupSeries series = list_backup_series(folder_, state_.settings.directory).value_or(BackupSeries());
  state_.last_good_ms.reset();
  state_.has_partial = false;
  good_count_ = 0;
  for (const SeriesEntry& entry : series) {
    state_.has_partial |= entry.state == SeriesEntry::State::partial;
    if (entry.state != SeriesEntry::State::verified) continue;
    if (has_current_recovery_key(folder_, entry.path)) state_.last_good_ms = entry.started_ms;
    ++good_count_;
  }
  if (good_count_ == 0) metrics_.erase("backup_directory", state_.settings.directory);
}

void BackupSchedule::publish() {
  const std::lock_guard lock(mutex_);
  published_ = state_;
  if (state_.settings.directory.empty()) return;
  const Labels labels{{"backup_directory", state_.settings.directory}};
  metrics_.gauge("hanse_backups", "Verified backups that the schedule keeps.", labels)
      .set(static_cast<double>(good_count_));
  if (!state_.last_good_ms) return;
  metrics_.gauge("hanse_backup_age_seconds", "Time since the newest verified scheduled backup started.", labels)
      .set(static_cast<double>(wall_clock_ms() - *state_.last_good_ms) / 1000);
}

Result<void> BackupSchedule::run_backup(const std::stop_token& stop) {
  const BackupSettings& settings = state_.settings;
  const std::filesystem::path parent = std::filesystem::path(settings.directory).parent_path();
  // Only the node's own directory cannot be on a volume that is not mounted.
  if (std::error_code ignored; !std::filesystem::is_directory(settings.directory, ignored) &&
                               !std::filesystem::equivalent(parent, folder_, ignored))
    return fail(Code::not_found, "{} is not a directory; create it, or mount its volume", settings.directory);
  const MemoryFile errors;
  if (!errors.is_good()) return fail(Code::io, "out of memory or file descriptors");
  const ChildFile discarded{.path = "/dev/null", .flags = O_RDWR};
  const auto child =
      spawn_process({.argv = {"hanse", "backup", folder_, settings.directory, "--keep", std::to_string(settings.keep)},
                     .executable = own_executable(),
                     .environment = backup_environment(),
                     .files = {discarded, discarded, {.descriptor = errors.descriptor()}}});
  if (!child) return fail(Code::io, "cannot start hanse: {}", child.error().text);
  const auto timeout = std::max<std::chrono::seconds>(kBackupTimeoutMin, std::chrono::seconds(settings.every_s));
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  std::optional<int> status;
  while (!status && !stop.stop_requested() && std::chrono::steady_clock::now() < deadline) {
    status = wait_for_exit(*child, kScheduleTick, stop);
    publish();
  }
  if (!status) {
    kill_and_reap(*child);
    return fail(Code::timeout, "it did not finish within {} s", timeout.count());
  }
  if (WIFSIGNALED(*status)) return fail(Code::io, "it was terminated by signal {}", WTERMSIG(*status));
  std::string output(trimmed(errors.text()));
  std::ranges::replace(output, '\n', ' ');
  if (*status != 0) return fail(Code::io, "{:.2000}", output);
  if (!output.empty()) log_.warn("{}", output);
  log_.info("wrote and verified a backup in {}", settings.directory);
  return {};
}

void BackupSchedule::run(const std::stop_token& stop) {
  std::mutex unshared;
  std::unique_lock lock(unshared);
  std::condition_variable_any stopped;
  for (; !stop.stop_requested(); stopped.wait_for(lock, stop, kScheduleTick, [] { return false; })) {
    read_settings();
    if (state_.settings.directory.empty()) continue;
    if (std::abs(wall_clock_ms() - listed_ms_) >= kSeriesListedEveryMs) read_series();
    publish();
    if (!state_.is_due(wall_clock_ms())) continue;
    const auto done = run_backup(stop);
    if (!done) remove_interrupted_series_copies(folder_);
    if (stop.stop_requested()) return;
    state_.failure_count = done ? 0 : state_.failure_count + 1;
    if (!done) {
      state_.failure = done.error().text;
      state_.failed_ms = wall_clock_ms();
      log_.error("the scheduled backup failed: {}", state_.failure);
    }
    read_series();
    publish();
  }
}

Result<bool> attach_to_schedule() {
  constexpr int kNiceness = 10;  // The kernel derives the disk priority from it.
  const char* const node = std::getenv(kScheduleVariable);
  if (node == nullptr) return false;
  if (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || std::to_string(::getppid()) != node)
    return fail(Code::refused, "the node that scheduled this backup has ended");
  ::setpriority(PRIO_PROCESS, 0, kNiceness);  // If it fails, a backup at normal priority is better than none.
  return true;
}

}  // namespace hanse::node
