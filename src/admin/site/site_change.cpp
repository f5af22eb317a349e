// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_change.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <filesystem>

#include "access/auth/audit/audit_log.hpp"
#include "admin/pki/reload.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/pair_checks.hpp"
#include "admin/process/process_control.hpp"
#include "admin/process/site_health.hpp"
#include "admin/process/site_journal.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/stores/promotion.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr unsigned kReadyAfterResumeS = 10;

Result<void> check_possible(const SiteChange& change) {
  for (const std::string& folder : change.new_folders)
    if (node::entry_exists(folder)) return fail(Code::io, "{} already exists; move it elsewhere first", folder);
  for (const Processes* list : {&change.stops, &change.restarts})
    for (const LocalProcess& process : *list) TRY(check_restartable(process));
  return {};
}

bool has_unreplicated_channel_files(const fs::path& folder) {
  return std::ranges::any_of(std::array{"fabric/snapshots/completed", "fabric.left", "fabric.replaced"},
                             [&](const char* name) { return node::entry_exists(folder / name); });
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
    report.next.push_back(fmt::format("delete {}, which could not be moved: {}", folder.string(), failed.message()));
  else if (has_unreplicated_channel_files(target))
    report.done.push_back(
        fmt::format("{} is no longer used, but it has the only copy of its fabric/snapshots, fabric.left, "
                    "fabric.replaced and audit log; save what you need before you delete it",
                    target.string()));
  else if (fs::exists(auth::audit_directory(target), failed))
    report.done.push_back(
        fmt::format("{} is no longer used; archive its audit log before you delete it", target.string()));
  else report.done.push_back(fmt::format("{} is no longer used and can be deleted", target.string()));
}

// A process in `restarts` that neither ran when the change was planned nor runs now stays stopped.
Result<void> start_processes(const SiteJournal& steps) {
  const StartOptions options{.program = steps.program};
  for (LocalProcess process : steps.restarts) {
    const pid_t pid = node::running_process(process.folder).value_or(0);
    const bool is_untouched = pid == process.pid;
    if (is_untouched && (pid == 0 || !steps.is_committed)) continue;
    TRY(restart_process(process, options));
  }
  Processes starts;
  for (const LocalProcess& process : steps.starts) starts.push_back(process_at(process.folder, process.role));
  return start_all(starts, options);
}

CertificateReport reload_and_retire(const SiteJournal& steps) {
  CertificateReport report{.done = steps.done, .next = steps.next};
  for (const Processes* list : {&steps.restarts, &steps.starts})
    for (const LocalProcess& process : *list)
      if (const auto pid = node::running_process(process.folder))
        report.done.push_back(fmt::format("{} is running as process {}", process.name, node::pid_text(*pid)));
  for (const LocalProcess& process : steps.reloads) reload_process(process, report);
  for (const std::string& folder : steps.retired_folders) retire_folder(folder, report);
  return report;
}

SiteJournal steps_to_complete(const SiteChange& change, const std::string& command) {
  return {.command = command,
          .is_committed = true,
          .removes_standby = change.removes_standby,
          .stops = change.stops,
          .restarts = change.restarts,
          .starts = change.starts,
          .reloads = change.reloads,
          .retired_folders = change.retired_folders,
          .done = change.report.done,
          .next = change.report.next};
}

SiteJournal steps_to_undo(const SiteChange& change, const std::string& command) {
  SiteJournal steps{.command = command,
                    .removes_standby = change.removes_standby,
                    .restarts = change.restarts,
                    .starts = change.stops,
                    .retired_folders = change.new_folders};
  std::erase_if(steps.starts, [](const LocalProcess& process) { return process.pid == 0; });
  // A process that has received SIGTERM may still respond, so it is stopped before it is started.
  steps.stops = steps.starts;
  return steps;
}

Result<void> allow_standby_to_start(const std::string& site, SiteJournal& undo) {
  if (!undo.removes_standby) return {};
  undo.removes_standby = false;
  return write_site_journal(site, undo);
}

// Restores the directories and processes of a change whose files are as they were before.
Result<void> undo_change(const std::string& site, SiteJournal undo) {
  std::error_code ignored;
  for (const std::string& folder : undo.retired_folders) fs::remove_all(folder, ignored);
  TRY(allow_standby_to_start(site, undo));
  TRY(start_processes(undo));
  return remove_site_journal(site);
}

std::unexpected<Error> describe_failed_change(const Error& cause, const Result<void>& undone) {
  return fail(cause, "{}\n{}", trimmed(cause.text),
              undone ? "The change was rolled back." : "The rollback also failed: " + undone.error().text);
}

Result<void> stop_for_change(const SiteChange& change, const std::string& site) {
  TRY(stop_all(change.stops));
  if (!change.removes_standby) return {};
  // The standby could have taken over since the change was planned. Now that both are stopped, it no longer can.
  const auto home = TRY(load_node(site));
  return check_may_remove_standby(home);
}

// Processes may have been started since the command was interrupted, also by systemd.
Result<void> stop_for_resuming(SiteJournal& steps) {
  for (const Processes* list : {&steps.stops, &steps.restarts})
    for (const LocalProcess& process : *list) TRY(check_restartable(process_at(process.folder, process.role)));
  for (const LocalProcess& process : steps.stops)
    if (node::running_process(process.folder) && std::ranges::count(steps.retired_folders, process.folder) == 0 &&
        std::ranges::count(steps.starts, process.folder, &LocalProcess::folder) == 0 &&
        std::ranges::count(steps.restarts, process.folder, &LocalProcess::folder) == 0)
      steps.starts.push_back(process);
  TRY(stop_all(steps.stops));
  return {};
}

// Restarting a node for a second time would make its standby take over. Such a node is only waited for.
void skip_restarted_nodes(SiteJournal& steps) {
  for (LocalProcess& process : std::exchange(steps.restarts, {})) {
    const auto pid = node::running_process(process.folder);
    const bool has_restarted = is_node(process.role) && pid && *pid != process.pid;
    (has_restarted ? steps.starts : steps.restarts).push_back(std::move(process));
  }
}

// The journal is removed even if a process does not start: it must not block the command that would fix the cause.
Result<CertificateReport> conclude_change(const std::string& site, const SiteJournal& steps,
                                          const Result<void>& started) {
  CertificateReport report = reload_and_retire(steps);
  const node::Revocations of_site{.lists = pem_if_present(site + "/site/crl.pem").value_or("")};
  for (const LocalProcess& member : pair_members(site)) TRY(node::merge_into_record(member.folder, of_site));
  TRY(remove_site_journal(site));
  if (started) return report;
  return fail(started.error(), "{}\n`hanse {}` has updated all files. Fix the cause, then restart the site",
              trimmed(started.error().text), steps.command);
}

// Brings back the processes of a command that had not committed. The journal keeps the command's name.
Result<void> restore_processes(const std::string& site, SiteJournal steps, const Notify& notify) {
  TRY(allow_standby_to_start(site, steps));
  auto started = start_processes(steps);
  reload_and_retire(steps);
  if (started) started = wait_until_ready(steps.starts, kReadyAfterResumeS);
  if (!started) notify(fmt::format("warning: {}", started.error().text));
  return write_site_journal(site, {.command = steps.command, .old_primary = steps.old_primary});
}

// Returns a report if the journal's steps have completed `command`.
Result<std::optional<CertificateReport>> resume_site_journal(const std::string& site, const std::string& command,
                                                             const Notify& notify) {
  TRY(node::recover_journaled_files(site));
  auto steps = TRY(read_site_journal(site));
  if (steps.command.empty()) return std::nullopt;
  if (const auto stopped = stop_for_resuming(steps); !stopped)
    return fail(stopped.error(), "cannot finish the interrupted `hanse {}`: {}", steps.command, stopped.error().text);
  if (!steps.is_committed) {
    TRY(restore_processes(site, steps, notify));
    if (steps.command != command)
      notify(fmt::format("warning: `hanse {}` was interrupted in {}: run it again", steps.command, site));
    return std::nullopt;
  }
  skip_restarted_nodes(steps);
  auto report = TRY(conclude_change(site, steps, start_processes(steps)));
  if (steps.command == command) return report;
  notify(fmt::format("finished the interrupted `hanse {}`:\n{}", steps.command, report.text()));
  return std::nullopt;
}

}  // namespace

Result<CertificateReport> apply_site_change(Result<SiteChange> change, const std::string& site,
                                            const std::string& command, const Notify& notify) {
  if (!change) return pass(change);
  TRY(check_possible(*change));
  const SiteJournal undo = steps_to_undo(*change, command), steps = steps_to_complete(*change, command);
  auto old_files = TRY(change->files.inverse());
  if (change->adds_standby) old_files.write(node::promotion_file(site), "0\n", kPublicMode);

  Processes interrupted = change->stops;
  std::ranges::copy(change->restarts, std::back_inserter(interrupted));
  warn_of_lost_quorums(interrupted, "while the node restarts", notify);
  TRY(write_site_journal(site, undo));
  auto committed = stop_for_change(*change, site);
  if (committed) committed = write_site_journal(site, steps, change->files.files());
  if (!committed && read_site_journal(site).value_or(steps).is_committed)
    return fail(committed.error(), "{}\nThe change is incomplete; fix the cause and run the command again",
                committed.error().text);
  if (!committed) return describe_failed_change(committed.error(), undo_change(site, undo));

  const auto started = start_processes(steps);
  if (started || change->removes_standby) return conclude_change(site, steps, started);
  auto undone = write_site_journal(site, undo, old_files.files());
  if (undone) undone = undo_change(site, undo);
  return describe_failed_change(started.error(), undone);
}

Result<CertificateReport> apply_site_change(Result<SiteChange> change) {
  if (!change) return pass(change);
  TRY(check_possible(*change));
  TRY(change->files.apply({}));
  return reload_and_retire(steps_to_complete(*change, ""));
}

Result<void> SiteLocks::lock(const std::string& site) {
  descriptors_.push_back(FileDescriptor::open(site, O_RDONLY | O_DIRECTORY));
  if (try_lock_file(descriptors_.back()) != LockStatus::busy) return {};
  return fail(Code::in_use, "another `hanse site` or `hanse group` command is changing {}; wait for it to finish",
              site);
}

Result<SiteLocks> lock_sites(const std::set<std::string>& sites, const std::string& command, const Notify& notify) {
  SiteLocks locks;
  for (auto site = sites.rbegin(); site != sites.rend(); ++site) TRY(locks.lock(*site));
  for (const std::string& site : sites) {
    locks.completed = TRY(resume_site_journal(site, command, notify));
    if (locks.completed) break;
  }
  return locks;
}

}  // namespace hanse::admin
