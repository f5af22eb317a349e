// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Appends entries to an audit log's files. Several writers, in one process or several, may share a directory: each
// append takes the directory's lock and first catches up with what the others wrote. A file is synced before the next
// one is created, so only the newest file can be incomplete after a crash. Catching up also records a loss
// (audit_checkpoint.hpp). Blocking, and not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "access/auth/audit/audit_checkpoint.hpp"
#include "keys/encryption/key_ring.hpp"

namespace hanse::auth {

constexpr std::uint64_t kAuditFileSize = 64u << 20;

class AuditWriter {
 public:
  // A file is closed with the record that takes it to `file_size`.
  explicit AuditWriter(std::string directory, std::uint64_t file_size = kAuditFileSize);

  // Writes results of append_audit_entry(), and removes from `entries` those that were written, also on failure.
  // On an encrypted node, it encrypts them. Errors: io, corrupt (the newest file was converted to another encoding),
  // and those of load_node_keys().
  Result<void> append(std::string_view& entries);
  // Checks all files for a loss, makes the log durable and saves its checkpoint. Errors: as for append().
  Result<void> sync();
  Result<void> sync_file();  // Only makes the log durable. Errors: io.
  // Records that a person has dealt with all losses so far, and returns the description of the newest one. Without an
  // unacknowledged loss, it records nothing and returns an empty text. Errors: as for append().
  Result<std::string> acknowledge(AuditEvent event);

  const AuditHead& head() const { return head_; }
  std::uint64_t records_written() const { return records_written_; }
  const std::optional<AuditRecord>& open_loss() const { return open_loss_; }  // As of the last sync.

 private:
  Result<void> load_key();
  Result<FileDescriptor> open_directory() const;
  Result<void> with_lock(const std::function<Result<void>(int directory)>& action);
  Result<void> append_locked(int directory, std::string_view& entries);
  bool is_current(int directory) const;
  Result<void> catch_up(int directory);
  Result<void> check_files(const std::vector<AuditExtent>& files);
  Result<void> repair_end();
  Result<void> write_first_in_file(int directory, std::string_view entry);
  void note_written();
  Result<void> save_checkpoint();
  Result<void> replace_torn_line(std::uint64_t offset, const std::string& beginning);
  Result<void> start_file(int directory);
  Result<void> write_entries(std::string_view& entries);

  std::string directory_;
  std::uint64_t file_size_;
  AuditFile file_;  // The newest file. It is closed after an error, which makes the next append read its end again.
  std::uint64_t first_sequence_ = 0;  // Of `file_`.
  AuditHead head_;
  AuditHead synced_head_;
  AuditCheckpoint known_;         // What this writer last saw or wrote.
  std::string saved_checkpoint_;  // The bytes that this writer last read from the checkpoint file or wrote to it.
  std::string unwritten_loss_;    // Kept until its record has been written.
  std::string unwritten_notices_;
  std::optional<AuditRecord> open_loss_;
  std::vector<std::uint64_t> open_loss_files_;  // The files in which `open_loss_` was looked for.
  std::uint64_t records_written_ = 0;
  std::string lines_;
  std::optional<encryption::Key> key_;
  std::string keys_text_;  // The content of encryption.ini when load_key() last asked for a key.
};

}  // namespace hanse::auth
