// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_search.hpp"

#include <algorithm>
#include <limits>

#include "access/auth/audit/audit_encryption.hpp"
#include "access/auth/audit/audit_files.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "keys/encryption/node_keys.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kAuditPageRecordsMax = 1000;
constexpr std::int64_t kLatestTimeMs = 253'402'300'799'999;  // The end of the year 9999.
// Records are not strictly in the order of their times: denials are written up to half a minute after they happen.
constexpr std::int64_t kTimeDisorderMs = 60'000;
constexpr std::uint64_t kOpenedFileCost = 256u << 10;  // What reading a file's first and last line counts as.

// The search continues with the line that ends at `offset`.
struct SearchPosition {
  std::uint64_t file = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t offset = std::numeric_limits<std::uint64_t>::max();
};

Result<SearchPosition> parse_search_cursor(std::string_view cursor) {
  if (cursor.empty()) return SearchPosition();
  const std::size_t dash = cursor.find('-');
  const auto file = parse_int<std::uint64_t>(cursor.substr(0, dash));
  const auto offset = parse_int<std::uint64_t>(dash == cursor.npos ? "" : cursor.substr(dash + 1));
  if (!file || !offset) return fail(Code::bad_request, "invalid cursor; use the one that the previous search returned");
  return SearchPosition{*file, *offset};
}

std::string time_bound(std::optional<std::int64_t> unix_ms, std::int64_t fallback, std::int64_t margin_ms) {
  const std::int64_t bound = std::clamp<std::int64_t>(unix_ms.value_or(fallback), 0, kLatestTimeMs);
  return format_audit_time(std::clamp<std::int64_t>(bound + margin_ms, 0, kLatestTimeMs));
}

std::optional<std::string> time_in(const std::optional<AuditLine>& line) {
  if (!line) return std::nullopt;
  const auto record = parse_audit_line(line->text);
  return record ? std::optional(record->time) : std::nullopt;
}

class RecordFilter {
 public:
  explicit RecordFilter(const AuditQuery& query)
      : query_(query),
        text_(in_lower_case(query.text)),
        caller_(in_lower_case(query.caller)),
        since_(time_bound(query.since_ms, 0, 0)),
        until_(time_bound(query.until_ms, kLatestTimeMs, 0)) {}

  bool matches(const AuditRecord& record) const {
    if (query_.kind && record.event.kind != *query_.kind) return false;
    if (record.time < since_ || record.time >= until_) return false;
    if (!caller_.empty() && in_lower_case(record.event.caller) != caller_) return false;
    return text_.empty() || std::ranges::any_of(audit_fields_of(record.event), [this](const auto& field) {
             return field.second->size() >= text_.size() && in_lower_case(*field.second).contains(text_);
           });
  }

  Result<bool> excludes(const AuditFile& file) const {
    if (!query_.since_ms && !query_.until_ms) return false;
    AuditLineReader forward(file, 0);
    AuditLineReader backward(file, file.size);
    const auto first = time_in(TRY(forward.next()));
    const auto last = time_in(TRY(backward.previous()));
    if (!first || !last) return false;
    return std::max(*first, *last) < time_bound(query_.since_ms, 0, -kTimeDisorderMs) ||
           std::min(*first, *last) > time_bound(query_.until_ms, kLatestTimeMs, kTimeDisorderMs);
  }

 private:
  const AuditQuery& query_;
  std::string text_;
  std::string caller_;
  std::string since_;
  std::string until_;
};

class PageSearch {
 public:
  explicit PageSearch(const AuditQuery& query) : query_(query), filter_(query) {}

  // Searches backwards from `offset`, and returns where it stopped. It always makes progress.
  Result<std::uint64_t> search(const AuditFile& file, std::uint64_t offset) {
    const bool is_excluded = TRY(filter_.excludes(file));
    AuditLineReader reader(file, is_excluded ? 0 : offset);
    for (std::uint64_t end = reader.position(); const auto line = TRY(reader.previous()); end = reader.position()) {
      scanned_bytes_ += end - line->offset;
      auto record = TRY(read_record(file, line->text));
      if (record && filter_.matches(*record)) page.records.push_back(std::move(*record));
      if (!record && !line->text.empty()) ++page.damaged_lines;
      if (is_complete()) break;
    }
    scanned_bytes_ += kOpenedFileCost;
    return reader.position();
  }

  bool is_complete() const {
    return page.records.size() >= std::clamp<std::size_t>(query_.limit, 1, kAuditPageRecordsMax) ||
           scanned_bytes_ >= query_.scan_bytes_max;
  }

  AuditPage page;

 private:
  // Returns nothing for a damaged line. A missing key is an error, because the search would overlook valid records.
  Result<std::optional<AuditRecord>> read_record(const AuditFile& file, std::string_view line) {
    auto record = parse_audit_line(line);
    if (!record) return std::nullopt;
    if (record->encrypted.empty()) return std::move(*record);
    if (!keys_) keys_ = TRY(encryption::keys_for(file.path));
    const auto decrypted = decrypt_audit_record(keys_->ring, *record);
    if (decrypted) return std::move(*record);
    if (decrypted.error().code == Code::corrupt) return std::nullopt;
    return std::unexpected(keys_->explain(file.path, decrypted.error()));
  }

  const AuditQuery& query_;
  RecordFilter filter_;
  std::optional<encryption::NodeKeys> keys_;
  std::uint64_t scanned_bytes_ = 0;
};

}  // namespace

Result<AuditPage> search_audit_log(const std::string& directory, const AuditQuery& query) {
  const SearchPosition start = TRY(parse_search_cursor(query.cursor));
  const AuditSnapshot snapshot = TRY(AuditSnapshot::create(directory));
  PageSearch search(query);
  for (std::size_t index = snapshot.files.size(); index-- > 0;) {
    const std::uint64_t name = snapshot.files[index];
    if (name > start.file || (name == start.file && start.offset == 0)) continue;
    const AuditFile file = TRY(snapshot.open(index));
    const std::uint64_t offset = TRY(search.search(file, name == start.file ? start.offset : file.size));
    if (!search.is_complete()) continue;
    if (offset > 0 || index > 0) search.page.next = fmt::format("{}-{}", name, offset);
    break;
  }
  return std::move(search.page);
}

}  // namespace hanse::auth
