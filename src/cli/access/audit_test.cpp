// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/access/audit.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "access/auth/audit/audit_log.hpp"
#include "access/auth/audit/test_audit_directory.hpp"

namespace hanse::cli {
namespace {

class AuditCommand : public testing::Test, public auth::TestAuditDirectory {
 protected:
  // Returns the exit code, and sets `output` and `errors`.
  int run(std::vector<std::string> words) {
    Commands commands;
    add_audit(commands);
    words.insert(words.begin(), {"hanse", "audit"});
    std::vector<const char*> argv(words.size());
    std::ranges::transform(words, argv.begin(), [](const std::string& word) { return word.c_str(); });
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    const int code = commands.run(static_cast<int>(argv.size()), argv.data());
    output = testing::internal::GetCapturedStdout();
    errors = testing::internal::GetCapturedStderr();
    return code;
  }

  const std::string node = parent.path().string();
  std::string output;
  std::string errors;
};

TEST_F(AuditCommand, VerifyNamesTheFileAndLine) {
  EXPECT_EQ(run({"verify", node}), kFailed);
  EXPECT_TRUE(errors.contains("contains no audit log")) << errors;
  const std::string head = auth::format_audit_head(fill(3));
  EXPECT_EQ(run({"verify", node}), kDone);
  EXPECT_TRUE(output.contains("ok, 3 records\n  head " + head)) << output;
  edit_lines([](std::vector<std::string>& lines) { lines.erase(lines.begin() + 1); });
  EXPECT_EQ(run({"verify", node}), kFailed);
  EXPECT_TRUE(output.contains(file() + ":2: expected record 2")) << output;
  EXPECT_EQ(run({"verify", path, "-o", "json"}), kFailed);
  EXPECT_EQ(nlohmann::json::parse(output).at("logs").at(0).at("problem").at("line"), 2);
}

TEST_F(AuditCommand, VerifyComparesHeads) {
  const std::string log_file = node + "/node.log";
  {
    Registry metrics;
    auth::AuditLog log(path, metrics, Log::open({.file = log_file}).value());
    for (int i = 0; i < 3; ++i) log.record({});
  }
  const std::string head = auth::format_audit_head(verify().head);
  EXPECT_EQ(run({"verify", "--heads-from", log_file, "--head", head, node}), kDone) << errors;
  edit_lines([](std::vector<std::string>& lines) { lines.pop_back(); });
  EXPECT_EQ(run({"verify", node, "--heads-from", log_file}), kFailed);
  EXPECT_TRUE(output.contains("truncated")) << output;
  EXPECT_EQ(run({"verify", node, "--head", head}), kFailed);
  EXPECT_EQ(run({"verify", node, "--head", "3"}), kUsage);
}

TEST_F(AuditCommand, VerifyFailsAfterALossUntilItIsAcknowledgedAndSkipped) {
  ASSERT_TRUE(auth::append_audit_event(path, {}));
  std::filesystem::remove_all(path);
  for (const std::string& directory : {node, path + "/"}) {
    EXPECT_EQ(run({"verify", directory}), kFailed);
    EXPECT_TRUE(output.contains("hanse audit acknowledge")) << output;
  }
  EXPECT_EQ(run({"acknowledge", node, "--reason", " "}), kUsage);
  EXPECT_EQ(run({"acknowledge", node, "--reason", "INC-1"}), kDone);
  EXPECT_NE(search().at(0).event.caller, "");
  EXPECT_EQ(run({"verify", node}), kFailed);
  EXPECT_TRUE(output.contains("INCOMPLETE")) << output;
  EXPECT_EQ(run({"verify", node, "--skip", "history"}), kDone);
  EXPECT_TRUE(output.contains("acknowledged losses: 1")) << output;
}

TEST_F(AuditCommand, SearchFiltersAndKeepsClientsTextInItsField) {
  fill(3);
  ASSERT_TRUE(auth::append_audit_event(path, {.kind = auth::AuditKind::denial, .action = "x caller=root\n\x1b[2J"}));
  EXPECT_EQ(run({"search", node, "--kind", "Denial"}), kDone);
  EXPECT_TRUE(output.ends_with("  #4  denial action=\"x caller=root\\n\\u001b[2J\"\n")) << output;
  EXPECT_EQ(run({"search", node, "--since", "2026-01-31T11:30", "--until", "2026-01-31T12:30Z"}), kDone);
  EXPECT_EQ(output, "2026-01-31T11:30:00.000Z  #2  change action=act2\n");
  EXPECT_EQ(run({"search", node, "--text", "ACT", "--kind", "change", "--limit", "2", "-o", "json"}), kDone);
  EXPECT_EQ(nlohmann::json::parse(output).at("matches").at(1).at("record").at("seq"), 2);
  EXPECT_EQ(nlohmann::json::parse(output).at("more"), true);
  EXPECT_EQ(run({"search", node, "--since", "yesterday"}), kUsage);
}

}  // namespace
}  // namespace hanse::cli
