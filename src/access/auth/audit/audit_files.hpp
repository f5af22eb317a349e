// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files of an audit log, and bounded readers of their lines. A file is named after the sequence number of its first
// record, so that names sort in the order of the chain. Writers hold an exclusive flock on the directory.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "os/file_lock.hpp"

namespace hanse::auth {

struct AuditFile {
  std::string path = {};
  FileDescriptor descriptor = {};
  std::uint64_t size = 0;  // Readers ignore what lies beyond.
};

// Returns an io error that names the action, the path and errno.
std::unexpected<Error> audit_io_error(std::string_view action, const std::string& path);

std::string audit_file_name(std::uint64_t first_sequence);
// Returns the first sequence number of each file, ascending. A missing directory has no files. Errors: io.
Result<std::vector<std::uint64_t>> list_audit_files(const std::string& directory);
// Takes the directory's lock, waiting a few seconds for it. Errors: io.
Result<void> lock_audit_directory(const FileDescriptor& descriptor, LockMode mode, const std::string& directory);

// Takes over a descriptor of a regular file; if it is negative, reports errno. Errors: io, bad_encoding (UTF-16, or
// carriage returns as line endings).
Result<AuditFile> adopt_audit_file(int descriptor, const std::string& path);
Result<AuditFile> open_audit_file(const std::string& path);  // For reading, with the same errors.

// The log as it was between two writes, so that a reader does not mistake a write in progress for a torn line.
struct AuditSnapshot {
  std::string directory;
  std::vector<std::uint64_t> files = {};  // As from list_audit_files().
  std::uint64_t newest_size = 0;

  static Result<AuditSnapshot> create(const std::string& directory);
  std::string path(std::size_t index) const;
  Result<AuditFile> open(std::size_t index) const;
};

// A line longer than kAuditLineSizeMax is returned in pieces, of which only the last can be terminated.
struct AuditLine {
  std::string_view text;  // Without line ending and byte-order mark. Valid until the reader's next call.
  std::uint64_t offset = 0;
  bool is_terminated = false;  // Ends with a line feed.
};

// Reads lines in either direction from a position. The file must outlive the reader. Errors: io.
class AuditLineReader {
 public:
  AuditLineReader(const AuditFile& file, std::uint64_t position);

  Result<std::optional<AuditLine>> next();
  Result<std::optional<AuditLine>> previous();
  std::uint64_t position() const { return position_; }

 private:
  Result<std::string_view> view(std::uint64_t begin, std::uint64_t end, bool is_forward);

  const AuditFile& file_;
  std::uint64_t position_;
  std::string buffer_;
  std::uint64_t buffer_offset_ = 0;
};

}  // namespace hanse::auth
