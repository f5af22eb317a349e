// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sandbox_calls.hpp"

#include <fmt/format.h>
#include <linux/netlink.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <optional>

#include "os/call_filter.hpp"
#include "os/landlock.hpp"

namespace hanse {
namespace {

constexpr std::uint32_t kDeny = CallFilter::kDeny, kAbsent = CallFilter::kAbsent;
constexpr std::uint32_t kSocketTypeMask = 0xf;

// A call that changes or tests a file's metadata, with the indexes of its arguments. -1 means that it has no such
// argument.
struct MetadataCall {
  enum class Change : std::uint8_t { mode, owner, link_owner, times, none };
  int number = 0;
  Change change = Change::mode;
  int descriptor = -1, path = -1, flags = -1;

  std::uint32_t value() const { return static_cast<std::uint32_t>(std::max(descriptor, path) + 1); }
};
constexpr MetadataCall kMetadataCalls[] = {
    {SYS_fchmod, MetadataCall::Change::mode, 0},           {SYS_fchmodat, MetadataCall::Change::mode, 0, 1},
    {SYS_fchown, MetadataCall::Change::owner, 0},          {SYS_fchownat, MetadataCall::Change::owner, 0, 1, 4},
    {SYS_utimensat, MetadataCall::Change::times, 0, 1, 3}, {SYS_faccessat, MetadataCall::Change::none, 0, 1},
    {SYS_faccessat2, MetadataCall::Change::none, 0, 1, 3},
#ifdef __x86_64__
    {SYS_access, MetadataCall::Change::none, -1, 0},       {SYS_chmod, MetadataCall::Change::mode, -1, 0},
    {SYS_chown, MetadataCall::Change::owner, -1, 0},       {SYS_lchown, MetadataCall::Change::link_owner, -1, 0},
#endif
};

// fork() is not passed to the supervisor: a signal would interrupt it with EINTR, which shells do not expect.
void add_process_rules(CallFilter& filter) {
  filter.add({SYS_ptrace, SYS_process_vm_readv, SYS_process_vm_writev, SYS_process_madvise, SYS_kcmp, SYS_migrate_pages,
              SYS_move_pages, SYS_ioprio_set, SYS_unshare, SYS_setns, SYS_bpf, SYS_perf_event_open, SYS_userfaultfd,
              SYS_syslog, SYS_add_key, SYS_request_key, SYS_keyctl},
             kDeny);
  filter.add({SYS_clone3, SYS_pidfd_open, SYS_pidfd_getfd, SYS_pidfd_send_signal, SYS_io_uring_setup}, kAbsent);
  filter.add({SYS_clone}, SECCOMP_RET_ALLOW, {{0, 0, CLONE_NEWUSER | CLONE_PARENT}});
  filter.add({SYS_clone}, kDeny);
  filter.add({SYS_prlimit64}, SECCOMP_RET_ALLOW, {{0, 0}});
  filter.add({SYS_kill, SYS_tkill, SYS_tgkill, SYS_rt_sigqueueinfo, SYS_rt_tgsigqueueinfo, SYS_prlimit64,
              SYS_sched_setaffinity, SYS_sched_setparam, SYS_sched_setscheduler, SYS_sched_setattr, SYS_setpriority,
              SYS_setpgid, SYS_setsid},
             SECCOMP_RET_USER_NOTIF);
  // The owner of a file receives SIGIO, and a lease blocks other processes that open the file.
  for (const std::uint32_t command : {F_SETOWN, F_SETOWN_EX, F_SETLEASE})
    filter.add({SYS_fcntl}, kDeny, {{1, command}});
  for (const std::uint32_t command : {FIOSETOWN, SIOCSPGRP}) filter.add({SYS_ioctl}, kDeny, {{1, command}});
}

// These objects are shared with other processes, or use memory that no process is charged for.
void add_memory_rules(CallFilter& filter) {
  filter.add({SYS_shmget, SYS_shmat, SYS_shmctl, SYS_msgget, SYS_msgsnd, SYS_msgrcv, SYS_msgctl, SYS_semget, SYS_semop,
              SYS_semtimedop, SYS_semctl, SYS_mq_open, SYS_mq_unlink, SYS_memfd_create, SYS_memfd_secret},
             kAbsent);
  filter.add({SYS_mmap}, kDeny, {{3, MAP_SHARED | MAP_ANONYMOUS, MAP_SHARED | MAP_ANONYMOUS}});
}

// Landlock does not control a file's metadata, and before Linux 6.2 it does not control truncation.
void add_file_rules(CallFilter& filter) {
  const auto restrict_open = [&](int call, std::uint32_t flags) {
    filter.add({call}, kDeny, {{flags, O_RDONLY | O_TRUNC, O_ACCMODE | O_TRUNC}});
    filter.add({call}, kDeny, {{flags, O_ACCMODE, O_ACCMODE}});  // This mode needs no access right.
  };
  restrict_open(SYS_openat, 2);
  filter.add({SYS_openat2}, kAbsent);
  filter.add({SYS_truncate, SYS_inotify_add_watch, SYS_fanotify_init}, kDeny);
  // The kernel answers a shell's `test -r`. A signal can interrupt a call that waits for the supervisor, and dash would
  // take that failure for "false" whenever a background job ends.
  filter.add({SYS_faccessat2}, SECCOMP_RET_ALLOW, {{3, AT_EACCESS, AT_EACCESS}});
  for (const MetadataCall& call : kMetadataCalls) {
    if (call.change == MetadataCall::Change::none)
      filter.add({call.number}, SECCOMP_RET_ALLOW, {{call.value(), 0, R_OK | W_OK}});
    filter.add({call.number}, SECCOMP_RET_USER_NOTIF);
  }
  filter.add(
      {SYS_setxattr, SYS_lsetxattr, SYS_fsetxattr, SYS_removexattr, SYS_lremovexattr, SYS_fremovexattr, SYS_fallocate},
      SECCOMP_RET_ERRNO | EOPNOTSUPP);
#ifdef __x86_64__
  restrict_open(SYS_open, 1);
  filter.add({SYS_utime, SYS_utimes, SYS_futimesat}, kAbsent);
#endif
}

// Landlock's port rules apply only to connect() with plain TCP. A datagram socket pair could send to any local socket.
void add_socket_rules(CallFilter& filter) {
  for (const std::uint32_t family : {AF_INET, AF_INET6}) {
    for (const std::uint32_t protocol : {IPPROTO_IP, IPPROTO_TCP})
      filter.add({SYS_socket}, SECCOMP_RET_ALLOW, {{0, family}, {1, SOCK_STREAM, kSocketTypeMask}, {2, protocol}});
    filter.add({SYS_socket}, SECCOMP_RET_ALLOW, {{0, family}, {1, SOCK_DGRAM, kSocketTypeMask}});
  }
  filter.add({SYS_socket}, SECCOMP_RET_ALLOW, {{0, AF_NETLINK}, {2, NETLINK_ROUTE}});  // It lists the interfaces.
  for (const std::uint32_t type : {SOCK_STREAM, SOCK_SEQPACKET})
    filter.add({SYS_socketpair}, SECCOMP_RET_ALLOW, {{0, AF_UNIX}, {1, type, kSocketTypeMask}});
  filter.add({SYS_socket, SYS_socketpair}, SECCOMP_RET_ERRNO | EACCES);
  filter.add({SYS_sendto, SYS_sendmmsg}, kDeny, {{3, MSG_FASTOPEN, MSG_FASTOPEN}});
  filter.add({SYS_sendmsg}, kDeny, {{2, MSG_FASTOPEN, MSG_FASTOPEN}});
}

bool read_callers_memory(const seccomp_notif& request, std::uint64_t address, void* into, std::size_t size) {
  const iovec local{into, size};
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the address belongs to another process.
  const iovec remote{reinterpret_cast<void*>(address), size};
  return ::process_vm_readv(static_cast<pid_t>(request.pid), &local, 1, &remote, 1, 0) == static_cast<ssize_t>(size);
}

// The kernel checks the permission before the address.
bool is_memory_unreadable(const seccomp_notif& request) {
  char byte = 0;
  return !read_callers_memory(request, 0, &byte, 1) && (errno == EPERM || errno == ENOSYS);
}

// A read that crosses into an unmapped page fails as a whole, so each piece stays within one page.
std::optional<std::string> read_path_argument(const seccomp_notif& request, std::uint64_t address) {
  constexpr std::size_t kPieceBytes = 4096;
  std::string path;
  while (!path.contains('\0') && path.size() < kPieceBytes) {
    std::string piece(kPieceBytes - (address + path.size()) % kPieceBytes, '\0');
    if (!read_callers_memory(request, address + path.size(), piece.data(), piece.size())) return std::nullopt;
    path += piece;
  }
  return path.substr(0, path.find('\0'));
}

// Opens the file that the call names. On failure the result is empty, and errno has the cause.
FileDescriptor open_target(const seccomp_notif& request, const MetadataCall& call) {
  const auto& arguments = request.data.args;
  const int descriptor = call.descriptor < 0 ? AT_FDCWD : static_cast<int>(arguments[call.descriptor]);
  const std::string caller = fmt::format("/proc/{}/", request.pid);
  const std::string base = descriptor == AT_FDCWD ? caller + "cwd" : fmt::format("{}fd/{}", caller, descriptor);
  const std::uint64_t flags = call.flags < 0 ? 0 : arguments[call.flags];
  if (call.path < 0 || arguments[call.path] == 0) return FileDescriptor::open(base, O_PATH);
  auto path = read_path_argument(request, arguments[call.path]);
  if (!path) return {};
  if (path->empty()) return FileDescriptor::open((flags & AT_EMPTY_PATH) != 0 ? base : "", O_PATH);
  constexpr std::string_view kSelf = "/proc/self/";  // glibc implements lchmod() through this directory.
  if (path->starts_with(kSelf)) path->replace(0, kSelf.size(), caller);
  if (path->starts_with("/dev/fd/")) path->replace(0, std::strlen("/dev/"), caller);
  const bool follows_links = call.change != MetadataCall::Change::link_owner && (flags & AT_SYMLINK_NOFOLLOW) == 0;
  return FileDescriptor::open(std::filesystem::path(base) / *path, follows_links ? O_PATH : O_PATH | O_NOFOLLOW);
}

bool is_in_any(const std::filesystem::path& path, const std::vector<std::filesystem::path>& roots) {
  return std::ranges::any_of(roots, [&](const auto& root) { return is_beneath(path, root); });
}

// Landlock does not apply to access(), which would tell a program that it can open a file that it cannot. Returns an
// errno value, or 0 to let the kernel decide. Nothing is protected by this result, so a race is harmless.
int check_access(const seccomp_notif& request, const MetadataCall& call, const SandboxExtent& extent) {
  const FileDescriptor file = open_target(request, call);
  std::error_code ignored;
  const auto actual = std::filesystem::read_symlink(fmt::format("/proc/self/fd/{}", file.get()), ignored);
  if (!actual.is_absolute() || is_in_any(actual, extent.writable)) return 0;
  return (request.data.args[call.value()] & W_OK) == 0 && is_in_any(actual, extent.readable) ? 0 : EACCES;
}

// Returns an errno value. The caller could replace the path after a check, so this process opens the file, checks the
// open file and makes the change itself.
int change_metadata(const seccomp_notif& request, const MetadataCall& call, const SandboxExtent& extent) {
  const FileDescriptor file = open_target(request, call);
  if (!file) return errno;
  const std::string link = fmt::format("/proc/self/fd/{}", file.get());
  std::error_code ignored;
  const std::filesystem::path actual = std::filesystem::read_symlink(link, ignored);
  if (!is_in_any(actual, extent.directories)) return EPERM;
  // Archivers that run as root insist on restoring owners, but the files must remain the node's.
  if (call.change == MetadataCall::Change::owner || call.change == MetadataCall::Change::link_owner) return 0;
  const std::uint64_t value = request.data.args[call.value()];
  if (call.change == MetadataCall::Change::times) {
    std::array<timespec, 2> times{};
    if (value != 0 && !read_callers_memory(request, value, times.data(), sizeof times)) return EFAULT;
    return ::utimensat(AT_FDCWD, link.c_str(), value != 0 ? times.data() : nullptr, 0) == 0 ? 0 : errno;
  }
  auto mode = static_cast<mode_t>(value & ACCESSPERMS);
  if (std::ranges::count(extent.directories, actual) > 0) mode |= S_IRWXU;  // The directory must stay removable.
  return ::chmod(link.c_str(), mode) == 0 ? 0 : errno;
}

// Returns an errno value for a call whose argument names a process or thread. 0 means the caller or its group.
int check_target(const seccomp_data& call, pid_t group) {
  const bool is_priority = call.nr == SYS_setpriority;
  if (is_priority && static_cast<int>(call.args[0]) != PRIO_PROCESS) return EPERM;
  const auto target = static_cast<pid_t>(call.args[is_priority ? 1 : 0]);
  if (target <= 0) return target == 0 || target == -group ? 0 : EPERM;
  const pid_t target_group = ::getpgid(target);
  if (target_group < 0) return ESRCH;
  return target_group == group ? 0 : EPERM;
}

// Returns the errno value of a call that this process has carried out or denied, or nothing to let the kernel continue.
// That is safe only if the decision depends on registers, which the caller cannot change meanwhile.
std::optional<int> handle_call(const seccomp_notif& request, const SandboxExtent& extent, SandboxState& state) {
  const auto caller = static_cast<pid_t>(request.pid);
  const auto argument = [&](int index) { return static_cast<int>(request.data.args[index]); };
  if (request.data.nr == SYS_setpgid && extent.group == 0) return std::nullopt;
  if (request.data.nr == SYS_setpgid) return state.groups.join(caller, argument(0), argument(1));
  if (request.data.nr == SYS_setsid) return state.groups.join(caller, 0, 0);
  if (request.data.nr == SYS_kill)
    if (const auto result = state.groups.signal_group(caller, argument(0), argument(1))) return result;
  const auto* const metadata = std::ranges::find(kMetadataCalls, request.data.nr, &MetadataCall::number);
  const bool is_about_file = metadata != std::end(kMetadataCalls);
  if (is_about_file && metadata->change != MetadataCall::Change::none) {
    const int result = change_metadata(request, *metadata, extent);
    if (result != 0 && is_memory_unreadable(request)) state.was_memory_unreadable = true;
    return result;
  }
  const int denial =
      is_about_file ? check_access(request, *metadata, extent) : check_target(request.data, extent.group);
  return denial == 0 ? std::nullopt : std::optional(denial);
}

}  // namespace

FileDescriptor filter_system_calls() {
  CallFilter filter(SECCOMP_RET_ALLOW);
  add_process_rules(filter);
  add_memory_rules(filter);
  add_file_rules(filter);
  add_socket_rules(filter);
  // Once the supervisor has received a call, a signal must not interrupt or repeat it. A kernel with a backport of
  // Landlock may lack this flag.
  FileDescriptor listener(filter.install(SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV));
  if (listener || errno != EINVAL) return listener;
  return FileDescriptor(filter.install(SECCOMP_FILTER_FLAG_NEW_LISTENER));
}

void respond_to_system_call(int listener, const SandboxExtent& extent, SandboxState& state) {
  seccomp_notif request{};
  if (::ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &request) != 0) return;  // A signal has interrupted the call.
  seccomp_notif_resp response{.id = request.id};
  if (const auto result = handle_call(request, extent, state)) response.error = -*result;
  else response.flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
  ::ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
}

}  // namespace hanse
