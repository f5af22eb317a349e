// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Appends entries to an audit log's files. Several writers, in one process or several, may share a directory: each
// append takes the directory's lock and first catches up with what the others wrote. A file is synced before the next
// one is created, so only the newest file can be incomplete after a crash. Blocking, and not thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "access/auth/audit/audit_files.hpp"
#include "access/auth/audit/audit_record.hpp"

namespace hanse::auth {

constexpr std::uint64_t kAuditFileSize = 64u << 20;

class AuditWriter {
 public:
  // A file is closed with the record that takes it to `file_size`.
  explicit AuditWriter(std::string directory, std::uint64_t file_size = kAuditFileSize);

  // Writes results of append_audit_entry(), and removes from `entries` those that were written, also on failure.
  // Errors: io, corrupt (the newest file was converted to another encoding).
  Result<void> append(std::string_view& entries);
  Result<void> sync();  // Errors: io.

  const AuditHead& head() const { return head_; }
  std::uint64_t records_written() const { return records_written_; }

 private:
  Result<FileDescriptor> open_directory() const;
  Result<void> append_locked(int directory, std::string_view& entries);
  bool is_current(int directory) const;
  Result<void> catch_up(int directory);
  Result<void> replace_torn_line(std::uint64_t offset, const std::string& beginning);
  Result<void> start_file(int directory);
  Result<void> write_entries(std::string_view& entries);

  std::string directory_;
  std::uint64_t file_size_;
  AuditFile file_;  // The newest file. It is closed after an error, which makes the next append read its end again.
  AuditHead head_;
  std::uint64_t records_written_ = 0;
  std::string lines_;
};

}  // namespace hanse::auth
