// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sandbox.hpp"

#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <array>
#include <csignal>
#include <cstring>
#include <thread>

#include "os/memory_file.hpp"

namespace hanse {
namespace {

bool restrict_files(std::vector<std::string> paths) {
  const landlock_ruleset_attr handled{.handled_access_fs = (LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1};  // all of ABI 1
  const int ruleset = static_cast<int>(::syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0));
  if (ruleset < 0) return false;
  paths.insert(paths.end(), {"/bin", "/lib", "/lib64", "/usr/bin", "/usr/lib", "/usr/lib64", "/etc/ld.so.cache",
                             "/dev/null", "/dev/urandom"});
  for (const std::string& path : paths) {
    const landlock_path_beneath_attr rule{LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE,
                                          ::open(path.c_str(), O_PATH | O_CLOEXEC)};
    if (rule.parent_fd < 0) continue;
    ::syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
    ::close(rule.parent_fd);
  }
  const bool is_restricted = ::syscall(SYS_landlock_restrict_self, ruleset, 0) == 0;
  ::close(ruleset);
  return is_restricted;
}

// A deny list limits what a program's own features can reach. It would not contain arbitrary machine code.
bool deny_system_calls() {
  std::vector<sock_filter> program = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
  for (const int call : {SYS_socket, SYS_io_uring_setup, SYS_ptrace, SYS_kill, SYS_truncate}) {
    program.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(call), 0, 1));
    program.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM));
  }
  program.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
  const sock_fprog filter{static_cast<unsigned short>(program.size()), program.data()};
  return ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
}

// These restrictions apply permanently to the calling thread and its children, so the thread must end afterwards.
Result<pid_t> restrict_thread_and_spawn(const SandboxedProgram& program, const SpawnOptions& options) {
  if (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || !deny_system_calls() ||
      (can_restrict_files() && !restrict_files(program.readable_paths)))
    return fail(Code::not_supported, "cannot create a sandbox on this machine: {}", std::strerror(errno));
  const auto child = spawn_process(options);
  if (!child) return fail(Code::io, "cannot start {}: {}", options.executable, child.error().text);
  return *child;
}

}  // namespace

bool can_restrict_files() {
  return ::syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION) > 0;
}

Result<ProgramResult> run_sandboxed(const SandboxedProgram& program, const std::stop_token& stop) {
  const std::array<MemoryFile, 3> files{};
  if (!std::ranges::all_of(files, &MemoryFile::is_good) ||
      ::pwrite(files[0].descriptor(), program.input.data(), program.input.size(), 0) != std::ssize(program.input))
    return fail(Code::io, "out of memory or file descriptors");
  // Programs such as solc read files below their working directory, so it must hold nothing private.
  SpawnOptions options{.argv = program.argv,
                       .executable = program.argv.front(),
                       .environment = std::vector<std::string>{"PATH=/usr/bin:/bin", "OPENSSL_CONF=/dev/null"},
                       .directory = "/usr/bin",
                       .has_own_process_group = true};
  for (const MemoryFile& file : files) options.files.push_back({.descriptor = file.descriptor()});
  Result<pid_t> spawned;
  std::thread([&] { spawned = restrict_thread_and_spawn(program, options); }).join();
  const pid_t child = TRY(std::move(spawned));
  if (!limit_resources(child, {program.memory_bytes, program.output_bytes, 2 * program.timeout})) {
    kill_and_reap(child);
    return fail(Code::not_supported, "cannot limit the resources of {}: prlimit failed", options.executable);
  }
  constexpr int kNiceness = 5;
  ::setpriority(PRIO_PGRP, static_cast<id_t>(child), kNiceness);
  const auto status = wait_for_exit(child, program.timeout, stop);
  if (!status) {
    ::kill(-child, SIGKILL);
    kill_and_reap(child);
    return fail(Code::timeout, "{} did not finish within {} s", options.executable, program.timeout.count());
  }
  return ProgramResult{status == 0, files[1].text(program.output_bytes), files[2].text()};
}

}  // namespace hanse
