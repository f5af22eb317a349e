// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/auth/audit/audit_search.hpp"

namespace hanse::auth {
namespace {

// Checks records in order, against each other and against the heads that were kept elsewhere.
class ChainCheck {
 public:
  explicit ChainCheck(std::vector<AuditHead> heads) : heads_(std::move(heads)) {
    std::ranges::sort(heads_, {}, &AuditHead::sequence);
  }

  // Returns what is wrong with the record, or else adds it to the result.
  std::optional<std::string> add(const AuditRecord& record) {
    if (auto problem = check_link(record)) return problem;
    if (result.records == 0) {
      skip_heads_before(record.sequence - 1);
      // A loss record refers to a record that is gone, so that reference does not vouch for a head.
      if (is_audit_loss(record)) skip_heads_before(record.sequence);
      else if (auto problem = compare_heads({record.sequence - 1, record.previous})) return problem;
    }
    // Only a recorded loss lets the chain skip a record.
    if (next_head_ < heads_.size() && heads_[next_head_].sequence < record.sequence)
      return fmt::format("the log was truncated: it lacks record {}, which it previously reached",
                         heads_[next_head_].sequence);
    if (auto problem = compare_heads({record.sequence, record.hash})) return problem;
    if (result.records++ == 0) result.first_sequence = record.sequence;
    result.head = {record.sequence, record.hash};
    if (record.event.source == kAuditNoticeSource && record.event.action == kAuditTornLine) ++result.torn_lines;
    if (record.event.source == kAuditNoticeSource && record.event.action == kAuditGap) ++result.gaps;
    if (is_audit_loss(record)) ++result.losses;
    return std::nullopt;
  }

  std::optional<std::string> check_end() const {
    if (next_head_ < heads_.size())
      return fmt::format("the log was truncated: it ends at record {}, but previously reached record {}",
                         result.head.sequence, heads_.back().sequence);
    if (!heads_.empty() && result.heads_matched == 0 && !result.is_partial)
      return fmt::format("no head can be compared, because the log starts at record {}; restore the archived files",
                         result.first_sequence);
    return std::nullopt;
  }

  AuditVerification result;

 private:
  void skip_heads_before(std::uint64_t sequence) {
    while (next_head_ < heads_.size() && heads_[next_head_].sequence < sequence) ++next_head_;
  }

  std::optional<std::string> check_link(const AuditRecord& record) const {
    if (result.records == 0) {
      if (record.sequence == 1 && !record.previous.is_zero()) return "record 1 refers to an earlier record";
      return std::nullopt;
    }
    if (is_audit_loss(record) && record.sequence > result.head.sequence) return std::nullopt;
    if (record.sequence != result.head.sequence + 1)
      return fmt::format("expected record {} but found record {}: records were removed, inserted or reordered",
                         result.head.sequence + 1, record.sequence);
    if (record.previous != result.head.hash)
      return fmt::format("record {} does not chain to record {}: one of them was replaced", record.sequence,
                         result.head.sequence);
    return std::nullopt;
  }

  std::optional<std::string> compare_heads(const AuditHead& actual) {
    for (; next_head_ < heads_.size() && heads_[next_head_].sequence == actual.sequence; ++next_head_) {
      if (heads_[next_head_] != actual)
        return fmt::format("the log was rewritten at or before record {}: it does not match the head {}",
                           actual.sequence, format_audit_head(heads_[next_head_]));
      ++result.heads_matched;
    }
    return std::nullopt;
  }

  std::vector<AuditHead> heads_;
  std::size_t next_head_ = 0;
};

// Skips the remaining pieces of a line. Returns true if the file ends before the line does.
Result<bool> skip_line(AuditLineReader& reader) {
  while (const auto piece = TRY(reader.next()))
    if (piece->is_terminated) return false;
  return true;
}

struct VerifyStart {
  std::size_t index = 0;
  std::uint64_t offset = 0;  // It may be within a line.
};

Result<VerifyStart> find_verify_start(const AuditSnapshot& snapshot, std::uint64_t recent_bytes) {
  if (recent_bytes == 0) return VerifyStart();
  std::uint64_t remaining = std::max<std::uint64_t>(recent_bytes, 2 * kAuditLineSizeMax);
  for (std::size_t index = snapshot.files.size(); index-- > 0;) {
    const std::uint64_t size = TRY(snapshot.open(index)).size;
    if (size >= remaining) return VerifyStart{index, size - remaining};
    remaining -= size;
  }
  return VerifyStart();
}

Result<bool> starts_with_loss(const AuditSnapshot& snapshot, std::size_t index) {
  const auto record = TRY(read_first_audit_record(snapshot.directory, snapshot.files[index]));
  return record && is_audit_loss(*record);
}

// Sets `check.result.problem` if the file has one. Lines have numbers only if `offset` is 0.
Result<void> verify_file(const AuditSnapshot& snapshot, std::size_t index, std::uint64_t offset, ChainCheck& check) {
  const AuditFile file = TRY(snapshot.open(index));
  AuditLineReader reader(file, offset);
  if (offset > 0) TRY(skip_line(reader));
  const bool may_be_torn = index + 1 == snapshot.files.size() || TRY(starts_with_loss(snapshot, index + 1));
  bool is_first_record = offset == 0;
  for (std::uint64_t number = 1; const auto line = TRY(reader.next()); ++number) {
    if (line->text.empty()) continue;
    const auto record = parse_audit_line(line->text);
    if (!record && !line->is_terminated && may_be_torn && TRY(skip_line(reader))) {
      ++check.result.torn_lines;
      break;
    }
    std::optional<std::string> problem;
    if (!record) problem = record.error().text;
    else if (is_first_record && record->sequence != snapshot.files[index])
      problem = fmt::format("the file should start with record {}, but starts with record {}", snapshot.files[index],
                            record->sequence);
    else problem = check.add(*record);
    is_first_record = false;
    if (!problem) continue;
    if (offset > 0) *problem += fmt::format(" (at byte {})", line->offset);
    check.result.problem = AuditProblem{file.path, offset == 0 ? number : 0, std::move(*problem)};
    break;
  }
  return {};
}

}  // namespace

Result<AuditVerification> verify_audit_log(const std::string& directory, const AuditVerifyOptions& options) {
  const AuditSnapshot snapshot = TRY(AuditSnapshot::create(directory));
  const VerifyStart start = TRY(find_verify_start(snapshot, options.recent_bytes));
  ChainCheck check(options.heads);
  AuditVerification& result = check.result;
  result.is_partial = start.index > 0 || start.offset > 0;
  for (std::size_t index = start.index; index < snapshot.files.size() && !result.problem; ++index) {
    if (result.records > 0 && snapshot.files[index] > result.head.sequence + 1 &&
        !TRY(starts_with_loss(snapshot, index))) {
      result.problem = AuditProblem{snapshot.path(index), 1,
                                    fmt::format("records {} to {} are missing: a file was removed or truncated",
                                                result.head.sequence + 1, snapshot.files[index] - 1)};
      break;
    }
    TRY(verify_file(snapshot, index, index == start.index ? start.offset : 0, check));
  }
  result.open_loss = TRY(find_audit_loss(directory));
  if (result.problem) return result;
  if (auto problem = check.check_end()) {
    const std::string file = snapshot.files.empty() ? directory : snapshot.path(snapshot.files.size() - 1);
    result.problem = AuditProblem{file, 0, std::move(*problem)};
  } else if (!result.open_loss.empty()) {
    result.problem = AuditProblem{directory, 0, result.open_loss};
  }
  return result;
}

}  // namespace hanse::auth
