// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/config.hpp"

#include <gtest/gtest.h>

#include "apps/export/service/init.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::exporter {
namespace {

Result<ExportConfig> parse_config(std::string_view text, const SourceOverride& node = {}) {
  ConfigFile file = TRY(ConfigFile::parse(text, "export.ini"));
  return read_export_config(file, "/reports", node);
}

TEST(ExportConfig, DefaultsToTheLocalNodeAndSqlite) {
  EXPECT_TRUE(parse_config("").value().sink.description.contains("/reports/hanse.db"));
  EXPECT_EQ(parse_config("").value().source.group->url, "http://127.0.0.1:8545");
  EXPECT_EQ(parse_config("", {.group = "group1"}).value().source.group->url, "http://127.0.0.1:20200");
}

TEST(ExportConfig, TheConfiguredTokenIsNotSentToAnotherNode) {
  const auto token_file = [](const SourceOverride& node) {
    return parse_config("[source]\nurl = https://a\ntoken_file = a.key\n", node)
        .value()
        .source.group->credentials.token_file;
  };
  EXPECT_EQ(token_file({}), "/reports/a.key");
  EXPECT_EQ(token_file({.url = "https://a"}), "/reports/a.key");
  EXPECT_EQ(token_file({.url = "https://b"}), "");
  EXPECT_EQ(token_file({.url = "https://b", .credentials = {.token_file = "b.key"}}), "b.key");
}

TEST(ExportConfig, FallsBackToTheListedNodesUnlessAnOptionNamesOne) {
  const char* text = "[source]\nurl = https://a, https://b\ntoken_file = a.key\n";
  const SourceConfig listed = parse_config(text).value().source;
  EXPECT_EQ(listed.group->url, "https://a");
  ASSERT_EQ(listed.fallbacks.size(), 1U);
  EXPECT_EQ(listed.fallbacks[0].group->url, "https://b");
  EXPECT_EQ(listed.fallbacks[0].group->credentials.token_file, "/reports/a.key");
  const SourceConfig named = parse_config(text, {.url = "https://b"}).value().source;
  EXPECT_TRUE(named.fallbacks.empty());
  EXPECT_EQ(named.group->credentials.token_file, "/reports/a.key");
  EXPECT_FALSE(parse_config("[source]\nurl = https://a, ftp://b\n"));
}

TEST(ExportConfig, LimitsOnlyAWebhookToValidAccounts) {
  const std::string webhook = "[sink]\ntype = webhook\nurl = https://a\nsecret_env = S\n";
  const std::string account = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
  EXPECT_FALSE(parse_config(webhook).value().sink.filter);
  EXPECT_TRUE(parse_config(webhook + "accounts = " + account).value().sink.filter);
  EXPECT_FALSE(parse_config("[sink]\naccounts = " + account));
  for (const char* list : {"", "alice", "0x70997970C51812dc3A010C7d01b50e0d17dc79c8"})
    EXPECT_FALSE(parse_config(webhook + "accounts = " + list)) << list;
}

TEST(ExportConfig, NamesTheInvalidKey) {
  for (const char* key : {"name", "from_block", "monitoring", "batch_mb", "commit_interval_ms", "indexes", "typo"}) {
    const auto config = parse_config(fmt::format("[export]\n{} = ?\n", key));
    ASSERT_FALSE(config) << key;
    EXPECT_TRUE(config.error().text.contains(key)) << config.error().text;
  }
}

TEST(ExportInit, WritesAValidFileForEverySinkAndNeverReplacesIt) {
  const TemporaryFolder directory("export-init");
  ASSERT_FALSE(sink_types().empty());
  for (const std::string& sink : sink_types()) {
    const InitOptions options{.path = directory.path() / (sink + ".ini"), .sink = sink, .without_contracts = true};
    const auto created = init_export(options);
    ASSERT_TRUE(created) << created.error().text;
    EXPECT_TRUE(load_export_config(options.path));
    EXPECT_FALSE(init_export(options));
  }
}

}  // namespace
}  // namespace hanse::exporter
