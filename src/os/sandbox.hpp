// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs programs that must not reach this process's files or the process itself. It needs no privileges, namespaces or
// cgroups, so it works in a hardened systemd unit and in a container.
#pragma once

#include <memory>
#include <thread>

#include "os/file_descriptor.hpp"
#include "os/landlock.hpp"
#include "os/process.hpp"

namespace hanse {

struct SandboxedProgram {
  std::vector<std::string> argv;            // argv[0] is an absolute path.
  std::vector<std::string> readable_paths;  // Files or directories. Those that do not exist are ignored.
  std::string_view input;
  std::chrono::seconds timeout{60};
  std::size_t memory_bytes = std::size_t{2} << 30, output_bytes = 16u << 20;
};

bool can_restrict_files();

// Runs a trusted program on untrusted input. The program has limited time, memory and output, a lower priority, none
// of this process's environment, and no sockets. If the kernel has Landlock, it can also write no files, and can read
// only the system's programs and libraries and the listed paths.
//
// Blocks until the program ends. Errors: io, not_supported (no seccomp), timeout (also because of `stop`).
Result<ProgramResult> run_sandboxed(const SandboxedProgram& program, const std::stop_token& stop);

struct SandboxPlan {
  std::vector<std::string> argv, environment;  // argv[0] is looked up in the PATH of `environment`.
  std::string directory;
  std::string log_file;  // Output is appended to this file.
  AccessRules access;    // It must include system_paths().
  // These limits apply to all processes together.
  std::uint64_t memory_bytes = std::uint64_t{2} << 30;
  std::size_t thread_count_max = 1024;
};

// Returns the system's programs, libraries and public settings. Of /etc and /proc, it has only single entries.
std::vector<std::string> system_paths();

// Runs untrusted code. The code can use only the listed files and ports, and cannot signal, trace or inspect a process
// outside its own sandbox. Its processes form one process group, which they cannot leave; the groups that they
// create are emulated (sandbox_groups.hpp).
//
// A thread responds to their system calls (sandbox_calls.hpp) and checks the limits ten times per second. If a limit
// is exceeded, the thread kills the processes and appends the reason to the log.
class Sandbox {
 public:
  // Errors: not_supported, with the facility that this machine lacks.
  static Result<void> check_support();
  // If the program is missing, the process exits with status 127. Errors: io, not_supported.
  static Result<std::unique_ptr<Sandbox>> start(const SandboxPlan& plan);
  // Kills all processes. The caller must then reap pid(), and must not reap it earlier.
  ~Sandbox();
  pid_t pid() const { return pid_; }

 private:
  Sandbox() = default;
  Result<void> spawn(const SandboxPlan& plan);
  void supervise(const SandboxPlan& plan) const;

  pid_t pid_ = 0;
  FileDescriptor log_, listener_, stop_event_;
  std::thread supervisor_;
};

}  // namespace hanse
