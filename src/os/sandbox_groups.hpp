// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Emulates process groups within a Sandbox, whose processes must all stay in one real group so that they can be
// measured and killed. Programs such as timeout(1) create a group and then signal it, which must not reach the rest of
// the sandbox.
//
// A process is in the group that it joined, or else in its parent's. The groups are recorded at each setpgid(),
// setsid() and kill(), so a process that becomes an orphan before any of these calls is in the real group. Only the
// supervisor's thread uses an instance.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <optional>

namespace hanse {

class SandboxGroups {
 public:
  explicit SandboxGroups(pid_t real_group) : real_group_(real_group) {}

  // Does what setpgid(process, group) does in the thread `caller`. Returns an errno value.
  int join(pid_t caller, pid_t process, pid_t group);
  // If kill(target, signal) in the thread `caller` addresses an emulated group, signals the members and returns an
  // errno value. Otherwise does nothing.
  std::optional<int> signal_group(pid_t caller, pid_t target, int signal);

 private:
  struct Process {
    pid_t parent = 0, group = 0;
    std::uint64_t start_ticks = 0;  // It distinguishes processes that had the same ID.
  };

  void refresh();
  pid_t process_of(pid_t thread) const;

  const pid_t real_group_;
  std::map<pid_t, Process> processes_;  // Only those of the real group. Empty until a process creates a group.
};

}  // namespace hanse
