// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/process.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <thread>

#include "os/memory_file.hpp"

namespace hanse {
namespace {

constexpr int kFileCount = 3;  // stdin, stdout, stderr

std::vector<char*> null_terminated(std::vector<std::string>& strings) {
  std::vector<char*> pointers(strings.size() + 1);
  std::ranges::transform(strings, pointers.begin(), [](std::string& text) { return text.data(); });
  return pointers;
}

void init_file_actions(posix_spawn_file_actions_t& actions, const SpawnOptions& options) {
  ::posix_spawn_file_actions_init(&actions);
  int target = 0;
  for (const ChildFile& file : options.files) {
    if (file.path.empty()) ::posix_spawn_file_actions_adddup2(&actions, file.descriptor, target);
    else ::posix_spawn_file_actions_addopen(&actions, target, file.path.c_str(), file.flags, file.mode);
    ++target;
  }
  if (options.closes_other_files) ::posix_spawn_file_actions_addclosefrom_np(&actions, kFileCount);
  if (!options.directory.empty()) ::posix_spawn_file_actions_addchdir_np(&actions, options.directory.c_str());
}

void init_attributes(posix_spawnattr_t& attributes, const SpawnOptions& options) {
  ::posix_spawnattr_init(&attributes);
  sigset_t signals;
  ::sigemptyset(&signals);
  ::posix_spawnattr_setsigmask(&attributes, &signals);
  ::sigfillset(&signals);
  ::posix_spawnattr_setsigdefault(&attributes, &signals);
  int flags = options.has_own_process_group ? POSIX_SPAWN_SETPGROUP : 0;
  if (options.signals != ChildSignals::inherit) flags |= POSIX_SPAWN_SETSIGMASK;
  if (options.signals == ChildSignals::reset) flags |= POSIX_SPAWN_SETSIGDEF;
  ::posix_spawnattr_setflags(&attributes, static_cast<short>(flags));
}

}  // namespace

Result<pid_t> spawn_process(SpawnOptions options) {
  const std::vector<char*> argv = null_terminated(options.argv);
  const std::vector<char*> given = options.environment ? null_terminated(*options.environment) : std::vector<char*>();
  char* const* const environment = options.environment ? given.data() : environ;
  posix_spawn_file_actions_t actions;
  init_file_actions(actions, options);
  posix_spawnattr_t attributes;
  init_attributes(attributes, options);
  pid_t child = 0;
  const int error =
      options.executable.empty()
          ? ::posix_spawnp(&child, options.argv.front().c_str(), &actions, &attributes, argv.data(), environment)
          : ::posix_spawn(&child, options.executable.c_str(), &actions, &attributes, argv.data(), environment);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return fail(error == ENOENT ? Code::not_found : Code::io, "{}", std::strerror(error));
  return child;
}

int kill_and_reap(pid_t child) {
  ::kill(child, SIGKILL);
  int status = 0;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  return status;
}

Result<ProgramResult> run_program(const Program& program, const std::stop_token& stop) {
  const std::string& name = program.argv.front();
  const std::array<MemoryFile, kFileCount> files{};
  if (!std::ranges::all_of(files, &MemoryFile::is_good)) return fail(Code::io, "out of memory or file descriptors");
  SpawnOptions options{.argv = program.argv, .signals = ChildSignals::unblock};
  for (const MemoryFile& file : files) options.files.push_back({.descriptor = file.descriptor()});
  const auto child = spawn_process(std::move(options));
  if (!child && child.error().code == Code::not_found)
    return fail(Code::not_found, "{} is not installed on the node's machine", name);
  if (!child) return fail(Code::io, "cannot start {}: {}", name, child.error().text);
  const auto deadline = std::chrono::steady_clock::now() + program.timeout;
  int status = -1;
  while (::waitpid(*child, &status, WNOHANG) == 0) {
    if (stop.stop_requested() || std::chrono::steady_clock::now() > deadline) {
      kill_and_reap(*child);
      return fail(Code::timeout, "{} did not finish within {} s", name, program.timeout.count());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return ProgramResult{status == 0, files[1].text(), files[2].text()};
}

}  // namespace hanse
