// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_checkpoint.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <ranges>

#include "access/auth/audit/audit_search.hpp"
#include "codec/tars.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

std::uint64_t modified_ns_in(const struct stat& status) {
  return static_cast<std::uint64_t>(status.st_mtim.tv_sec) * 1'000'000'000 +
         static_cast<std::uint64_t>(status.st_mtim.tv_nsec);
}

std::string describe_lost_alert(std::string_view when, std::string_view detail) {
  return fmt::format("the audit log was found incomplete or altered{}: {}", when, detail);
}

// Describes why the file does not start with the chain that ends in the expected head, or returns an empty text.
Result<std::string> compare_content(const std::string& directory, const AuditExtent& expected) {
  const std::string name = audit_file_name(expected.first_sequence);
  const AuditFile file = TRY(open_audit_file(directory + "/" + name));
  AuditLineReader reader(file, 0);
  AuditHead head{expected.first_sequence - 1, {}};
  while (head.sequence < expected.last_sequence) {
    const auto line = TRY(reader.next());
    if (line && line->text.empty()) continue;
    const auto record = parse_audit_line(line ? line->text : "");
    if (!record && (!line || !line->is_terminated))
      return fmt::format("records {} to {} are missing, because {} was truncated", head.sequence + 1,
                         expected.last_sequence, name);
    const bool is_first = head.sequence < expected.first_sequence;
    if (!record || record->sequence != head.sequence + 1 || (!is_first && record->previous != head.hash))
      return fmt::format("{} was altered at record {}", name, head.sequence + 1);
    head = {record->sequence, record->hash};
  }
  if (head == expected.head()) return std::string();
  return fmt::format("{} was replaced; it should contain the head {}", name, format_audit_head(expected.head()));
}

}  // namespace

// The name does not start with that of the directory, so that a pattern such as audit* does not remove both.
std::string audit_checkpoint_file(const std::string& directory) {
  std::error_code ignored;
  const auto log = (std::filesystem::absolute(directory, ignored) / "").lexically_normal().parent_path();
  return log.parent_path() / ("checkpoint." + log.filename().string());
}

Result<std::string> read_audit_checkpoint(const std::string& directory) {
  const std::string path = audit_checkpoint_file(directory);
  if (::access(path.c_str(), F_OK) != 0 && errno == ENOENT) return std::string();
  return read_whole_file(path);
}

std::string encode_audit_checkpoint(const AuditCheckpoint& checkpoint) {
  const Bytes encoded = tars::encode(checkpoint);
  return std::string(as_text(encoded));
}

Result<AuditCheckpoint> decode_audit_checkpoint(std::string_view bytes) {
  if (bytes.empty()) return AuditCheckpoint();
  auto checkpoint = tars::decode<AuditCheckpoint>(as_bytes(bytes));
  if (!checkpoint) return fail(Code::corrupt, "its checkpoint file is damaged, so records may be missing");
  return checkpoint;
}

Result<std::vector<AuditExtent>> stat_audit_files(const std::string& directory) {
  const auto names = TRY(list_audit_files(directory));
  std::vector<AuditExtent> files;
  for (const std::uint64_t first_sequence : names) {
    const std::string path = directory + "/" + audit_file_name(first_sequence);
    struct stat status{};
    if (::stat(path.c_str(), &status) == 0)
      files.push_back({first_sequence, static_cast<std::uint64_t>(status.st_size), modified_ns_in(status)});
    else if (errno != ENOENT) return audit_io_error("read", path);
  }
  return files;
}

std::uint64_t modified_ns_of(const AuditFile& file) {
  struct stat status{};
  return ::fstat(file.descriptor.get(), &status) == 0 ? modified_ns_in(status) : 0;
}

Result<std::string> compare_with_checkpoint(const std::string& directory, std::span<const AuditExtent> files,
                                            const AuditCheckpoint& checkpoint) {
  if (files.empty() && !checkpoint.files.empty())
    return fmt::format("records {} to {} are missing, because all files were deleted",
                       checkpoint.files.front().first_sequence, checkpoint.files.back().last_sequence);
  for (const AuditExtent& expected : checkpoint.files) {
    const bool is_newest = &expected == &checkpoint.files.back();
    const auto found = std::ranges::lower_bound(files, expected.first_sequence, {}, &AuditExtent::first_sequence);
    if (found == files.end() || found->first_sequence != expected.first_sequence) {
      if (found == files.begin() && !is_newest && expected.first_sequence != checkpoint.open_loss) continue;
      return fmt::format("records {} to {} are missing, because {} was deleted", expected.first_sequence,
                         expected.last_sequence, audit_file_name(expected.first_sequence));
    }
    if (found->size == expected.size && (!is_newest || found->modified_ns == expected.modified_ns)) continue;
    std::string difference = TRY(compare_content(directory, expected));
    if (!difference.empty()) return difference;
  }
  return std::string();
}

bool is_audit_loss(const AuditRecord& record) {
  return record.event.source == kAuditNoticeSource && record.event.action == kAuditLoss;
}

Result<std::optional<AuditRecord>> read_first_audit_record(const std::string& directory, std::uint64_t first_sequence) {
  AuditFile file = TRY(open_audit_file(directory + "/" + audit_file_name(first_sequence)));
  file.size = std::min<std::uint64_t>(file.size, kAuditLineSizeMax);
  AuditLineReader reader(file, 0);
  const auto line = TRY(reader.next());
  auto record = parse_audit_line(line ? line->text : "");
  return record ? std::optional(std::move(*record)) : std::nullopt;
}

Result<std::optional<AuditRecord>> find_open_loss(const std::string& directory, std::span<const AuditExtent> files) {
  for (const AuditExtent& file : files | std::views::reverse) {
    auto record = TRY(read_first_audit_record(directory, file.first_sequence));
    if (!record) continue;
    if (is_audit_loss(*record)) return record;
    if (record->event.kind == AuditKind::change && record->event.action == kAuditAcknowledge) break;
  }
  return std::optional<AuditRecord>();
}

std::string describe_open_loss(const AuditRecord& loss) {
  return describe_lost_alert(" at " + loss.time, loss.event.detail);
}

// The checkpoint is read first. Files only grow, so a write in between cannot look like a loss.
Result<std::string> find_audit_loss(const std::string& directory) {
  const std::string saved = TRY(read_audit_checkpoint(directory));
  const auto checkpoint = decode_audit_checkpoint(saved);
  if (!checkpoint) return describe_lost_alert("", checkpoint.error().text);
  const auto files = TRY(stat_audit_files(directory));
  const std::string difference = TRY(compare_with_checkpoint(directory, files, *checkpoint));
  if (!difference.empty()) return describe_lost_alert("", difference);
  const auto loss = TRY(find_open_loss(directory, files));
  return loss ? describe_open_loss(*loss) : "";
}

}  // namespace hanse::auth
