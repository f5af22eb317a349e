// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A file next to an audit log's directory that says what the log contained at its last sync. A hash chain cannot show
// that its end, or all of it, is gone; comparing the log with this checkpoint can.
//
// A writer that finds a difference starts a new file with an audit.loss record. An acknowledgement starts a new file
// too, so the first lines of the files tell whether a loss is still unacknowledged. The functions block.
#pragma once

#include <span>

#include "access/auth/audit/audit_files.hpp"
#include "access/auth/audit/audit_record.hpp"

namespace hanse::auth {

// One file of the log. In a checkpoint, it has at least one valid record.
struct AuditExtent {
  std::uint64_t first_sequence = 0;
  std::uint64_t size = 0;
  std::uint64_t modified_ns = 0;
  std::uint64_t last_sequence = 0;
  Hash last_hash = {};

  AuditHead head() const { return {last_sequence, last_hash}; }
  static void fields(auto& self, auto&& field) {
    field(1, self.first_sequence);
    field(2, self.size);
    field(3, self.modified_ns);
    field(4, self.last_sequence);
    field(5, self.last_hash);
  }
};

struct AuditCheckpoint {
  std::vector<AuditExtent> files = {};  // Oldest first.
  std::uint64_t open_loss = 0;          // The record of an unacknowledged loss, whose file must not be archived; or 0.

  static void fields(auto& self, auto&& field) {
    field(1, self.files);
    field(2, self.open_loss);
  }
};

std::string audit_checkpoint_file(const std::string& directory);
// Returns the checkpoint's bytes, which are empty if there is no checkpoint. Errors: io.
Result<std::string> read_audit_checkpoint(const std::string& directory);
std::string encode_audit_checkpoint(const AuditCheckpoint& checkpoint);
// Errors: corrupt, with a text that describes the damage as a loss.
Result<AuditCheckpoint> decode_audit_checkpoint(std::string_view bytes);

// Returns the log's files, oldest first, without their last records. Errors: io.
Result<std::vector<AuditExtent>> stat_audit_files(const std::string& directory);
std::uint64_t modified_ns_of(const AuditFile& file);  // Returns 0 on an error.

// Describes what `files` lack of the checkpoint, or returns an empty text. The oldest files may have been archived. A
// file is read only if its size has changed or, for the newest file, its modification time. Errors: io, bad_encoding.
Result<std::string> compare_with_checkpoint(const std::string& directory, std::span<const AuditExtent> files,
                                            const AuditCheckpoint& checkpoint);

bool is_audit_loss(const AuditRecord& record);
// Returns the file's first record, if it is valid. Errors: io, bad_encoding.
Result<std::optional<AuditRecord>> read_first_audit_record(const std::string& directory, std::uint64_t first_sequence);
// Returns the newest audit.loss record, unless an acknowledgement follows it. Errors: io, bad_encoding.
Result<std::optional<AuditRecord>> find_open_loss(const std::string& directory, std::span<const AuditExtent> files);
std::string describe_open_loss(const AuditRecord& loss);

}  // namespace hanse::auth
