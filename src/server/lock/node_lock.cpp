// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/lock/node_lock.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstring>
#include <map>
#include <mutex>
#include <utility>

#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::node {
namespace {

std::string pid_file(const std::string& node_folder) { return node_folder + "/node.pid"; }

struct flock whole_file() {
  struct flock lock{};
  lock.l_type = F_WRLCK;
  lock.l_whence = SEEK_SET;
  return lock;
}

// A byte past the text. Its lock excludes readers until the node serves.
struct flock serving_byte() {
  struct flock lock{};
  lock.l_type = F_RDLCK;
  lock.l_whence = SEEK_SET;
  lock.l_start = 1024;
  lock.l_len = 1;
  return lock;
}

// A process loses its locks on a file when it closes any descriptor of that file, so it must not open what it has
// locked.
class OwnLocks {
 public:
  void add(int descriptor) {
    const std::scoped_lock guard(mutex_);
    holders_[descriptor] = ::getpid();
  }
  void remove(int descriptor) {
    const std::scoped_lock guard(mutex_);
    holders_.erase(descriptor);
  }
  bool has(const std::string& path) {
    struct stat asked{}, held{};
    const std::scoped_lock guard(mutex_);
    return ::stat(path.c_str(), &asked) == 0 && std::ranges::any_of(holders_, [&](const auto& one) {
             return one.second == ::getpid() && ::fstat(one.first, &held) == 0 && held.st_dev == asked.st_dev &&
                    held.st_ino == asked.st_ino;
           });
  }

 private:
  std::mutex mutex_;
  std::map<int, pid_t> holders_;  // a child inherits the descriptors, but not the locks
};

OwnLocks& own_locks() {
  static OwnLocks locks;
  return locks;
}

// The lock that keeps another process from this one.
std::optional<struct flock> held_against(const std::string& node_folder, struct flock lock) {
  if (own_locks().has(pid_file(node_folder))) return std::nullopt;
  const int descriptor = ::open(pid_file(node_folder).c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return std::nullopt;
  const bool asked = ::fcntl(descriptor, F_GETLK, &lock) == 0;
  ::close(descriptor);
  if (lock.l_pid <= 0) lock.l_pid = kForeignPid;
  return asked && lock.l_type != F_UNLCK ? std::optional(lock) : std::nullopt;
}

constexpr auto kEndsWithin =
    std::chrono::seconds(30);  // gigabytes of memory are given back before the files are closed
constexpr auto kLookEvery = std::chrono::milliseconds(10);

std::string text_of(pid_t pid, const char* file) {
  // Reading fails if the process is reaped after the file was opened.
  return read_small_file(fmt::format("/proc/{}/{}", pid, file)).value_or("");
}

bool is_ending(pid_t pid) { return node::is_ending(text_of(pid, "stat"), text_of(pid, "status")); }

// The file names its last process. Its lock on the store goes a moment after that on this file.
void wait_for_the_last_one(int descriptor) {
  char text[32] = {};
  pid_t last = 0;
  const ssize_t size = ::pread(descriptor, text, sizeof text, 0);
  if (size <= 0 || std::from_chars(text, text + size, last).ec != std::errc() || last <= 0) return;
  poll_until(kEndsWithin, [&] { return !is_ending(last); }, kLookEvery);
}

}  // namespace

bool is_ending(std::string_view stat, std::string_view status) {
  constexpr std::uint64_t kExiting = 0x4, kKilled = 1ull << (SIGKILL - 1);  // PF_EXITING; a mask of proc(5)
  const std::size_t name_end = stat.rfind(") ");                            // a name may hold anything
  char state = 0;
  std::uint64_t flags = 0;
  if (name_end == stat.npos ||
      std::sscanf(std::string(stat.substr(name_end + 2)).c_str(), "%c %*d %*d %*d %*d %*d %lu", &state, &flags) != 2)
    return false;
  // The main thread may be a zombie while other threads still run. The last thread closes the files.
  if (state == 'Z' || state == 'X') return status.contains("Threads:\t") && !status.contains("Threads:\t1\n");
  std::uint64_t pending = 0;
  for (const std::string_view key : {"SigPnd:\t", "ShdPnd:\t"}) {
    const std::size_t at = status.find(key);
    std::uint64_t mask = 0;
    if (at != status.npos) std::from_chars(status.data() + at + key.size(), status.data() + status.size(), mask, 16);
    pending |= mask;
  }
  return (flags & kExiting) != 0 || (pending & kKilled) != 0;
}

Result<NodeLock> NodeLock::take(const std::string& node_folder) {
  const std::string path = pid_file(node_folder);
  auto files_owner = std::make_unique<NewFilesOwner>(node_folder);
  const int descriptor = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  if (descriptor < 0) return fail(Code::io, "cannot open {}: {}", path, std::strerror(errno));
  NodeLock taken(descriptor);
  wait_for_the_last_one(descriptor);
  struct flock lock = whole_file();
  if (::fcntl(descriptor, F_SETLK, &lock) != 0) {
    const auto holder = running_process(node_folder);
    if (holder == kForeignPid)
      return fail(Code::in_use, "a process in another container is already running in {}; stop it first", node_folder);
    return fail(Code::in_use, "process {} is already running in {}; stop it first (`hanse chain stop` or SIGTERM)",
                holder.value_or(0), node_folder);
  }
  own_locks().add(descriptor);
  taken.files_owner_ = std::move(files_owner);
  const std::string text = std::to_string(::getpid()) + "\n";
  if (::ftruncate(descriptor, 0) != 0 || ::pwrite(descriptor, text.data(), text.size(), 0) != static_cast<ssize_t>(text.size()))
    return fail(Code::io, "cannot write {}: {}", path, std::strerror(errno));
  return taken;
}

NodeLock::NodeLock(NodeLock&& other) noexcept
    : descriptor_(std::exchange(other.descriptor_, -1)), files_owner_(std::move(other.files_owner_)) {}

Result<void> NodeLock::tell_serving() {
  struct flock lock = serving_byte();
  if (::fcntl(descriptor_, F_SETLK, &lock) != 0)
    return fail(Code::io, "cannot lock node.pid: {}", std::strerror(errno));
  has_served_ = true;
  return {};
}

NodeLock::~NodeLock() {
  if (descriptor_ < 0) return;
  files_owner_.reset();  // before the node can start
  own_locks().remove(descriptor_);
  ::close(descriptor_);
}

std::string pid_text(pid_t pid) {
  if (pid == kForeignPid) return "?";
  return pid == 0 ? "-" : std::to_string(pid);
}

std::optional<pid_t> running_process(const std::string& node_folder) {
  const auto lock = held_against(node_folder, whole_file());
  if (!lock || is_ending(lock->l_pid)) return std::nullopt;
  return lock->l_pid;
}

// One question tells both: between two, a process that fails to start could end and leave the byte free.
bool is_serving(const std::string& node_folder) {
  struct flock writer = serving_byte();
  writer.l_type = F_WRLCK;
  const auto lock = held_against(node_folder, writer);
  return lock && lock->l_type == F_RDLCK && !is_ending(lock->l_pid);
}

void allow_open_files() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &limit);   // refused: `hanse doctor` says what is missing
}

StopSignals::StopSignals(bool with_hangup) {
  sigemptyset(&set_);
  sigaddset(&set_, SIGINT);
  sigaddset(&set_, SIGTERM);
  if (with_hangup) sigaddset(&set_, SIGHUP);
  ::pthread_sigmask(SIG_BLOCK, &set_, nullptr);
}

std::optional<int> StopSignals::wait_for(std::chrono::milliseconds limit) const {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(limit);
  const timespec patience{seconds.count(), std::chrono::nanoseconds(limit - seconds).count()};
  const int signal = ::sigtimedwait(&set_, nullptr, &patience);
  return signal > 0 ? std::optional(signal) : std::nullopt;
}

int StopSignals::wait() const {
  int signal = 0;
  ::sigwait(&set_, &signal);
  return signal;
}

}  // namespace hanse::node
