// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_encryption.hpp"

#include "base/check.hpp"
#include "base/encoding/base64.hpp"
#include "keys/encryption/encrypted_file.hpp"

namespace hanse::auth {
namespace {

constexpr std::array kReadableFields = {&AuditEvent::source, &AuditEvent::action, &AuditEvent::outcome};

}  // namespace

std::string encrypt_audit_entry(const encryption::Key& key, std::string_view entry) {
  auto record = parse_audit_entry(entry);
  CHECK(record.has_value());
  if (record->event.source == kAuditNoticeSource) return std::string(entry);
  AuditEvent readable{.kind = record->event.kind};
  for (const auto field : kReadableFields) std::swap(readable.*field, record->event.*field);
  std::string hidden;
  append_audit_fields(hidden, record->event);
  record->encrypted = to_base64(as_text(encryption::encrypt(key, as_bytes(hidden))));
  record->event = std::move(readable);
  return format_audit_entry(*record);
}

Result<void> decrypt_audit_record(const encryption::KeyRing& ring, AuditRecord& record) {
  const auto stored = from_base64(record.encrypted);
  if (!stored) return fail(Code::corrupt, "the encrypted part of record {} {}", record.sequence, stored.error().text);
  const Bytes fields = TRY(encryption::decrypt(ring, as_bytes(*stored)));
  auto hidden = parse_audit_entry(as_text(fields));
  if (!hidden) return fail(Code::corrupt, "the encrypted part of record {} is not a list of fields", record.sequence);
  for (const auto field : kReadableFields) std::swap(hidden->event.*field, record.event.*field);
  record.event = std::move(hidden->event);
  record.encrypted.clear();
  return {};
}

}  // namespace hanse::auth
