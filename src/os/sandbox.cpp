// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sandbox.hpp"

#include <linux/capability.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <array>
#include <csignal>
#include <cstring>
#include <fstream>
#include <future>

#include "os/call_filter.hpp"
#include "os/files.hpp"
#include "os/group_usage.hpp"
#include "os/memory_file.hpp"
#include "os/sandbox_calls.hpp"

namespace hanse {
namespace {

// The launcher's call of setpriority() waits for the supervisor. Untrusted code therefore runs only after its limits
// are set, and after the thread that started it, which shares its Landlock domain, has ended.
constexpr const char* kLauncher = "/usr/bin/nice";
constexpr auto kCheckInterval = std::chrono::milliseconds(100);
// RLIMIT_NPROC bounds a burst between two checks. It counts all threads of the user, so it leaves room for others.
constexpr std::size_t kSpareThreadCount = 1024;
constexpr std::string_view kUnreadableMemoryNote =
    "note: the sandbox denied chmod, chown or utimensat, because the node may not read the calling process's memory; "
    "set kernel.yama.ptrace_scope to 1 (0 for daemons), and allow process_vm_readv\n";

bool restrict_files(std::vector<std::string> paths) {
  paths.insert(paths.end(), {"/bin", "/lib", "/lib64", "/usr/bin", "/usr/lib", "/usr/lib64", "/etc/ld.so.cache",
                             "/dev/null", "/dev/urandom"});
  return restrict_access({.readable = std::move(paths)});
}

// A deny list limits what a program's own features can reach. It would not contain arbitrary machine code.
bool deny_system_calls() {
  CallFilter filter(SECCOMP_RET_ALLOW);
  filter.add({SYS_socket, SYS_io_uring_setup, SYS_ptrace, SYS_kill, SYS_truncate}, CallFilter::kDeny);
  return filter.install() == 0;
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

// Root keeps its access to other users' files, within Landlock's rules. With no_new_privs, exec restores nothing.
bool drop_capabilities() {
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> sets{};
  if (::syscall(SYS_capget, &header, sets.data()) != 0) return false;
  const std::uint32_t kept = sets[0].effective & (1U << CAP_DAC_OVERRIDE);
  sets = {{{.effective = kept, .permitted = kept}, {}}};
  return ::syscall(SYS_capset, &header, sets.data()) == 0;
}

// Returns the filter's listener. The restrictions are permanent, so the calling thread must end afterwards.
Result<FileDescriptor> confine_thread(const AccessRules& access) {
  if (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || !drop_capabilities())
    return fail(Code::not_supported, "cannot drop privileges: {}", std::strerror(errno));
  if (!restrict_access(access)) return fail(Code::not_supported, "Landlock failed: {}", std::strerror(errno));
  FileDescriptor listener = filter_system_calls();
  if (!listener && errno == EBUSY)
    return fail(Code::not_supported,
                "the host or the container already intercepts system calls, and Linux allows only one seccomp "
                "listener; on WSL 2, set networkingMode=nat in .wslconfig");
  if (!listener)
    return fail(Code::not_supported,
                "seccomp() failed ({}); a systemd unit's SystemCallFilter or a container's profile must allow it",
                std::strerror(errno));
  return listener;
}

bool apply_kernel_limits(pid_t child, std::size_t thread_count_max) {
  rlimit threads{};
  ::getrlimit(RLIMIT_NPROC, &threads);
  threads.rlim_max = std::min<rlim_t>(threads.rlim_cur, count_user_threads() + thread_count_max + kSpareThreadCount);
  threads.rlim_cur = threads.rlim_max;
  const rlimit none{};
  // If the machine runs out of memory between two checks, the kernel kills the sandbox first.
  std::ofstream(fmt::format("/proc/{}/oom_score_adj", child)) << 1000;
  return ::prlimit(child, RLIMIT_NPROC, &threads, nullptr) == 0 && ::prlimit(child, RLIMIT_CORE, &none, nullptr) == 0;
}

// Scripts open the log as /dev/stderr.
AccessRules access_of(const SandboxPlan& plan) {
  AccessRules access = plan.access;
  access.writable.insert(access.writable.end(), {"/dev/null", plan.log_file});
  return access;
}

SandboxExtent extent_of(pid_t group, const SandboxPlan& plan) {
  const AccessRules access = access_of(plan);
  SandboxExtent extent{.group = group};
  std::error_code absent;
  for (const auto& [paths, into] :
       {std::pair(&access.readable, &extent.readable), {&access.writable, &extent.writable}})
    for (const std::string& path : *paths)
      if (auto actual = std::filesystem::canonical(path, absent); !absent) into->push_back(std::move(actual));
  for (const std::filesystem::path& path : extent.writable)
    if (std::filesystem::is_directory(path, absent)) extent.directories.push_back(path);
  return extent;
}

std::string exceeded_limit(const GroupUsage& usage, const SandboxPlan& plan) {
  if (usage.thread_count > plan.thread_count_max)
    return fmt::format("exceeded its limit of {} processes and threads", plan.thread_count_max);
  if (usage.memory_bytes > plan.memory_bytes)
    return fmt::format("exceeded its limit of {} MiB of memory", plan.memory_bytes >> 20);
  return usage.is_complete ? "" : "could not be measured in /proc";
}

}  // namespace

bool can_restrict_files() { return landlock_version() > 0; }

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

std::vector<std::string> system_paths() {
  std::vector<std::string> paths;
  const auto add = [&](const std::string& directory, std::initializer_list<const char*> names) {
    for (const char* name : names) paths.push_back(directory + name);
  };
  for (const char* prefix : {"/", "/usr/", "/usr/local/"})
    add(prefix, {"bin", "sbin", "lib", "lib64", "libexec", "include", "share"});
  add("/etc/", {"ld.so.cache", "passwd", "group", "nsswitch.conf", "hosts", "host.conf", "resolv.conf", "gai.conf",
                "services", "protocols", "localtime", "timezone", "os-release", "crypto-policies", "ssl/certs",
                "ssl/openssl.cnf", "pki/ca-trust", "pki/tls/certs", "pki/tls/openssl.cnf"});
  add("/dev/", {"zero", "random", "urandom"});
  add("/proc/", {"cpuinfo", "meminfo", "stat", "loadavg", "uptime", "sys/vm"});
  add("/", {"sys/devices/system/cpu", "sys/kernel/mm", "run/systemd/resolve", "var/lib/ca-certificates"});
  return paths;
}

// With version 1 of Landlock, no file can move to another directory, which every build tool needs.
Result<void> Sandbox::check_support() {
  if (landlock_version() < 2) return fail(Code::not_supported, "it needs Linux 5.19 or later with Landlock enabled");
  if (::access(kLauncher, X_OK) != 0) return fail(Code::not_supported, "{} is missing", kLauncher);
  if (!newest_process_id()) return fail(Code::not_supported, "/proc/loadavg cannot be read");
  TRY(std::async(std::launch::async, confine_thread, AccessRules()).get());
  return {};
}

Result<std::unique_ptr<Sandbox>> Sandbox::start(const SandboxPlan& plan) {
  std::unique_ptr<Sandbox> sandbox(new Sandbox());
  sandbox->stop_event_ = FileDescriptor(::eventfd(0, EFD_CLOEXEC));
  sandbox->log_ = FileDescriptor::open(plan.log_file, O_WRONLY | O_CREAT | O_APPEND, kSecretMode);
  if (!sandbox->log_ || !sandbox->stop_event_)
    return fail(Code::io, "cannot open {}: {}", plan.log_file, std::strerror(errno));
  TRY(sandbox->spawn(plan));
  if (!apply_kernel_limits(sandbox->pid_, plan.thread_count_max)) {
    kill_and_reap(std::exchange(sandbox->pid_, 0));
    return fail(Code::not_supported, "cannot limit the resources of {}: prlimit failed", plan.argv.front());
  }
  sandbox->supervisor_ = std::thread(&Sandbox::supervise, sandbox.get(), plan);
  return sandbox;
}

Result<void> Sandbox::spawn(const SandboxPlan& plan) {
  SpawnOptions options{
      .argv = {kLauncher, "-n", "1", "--"},
      .executable = kLauncher,
      .environment = plan.environment,
      .directory = plan.directory,
      .files = {{.path = "/dev/null", .flags = O_RDONLY}, {.descriptor = log_.get()}, {.descriptor = STDOUT_FILENO}},
      .has_own_process_group = true};
  options.argv.insert(options.argv.end(), plan.argv.begin(), plan.argv.end());
  std::promise<void> confined;
  std::future<void> has_listener = confined.get_future();
  auto spawned = std::async(std::launch::async, [&]() -> Result<pid_t> {
    auto listener = confine_thread(access_of(plan));
    if (listener) listener_ = std::move(*listener);
    confined.set_value();
    if (!listener) return pass(listener);
    return spawn_process(options);
  });
  has_listener.wait();
  // The child's first call to the supervisor creates its process group. Its second call must keep waiting.
  while (spawned.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    pollfd waiting{.fd = listener_.get(), .events = POLLIN};
    if (::poll(&waiting, 1, 10) <= 0 || (waiting.revents & POLLIN) == 0) continue;
    SandboxState unused{SandboxGroups(0)};
    respond_to_system_call(listener_.get(), {}, unused);
    break;
  }
  const Result<pid_t> child = spawned.get();
  if (!child) return fail(Code::io, "cannot start {} in a sandbox: {}", plan.argv.front(), child.error().text);
  pid_ = *child;
  return {};
}

void Sandbox::supervise(const SandboxPlan& plan) const {
  const SandboxExtent extent = extent_of(pid_, plan);
  SandboxState state{SandboxGroups(pid_)};
  GroupMeter meter(pid_);
  bool was_exceeded = false;
  for (auto next_check = std::chrono::steady_clock::now() + kCheckInterval;;) {
    std::array<pollfd, 2> events{
        {{.fd = listener_.get(), .events = POLLIN}, {.fd = stop_event_.get(), .events = POLLIN}}};
    ::poll(events.data(), events.size(), kCheckInterval.count());
    if (events[1].revents != 0 || (events[0].revents & POLLHUP) != 0) return;
    const bool was_noted = state.was_memory_unreadable;
    if ((events[0].revents & POLLIN) != 0) respond_to_system_call(listener_.get(), extent, state);
    if (state.was_memory_unreadable && !was_noted)
      std::ignore = write_and_sync(log_.get(), kUnreadableMemoryNote, plan.log_file);
    if (std::chrono::steady_clock::now() < next_check) continue;
    next_check = std::chrono::steady_clock::now() + kCheckInterval;
    const GroupUsage usage = meter.measure();
    const std::string reason = exceeded_limit(usage, plan);
    // Between fork and exec, a child's memory is counted twice, so one such measurement is tolerated.
    if (usage.thread_count > plan.thread_count_max || (was_exceeded && !reason.empty())) {
      ::kill(-pid_, SIGKILL);
      std::ignore = write_and_sync(log_.get(), fmt::format("killed: the sandbox {}\n", reason), plan.log_file);
      return;
    }
    was_exceeded = !reason.empty();
  }
}

Sandbox::~Sandbox() {
  if (pid_ != 0) ::kill(-pid_, SIGKILL);
  if (!supervisor_.joinable()) return;
  ::eventfd_write(stop_event_.get(), 1);
  supervisor_.join();
}

}  // namespace hanse
