// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_trails.hpp"

#include <algorithm>
#include <filesystem>

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/auth/audit/audit_log.hpp"

namespace hanse::auth {
namespace {

// From a chain's directory to node0/removed/rpc1.
constexpr int kProcessDepthMax = 3;

// A log that was deleted still counts, because its loss must be reported.
bool has_checkpoint(const std::string& log) {
  std::error_code ignored;
  return std::filesystem::exists(audit_checkpoint_file(log), ignored);
}

// A directory that cannot be read is an error, because skipping it could leave a log unverified.
Result<void> collect_audit_logs(const std::filesystem::path& directory, int depth, std::vector<std::string>& logs) {
  namespace fs = std::filesystem;
  const fs::path own = fs::path(audit_directory(directory.string())).lexically_normal();
  std::error_code ignored;
  if (has_checkpoint(own.string())) {
    logs.push_back(own.string());
  } else if (fs::is_directory(own, ignored)) {
    // A group, a channel or a client may be named "audit" too.
    const bool is_process = fs::exists(directory / "config.ini", ignored);
    if (is_process || !TRY(list_audit_files(own.string())).empty()) logs.push_back(own.string());
  }
  std::vector<fs::path> children;
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error))
    if (entry->is_directory(ignored) && entry->path().filename() != "lost+found") children.push_back(entry->path());
  if (error) return fail(Code::io, "cannot list {}: {}", directory.string(), error.message());
  if (depth == kProcessDepthMax) return {};
  std::ranges::sort(children);
  for (const fs::path& child : children)
    if (child.filename() != own.filename()) TRY(collect_audit_logs(child, depth + 1, logs));
  return {};
}

// Follows the cursor until the log has given one match more than the limit, or has no more.
Result<std::vector<AuditMatch>> search_whole_log(const std::string& log, AuditQuery query,
                                                 std::uint64_t& damaged_lines) {
  const std::size_t wanted = query.limit + 1;
  std::vector<AuditMatch> matches;
  do {
    query.limit = wanted - matches.size();
    AuditPage page = TRY(search_audit_log(log, query));
    for (AuditRecord& record : page.records) matches.push_back({log, std::move(record)});
    damaged_lines += page.damaged_lines;
    query.cursor = std::move(page.next);
  } while (!query.cursor.empty() && matches.size() < wanted);
  return matches;
}

}  // namespace

Result<std::vector<std::string>> find_audit_logs(const std::string& directory) {
  std::vector<std::string> logs;
  if (has_checkpoint(directory) || !TRY(list_audit_files(directory)).empty()) logs.push_back(directory);
  else TRY(collect_audit_logs(directory, 0, logs));
  if (logs.empty())
    return fail(Code::not_found,
                "{} contains no audit log; a process with an access policy creates the log at its first event",
                directory);
  return logs;
}

Result<std::string> find_own_audit_log(const std::string& directory) {
  const auto logs = TRY(find_audit_logs(directory));
  if (logs.size() == 1 || audit_checkpoint_file(logs.front()) == audit_checkpoint_file(audit_directory(directory)))
    return logs.front();
  return fail(Code::bad_request, "a head applies to one audit log, but {} has {} logs; specify one node or service",
              directory, logs.size());
}

Result<AuditMatches> search_audit_logs(const std::vector<std::string>& logs, const AuditQuery& query) {
  AuditMatches found;
  for (const std::string& log : logs) {
    auto matches = TRY(search_whole_log(log, query, found.damaged_lines));
    std::ranges::move(matches, std::back_inserter(found.matches));
    // Sequence numbers order a single log exactly; times only interleave several.
    if (logs.size() > 1)
      std::ranges::stable_sort(found.matches,
                               [](const auto& a, const auto& b) { return a.record.time > b.record.time; });
    if (found.matches.size() <= query.limit) continue;
    found.has_more = true;
    found.matches.resize(query.limit);
  }
  return found;
}

}  // namespace hanse::auth
