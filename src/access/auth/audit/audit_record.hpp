// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One line of the audit log: a JSON object that ends with `,"hash":"H"}`, where H is the SHA-256 of all bytes of the
// line before that ending. Auditors' scripts rely on this rule, which docs/operate/audit-log.md documents.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "access/auth/audit/audit_event.hpp"
#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::auth {

constexpr std::size_t kAuditFieldSizeMax = 256;  // Bytes. A longer field is cut and ends with "...".
constexpr std::size_t kAuditDetailSizeMax = 1024;
constexpr std::size_t kAuditLineSizeMax = 32u << 10;  // Exceeds any record, even if every byte is escaped.

// The source and the actions of records about the log itself.
constexpr std::string_view kAuditNoticeSource = "audit";
constexpr std::string_view kAuditTornLine = "audit.torn_line";
constexpr std::string_view kAuditDamage = "audit.damage";
constexpr std::string_view kAuditDropped = "audit.dropped";
constexpr std::string_view kAuditGap = "audit.gap";
constexpr std::string_view kAuditRecovered = "audit.recovered";
constexpr std::string_view kAuditArchived = "audit.archived";
constexpr std::string_view kAuditLoss = "audit.loss";
constexpr std::string_view kAuditAcknowledge = "audit.acknowledge";  // Its source is the tool that the person used.

// The newest record of a log. Its hash depends on every earlier record. An empty log has the default value.
struct AuditHead {
  std::uint64_t sequence = 0;
  Hash hash = {};

  bool operator==(const AuditHead&) const = default;
};

struct AuditRecord {
  std::uint64_t sequence = 0;  // Starts at 1.
  std::string time = {};       // UTC, as in 2026-01-31T09:30:00.000Z. Such times compare correctly as text.
  AuditEvent event = {};
  std::uint64_t count = 1;     // How many events the record stands for.
  std::string encrypted = {};  // If it is not empty, `event` lacks fields; see audit_encryption.hpp.
  Hash previous = {};
  Hash hash = {};
};

std::string_view audit_kind_name(AuditKind kind);
std::optional<AuditKind> parse_audit_kind(std::string_view name);

std::string format_audit_time(std::int64_t unix_ms);
// Accepts 2026-01-31, or that followed by T09:30, T09:30:00 or T09:30:00.000 and optionally by Z or an offset such as
// +01:00. The default zone is UTC. Returns Unix milliseconds. Errors: bad_request.
Result<std::int64_t> parse_audit_time(std::string_view text);

std::string format_audit_head(const AuditHead& head);       // SEQUENCE:HASH
Result<AuditHead> parse_audit_head(std::string_view text);  // Errors: bad_request.

// A line is built in three steps, so that only the last one needs the file lock. Each step appends to `out`.
// 1. The event's fields, cut to their limits. Bytes that are not UTF-8 become U+FFFD.
void append_audit_fields(std::string& out, const AuditEvent& event);
// 2. An entry: the time, the fields from step 1, the count and a line feed.
void append_audit_entry(std::string& out, std::int64_t unix_ms, std::string_view fields, std::uint64_t count = 1);
// 3. The line that follows `previous`, with a line feed. `entry` excludes its line feed. Returns the new head.
AuditHead append_audit_line(std::string& out, std::string_view entry, const AuditHead& previous);

// Returns the entry of a record about the log itself.
std::string audit_notice(std::string_view action, std::string detail, std::uint64_t count = 1);

// Shortens a request's parameters for `detail`. Long hex values lose their ends, so that they crowd out no other value.
std::string abbreviate_parameters(std::string_view json);

// Returns the event's text fields in the order of a line, each with its JSON key.
template <class Event>
auto audit_fields_of(Event& event) {
  using Field = std::pair<std::string_view, decltype(&event.source)>;
  return std::array{
      Field{"source", &event.source},   Field{"caller", &event.caller}, Field{"address", &event.address},
      Field{"action", &event.action},   Field{"group", &event.group},   Field{"target", &event.target},
      Field{"outcome", &event.outcome}, Field{"detail", &event.detail}, Field{"transaction", &event.transaction},
      Field{"sender", &event.sender}};
}

// These convert between a record without its place in the chain, and an entry or a list of fields without a line feed.
std::string format_audit_entry(const AuditRecord& record);
std::optional<AuditRecord> parse_audit_entry(std::string_view entry);

// Returns the record's line as JSON, without a line feed and with `record.hash` as its hash.
std::string audit_record_json(const AuditRecord& record);
// Parses a line without its line ending, and checks its hash. Unknown fields are skipped. Errors: bad_encoding (the
// line is not a record), corrupt (it does not match its hash).
Result<AuditRecord> parse_audit_line(std::string_view line);

}  // namespace hanse::auth
