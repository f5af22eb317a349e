// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_encryption.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>

#include "access/auth/audit/test_audit_directory.hpp"
#include "keys/encryption/node_keys.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

class EncryptedAudit : public testing::Test, public TestAuditDirectory {
 protected:
  EncryptedAudit() { write_small_file(password_file_, "correct horse battery\n", kSecretMode, false).value(); }

  void add_key() {
    ring_.insert(ring_.begin(), encryption::Key::generate(encryption::Cipher::aes));
    const auto wrapped = encryption::wrap_keys({.password_file = password_file_}, ring_).value();
    write_small_file(keys_file_, to_text(wrapped), kSecretMode, false).value();
  }

  const std::string password_file_ = parent.path() / "password";
  const std::string keys_file_ = parent.path() / encryption::kKeysFileName;
  encryption::KeyRing ring_;
};

TEST_F(EncryptedAudit, HidesEveryFieldThatNamesAPartyOrItsData) {
  add_key();
  AuditEvent event;
  for (const auto& [name, value] : audit_fields_of(event)) *value = fmt::format("marker of {}", name);
  AuditWriter writer(path);
  append(writer, event);
  for (const auto& [name, value] : audit_fields_of(event)) {
    EXPECT_EQ(read().contains(*value), name == "source" || name == "action" || name == "outcome") << name;
    EXPECT_EQ(search({.text = *value}).size(), 1) << name;
  }
}

TEST_F(EncryptedAudit, TheLargestEventFitsInALine) {
  add_key();
  AuditEvent event;
  for (const auto& field : audit_fields_of(event)) field.second->assign(2 * kAuditDetailSizeMax, '\x01');
  AuditWriter writer(path);
  append(writer, event);
  EXPECT_EQ(search().size(), 1);
}

TEST_F(EncryptedAudit, OneChainSpansPlainRecordsAndARotation) {
  AuditWriter writer(path);
  for (int i = 0; i < 2; ++i) {
    append(writer, {.caller = "ann"});
    add_key();
  }
  append(writer, {.caller = "ann"});
  EXPECT_EQ(search({.caller = "ann"}).size(), 3);
  const std::string lines = read();
  const std::string_view last = std::string_view(lines).substr(lines.rfind("{\"seq\""));
  AuditRecord newest = parse_audit_line(last.substr(0, last.size() - 1)).value();
  EXPECT_TRUE(decrypt_audit_record({ring_.front()}, newest));

  std::filesystem::remove(keys_file_);
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 3);
  EXPECT_EQ(search_audit_log(path, {}).error().code, Code::bad_key);
}

TEST_F(EncryptedAudit, WritesNothingWithoutAKeyButKeepsOneThatItHas) {
  add_key();
  AuditWriter running(path);
  append(running, {.caller = "ann"});
  write_small_file(keys_file_, "damaged", kSecretMode, false).value();
  const std::string entry = entry_of({.caller = "ann"});
  std::string_view entries = entry;
  EXPECT_FALSE(AuditWriter(path).append(entries));
  EXPECT_TRUE(running.append(entries));
  EXPECT_EQ(verify().records, 2);
  EXPECT_FALSE(read().contains("\"ann\""));
}

// Encrypting an entry again gives another line, so the head must come from the lines that are on the disk.
TEST_F(EncryptedAudit, ContinuesTheChainAfterAPartialWrite) {
  add_key();
  std::string all;
  for (int i = 0; i < 10; ++i) all += entry_of({.caller = "ann"});
  std::string_view entries = all;
  AuditWriter writer(path);
  rlimit original{};
  ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &original), 0);
  const rlimit small{1000, original.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &small), 0);
  const bool is_written = writer.append(entries).has_value();
  ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &original), 0);
  std::signal(SIGXFSZ, handler);
  EXPECT_FALSE(is_written);
  EXPECT_GT(writer.head().sequence, 0);
  EXPECT_TRUE(writer.append(entries));
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 10);
}

}  // namespace
}  // namespace hanse::auth
