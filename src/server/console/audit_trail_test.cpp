// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/audit_trail.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "base/temporary_folder.hpp"

namespace hanse::console {
namespace {

TEST(AuditEventOfARequest, SeparatesChangesLoginsAndDenials) {
  using enum auth::AuditKind;
  const Error refused{Code::refused, "no"}, limited{Code::rate_limited, "wait"}, down{Code::unreachable, "down"};
  const std::tuple<AuditedRequest, auth::AuditKind, const char*> cases[] = {
      {{.method = "save-user"}, change, "ok"},
      {{.method = "change-group", .error = refused}, change, "failed"},
      {{.method = "users", .error = refused, .is_denied = true}, denial, "denied"},
      {{.method = "account", .is_read = true}, read, "ok"},
      {{.method = "login-ldap"}, login, "ok"},
      {{.method = "login", .error = refused}, denial, "denied"},
      {{.method = "login", .error = limited}, denial, "rate-limited"},
      {{.method = "login-oidc", .error = down}, denial, "failed"},
  };
  for (const auto& [request, kind, outcome] : cases) {
    EXPECT_EQ(audit_event_of({}, request).kind, kind) << request.method;
    EXPECT_EQ(audit_event_of({}, request).outcome, outcome) << request.method;
  }
}

TEST(AuditEventOfARequest, NamesTheTargetAndQuotesTextThatLooksLikeArguments) {
  const auth::AuditEvent event = audit_event_of(
      {.name = "ada"}, {"set-label", {{"group", "group0"}, {"address", "0x12"}, {"label", "a; role: admin"}}});
  EXPECT_EQ(event.caller, "ada");
  EXPECT_EQ(event.group, "group0");
  EXPECT_EQ(event.target, "0x12");
  EXPECT_EQ(event.detail, "label: \"a; role: admin\"");
}

TEST(AuditEventOfARequest, NoUserPassesForTheCommand) {
  EXPECT_EQ(audit_event_of({.is_owner = true}, {}).caller, "(hanse console)");
  EXPECT_EQ(audit_event_of({.name = "(hanse console)"}, {}).caller, "user (hanse console)");
  const auto database = Database::open("").value();
  EXPECT_FALSE(Users(*database).save("(Hanse Console)", Role::admin, "a long password"));
}

// Users u0 to u2 are saved without the chained log, and u3 to u5 with it.
class AuditTrailTest : public testing::Test {
 protected:
  AuditTrailTest() {
    Registry metrics;
    auth::AuditLog chain(directory_, metrics, Log());
    const auto database = Database::open(path_).value();
    int i = 0;
    AuditTrail trail(*database, [&] { return i < 3 ? nullptr : &chain; }, folder_.path(), Log());
    for (; i < 6; ++i)
      trail.record({.name = i % 2 == 0 ? "ada" : "bob"}, {"save-user", {{"name", fmt::format("u{}", i)}}}, i);
  }

  std::string find_targets(auth::AuditQuery query) const {
    const auto database = Database::open(path_).value();
    const AuditTrail trail(*database, [] { return nullptr; }, folder_.path(), Log());
    std::string targets;
    do {
      const Json page = trail.search(query).value();
      EXPECT_LE(page.at("items").size(), query.limit);
      for (const Json& item : page.at("items")) targets += item.value("target", "");
      query.cursor = page.at("older").is_null() ? "" : page.value("older", "");
    } while (!query.cursor.empty());
    return targets;
  }

  const TemporaryFolder folder_{"audit-trail"};
  const std::string path_ = folder_.path() / "console.db", directory_ = folder_.path() / "audit";
};

TEST_F(AuditTrailTest, ListsEachEventOnceAtAnyPageSize) {
  for (std::size_t limit = 1; limit <= 7; ++limit) EXPECT_EQ(find_targets({.limit = limit}), "u5u4u3u2u1u0") << limit;
}

TEST_F(AuditTrailTest, FiltersBothKindsOfEntry) {
  EXPECT_EQ(find_targets({.caller = "ADA"}), "u4u2u0");
  EXPECT_EQ(find_targets({.text = "Bo"}), "u5u3u1");
  EXPECT_EQ(find_targets({.text = "%"}), "");
  EXPECT_EQ(find_targets({.kind = auth::AuditKind::denial}), "");
  EXPECT_EQ(find_targets({.since_ms = 1, .until_ms = 2}), "u1");
}

TEST_F(AuditTrailTest, ACheckpointRevealsADeletedLog) {
  const auto database = Database::open(path_).value();
  const AuditTrail trail(*database, [] { return nullptr; }, folder_.path(), Log());
  const auth::AuditHead head = auth::parse_audit_head(trail.verify({}).value().value("head", "")).value();
  EXPECT_EQ(trail.verify(head).value().at("has_head"), true);
  std::filesystem::remove_all(directory_);
  EXPECT_NE(trail.verify(head).value().at("problem"), "");
}

TEST_F(AuditTrailTest, ReportsEventsThatTheLogDropped) {
  const auto database = Database::open(path_).value();
  const AuditTrail trail(*database, [] { return nullptr; }, folder_.path(), Log());
  const std::string action(auth::kAuditDropped);
  ASSERT_TRUE(auth::append_audit_event(directory_, {.source = "web3", .action = action}));
  EXPECT_EQ(trail.verify({}).value().at("dropped_events"), 0);
  ASSERT_TRUE(
      auth::append_audit_event(directory_, {.source = std::string(auth::kAuditNoticeSource), .action = action}));
  EXPECT_EQ(trail.verify({}).value().at("dropped_events"), 1);
}

TEST_F(AuditTrailTest, KeepsEveryRowAndTheSchemaVersionForOlderReleases) {
  const auto database = Database::open(path_).value();
  EXPECT_EQ(database->run("SELECT * FROM audit")->size(), 6u);
  EXPECT_EQ(database->run("PRAGMA user_version")->at(0).at("user_version"), 1);
  EXPECT_TRUE(database->run("SELECT * FROM sqlite_schema WHERE type = 'trigger'")->empty());
}

}  // namespace
}  // namespace hanse::console
