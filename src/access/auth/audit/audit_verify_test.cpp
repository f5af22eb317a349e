// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <cstdlib>

#include "access/auth/audit/test_audit_directory.hpp"
#include "os/files.hpp"
#include "testing/saved_text.hpp"
#include "testing/source_dir.hpp"

namespace hanse::auth {
namespace {

using Lines = std::vector<std::string>;

class AuditVerify : public testing::Test, public TestAuditDirectory {
 protected:
  // Runs the Python script of the manual on the log. Returns true if it accepts the log.
  bool passes_script() const {
    const std::string page = read_text_file(std::string(kSourceDir) + "/docs/operate/audit-log.md").value();
    const std::string opening = "```python\n";
    const std::size_t start = page.find(opening) + opening.size();
    std::ofstream(parent.path() / "check.py") << page.substr(start, page.find("```", start) - start);
    const std::string command =
        fmt::format("cd '{}' && python3 check.py audit/audit-*.jsonl >out 2>&1", parent.path().string());
    return std::system(command.c_str()) == 0;  // NOLINT(bugprone-command-processor)
  }
};

TEST_F(AuditVerify, AMissingDirectoryIsAnEmptyLog) {
  EXPECT_EQ(verify().records, 0);
  EXPECT_EQ(problem(), "");
}

TEST_F(AuditVerify, TheChainContinuesAcrossFilesAndWriters) {
  fill(7, kSmallFile);
  const AuditHead head = fill(6, kSmallFile);
  EXPECT_EQ(list_audit_files(path).value(), (std::vector<std::uint64_t>{1, 6, 11}));
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 13);
  EXPECT_EQ(verify().head, head);
}

TEST_F(AuditVerify, FindsAnEditedRecord) {
  fill(5);
  edit_lines([](Lines& lines) { lines[2].replace(lines[2].find("act3"), 4, "act9"); });
  EXPECT_EQ(problem(), "3: record 3 was altered: it does not match its hash");
  EXPECT_EQ(verify().problem->file, file());
  EXPECT_EQ(verify().records, 2);
}

TEST_F(AuditVerify, FindsAnEditedRecordWithANewHash) {
  fill(5);
  edit_lines([](Lines& lines) {
    std::string entry = entry_of({.action = "forged"});
    entry.pop_back();
    lines[2].clear();
    append_audit_line(lines[2], entry, {2, parse_audit_line(lines[1]).value().hash});
    lines[2].pop_back();
  });
  EXPECT_EQ(problem(), "4: record 4 does not chain to record 3: one of them was replaced");
}

TEST_F(AuditVerify, FindsDeletedReorderedInsertedAndCutRecords) {
  using Edit = void (*)(Lines&);
  const std::vector<std::pair<Edit, const char*>> cases = {
      {[](Lines& lines) { lines.erase(lines.begin() + 1); }, "2: expected record 2 but found record 3"},
      {[](Lines& lines) { lines.erase(lines.begin()); }, "1: the file should start with record 1"},
      {[](Lines& lines) { std::swap(lines[2], lines[3]); }, "3: expected record 3 but found record 4"},
      {[](Lines& lines) { lines.insert(lines.begin() + 2, lines[1]); }, "3: expected record 3 but found record 2"},
      {[](Lines& lines) { lines.insert(lines.begin() + 2, "{}"); }, "3: the line is not an audit record"},
      {[](Lines& lines) { lines[1].insert(0, 100'000, ' '); }, "2: the line is not an audit record"},
      {[](Lines& lines) { lines[1].resize(100); }, "2: the line is not an audit record"},
      {[](Lines& lines) { lines[4].resize(100); }, "5: the line is not an audit record"},
  };
  fill(5);
  const std::string original = read();
  for (const auto& [edit, expected] : cases) {
    write(original);
    edit_lines(edit);
    EXPECT_TRUE(problem().starts_with(expected)) << problem() << " instead of " << expected;
  }
}

TEST_F(AuditVerify, FindsAMissingMiddleFile) {
  fill(13, kSmallFile);
  std::filesystem::remove(file(6));
  EXPECT_EQ(problem(), "1: records 6 to 10 are missing: a file was removed or truncated");
  EXPECT_EQ(verify().problem->file, file(11));
}

TEST_F(AuditVerify, OnlyTheNewestFileMayHaveATornLine) {
  fill(7, kSmallFile);
  write(read(1) + R"({"seq":6,)", 1);
  EXPECT_EQ(problem(), "6: the line is not an audit record");
}

TEST_F(AuditVerify, StartsAfterArchivedFiles) {
  const AuditHead old_head = fill(2, kSmallFile);
  const AuditHead last_archived = fill(3, kSmallFile);
  const AuditHead head = fill(8, kSmallFile);
  std::filesystem::remove(file(1));
  EXPECT_EQ(problem({.heads = {head, old_head, last_archived}}), "");
  EXPECT_EQ(verify({.heads = {head, old_head, last_archived}}).heads_matched, 2);
  EXPECT_EQ(verify().first_sequence, 6);
  EXPECT_TRUE(problem({.heads = {old_head}}).starts_with("0: no head can be compared"));
}

TEST_F(AuditVerify, AHeadRevealsTruncation) {
  const AuditHead head = fill(5);
  edit_lines([](Lines& lines) { lines.resize(3); });
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(problem({.heads = {head}}),
            "0: the log was truncated: it ends at record 3, but previously reached record 5");
  std::filesystem::remove_all(path);
  EXPECT_TRUE(problem({.heads = {head}}).starts_with("0: the log was truncated"));
}

TEST_F(AuditVerify, AHeadRevealsARewrittenChain) {
  const AuditHead head = fill(5);
  std::filesystem::remove_all(path);
  fill(8, kAuditFileSize, "forged");
  EXPECT_TRUE(problem({.heads = {head}}).starts_with("5: the log was rewritten at or before record 5"));
}

TEST_F(AuditVerify, CopiesGiveTheSameResultOrNameTheirEncoding) {
  const AuditHead head = fill(5);
  for (const Saved& saved : saved_by_all(read())) {
    write(saved.bytes);
    const auto result = verify_audit_log(path, {.heads = {head}});
    if (saved.bytes.contains('\0')) {
      EXPECT_TRUE(!result && result.error().text.contains("UTF-16")) << saved.way;
    } else if (!saved.bytes.contains('\n')) {
      EXPECT_TRUE(!result && result.error().text.contains("carriage returns")) << saved.way;
    } else {
      EXPECT_FALSE(result.value().problem) << saved.way;
      EXPECT_EQ(search().size(), 5) << saved.way;
    }
  }
}

TEST_F(AuditVerify, CanBeLimitedToRecentRecords) {
  const AuditHead head = fill(3000, 50'000);
  edit_lines([](Lines& lines) { lines.erase(lines.begin() + 1); });
  const AuditVerification recent = verify({.recent_bytes = 120'000});
  EXPECT_FALSE(recent.problem);
  EXPECT_TRUE(recent.is_partial);
  EXPECT_EQ(recent.head, head);
  EXPECT_NEAR(static_cast<double>(recent.records), 500, 30);
  EXPECT_NE(problem({.recent_bytes = 10'000'000}), "");
  edit_lines([](Lines& lines) { lines.back()[20] = 'x'; }, list_audit_files(path).value().back());
  EXPECT_NE(problem({.recent_bytes = 120'000}), "");
}

TEST_F(AuditVerify, TheManualsScriptAgrees) {
  fill(12, kSmallFile);
  AuditWriter writer(path);
  append(writer, {.detail = "\xff\r\n\"\\ é \xe2\x80\xa8"});
  EXPECT_TRUE(passes_script());
  const std::string original = read(6);
  write(with_line_ends(original, "\r\n"), 6);
  EXPECT_TRUE(passes_script());
  write(original, 6);
  edit_lines([](Lines& lines) { lines[1].replace(lines[1].find("act7"), 4, "act0"); }, 6);
  EXPECT_FALSE(passes_script());
  std::filesystem::remove(file(6));
  EXPECT_FALSE(passes_script());
  std::filesystem::remove(file(1));
  EXPECT_TRUE(passes_script());
}

}  // namespace
}  // namespace hanse::auth
