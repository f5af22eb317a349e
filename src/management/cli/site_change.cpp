// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/site_change.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <filesystem>

#include "base/text_encoding.hpp"
#include "crypto/pem_file.hpp"
#include "management/cli/node_process.hpp"
#include "management/cli/process_control.hpp"

namespace hanse::cli {
namespace {

namespace fs = std::filesystem;

Result<void> check_possible(const SiteChange& change) {
  std::error_code ignored;
  for (const std::string& folder : change.new_folders)
    if (fs::exists(fs::symlink_status(folder, ignored)))
      return fail(Code::io, "{} exists already: move it away", folder);
  for (const Processes* list : {&change.stops, &change.restarts})
    for (const LocalProcess& process : *list)
      if (auto good = check_restartable(process); !good) return good;
  return {};
}

Result<void> switch_processes(const Processes& stops, Processes restarts, Processes starts) {
  if (const auto stopped = stop_all(stops); !stopped) return pass(stopped);
  for (LocalProcess& process : restarts)
    if (auto started = restart_process(process); !started) return started;
  for (LocalProcess& process : starts) process = process_at(process.folder, process.role);
  return start_all(starts);
}

Result<void> roll_back(const SiteChange& change, const CertificateChange& old_files) {
  if (auto restored = old_files.apply({}); !restored) return restored;
  std::error_code ignored;
  for (const std::string& folder : change.new_folders) fs::remove_all(folder, ignored);
  Processes touched = change.restarts;
  std::erase_if(touched, [](const LocalProcess& one) { return running_process(one.folder) == one.pid; });
  return switch_processes({}, std::move(touched), change.stops);
}

void retire_folder(const fs::path& folder, CertificateReport& report) {
  std::error_code failed;
  if (!fs::exists(folder, failed)) return;
  const fs::path first = folder.parent_path() / "removed" / folder.filename();
  fs::path target = first;
  for (int count = 2; fs::exists(target, failed); ++count) target = fmt::format("{}.{}", first.string(), count);
  fs::create_directories(target.parent_path(), failed);
  fs::rename(folder, target, failed);
  if (failed)
    report.next.push_back(fmt::format("delete {}, which cannot be moved: {}", folder.string(), failed.message()));
  else report.done.push_back(fmt::format("{} is out of use and may be deleted", target.string()));
}

}  // namespace

Result<void> SiteChange::edit(const LocalProcess& process, const std::vector<ConfigEdit>& edits) {
  std::error_code failed;
  const std::string file = fs::weakly_canonical(process.folder + "/config.ini", failed).string();
  const auto saved = read_small_file(file);
  if (!saved) return pass(saved);
  auto text = edit_config(*saved, file, edits);
  if (!text) return pass(text);
  if (is_node(process.role)) {
    if (const auto read = node::parse_node_config(*text, process.folder); !read) return pass(read);
  } else if (const auto read = node::parse_service_config(*text, process.folder); !read) {
    return pass(read);
  }
  files.write(file, std::move(*text), static_cast<unsigned>(fs::status(file, failed).permissions() & fs::perms::all));
  return {};
}

Result<Answer> apply_site_change(Result<SiteChange> change) {
  if (!change) return pass(change);
  for (Processes* list : {&change->stops, &change->restarts})
    std::erase_if(*list, [](const LocalProcess& process) { return process.pid == 0; });
  if (const auto possible = check_possible(*change); !possible) return pass(possible);
  const auto old_files = change->files.inverse();
  if (!old_files) return pass(old_files);
  auto done = change->files.apply({});
  if (done) done = switch_processes(change->stops, change->restarts, change->starts);
  if (!done) {
    const auto back = roll_back(*change, *old_files);
    return fail(done.error().code, "{}\n{}", trimmed(done.error().text),
                back ? "Everything is as it was before." : "Going back failed too: " + back.error().text);
  }
  CertificateReport& report = change->report;
  for (const Processes* list : {&change->restarts, &change->starts})
    for (const LocalProcess& process : *list)
      report.done.push_back(
          fmt::format("{} runs as process {}", process.name, running_process(process.folder).value_or(0)));
  for (const LocalProcess& process : change->reloads) {
    const auto pid = running_process(process.folder);
    if (pid && ::kill(*pid, SIGHUP) == 0) report.told.push_back(process.name);
    else if (pid) report.next.push_back(fmt::format("{} runs as another user: sudo kill -HUP {}", process.name, *pid));
  }
  for (const std::string& folder : change->retired_folders) retire_folder(folder, report);
  return report.answer();
}

// The command itself says best what is wrong with a folder that cannot be opened.
Result<Answer> with_site_locked(const std::string& folder, const std::function<Result<Answer>()>& command) {
  const int descriptor = ::open(site_of(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return command();
  const bool is_held = ::flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  Result<Answer> answer =
      is_held
          ? fail(Code::in_use, "another `hanse site` command, or `hanse group`, is changing {}: wait for it", folder)
          : command();
  ::close(descriptor);
  return answer;
}

}  // namespace hanse::cli
