// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>

#include "apps/deploy/logs/log_query.hpp"
#include "base/temporary_folder.hpp"
#include "base/utc_time.hpp"

namespace hanse::deploy {
namespace {

using LogTexts = std::vector<std::string>;

// A host whose processes have log files. Their units do not exist, so the journal adds nothing.
class HostWithLogs : public testing::Test {
 protected:
  std::ofstream open_log(const std::string& process, const std::string& name) {
    std::filesystem::create_directories(folder_.path() / process / "log");
    return std::ofstream(folder_.path() / process / "log" / name, std::ios::app);
  }

  void write(const std::string& process, const std::string& name, std::int64_t time_ms, const std::string& rest) {
    open_log(process, name) << utc_text_ms(time_ms) << " " << rest << "\n";
  }

  HostLogs search(LogRequest request) const {
    request.processes = {"test-a", "test-b"};
    if (request.count == 0) request.count = kLogLinesMax;
    return search_host_logs({.data_directory = folder_.path()}, request).value();
  }

  LogTexts texts(const LogRequest& request) const {
    LogTexts all;
    for (const LogEntry& entry : search(request).entries) all.push_back(entry.text);
    return all;
  }

  TemporaryFolder folder_{"logs"};
};

TEST_F(HostWithLogs, MergesRotatedFilesAndAppliesEachFilter) {
  write("test-a", "node.2.log", 1'000, "error one");
  write("test-b", "node.log", 2'000, "info Two.*");
  write("test-a", "node.1.log", 3'000, "debug three");
  write("test-a", "node.log", 4'000, "warn four");
  write("test-a", "node.log", 4'000, "info five");
  EXPECT_EQ(texts({}), (LogTexts{"five", "four", "three", "Two.*", "one"}));
  EXPECT_EQ(texts({.level = LogLevel::warn}), (LogTexts{"four", "one"}));
  EXPECT_EQ(texts({.since_ms = 2'000, .until_ms = 3'000}), (LogTexts{"three", "Two.*"}));
  EXPECT_EQ(texts({.text = "tWO"}), LogTexts{"Two.*"});
  EXPECT_EQ(texts({.text = ".*"}), LogTexts{"Two.*"});
  EXPECT_EQ(texts({.count = 1}), LogTexts{"five"});
  EXPECT_TRUE(search({.count = 4}).is_cut);
  EXPECT_FALSE(search({.count = 5}).is_cut);
}

TEST_F(HostWithLogs, FollowsTheConfiguredFileButReturnsOnlyLogLines) {
  open_log("test-a", "other") << "-----BEGIN PRIVATE KEY-----\nMIGH\n" << std::string(3, '\0');
  write("test-a", "other", 1'000, "info \x1b[2J");
  std::ofstream(folder_.path() / "test-a/config.ini") << "[log]\nfile = log/other\n";
  EXPECT_EQ(texts({}), LogTexts{"\\x1b[2J"});
}

TEST_F(HostWithLogs, BoundsTheSizeOfAResponse) {
  for (int i = 0; i < 2'200; ++i) write("test-a", "node.log", 1'000 + i, "info " + std::string(5'000, 'x'));
  write("test-b", "node.log", 0, "info old");
  const HostLogs logs = search({});
  EXPECT_TRUE(logs.is_cut);
  ASSERT_EQ(logs.entries.size(), kHostLogBytesMax / logs.entries.at(0).text.size());
  EXPECT_EQ(logs.entries.front().time_ms, 3'199);
  EXPECT_TRUE(logs.problems.at(0).contains("8 MiB"));
}

TEST(JournalLine, GetsItsLevelFromTheTextOrThePriority) {
  const std::vector<std::tuple<std::string, LogLevel, std::string>> cases{
      {R"("PRIORITY":"6","MESSAGE":"Started")", LogLevel::info, "Started"},
      {R"("PRIORITY":"4","MESSAGE":"Failed")", LogLevel::warn, "Failed"},
      {R"("PRIORITY":"3","MESSAGE":"Failed")", LogLevel::error, "Failed"},
      {R"("PRIORITY":"6","MESSAGE":"error: no key")", LogLevel::error, "error: no key"},
      {R"("PRIORITY":"6","MESSAGE":"2030-01-31T23:59:59.999Z warn slow")", LogLevel::warn, "slow"},
      {R"("MESSAGE":[27,255,97])", LogLevel::info, "\\x1b\\xffa"},
  };
  for (const auto& [fields, level, text] : cases) {
    const LogEntry entry = parse_journal_line(R"({"__REALTIME_TIMESTAMP":"5000",)" + fields + "}").value();
    EXPECT_EQ(entry.time_ms, 5) << fields;
    EXPECT_EQ(entry.level, level) << fields;
    EXPECT_EQ(entry.text, text);
  }
  for (const char* line : {"", "[]", R"({"MESSAGE":"a"})", R"({"__REALTIME_TIMESTAMP":"1","MESSAGE":null})"})
    EXPECT_FALSE(parse_journal_line(line)) << line;
}

TEST(DeployLogQuery, SelectsHostsAndRejectsInvalidFilters) {
  const Deployment deployment{.processes = {{.name = "a", .host = "h1"}, {.name = "b", .host = "h2"}}};
  const auto requests =
      log_requests(deployment, {.processes = {"b"}, .level = "WARN", .since = "2h", .until = "1970-01-02"}, 7'200'005)
          .value();
  ASSERT_EQ(requests.size(), 1u);
  EXPECT_EQ(requests.at("h2").level, LogLevel::warn);
  EXPECT_EQ(requests.at("h2").since_ms, 5);
  EXPECT_EQ(requests.at("h2").until_ms, 86'400'000);
  const std::vector<LogQuery> invalid{{.processes = {"c"}}, {.level = "loud"},          {.since = "5"},
                                      {.since = "m"},       {.since = "-5m"},           {.since = "1m", .until = "2m"},
                                      {.lines = 0},         {.lines = kLogLinesMax + 1}};
  for (const LogQuery& query : invalid) {
    const auto result = log_requests(deployment, query, 1'000'000);
    ASSERT_FALSE(result) << &query - invalid.data();
    EXPECT_EQ(result.error().code, Code::bad_request);
  }
}

TEST(DeployLogQuery, KeepsTheLatestLinesWhicheverHostRespondsFirst) {
  const HostLogs first{.entries = {{.time_ms = 3, .text = "d"}, {.time_ms = 2, .text = "b"}}};
  const HostLogs second{.entries = {{.time_ms = 2, .text = "c"}, {.time_ms = 1, .text = "a"}}, .problems = {"\n"}};
  LogLines forwards, backwards;
  merge_host_logs(forwards, "h1", first, 3);
  merge_host_logs(forwards, "h2", second, 3);
  merge_host_logs(backwards, "h2", second, 3);
  merge_host_logs(backwards, "h1", first, 3);
  EXPECT_EQ(forwards.lines, backwards.lines);
  ASSERT_EQ(forwards.lines.size(), 3u);
  EXPECT_EQ(forwards.lines[0].text + forwards.lines[1].text + forwards.lines[2].text, "bcd");
  EXPECT_TRUE(forwards.is_cut);
  EXPECT_EQ(forwards.problems.at(0).text, "\\x0a");
}

}  // namespace
}  // namespace hanse::deploy
