// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/client/owner_token.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <set>

#include "base/parse_int.hpp"
#include "os/files.hpp"
#include "os/tcp_ports.hpp"

namespace hanse::net {
namespace {

namespace fs = std::filesystem;

// Root can examine every process, but must not send a token to one that another user controls.
bool is_own_process(const fs::path& process) {
  struct stat status = {};
  return parse_int<int>(process.filename().string()) && ::stat(process.c_str(), &status) == 0 &&
         status.st_uid == ::geteuid();
}

// Returns the directory whose node.pid the process keeps open, or an empty path unless it also has all these sockets.
std::string directory_of_listener(const fs::path& process, std::set<std::string> sockets) {
  std::string directory;
  std::error_code error;
  std::error_code ignored;  // The process can close a file at any time.
  for (fs::directory_iterator file(process / "fd", error), end; !error && file != end; file.increment(error)) {
    const fs::path target = fs::read_symlink(file->path(), ignored);
    if (target.filename() == "node.pid") directory = target.parent_path();
    sockets.erase(target.string());
  }
  return sockets.empty() ? directory : "";
}

}  // namespace

std::string current_owner_token_file(const std::string& process_directory) {
  std::string path = owner_token_file(process_directory);
  std::error_code ignored;  // A missing file has the earliest time.
  const bool is_current =
      fs::last_write_time(path, ignored) >= fs::last_write_time(process_directory + "/node.pid", ignored);
  if (!is_current || !read_small_file(path)) path.clear();
  return path;
}

std::string find_owner_token_file(std::uint16_t port) {
  std::set<std::string> sockets;
  for (const auto& [listening_port, inode] : listening_sockets())
    if (listening_port == port) sockets.insert("socket:[" + inode + "]");
  if (sockets.empty()) return "";
  std::error_code error;
  for (fs::directory_iterator process("/proc", error), end; !error && process != end; process.increment(error)) {
    if (!is_own_process(process->path())) continue;
    const std::string directory = directory_of_listener(process->path(), sockets);
    if (!directory.empty()) return current_owner_token_file(directory);
  }
  return "";
}

}  // namespace hanse::net
