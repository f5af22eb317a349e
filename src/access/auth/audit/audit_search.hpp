// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Searches and verifies an audit log. `directory` is the result of audit_directory(); if it does not exist, the log is
// empty. The functions block on the disk, change nothing, and are safe on any thread while the log is being written.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "access/auth/audit/audit_record.hpp"

namespace hanse::auth {

// A record must match every filter that is set.
struct AuditQuery {
  std::string text = {};  // Part of any field of the event, ignoring ASCII case.
  std::optional<AuditKind> kind = {};
  std::string caller = {};                    // The whole name, ignoring ASCII case.
  std::optional<std::int64_t> since_ms = {};  // Unix time, inclusive.
  std::optional<std::int64_t> until_ms = {};  // Unix time, exclusive.
  std::string cursor = {};                    // AuditPage::next of the previous call. Empty: the newest record.
  std::size_t limit = 100;                    // Records per call, at most 1,000.
  std::uint64_t scan_bytes_max = 32u << 20;   // Bounds the work of one call.
};

struct AuditPage {
  std::vector<AuditRecord> records = {};  // Newest first.
  // Continues the search. It is empty once the oldest record has been read. A page that reached `scan_bytes_max` may
  // have a cursor but few records or none.
  std::string next = {};
  std::uint64_t damaged_lines = 0;  // Lines that could have matched, but were skipped because they are not valid.
};

// A file is skipped if its first and last records are both before, or both after, the time range.
// Errors: io, bad_request (an invalid cursor), bad_encoding (a file was converted to UTF-16), and those of
// encryption::keys_for() if a record is encrypted.
Result<AuditPage> search_audit_log(const std::string& directory, const AuditQuery& query);

constexpr std::uint64_t kAuditRecentBytes = 32u << 20;  // About 80,000 records, for a verification in a request.

struct AuditVerifyOptions {
  // If not 0, only about this many of the newest bytes are verified, which bounds the work.
  std::uint64_t recent_bytes = 0;
  // Heads that were kept elsewhere. The log must contain each of them, unless it is older than the verified records.
  // It is a problem if all of them are older than the whole log, because nothing would be compared.
  std::vector<AuditHead> heads = {};
};

struct AuditProblem {
  std::string file = {};   // A path.
  std::uint64_t line = 0;  // Starts at 1. It is 0 if the problem concerns no single line.
  std::string text = {};
};

// The figures cover the valid records before the problem, if there is one.
struct AuditVerification {
  std::uint64_t records = 0;
  std::uint64_t first_sequence = 0;  // Above 1 if older files were archived or `is_partial` is set. 0 without records.
  AuditHead head = {};
  bool is_partial = false;                   // `recent_bytes` excluded older records.
  std::uint64_t torn_lines = 0;              // Writes that a crash interrupted. They are not a problem.
  std::uint64_t gaps = 0;                    // Times that the process ended before it had written all events.
  std::uint64_t heads_matched = 0;           // The other heads are older than `first_sequence`.
  std::uint64_t losses = 0;                  // Times that a writer found records missing or altered.
  std::string open_loss = {};                // From find_audit_loss(). It is a problem too.
  std::optional<AuditProblem> problem = {};  // The first one.
};

// Describes a loss that has not been acknowledged, whether or not a writer has recorded it yet. Returns an empty text
// if there is none. Errors: io, bad_encoding.
Result<std::string> find_audit_loss(const std::string& directory);

// A log that was altered is not an error, but has a `problem`. Errors: io, bad_encoding.
Result<AuditVerification> verify_audit_log(const std::string& directory, const AuditVerifyOptions& options = {});

}  // namespace hanse::auth
