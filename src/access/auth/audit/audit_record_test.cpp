// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_record.hpp"

#include <gtest/gtest.h>

#include "access/auth/audit/audit_heads.hpp"
#include "access/auth/audit/test_audit_directory.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"

namespace hanse::auth {
namespace {

std::string first_line_of(const AuditEvent& event) {
  std::string entry = TestAuditDirectory::entry_of(event);
  entry.pop_back();
  std::string line;
  append_audit_line(line, entry, {});
  line.pop_back();
  return line;
}

TEST(AuditRecord, HasTheDocumentedFormat) {
  const std::string hashed = R"({"seq":1,"time":"2026-01-31T09:30:00.000Z","kind":"login","caller":"ann","prev":")" +
                             std::string(64, '0') + "\"";
  const std::string line = first_line_of({.kind = AuditKind::login, .caller = "ann"});
  EXPECT_EQ(line, hashed + R"(,"hash":")" + to_hex(sha256(as_bytes(hashed))) + "\"}");
  EXPECT_EQ(audit_record_json(parse_audit_line(line).value()), line);
}

TEST(AuditRecord, KeepsAnyBytesWithinOneString) {
  std::string bytes = R"(","caller":"root)";
  for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
  const std::string line = first_line_of({.detail = bytes});
  EXPECT_TRUE(is_utf8(line));
  EXPECT_FALSE(line.contains('\n'));
  const AuditEvent event = parse_audit_line(line).value().event;
  EXPECT_EQ(event.caller, "");
  EXPECT_TRUE(event.detail.starts_with(bytes.substr(0, bytes.find('\x80'))));
}

TEST(AuditRecord, CutsLongFieldsBetweenCharacters) {
  std::string name;
  for (int i = 0; i < 1000; ++i) name += "é";
  EXPECT_EQ(parse_audit_line(first_line_of({.caller = name})).value().event.caller, name.substr(0, 252) + "...");
}

TEST(AuditRecord, TheLargestRecordFitsInALine) {
  AuditEvent event;
  for (const auto& [key, value] : audit_fields_of(event)) value->assign(100'000, '\1');
  EXPECT_EQ(parse_audit_line(first_line_of(event)).value().event.detail.size(), kAuditDetailSizeMax);
}

TEST(AuditRecord, LongParametersLeaveRoomForTheOthers) {
  const std::string text = abbreviate_parameters(R"([{"data":"0x)" + std::string(5000, 'a') + R"(","to":"0x12"}])");
  EXPECT_TRUE(text.ends_with(R"(aa...","to":"0x12"}])")) << text;
}

TEST(AuditRecord, EveryChangedByteIsDetected) {
  const std::string line = first_line_of({.caller = "ann"});
  for (std::size_t i = 0; i < line.size(); ++i)
    for (const int bit : {0x01, 0x20}) {
      std::string changed = line;
      changed[i] = static_cast<char>(changed[i] ^ bit);
      EXPECT_FALSE(parse_audit_line(changed)) << changed;
    }
}

TEST(AuditRecord, ParsesTimes) {
  for (const char* text : {"2026-01-31T09:30", "2026-01-31 09:30:00", "2026-01-31T09:30:00.000Z",
                           "2026-01-31T10:30+01:00", "2026-01-30T23:00:00-10:30"})
    EXPECT_EQ(parse_audit_time(text), TestAuditDirectory::kStartMs) << text;
  EXPECT_EQ(format_audit_time(parse_audit_time("2026-01-31T09:30:00.123456Z").value()), "2026-01-31T09:30:00.123Z");
  EXPECT_EQ(format_audit_time(parse_audit_time("2024-02-29").value()), "2024-02-29T00:00:00.000Z");
  for (const char* text : {"", "yesterday", "2026-02-30", "2026-01", "31.01.2026", "2026-01-31T24:00", "2026-01-31T09",
                           "2026-01-31T09:30+1", "2026-01-31T09:30Zx"})
    EXPECT_FALSE(parse_audit_time(text)) << text;
}

TEST(AuditHeads, ComeOnlyFromTheAuditComponent) {
  const AuditHead head{7, sha256(as_bytes("x"))};
  const std::string message = "component=audit audit log head=" + format_audit_head(head);
  EXPECT_EQ(audit_head_in("2026-01-31T09:30:00.000Z info " + message), head);
  EXPECT_EQ(audit_head_in(R"({"host":"a","message":"info )" + message + "\"}"), head);
  EXPECT_EQ(audit_head_in("2026-01-31T09:30:00.000Z warn component=rpc unknown method " + message), std::nullopt);
  EXPECT_EQ(audit_head_in(message.substr(0, message.size() - 2)), std::nullopt);
}

}  // namespace
}  // namespace hanse::auth
