// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which process runs a node's folder. The process holds a lock on node.pid for its life, and the kernel says who holds it:
// a file that a killed process left behind, or a process number that was given to another program, deceives nobody.
#pragma once

#include <signal.h>
#include <sys/types.h>

#include <chrono>
#include <limits>
#include <memory>
#include <optional>
#include <string>

#include "base/result.hpp"
#include "server/lock/new_files_owner.hpp"

namespace hanse::node {

// If root holds the lock, the files that it creates meanwhile are given to the directory's owner on release.
class NodeLock {
 public:
  // Waits for a process that is being killed and still has its files open. Errors: in_use (names the process), io.
  static Result<NodeLock> take(const std::string& node_folder);
  ~NodeLock();
  NodeLock(NodeLock&& other) noexcept;
  NodeLock& operator=(NodeLock&&) = delete;
  Result<void> tell_serving();  // is_serving() hears it. Errors: io
  bool has_served() const { return has_served_; }

 private:
  explicit NodeLock(int descriptor) : descriptor_(descriptor) {}
  int descriptor_;
  std::unique_ptr<NewFilesOwner> files_owner_;
  bool has_served_ = false;
};

// Represents a process in another PID namespace or on another host, whose ID the kernel does not report. It exceeds
// PID_MAX_LIMIT, so a signal sent to it reaches no process.
inline constexpr pid_t kForeignPid = std::numeric_limits<pid_t>::max();
// Returns the number, "?" for kForeignPid, or "-" for 0.
std::string pid_text(pid_t pid);

// Returns the lock holder's ID, which may be kForeignPid. A process that is being killed does not count.
std::optional<pid_t> running_process(const std::string& node_folder);
// Whether it has begun to serve: who answers at a node's port may be another program. Release 44a8218 does not tell.
bool is_serving(const std::string& node_folder);
// By /proc/PID/stat and status: it was killed or ends, and its files may still be open.
bool is_ending(std::string_view stat, std::string_view status);

// As many as the hard limit allows: clients' connections must not use up those that the stores need.
void allow_open_files();

// SIGINT and SIGTERM, and SIGHUP where it has a meaning, are kept from every thread that is started after the constructor
// and wait for wait(), which answers the one that came.
class StopSignals {
 public:
  explicit StopSignals(bool with_hangup = false);
  int wait() const;
  std::optional<int> wait_for(std::chrono::milliseconds limit) const;   // none: no signal came

 private:
  sigset_t set_;
};

}  // namespace hanse::node
