// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/audit_backup.hpp"

#include <fcntl.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <ranges>

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/auth/audit/audit_log.hpp"
#include "admin/layout/site_folder.hpp"
#include "node/config/paths.hpp"
#include "node/stores/store_directory.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

using AuditFiles = std::vector<std::uint64_t>;  // As from list_audit_files().

// Returns the directory of each log by its name in a backup.
std::map<std::string, std::string> local_audit_logs(const std::string& folder) {
  const std::string home = role_of_folder(folder) == Role::standby ? site_of(folder) : folder;
  std::map<std::string, std::string> logs{
      {role_of_folder(home) == Role::standby ? kStandbyName : "node", auth::audit_directory(home)}};
  for (const Processes& processes : {standbys_in(home), services_in(home)})
    for (const LocalProcess& process : processes) logs.emplace(process.name, auth::audit_directory(process.folder));
  return logs;
}

std::string log_in_backup(const std::string& backup, const std::string& name) { return backup + "/audit-logs/" + name; }

std::string path_of_audit_file(const std::string& log, std::uint64_t file) {
  return log + "/" + auth::audit_file_name(file);
}

Result<void> create_log_directory(const std::string& log) {
  if (node::path_exists(log)) return {};
  TRY(make_private_directory(log));
  return sync_path(fs::path(log).parent_path());
}

// Returns the newest file that has a valid record, with that record as its head.
Result<auth::AuditExtent> read_newest_extent(const std::string& log, const AuditFiles& files) {
  for (const std::uint64_t first : files | std::views::reverse) {
    const auth::AuditFile file = TRY(auth::open_audit_file(path_of_audit_file(log, first)));
    auth::AuditLineReader reader(file, file.size);
    while (const auto line = TRY(reader.previous()))
      if (const auto record = auth::parse_audit_line(line->text))
        return auth::AuditExtent{.first_sequence = first, .last_sequence = record->sequence, .last_hash = record->hash};
  }
  return auth::AuditExtent();
}

// Starts a file with an audit.loss record. Its number follows `head`, and whatever the log or its checkpoint has used.
Result<void> record_audit_loss(const std::string& log, auth::AuditHead head, const std::string& detail) {
  TRY(create_log_directory(log));
  const auto lock = FileDescriptor::open(log, O_RDONLY | O_DIRECTORY);
  if (!lock) return auth::audit_io_error("open", log);
  TRY(auth::lock_audit_directory(lock, LockMode::exclusive, log));
  const AuditFiles files = TRY(auth::list_audit_files(log));
  const std::string saved = TRY(auth::read_audit_checkpoint(log));
  auto known = auth::decode_audit_checkpoint(saved).value_or(auth::AuditCheckpoint()).files;
  known.push_back(TRY(read_newest_extent(log, files)));
  for (const auth::AuditExtent& extent : known)
    if (extent.last_sequence > head.sequence) head = extent.head();
  if (!files.empty() && files.back() > head.sequence) head = {files.back(), {}};
  std::string entry = auth::audit_notice(auth::kAuditLoss, detail);
  entry.pop_back();
  std::string line;
  auth::append_audit_line(line, entry, head);
  return write_small_file(path_of_audit_file(log, head.sequence + 1), line, kSecretMode);
}

// Returns the backup's files that belong before the log's first file. Without an open loss, they were archived.
Result<AuditFiles> find_lost_audit_files(const std::string& source, const std::string& log) {
  AuditFiles saved = TRY(auth::list_audit_files(source));
  const auto present = TRY(auth::stat_audit_files(log));
  if (saved.empty() || present.empty()) return saved;
  if (!TRY(auth::find_open_loss(log, present))) return AuditFiles();
  const std::uint64_t first = present.front().first_sequence;
  const auto record = TRY(auth::read_first_audit_record(log, first));
  const bool follows_backup =
      record && auth::is_audit_loss(*record) && TRY(read_newest_extent(source, saved)).last_sequence < first;
  if (!follows_backup && !std::ranges::binary_search(saved, first)) return AuditFiles();
  std::erase_if(saved, [&](std::uint64_t file) { return file >= first; });
  return saved;
}

// A log may have been rolled back, or have started again at record 1.
Result<void> compare_log_with_backup(const std::string& source, const std::string& log, const Notify& notify) {
  const AuditFiles saved = TRY(auth::list_audit_files(source));
  const auth::AuditExtent newest = TRY(read_newest_extent(source, saved));
  const auto present = TRY(auth::stat_audit_files(log));
  if (newest.last_sequence == 0 || present.empty() || present.front().first_sequence > newest.first_sequence) return {};
  const std::string difference = TRY(auth::compare_with_checkpoint(log, present, {.files = {newest}}));
  if (difference.empty()) return {};
  const std::string detail = fmt::format("it lacks records that the backup {} has: {}", source, difference);
  if (!TRY(auth::find_open_loss(log, present))) TRY(record_audit_loss(log, {}, detail));
  notify(fmt::format("warning: the audit log {} was left in place, but {}. Keep that backup", log, detail));
  return {};
}

// Copies the newest file first, so that an interruption leaves no gap.
Result<void> copy_lost_audit_files(const std::string& source, const std::string& log, const AuditFiles& lost,
                                   const Notify& notify) {
  const auth::AuditHead head = TRY(read_newest_extent(source, lost)).head();
  const std::string detail = fmt::format("it was restored from a backup that ends at record {}", head.sequence);
  if (TRY(auth::list_audit_files(log)).empty()) TRY(record_audit_loss(log, head, detail));
  for (const std::uint64_t file : lost | std::views::reverse)
    if (!node::path_exists(path_of_audit_file(log, file)))
      TRY(node::copy_file_atomically(path_of_audit_file(source, file), path_of_audit_file(log, file)));
  notify(fmt::format("warning: the audit log {} may lack records, because {}; {}", log, detail,
                     auth::audit_loss_fix(log)));
  return {};
}

}  // namespace

// Files only grow, so the copy of the newest one ends at worst in a partial line, as after a crash.
Result<std::vector<std::string>> back_up_audit_logs(const std::string& folder, const BackupWriter& writer) {
  std::vector<std::string> names;
  for (const auto& [name, log] : local_audit_logs(folder)) {
    const AuditFiles files = TRY(auth::list_audit_files(log));
    if (files.empty()) continue;
    for (const std::uint64_t file : files)
      TRY(writer.copy(path_of_audit_file(log, file), path_of_audit_file("audit-logs/" + name, file)));
    names.push_back(name);
  }
  return names;
}

bool lacks_audit_logs_of(const std::string& backup, const std::string& folder) {
  return std::ranges::any_of(local_audit_logs(folder), [&](const auto& one) {
    return !find_lost_audit_files(log_in_backup(backup, one.first), one.second).value_or(AuditFiles()).empty();
  });
}

Result<std::vector<std::string>> restore_audit_logs(const std::string& backup, const std::string& folder,
                                                    const Notify& notify) {
  const auto logs = local_audit_logs(folder);
  std::vector<std::string> names;
  for (const auto& [name, log] : logs) {
    const std::string source = log_in_backup(backup, name);
    if (!node::path_exists(source)) continue;
    // A service's log that cannot be read must not keep the databases from being restored.
    const auto lost = find_lost_audit_files(source, log);
    const auto compared = lost ? compare_log_with_backup(source, log, notify) : pass(lost);
    if (!compared) notify(fmt::format("warning: the audit log {} was not restored: {}", log, compared.error().text));
    if (!compared || lost->empty()) continue;
    TRY(copy_lost_audit_files(source, log, *lost, notify));
    names.push_back(name);
  }
  std::error_code error;
  for (fs::directory_iterator at(log_in_backup(backup, ""), error), end; !error && at != end; at.increment(error))
    if (!logs.contains(at->path().filename()))
      notify(fmt::format("warning: the audit log {} was not restored, because its process has no directory here",
                         at->path().string()));
  return names;
}

}  // namespace hanse::admin
