// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/denial_tally.hpp"

#include <algorithm>
#include <vector>

#include "access/auth/audit/audit_record.hpp"

namespace hanse::auth {
namespace {

// What a line has besides the event's fields: sequence number, time, count and two hashes.
constexpr std::size_t kLineOverhead = 240;

std::string fields_of_summary(const AuditEvent& summary) {
  std::string fields;
  append_audit_fields(fields, summary);
  return fields;
}

}  // namespace

void DenialTally::add(const AuditEvent& event, std::string_view fields, std::int64_t unix_ms) {
  if (add_to(exact_, kExactBytesMax, fields, unix_ms)) return;
  const std::string caller = fields_of_summary({.kind = AuditKind::denial,
                                                .source = event.source,
                                                .caller = event.caller,
                                                .address = event.address,
                                                .outcome = event.outcome,
                                                .detail = "further denials, of too many kinds to list"});
  if (add_to(by_caller_, kCallerBytesMax, caller, unix_ms)) return;
  if (others_.count++ == 0) others_.first_unix_ms = unix_ms;
}

void DenialTally::flush_if_due(std::string& entries, std::int64_t steady_ms) {
  const std::int64_t elapsed_ms = steady_ms - written_at_ms_;
  const std::int64_t budget = std::min(kBurstBytes, budget_bytes_ + elapsed_ms * kBytesPerSecond / 1000);
  if (empty() || elapsed_ms < 1000 || budget < 0) return;
  const std::size_t bytes = exact_.bytes + by_caller_.bytes + (others_.count > 0 ? 2 * kLineOverhead : 0);
  budget_bytes_ = budget - static_cast<std::int64_t>(bytes);
  written_at_ms_ = steady_ms;
  flush(entries);
}

void DenialTally::flush(std::string& entries) {
  flush_table(exact_, entries);
  flush_table(by_caller_, entries);
  if (others_.count == 0) return;
  const std::string fields = fields_of_summary({.kind = AuditKind::denial,
                                                .source = std::string(kAuditNoticeSource),
                                                .detail = "further denials, from too many callers to list"});
  append_audit_entry(entries, others_.first_unix_ms, fields, others_.count);
  others_ = {};
}

bool DenialTally::add_to(Table& table, std::size_t bytes_max, std::string_view fields, std::int64_t unix_ms) {
  if (const auto known = table.counts.find(fields); known != table.counts.end()) {
    ++known->second.count;
    return true;
  }
  if (table.bytes + fields.size() + kLineOverhead > bytes_max) return false;
  table.bytes += fields.size() + kLineOverhead;
  table.counts.emplace(fields, Count{unix_ms, 1, table.counts.size()});
  return true;
}

void DenialTally::flush_table(Table& table, std::string& entries) {
  std::vector<const std::pair<const std::string, Count>*> in_order(table.counts.size());
  for (const auto& row : table.counts) in_order[row.second.order] = &row;
  for (const auto* row : in_order)
    append_audit_entry(entries, row->second.first_unix_ms, row->first, row->second.count);
  table = {};
}

}  // namespace hanse::auth
