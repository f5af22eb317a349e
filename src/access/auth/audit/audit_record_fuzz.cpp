// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sys/mman.h>
#include <unistd.h>

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/auth/audit/audit_encryption.hpp"
#include "access/auth/audit/audit_heads.hpp"
#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"

namespace hanse::auth {
namespace {

void check_line_parsers(std::string_view line) {
  if (const auto record = parse_audit_line(line)) CHECK(is_utf8(audit_record_json(*record)));
  if (const auto head = audit_head_in(line)) CHECK(parse_audit_head(format_audit_head(*head)) == *head);
  if (const auto time = parse_audit_time(line)) CHECK(format_audit_time(*time).ends_with('Z'));
}

// Both directions must cover the whole file and find every line feed.
void check_line_reader(std::string_view bytes) {
  const AuditFile file{"input", FileDescriptor(::memfd_create("input", MFD_CLOEXEC)), bytes.size()};
  CHECK(::write(file.descriptor.get(), bytes.data(), bytes.size()) == static_cast<ssize_t>(bytes.size()));
  AuditLineReader reader(file, 0);
  for (const bool is_forward : {true, false}) {
    std::ptrdiff_t terminated = 0;
    while (const auto line = (is_forward ? reader.next() : reader.previous()).value()) {
      CHECK(line->text.size() <= kAuditLineSizeMax && !line->text.contains('\n'));
      terminated += line->is_terminated ? 1 : 0;
      check_line_parsers(line->text);
    }
    CHECK(terminated == std::ranges::count(bytes, '\n'));
    CHECK(reader.position() == (is_forward ? bytes.size() : 0));
  }
}

void check_field_round_trip(std::string_view bytes) {
  std::string fields;
  append_audit_fields(fields, {.caller = std::string(bytes), .detail = std::string(bytes)});
  std::string entry;
  append_audit_entry(entry, 0, fields);
  entry.pop_back();
  std::string line;
  const AuditHead head = append_audit_line(line, entry, {});
  line.pop_back();
  const AuditRecord record = parse_audit_line(line).value();
  CHECK(record.hash == head.hash && audit_record_json(record) == line);
  if (is_utf8(bytes) && bytes.size() <= kAuditDetailSizeMax) CHECK(record.event.detail == bytes);

  const encryption::KeyRing ring(1);
  AuditRecord encrypted = parse_audit_entry(encrypt_audit_entry(ring.front(), entry)).value();
  CHECK(decrypt_audit_record(ring, encrypted).has_value());
  if (is_utf8(bytes)) CHECK(format_audit_entry(encrypted) == entry);
}

}  // namespace
}  // namespace hanse::auth

FUZZ_TARGET(audit_line, .per_byte = 256, .fixed = 1u << 20) {
  hanse::auth::check_line_reader(hanse::as_text(input));
  hanse::auth::check_field_round_trip(hanse::as_text(input));
  if (const auto checkpoint = hanse::auth::decode_audit_checkpoint(hanse::as_text(input)))
    CHECK(hanse::auth::decode_audit_checkpoint(hanse::auth::encode_audit_checkpoint(*checkpoint)).has_value());
}
