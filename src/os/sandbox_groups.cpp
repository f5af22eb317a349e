// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sandbox_groups.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <filesystem>

#include "base/parse_int.hpp"
#include "base/split.hpp"
#include "os/files.hpp"

namespace hanse {

void SandboxGroups::refresh() {
  constexpr std::size_t kParentField = 2, kStartField = 20;  // Counted from the end of the name, which may be any text.
  std::map<pid_t, Process> found;
  std::error_code error;
  for (std::filesystem::directory_iterator at("/proc", error), end; !error && at != end; at.increment(error)) {
    const auto id = parse_int<pid_t>(at->path().filename().native());
    if (!id || ::getpgid(*id) != real_group_) continue;
    const std::string status = read_small_file(at->path() / "stat").value_or("");
    const auto fields = split(std::string_view(status).substr(status.rfind(')') + 1), ' ');
    if (fields.size() <= kStartField) continue;
    Process& process = found[*id];
    process.parent = parse_int<pid_t>(fields[kParentField]).value_or(0);
    process.start_ticks = parse_int<std::uint64_t>(fields[kStartField]).value_or(0);
    if (const auto known = processes_.find(*id);
        known != processes_.end() && known->second.start_ticks == process.start_ticks)
      process.group = known->second.group;
  }
  for (auto& [id, process] : found) {
    // The walk is bounded, because a reused ID can make the parents appear to form a cycle.
    auto ancestor = found.find(process.parent);
    for (std::size_t step = 0; process.group == 0 && ancestor != found.end() && step < found.size(); ++step) {
      process.group = ancestor->second.group;
      ancestor = found.find(ancestor->second.parent);
    }
    if (process.group == 0) process.group = real_group_;
  }
  processes_ = std::move(found);
}

pid_t SandboxGroups::process_of(pid_t thread) const {
  if (processes_.contains(thread)) return thread;
  for (const auto& [id, process] : processes_)
    if (::access(fmt::format("/proc/{}/task/{}", id, thread).c_str(), F_OK) == 0) return id;
  return 0;
}

int SandboxGroups::join(pid_t caller, pid_t process, pid_t group) {
  if (group < 0) return EINVAL;
  refresh();
  const auto joining = processes_.find(process == 0 ? process_of(caller) : process);
  if (joining == processes_.end()) return ESRCH;
  joining->second.group = group == 0 ? joining->first : group;
  return 0;
}

std::optional<int> SandboxGroups::signal_group(pid_t caller, pid_t target, int signal) {
  if (processes_.empty()) return std::nullopt;
  refresh();  // Also for a single target, whose children may be about to become orphans.
  if (target > 0 || target == -1) return std::nullopt;
  const auto own = processes_.find(process_of(caller));
  if (own == processes_.end()) return ESRCH;
  const std::int64_t group = target == 0 ? own->second.group : -std::int64_t{target};
  if (group == real_group_) return std::nullopt;
  int result = ESRCH;
  for (const auto& [id, process] : processes_) {
    if (process.group != group || ::getpgid(id) != real_group_) continue;
    if (::kill(id, signal) == 0) result = 0;
    else if (result != 0) result = errno;
  }
  return result;
}

}  // namespace hanse
