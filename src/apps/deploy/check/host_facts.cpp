// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/check/host_facts.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <thread>

#include "apps/deploy/agent/systemd.hpp"
#include "apps/deploy/file/section.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"
#include "os/memory.hpp"

namespace hanse::deploy {
namespace {

constexpr std::size_t kSyncSamplesMax = 51;
constexpr auto kSyncTestDuration = std::chrono::seconds(2);

// Returns the rest of the file's first line that starts with `prefix`, or an empty string.
std::string line_after(const std::string& path, std::string_view prefix) {
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);)
    if (line.starts_with(prefix)) return line.substr(prefix.size());
  return "";
}

std::optional<std::uint64_t> first_number_in(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789";
  text.remove_prefix(std::min(text.find_first_of(kDigits), text.size()));
  return parse_int<std::uint64_t>(text.substr(0, text.find_first_not_of(kDigits)));
}

std::uint64_t running_systemd_version() {
  if (!node::path_exists("/run/systemd/system")) return 0;  // the test of sd_booted(3)
  return first_number_in(run_tool({"systemctl", "--version"}).value_or("")).value_or(0);
}

bool can_linger() {
  const std::string user(trimmed(run_tool({"id", "-un"}).value_or("")));
  return ::geteuid() == 0 || node::path_exists("/var/lib/systemd/linger/" + user) ||
         run_tool({"pkcheck", "--action-id", "org.freedesktop.login1.set-self-linger", "--process",
                   std::to_string(::getpid())});
}

// A node raises its soft limit to the hard one, and a service manager can grant no more than its own hard limit.
std::optional<std::uint64_t> hard_open_files_limit(pid_t pid) {
  const std::string limits(trimmed(line_after(fmt::format("/proc/{}/limits", pid), "Max open files")));
  return first_number_in(std::string_view(limits).substr(std::min(limits.find(' '), limits.size())));
}

pid_t service_manager_pid(const HostLayout& layout) {
  if (!layout.has_user_units) return 1;
  const auto shown = run_tool({"systemctl", "show", "--property=MainPID", fmt::format("user@{}.service", ::getuid())});
  return static_cast<pid_t>(first_number_in(shown.value_or("")).value_or(0));
}

// Returns a descriptor, or -1. Some file systems lack O_TMPFILE.
int open_unnamed_file(const std::string& directory) {
  const int descriptor = ::open(directory.c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, kSecretMode);
  if (descriptor >= 0) return descriptor;
  std::string path = directory + "/.hanse-check-XXXXXX";
  const int named = ::mkostemp(path.data(), O_CLOEXEC);
  if (named >= 0) ::unlink(path.c_str());
  return named;
}

Result<std::uint64_t> median_sync_us(const std::string& directory) {
  using std::chrono::steady_clock;
  const int descriptor = open_unnamed_file(directory);
  if (descriptor < 0) return fail(Code::io, "{}", std::generic_category().message(errno));
  const std::string block(4096, 'x');
  const auto deadline = steady_clock::now() + kSyncTestDuration;
  std::vector<std::uint64_t> samples_us;
  int error = 0;
  do {
    const auto start = steady_clock::now();
    if (::write(descriptor, block.data(), block.size()) < 0 || ::fdatasync(descriptor) != 0) error = errno;
    samples_us.push_back(static_cast<std::uint64_t>((steady_clock::now() - start) / std::chrono::microseconds(1)));
  } while (error == 0 && samples_us.size() < kSyncSamplesMax && steady_clock::now() < deadline);
  ::close(descriptor);
  if (error != 0) return fail(Code::io, "{}", std::generic_category().message(error));
  std::ranges::sort(samples_us);
  return samples_us[samples_us.size() / 2];
}

DiskFacts measure_disk(const std::string& directory, const std::string& existing) {
  DiskFacts disk{.directory = directory};
  struct statfs space{};
  if (::statfs(existing.c_str(), &space) != 0) {
    disk.error = std::generic_category().message(errno);
    return disk;
  }
  disk.free_bytes = space.f_bavail * static_cast<std::uint64_t>(space.f_frsize);
  // Some file systems do not count inodes.
  disk.free_files = space.f_files == 0 ? std::numeric_limits<std::uint32_t>::max() : space.f_ffree;
  disk.kind = static_cast<std::uint32_t>(space.f_type);
  const auto sync_us = median_sync_us(existing);
  if (sync_us) disk.sync_us = *sync_us;
  else disk.error = sync_us.error().text;
  return disk;
}

// A directory that does not exist yet will be on the file system of its nearest ancestor.
std::vector<DiskFacts> measure_disks(const std::vector<std::string>& directories) {
  std::vector<DiskFacts> disks;
  std::set<dev_t> devices;
  for (const std::string& directory : directories) {
    std::filesystem::path existing = directory;
    struct stat status{};
    while (::stat(existing.c_str(), &status) != 0 && existing.has_relative_path()) existing = existing.parent_path();
    if (devices.insert(status.st_dev).second) disks.push_back(measure_disk(directory, existing));
  }
  return disks;
}

}  // namespace

Result<HostFacts> inspect_host(const HostLayout& layout, const InspectRequest& request) {
  HostFacts facts{.system = line_after("/etc/os-release", "PRETTY_NAME="),
                  .page_bytes = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE)),
                  .cores = std::thread::hardware_concurrency(),
                  .memory_bytes = memory_limit_bytes(),
                  .systemd_version = running_systemd_version(),
                  .enforces_selinux = line_after("/sys/fs/selinux/enforce", "") == "1"};
  std::erase(facts.system, '"');
  facts.lowest_unprivileged_port =
      first_number_in(line_after("/proc/sys/net/ipv4/ip_unprivileged_port_start", "")).value_or(1024);
  if (layout.has_user_units) {
    const auto shown = run_tool({"systemctl", "--user", "show", "--property=Version"});
    if (!shown) facts.user_manager_error = shown.error().text;
    facts.can_linger = can_linger();
  }
  const pid_t manager = service_manager_pid(layout);
  std::vector<std::string> directories;
  for (const std::string& process : request.processes) {
    if (!is_plain_name(process)) return fail(Code::bad_request, "invalid process name");
    directories.push_back(layout.directory(process));
    const pid_t pid = Unit(layout, process).status().value_or(UnitStatus()).pid;
    if (const auto limit = hard_open_files_limit(pid != 0 ? pid : manager)) facts.open_files_max[process] = *limit;
  }
  if (directories.empty()) directories.push_back(layout.data_directory);
  facts.disks = measure_disks(directories);
  return facts;
}

}  // namespace hanse::deploy
