// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/site_journal.hpp"

#include <filesystem>

#include "codec/tars.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSiteTopic = "site";

std::vector<LocalProcess*> processes_in_journal(SiteJournal& journal) {
  std::vector<LocalProcess*> all;
  for (Processes* list : {&journal.stops, &journal.restarts, &journal.starts, &journal.reloads})
    for (LocalProcess& process : *list) all.push_back(&process);
  return all;
}

std::vector<std::string*> paths_in_journal(SiteJournal& journal) {
  std::vector<std::string*> paths;
  for (LocalProcess* process : processes_in_journal(journal)) paths.push_back(&process->folder);
  for (std::string& folder : journal.retired_folders) paths.push_back(&folder);
  return paths;
}

// Returns an empty record if there is none. Takes no lock, because the journal is only appended to.
Result<node::JournalRecord> read_site_record(const std::string& site) {
  const std::string path = fmt::format("{}/{}.journal", site, kSiteTopic);
  const auto text = read_small_file(path);
  if (std::error_code ignored; !text && !fs::exists(path, ignored)) return node::JournalRecord();
  const auto contents = text ? node::parse_journal(*text) : pass(text);
  if (!contents) return fail(contents.error(), "cannot read {}: {}", path, contents.error().text);
  return contents->committed.value_or(node::JournalRecord());
}

}  // namespace

std::string encode_site_journal(const std::string& site, SiteJournal journal) {
  for (std::string* path : paths_in_journal(journal)) *path = fs::path(*path).lexically_proximate(site).string();
  return std::string(as_text(tars::encode(journal)));
}

Result<SiteJournal> decode_site_journal(const std::string& site, std::string_view stored) {
  auto journal = tars::decode<SiteJournal>(as_bytes(stored));
  const auto has_known_role = [](const LocalProcess* process) { return process->role <= Role::standby; };
  if (!journal || journal->command.empty() || !std::ranges::all_of(processes_in_journal(*journal), has_known_role))
    return fail(Code::corrupt, "{}/{}.journal is damaged", site, kSiteTopic);
  for (std::string* path : paths_in_journal(*journal))
    *path = *path == "." ? site : (fs::path(site) / *path).lexically_normal().string();
  return journal;
}

Result<SiteJournal> read_site_journal(const std::string& site) {
  const auto record = TRY(read_site_record(site));
  return record.state.empty() ? SiteJournal() : decode_site_journal(site, record.state.front());
}

Result<void> write_site_journal(const std::string& site, const SiteJournal& journal, const node::FileWrites& files) {
  auto opened = TRY(node::ChangeJournal::open(site, kSiteTopic));
  return opened.commit(journal.command, {encode_site_journal(site, journal)}, files);
}

Result<void> remove_site_journal(const std::string& site) {
  auto opened = TRY(node::ChangeJournal::open(site, kSiteTopic));
  opened.finish();
  return {};
}

std::optional<NodeProblem> find_unfinished_command(const std::string& site) {
  const auto record = read_site_record(site);
  if (!record) return NodeProblem{"", "interrupted", "error", record.error().text, "hanse doctor " + site};
  if (record->operation.empty()) return std::nullopt;
  return NodeProblem{"", "interrupted", "error",
                     fmt::format("`hanse {}` is incomplete: it was interrupted or is still running", record->operation),
                     "run it again: " + record->command_line};
}

}  // namespace hanse::admin
