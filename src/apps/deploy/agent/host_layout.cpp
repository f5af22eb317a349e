// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/host_layout.hpp"

#include <fcntl.h>
#include <fmt/ranges.h>
#include <grp.h>
#include <poll.h>
#include <pwd.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <filesystem>

#include "apps/deploy/agent/line_stream.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "base/text_encoding.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "os/process.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::deploy {
namespace {

// The agent's own umask lets everyone read the releases and units. What it writes for a process is private.
constexpr mode_t kProcessUmask = S_IRWXG | S_IRWXO;

// Access to a key device often depends on a supplementary group, which systemd also gives to the process.
bool set_groups_of(const struct stat& owner) {
  const passwd* user = ::getpwuid(owner.st_uid);
  return (user != nullptr ? ::initgroups(user->pw_name, owner.st_gid) : ::setgroups(0, nullptr)) == 0;
}

// The child must keep neither the ssh connection nor the lock.
[[noreturn]] void run_owner_child(const std::string& directory, int output,
                                  const std::function<Result<std::string>()>& work) {
  ::dup2(output, STDOUT_FILENO);
  const int null_device = ::open("/dev/null", O_RDWR);
  if (null_device < 0) ::_exit(1);
  ::dup2(null_device, STDIN_FILENO);
  ::dup2(STDIN_FILENO, STDERR_FILENO);
  for (int descriptor = STDERR_FILENO + 1; descriptor < 256; ++descriptor) ::close(descriptor);
  struct stat status{};
  const bool must_drop = ::geteuid() == 0 && ::stat(directory.c_str(), &status) == 0 && status.st_uid != 0;
  if (must_drop && (!set_groups_of(status) || ::setgid(status.st_gid) != 0 || ::setuid(status.st_uid) != 0)) ::_exit(1);
  ::umask(kProcessUmask);
  const auto result = work();
  const std::string line = response_line(result ? Result<std::string>(encode(Text{*result})) : pass(result));
  ::_exit(LineStream(-1, STDOUT_FILENO).write(line + "\n", std::chrono::seconds(10)) ? 0 : 1);
}

// Waits for the child's response. Returns false if the connection, which is standard input, ends first.
bool responds_before_disconnect(int response, unsigned timeout_s) {
  std::array<pollfd, 2> polled{{{response, POLLIN, 0}, {STDIN_FILENO, POLLRDHUP, 0}}};
  while (::poll(polled.data(), polled.size(), static_cast<int>(timeout_s) * 1000) < 0 && errno == EINTR) continue;
  return polled[0].revents != 0;
}

}  // namespace

Result<std::string> run_as_owner(const std::string& directory, unsigned timeout_s,
                                 const std::function<Result<std::string>()>& work, OnDisconnect on_disconnect) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0)
    return fail(Code::io, "cannot create a pipe: {}", std::generic_category().message(errno));
  const pid_t child = ::fork();
  if (child == 0) run_owner_child(directory, ends[1], work);
  ::close(ends[1]);
  if (child > 0 && on_disconnect == OnDisconnect::kill && !responds_before_disconnect(ends[0], timeout_s))
    signal_process_tree(child, SIGKILL);
  LineStream stream(ends[0], -1);
  const auto line = stream.read_line(std::chrono::seconds(timeout_s));
  ::close(ends[0]);
  if (child > 0) kill_and_reap(child);
  const auto response = line ? parse_response(*line) : std::nullopt;
  if (!response)
    return fail(Code::io, "the task in {} hung or crashed; check that its files are regular files", directory);
  return TRY(decode<Text>(TRY(*response))).text;
}

Result<void> change_as_owner(const std::string& directory, unsigned timeout_s,
                             const std::function<Result<void>()>& work) {
  const auto without_text = [&]() -> Result<std::string> {
    TRY(work());
    return "";
  };
  TRY(run_as_owner(directory, timeout_s, without_text));
  return {};
}

Result<void> give_to_service_user(const HostLayout& layout, const std::string& directory) {
  if (layout.has_user_units) return {};
  if (!run_tool({"id", kServiceUser}))
    TRY(run_tool({"useradd", "--system", "--user-group", "--no-create-home", "--home-dir", layout.data_directory,
                  "--shell", "/sbin/nologin", kServiceUser}));
  TRY(run_tool({"chown", "-R", "-h", fmt::format("{}:", kServiceUser), directory}));
  return {};
}

// The directory gets its name last, so that an interruption cannot leave it with the wrong owner.
Result<void> create_writable_directory(const HostLayout& layout, const std::string& process, const std::string& path) {
  const std::string directory = layout.directory(process), staged = path + ".new";
  if (::access(path.c_str(), F_OK) != 0) {
    TRY(make_directories(std::filesystem::path(path).parent_path()));
    ::rmdir(staged.c_str());
    struct stat owner{};
    if (::stat(directory.c_str(), &owner) != 0 || ::mkdir(staged.c_str(), S_IRWXU) != 0 ||
        ::lchown(staged.c_str(), owner.st_uid, owner.st_gid) != 0)
      return fail(Code::io, "cannot create {}: {}", path, std::generic_category().message(errno));
    TRY(publish_path(staged, path));
  }
  return change_as_owner(directory, 60, [&]() -> Result<void> {
    if (::access((path + "/.").c_str(), W_OK) == 0) return {};
    return fail(Code::io, "{} cannot write to {}: {}; make the owner of {} the owner of that directory", process, path,
                std::generic_category().message(errno), directory);
  });
}

Result<void> create_process_directory(const HostLayout& layout, const std::string& process) {
  namespace fs = std::filesystem;
  const std::string directory = layout.directory(process);
  TRY(make_directories(directory));
  struct stat status{};
  // A node that root started by hand keeps its directory until it has been stopped.
  if (::stat(directory.c_str(), &status) == 0 && status.st_uid == 0 && !node::running_process(directory))
    TRY(give_to_service_user(layout, directory));
  std::error_code failed;
  fs::permissions(directory, fs::perms::owner_all, failed);
  if (failed) return fail(Code::io, "cannot restrict the permissions of {}: {}", directory, failed.message());
  return sync_path(layout.data_directory);
}

AsOwnerOf::AsOwnerOf(const std::string& directory) : previous_umask_(::umask(kProcessUmask)) {
  struct stat status{};
  if (::geteuid() != 0 || ::stat(directory.c_str(), &status) != 0) return;
  ::alarm(120);
  ::setgroups(0, nullptr);
  ::setfsgid(status.st_gid);
  ::setfsuid(status.st_uid);
  is_switched_ = true;
}

AsOwnerOf::~AsOwnerOf() {
  ::umask(previous_umask_);
  if (!is_switched_) return;
  ::alarm(0);
  ::setfsuid(::geteuid());
  ::setfsgid(::getegid());
}

Result<std::string> run_tool(const std::vector<std::string>& argv, int timeout_s) {
  auto result = run_program({argv, std::chrono::seconds(timeout_s)}, {});
  if (!result) return fail(result.error(), "cannot run {}: {}", argv.front(), result.error().text);
  if (!result->succeeded) return fail(Code::io, "`{}` failed: {}", fmt::join(argv, " "), trimmed(result->errors));
  return std::move(result->output);
}

}  // namespace hanse::deploy
