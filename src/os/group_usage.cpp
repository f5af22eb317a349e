// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/group_usage.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "base/parse_int.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

// A new thread gets its ID before it becomes visible, so each ID is tested at several measurements.
constexpr std::size_t kCursorCount = 10;

std::optional<std::uint64_t> status_number(std::string_view status, std::string_view name) {
  const std::size_t line = status.find(fmt::format("\n{}:", name));
  if (line == status.npos) return std::nullopt;
  status.remove_prefix(std::min(status.find_first_of("0123456789", line), status.size()));
  return parse_int<std::uint64_t>(status.substr(0, status.find_first_of(" \n")));
}

}  // namespace

std::optional<pid_t> newest_process_id() {
  const std::string text = read_small_file("/proc/loadavg").value_or("");
  const std::size_t start = text.rfind(' ') + 1;
  return parse_int<pid_t>(text.substr(start, text.find('\n') - start));
}

std::size_t count_user_threads() {
  std::size_t count = 0;
  std::error_code error;
  for (std::filesystem::directory_iterator at("/proc", error), end; !error && at != end; at.increment(error)) {
    struct stat status{};
    if (::stat((at->path() / "task").c_str(), &status) == 0 && status.st_uid == ::getuid())
      count += status.st_nlink - 2;
  }
  return count;
}

void GroupMeter::find_threads(pid_t after, pid_t last) {
  for (pid_t id = after + 1; id <= last; ++id)
    if (::getpgid(id) == group_) processes_.try_emplace(id);
}

GroupUsage GroupMeter::measure() {
  const auto newest = newest_process_id();
  if (!newest) return {.is_complete = false};
  if (*newest < cursors_.front()) {
    pid_t id_max = 0;
    std::ifstream("/proc/sys/kernel/pid_max") >> id_max;
    find_threads(cursors_.front(), id_max);
  }
  find_threads(*newest < cursors_.front() ? 0 : cursors_.front(), *newest);
  cursors_.push_back(*newest);
  if (cursors_.size() > kCursorCount) cursors_.pop_front();

  std::erase_if(processes_, [this](const auto& one) { return ::getpgid(one.first) != group_; });
  GroupUsage usage{.thread_count = processes_.size()};
  std::set<pid_t> measured;
  for (auto& [thread, process] : processes_) {
    if (measured.contains(process)) continue;
    const std::string status = read_small_file(fmt::format("/proc/{}/status", thread)).value_or("");
    if (status.empty() && ::getpgid(thread) == group_) usage.is_complete = false;
    process = static_cast<pid_t>(status_number(status, "Tgid").value_or(0));
    // A main thread that has exited shows no memory, while the other threads of its process do.
    if (!status_number(status, "RssAnon") || !measured.insert(process).second) continue;
    for (const char* name : {"RssAnon", "RssShmem", "VmSwap", "VmPTE"})
      usage.memory_bytes += status_number(status, name).value_or(0) << 10;
  }
  return usage;
}

}  // namespace hanse
