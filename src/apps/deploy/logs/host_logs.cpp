// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/logs/host_logs.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "apps/deploy/agent/line_stream.hpp"
#include "apps/deploy/agent/systemd.hpp"
#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/file/section.hpp"
#include "apps/deploy/logs/logs.hpp"
#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "os/log_files.hpp"
#include "os/process.hpp"

namespace hanse::deploy {
namespace {

// Threads and clock corrections leave lines slightly out of order, so a search continues this far past its start.
constexpr std::int64_t kDisorderMs = 60'000;
constexpr auto kJournalTimeout = std::chrono::seconds(30);

// Keeps the latest matches of all sources. Each source offers its entries newest first.
class LatestMatches {
 public:
  explicit LatestMatches(const LogRequest& request) : request_(request), lower_text_(in_lower_case(request.text)) {}

  // Returns false once the source's earlier entries cannot be in the result.
  bool offer(const std::string& process, std::optional<LogEntry> entry) {
    if (!entry) return true;
    if (entry->time_ms + kDisorderMs < request_.since_ms) return false;
    if (entry->time_ms < request_.since_ms || entry->time_ms > request_.until_ms || entry->level < request_.level ||
        (!lower_text_.empty() && !in_lower_case(entry->text).contains(lower_text_)))
      return true;
    entry->process = process;
    const std::int64_t time_ms = entry->time_ms;
    bytes_ += entry->text.size();
    entries_.emplace(time_ms, std::move(*entry));
    while (entries_.size() > request_.count || bytes_ > kHostLogBytesMax) drop_oldest();
    return !is_cut_ || time_ms + kDisorderMs >= dropped_ms_;
  }

  HostLogs take() {
    HostLogs logs{.is_cut = is_cut_};
    // A short entry may have fitted after a later one was dropped. It would hide the gap.
    for (auto& [time_ms, entry] : entries_)
      if (time_ms >= dropped_ms_) logs.entries.push_back(std::move(entry));
    if (is_cut_ && logs.entries.size() < request_.count)
      logs.problems.push_back(
          fmt::format("only the latest {} MiB of matching lines are included", kHostLogBytesMax >> 20));
    return logs;
  }

 private:
  void drop_oldest() {
    const auto oldest = std::prev(entries_.end());
    is_cut_ = true;
    dropped_ms_ = std::max(dropped_ms_, oldest->first);
    bytes_ -= oldest->second.text.size();
    entries_.erase(oldest);
  }

  const LogRequest& request_;
  const std::string lower_text_;
  std::multimap<std::int64_t, LogEntry, std::greater<>> entries_;  // Equal times keep the order of insertion.
  std::size_t bytes_ = 0;
  bool is_cut_ = false;
  std::int64_t dropped_ms_ = 0;  // the latest time of a dropped entry
};

// Returns whether the process has a log file. Only lines in the log's format are returned, so a key file that has been
// put in the log's place does not leave the host.
Result<bool> search_log_file(const HostLayout& layout, const std::string& process, LatestMatches& matches) {
  const std::filesystem::path directory = layout.directory(process);
  const AsOwnerOf owner(directory);
  // The host removes config.ini when it rolls back a first start.
  auto config = ConfigFile::load(directory / kConfigFile);
  const std::string file = config ? config->text_or("log", "file", "") : "log/node.log";
  bool has_lines = false;
  if (file.empty()) return false;
  TRY(read_log_backwards(directory / file, std::numeric_limits<std::int64_t>::max(), [&](std::string_view line) {
    has_lines = true;
    return matches.offer(process, parse_log_line(line));
  }));
  return has_lines;
}

Result<void> search_journal(const HostLayout& layout, const std::string& process, std::int64_t until_ms,
                            LatestMatches& matches) {
  const std::string unit = (layout.has_user_units ? "--user-unit=" : "--unit=") + HostLayout::unit_name(process);
  std::vector<std::string> argv{"journalctl", "--quiet", "--no-pager", "--all", "--reverse", "--output=json", unit};
  if (until_ms < wall_clock_ms()) argv.push_back(fmt::format("--until=@{}", until_ms / 1000 + 1));
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return fail(Code::io, "{}", std::generic_category().message(errno));
  const ChildFile nothing{.path = "/dev/null", .flags = O_RDWR};
  const auto pid = spawn_process({.argv = std::move(argv), .files = {nothing, {.descriptor = ends[1]}, nothing}});
  ::close(ends[1]);
  LineStream stream(ends[0], -1);
  auto line = stream.read_line(kJournalTimeout);
  while (line && matches.offer(process, parse_journal_line(*line))) line = stream.read_line(kJournalTimeout);
  const bool has_ended = !line && line.error().code == Code::unreachable;
  int status = 0;
  if (pid && has_ended) ::waitpid(*pid, &status, 0);
  else if (pid) kill_and_reap(*pid);
  ::close(ends[0]);
  if (!pid) return fail(pid.error(), "cannot run journalctl: {}", pid.error().text);
  if (!line && !has_ended) return pass(line);
  if (status != 0)
    return fail(Code::io, "journalctl failed; the login user may need to be in the group systemd-journal");
  return {};
}

}  // namespace

std::optional<LogEntry> parse_log_line(std::string_view line) {
  // A power failure can leave zeros in front of the next line.
  line.remove_prefix(std::min(line.find_first_not_of('\0'), line.size()));
  const auto next_word = [&] {
    const std::string_view word = line.substr(0, line.find(' '));
    line.remove_prefix(std::min(word.size() + 1, line.size()));
    return word;
  };
  const auto time_ms = parse_rfc3339(next_word());
  if (!time_ms || *time_ms < 0 || *time_ms > kLogTimeMsMax) return std::nullopt;
  const auto level = parse_log_level(next_word());
  if (!level) return std::nullopt;
  return LogEntry{.time_ms = *time_ms, .level = *level, .text = printable(line)};
}

Result<HostLogs> search_host_logs(const HostLayout& layout, const LogRequest& request) {
  if (request.count == 0 || request.count > kLogLinesMax) return fail(Code::bad_request, "invalid number of lines");
  LatestMatches matches(request);
  std::vector<std::string> problems;
  for (const std::string& process : request.processes) {
    if (!is_plain_name(process)) return fail(Code::bad_request, "invalid process name");
    const auto has_file = search_log_file(layout, process, matches);
    if (!has_file) problems.push_back(has_file.error().text);
    // Many systems hide the journal from ordinary users. That matters only if the log file cannot tell the story.
    const auto searched = search_journal(layout, process, request.until_ms, matches);
    if (!searched && !(has_file == true && Unit(layout, process).status().value_or(UnitStatus()).is_active))
      problems.push_back(fmt::format("cannot read the journal of {}: {}", process, searched.error().text));
  }
  HostLogs logs = matches.take();
  logs.problems.insert(logs.problems.end(), problems.begin(), problems.end());
  return logs;
}

}  // namespace hanse::deploy
