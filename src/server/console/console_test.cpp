// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "keys/encryption/node_keys.hpp"
#include "os/files.hpp"
#include "server/console/alerts/alert_sender.hpp"
#include "server/console/alerts/notify.hpp"
#include "server/console/arguments.hpp"
#include "server/console/log_tail.hpp"
#include "server/console/page_files.hpp"
#include "server/console/users.hpp"

namespace hanse::console {
namespace {

net::HttpRequest request_from(std::string peer, std::vector<net::HttpField> fields) {
  return {.fields = std::move(fields), .peer = std::move(peer)};
}

TEST(Visitor, OnlyAUserOfThisMachineIsLocal) {
  for (const char* peer : {"127.0.0.1:4000", "[::1]:4000", "[::ffff:127.0.0.1]:4000"})
    for (const char* host : {"127.0.0.1:8600", "LocalHost", "[::1]:8600"})
      EXPECT_TRUE(is_local(request_from(peer, {{"Host", host}}))) << peer << host;
  for (const char* host : {"127.0.0.1.example.org:8600", "localhost.example.org", ""})
    EXPECT_FALSE(is_local(request_from("127.0.0.1:4000", {{"Host", host}}))) << host;
  EXPECT_FALSE(is_local(request_from("192.0.2.1:4000", {{"Host", "localhost"}})));
  EXPECT_TRUE(
      is_local(request_from("127.0.0.1:4000", {{"Host", "localhost:8600"}, {"Origin", "http://localhost:8600"}})));
  EXPECT_FALSE(
      is_local(request_from("127.0.0.1:4000", {{"Host", "localhost:8600"}, {"Origin", "http://localhost:3000"}})));
}

TEST(Visitor, AnotherMachineNeedsTls) {
  net::HttpRequest request = request_from("192.0.2.1:4000", {{"Host", "localhost"}, {"X-Forwarded-Proto", "https"}});
  EXPECT_FALSE(is_private(request, "0.0.0.0"));
  EXPECT_TRUE(is_private(request, "192.0.2.1")) << "as `hanse console` comes where the node listens at one address";
  request.has_tls = true;
  EXPECT_TRUE(is_private(request, "0.0.0.0"));
  EXPECT_FALSE(is_local(request));
}

int guesses_in_an_hour(const auto& name_of, const auto& address_of) {
  LoginThrottle throttle;
  int guesses = 0;
  for (int second = 0; second < 3'600; ++second)
    guesses += throttle.begin(name_of(second), address_of(second), TimeMs{1'000} * second) == 0 ? 1 : 0;
  return guesses;
}

TEST(LoginThrottle, BoundsGuessesByAddressAndByName) {
  const auto same = [](int) { return "one"; };
  const auto each_time_another = [](int second) { return std::to_string(second); };
  EXPECT_LT(guesses_in_an_hour(each_time_another, same), 20);
  EXPECT_LT(guesses_in_an_hour(same, each_time_another), 90);
  EXPECT_EQ(guesses_in_an_hour(each_time_another, each_time_another), 3'600);
}

TEST(LoginThrottle, AnOwnLoginDoesNotForgiveGuessesAtOthers) {
  LoginThrottle throttle;
  int guesses = 0;
  for (int i = 0; i < 100; ++i) {
    guesses += throttle.begin(std::to_string(i), "here", 0) == 0 ? 1 : 0;
    if (throttle.begin("own", "here", 0) == 0) throttle.succeed("own", "here");
  }
  EXPECT_EQ(guesses, 5);
}

TEST(SharedTables, AreReplacedCompletelyOrNotAtAll) {
  const auto from = Database::open("").value(), to = Database::open("").value();
  EXPECT_EQ(from->export_shared().value(), std::nullopt);
  ASSERT_TRUE(from->run("INSERT INTO rules VALUES ('slow', 'latency_ms', '>', 0.1, NULL)"));
  ASSERT_TRUE(to->run("INSERT INTO users VALUES ('old', 'admin', 'hash')"));
  const std::string text = from->export_shared().value().value(), before = to->export_shared().value().value();
  for (const char* damaged : {"", "[]", R"({"users":[]})", R"({"users":[],"rules":[{"name":[]}]})"}) {
    EXPECT_FALSE(to->import_shared(damaged, true));
    EXPECT_EQ(to->export_shared().value(), before);
  }
  ASSERT_TRUE(to->import_shared(text, true));
  EXPECT_EQ(to->export_shared().value(), text);
  EXPECT_EQ(to->run("SELECT group_concat(data) AS data FROM replaced_data").value().at(0).at("data"), before);
  ASSERT_TRUE(from->run("DELETE FROM rules"));
  EXPECT_FALSE(from->export_shared().value().value().contains("slow"));
}

TEST(Users, ASessionEndsWithItsTimeAndItsUser) {
  const auto database = Database::open("").value();
  Users users(*database);
  EXPECT_FALSE(users.save("Ada", Role::admin, "九个字符的密码不够"));
  ASSERT_TRUE(users.save("Ada", Role::admin, "long enough"));
  EXPECT_EQ(users.log_in("ada", "Long enough", "here", 0, 100).error().text,
            users.log_in("nobody", "x", "here", 0, 100).error().text);
  const std::string token = users.log_in("ada", "long enough", "here", 0, 100).value();
  ASSERT_TRUE(users.save("ADA", Role::viewer, ""));
  EXPECT_EQ(users.visitor_with(token, 99)->role, Role::viewer);
  EXPECT_EQ(users.visitor_with(token, 100)->role, Role::none);
  EXPECT_FALSE(json_text(database->run("SELECT * FROM sessions, users").value()).contains(token));
  ASSERT_TRUE(database->run("DELETE FROM users"));
  ASSERT_TRUE(users.save("Ada", Role::admin, "somebody else"));
  EXPECT_EQ(users.visitor_with(token, 99)->role, Role::none);
}

TEST(Database, OfAnEncryptedNodeTakesOverThePlainOneAndShowsNothing) {
  const TemporaryFolder folder("console");
  const std::string path = folder.path() / "console.db", password = folder.path() / "password";
  const char* const add = "INSERT INTO labels VALUES ('group0', ?1, ?1)";
  ASSERT_TRUE(Database::open(path).value()->run(add, {"the first label"}));
  std::ofstream(password) << "correct horse";
  std::ofstream(folder.path() / "encryption.ini")
      << to_text(encryption::wrap_keys({password}, {encryption::Key::generate(encryption::Cipher::aes)}).value());
  const auto open = Database::open(path).value();
  ASSERT_TRUE(open->run(add, {"the second label"}));
  EXPECT_EQ(Database::open(path).value()->run("SELECT * FROM labels")->size(), 2u) << "as after a kill";
  for (const auto& entry : std::filesystem::directory_iterator(folder.path()))
    EXPECT_FALSE(read_small_file(entry.path())->contains("label")) << entry.path();
  std::filesystem::resize_file(path + ".enc", 10'000);
  EXPECT_EQ(Database::open(path).error().code, Code::corrupt);
}

TEST(Database, OfAnEncryptedNodeDelaysOnlySamplesWhateverTheStatementMentions) {
  const TemporaryFolder folder("console");
  const std::string path = folder.path() / "console.db", password = folder.path() / "password";
  std::ofstream(password) << "correct horse";
  std::ofstream(folder.path() / "encryption.ini")
      << to_text(encryption::wrap_keys({password}, {encryption::Key::generate(encryption::Cipher::aes)}).value());
  const auto open = Database::open(path).value();
  ASSERT_TRUE(open->run("INSERT INTO labels VALUES ('group0', 'a', 'the samples contract')"));
  ASSERT_TRUE(open->run("INSERT INTO samples(ledger, at_s) VALUES ('group0', 1)"));
  const auto after_kill = Database::open(path).value();
  EXPECT_EQ(after_kill->run("SELECT * FROM labels")->size(), 1U);
  EXPECT_EQ(after_kill->run("SELECT * FROM samples")->size(), 0U);
}

TEST(Database, OfALaterReleaseIsNotTouched) {
  const TemporaryFolder folder("console");
  const std::string path = folder.path() / "console.db";
  ASSERT_TRUE(Database::open(path).value()->run("PRAGMA user_version = 2"));
  EXPECT_EQ(Database::open(path).error().code, Code::newer_data);
}

TEST(Arguments, AreTheSameFromAQueryAndFromJson) {
  const Field fields[] = {{"label"},
                          {"count", Kind::number},
                          {"all", Kind::flag},
                          {"data", Kind::data},
                          {"level", Kind::choice, true, "warn error"},
                          {"password", Kind::secret}};
  const auto query =
      Arguments::check(parse_query("label=+%E9%BA%A6%25&count=7&all=TRUE&data=BEEF&level=Warn&password=x"), fields);
  const Json given{{"label", "麦%"}, {"count", 7}, {"all", true}, {"data", "0xbeef"}, {"level", "warn"}};
  EXPECT_EQ(query->summary(fields), given);
  for (const Json& wrong : {Json{{"label", "a\nb"}}, Json{{"label", " "}}, Json{{"count", -1}}, Json{{"count", 1.5}},
                            Json{{"level", "info"}}, Json{{"more", 1}}}) {
    Json all = given;
    all["password"] = "x";
    all.update(wrong);
    EXPECT_TRUE(Arguments::check(all, fields).error().text.contains(wrong.begin().key())) << wrong;
  }
}

TEST(Json, LongListsAreReadAndBracketsInTextsDoNotCount) {
  std::string list = R"(["\\", "\")" + std::string(100, '[') + '"';
  for (int i = 0; i < 200'000; ++i) list += ",{}";
  EXPECT_EQ(parse_json(list + "]").value().size(), 200'002u);
  EXPECT_FALSE(parse_json(std::string(65, '[') + std::string(65, ']')));
}

TEST(Series, CountersBecomeRatesAndLabelsSelect) {
  const Series before = parse_series("a_total{group=\"g\"} 10\nb 1\n"),
               now = parse_series(
                   "# HELP\na_total{group=\"g\"} 30\na_total{group=\"g2\"} 5\nb 4\nb_more 9\nb_bucket{le=\"1\"} 3\n");
  EXPECT_EQ(with_rates(now, before, 2), (Series{{"a_total{group=\"g\"}", 10}, {"b", 4}, {"b_more", 9}}));
  EXPECT_EQ(sum_of(now, "a_total"), 35);
  EXPECT_EQ(sum_of(now, " a_total { group=\"g\" }"), 30);
  EXPECT_EQ(sum_of(now, "b"), 4);
  EXPECT_EQ(sum_of(now, "a"), std::nullopt);
}

TEST(Alerts, AMemberIsAwayOrBehindOrNeither) {
  const auto node = [](std::uint8_t first) { return NodeId{{first}}; };
  GroupFacts facts{
      .self = node(0), .peers = {{node(1), 50}, {node(2), 49}}, .names = {{node(3), "bank"}}, .earlier_number = 50};
  for (std::uint8_t i = 0; i < 4; ++i) facts.config.sealers.push_back({node(i)});
  std::vector<Finding> found;
  find_in_group(facts, found);
  ASSERT_EQ(found.size(), 2u);
  EXPECT_TRUE(found[0].kind == "member_behind" && found[0].text.starts_with("0200000000000000 is at block 49"));
  EXPECT_TRUE(found[1].kind == "member_away" && found[1].text.starts_with("bank "));
}

TEST(Alerts, EveryProblemNamesItsRunbookInNotifications) {
  for (std::size_t kind = 0; kind < port::kProblemNames.size(); ++kind) {
    std::vector<Finding> found;
    find_in_problems("group0", {{static_cast<port::ProblemKind>(kind)}}, found);
    const Alert alert{found.at(0), 0, true};
    EXPECT_TRUE(notification({"slack"}, "node", {&alert, 1}, 0).body.contains("docs/operate/runbooks/")) << kind;
  }
}

TEST(Alerts, TheRunbookDependsOnTheGroupAndSeverity) {
  using enum port::ProblemKind;
  EXPECT_TRUE(runbook_for(name_of(halted), port::Severity::stopped, true).ends_with("#halted-group"));
  EXPECT_TRUE(runbook_for(name_of(halted), port::Severity::stopped, false).ends_with("#stopped-channel"));
  EXPECT_TRUE(runbook_for(name_of(halted), port::Severity::error, true).ends_with("#key-unavailable"));
}

TEST(Alerts, AreToldOnceWhenTheyHaveLastedWhenTheyGetWorseAndWhenTheyEnd) {
  Alerts alerts;
  Finding finding{.key = "k", .lasts_ms_min = 10};
  EXPECT_TRUE(alerts.update({finding}, 0).empty());
  EXPECT_TRUE(alerts.update({}, 5).empty());
  EXPECT_TRUE(alerts.update({finding}, 10).empty() && alerts.raised().empty());
  EXPECT_EQ(alerts.update({finding}, 20).at(0).since_ms, 10);
  finding.text = "other words";
  EXPECT_TRUE(alerts.update({finding}, 30).empty());
  finding.is_error = true;
  EXPECT_TRUE(alerts.update({finding}, 40).at(0).is_raised);
  EXPECT_FALSE(alerts.update({}, 50).at(0).is_raised);
}

TEST(Notification, RequiresTlsForALoginAndKeepsTextOutOfTheHeaders) {
  const Alert alert{{.kind = "rule", .text = "<!channel>\r\n.\r\nBcc: x"}, 0, true};
  const Receiver receiver{"mail", "smtp://host/\"x\\", "a@b", "c@d", "me:secret"};
  const TransferRequest mail = notification(receiver, "node\r\nBcc: y", {&alert, 1}, 0);
  EXPECT_EQ(mail.url, receiver.url);
  EXPECT_TRUE(mail.mail.value().requires_tls);
  EXPECT_FALSE(mail.body.contains("\nBcc") || mail.body.contains("\n.\r"));
  EXPECT_TRUE(notification({"slack"}, "node", {&alert, 1}, 0).body.contains("&lt;!channel&gt;"));
  EXPECT_FALSE(check_receiver({"mail", "smtp://host", "a@b", "c@d> NOTIFY"}));
}

TEST(Notification, RequiresTlsOfEveryRelayOnAnotherMachine) {
  const Alert alert{{.kind = "rule", .text = "text"}, 0, true};
  const auto requires_tls = [&](const char* url) {
    return notification({"mail", url, "a@b", "c@d"}, "node", {&alert, 1}, 0).mail.value().requires_tls;
  };
  for (const char* url : {"smtp://relay.example", "smtp://192.0.2.1:25", "smtp://localhost.example", "smtps://[::1]"})
    EXPECT_TRUE(requires_tls(url)) << url;
  for (const char* url : {"smtp://localhost", "smtp://127.0.0.1:25", "smtp://[::1]:25/"})
    EXPECT_FALSE(requires_tls(url)) << url;
}

TEST(Notification, FitsIntoAMessageOfWeCom) {
  std::string long_text;
  for (int i = 0; i < 1000; ++i) long_text += "链";
  for (const auto& [text, count] : {std::pair{std::string(300, 'x'), 6u}, {long_text, 1u}, {"x" + long_text, 1u}}) {
    const std::vector<Alert> alerts(12, Alert{{.text = text}, 0, true});
    EXPECT_EQ(alerts_per_message({"wecom"}, "node", alerts), count);
    EXPECT_EQ(alerts_per_message({"webhook"}, "node", alerts), alerts.size());
    const std::string sent = parse_json(notification({"wecom"}, "node", alerts, 0).body).value()["text"]["content"];
    EXPECT_LE(sent.size(), 2048u);
    EXPECT_FALSE(sent.contains("\ufffd"));
    EXPECT_TRUE(sent.contains(fmt::format("and {} more", 12 - count)));
  }
}

std::string waiting_in(const AlertQueue& queue) {
  std::string keys;
  for (const Alert& alert : queue.waiting()) keys += (alert.is_raised ? "+" : "-") + alert.finding.key;
  return keys;
}

TEST(AlertQueue, KeepsAlertsThroughALongOutageWithErrorsFirst) {
  AlertQueue queue;
  queue.add({{.key = "peer"}, 0, true});
  for (TimeMs now_ms = 0; now_ms < 3'600'000; now_ms += 30'000) {
    ASSERT_TRUE(queue.is_due(now_ms));
    queue.start_sending(queue.waiting().size());
    queue.add({{.key = "disk", .is_error = true}, now_ms, true});
    queue.add({{.key = "disk", .is_error = true}, now_ms, false});
    ASSERT_FALSE(queue.is_due(now_ms));
    queue.mark_failed(now_ms);
    ASSERT_FALSE(queue.is_due(now_ms + 1));
  }
  EXPECT_EQ(waiting_in(queue), "+disk-disk+peer");
}

TEST(AlertQueue, SendsWhatDidNotFitAfterThePause) {
  AlertQueue queue;
  for (const char* key : {"a", "b", "c"}) queue.add({{.key = key}, 0, true});
  queue.start_sending(2);
  queue.mark_delivered(100);
  EXPECT_EQ(waiting_in(queue), "+c");
  EXPECT_FALSE(queue.is_due(99));
  EXPECT_TRUE(queue.is_due(100));
}

TEST(AlertQueue, DropsAWarningForAnErrorWhenFull) {
  AlertQueue queue;
  for (std::size_t i = 0; i < AlertQueue::kSizeMax; ++i) queue.add({{.key = std::to_string(i)}, 0, true});
  queue.add({{.key = "disk", .is_error = true}, 0, true});
  EXPECT_EQ(queue.waiting().size(), AlertQueue::kSizeMax);
  EXPECT_EQ(queue.waiting().front().finding.key, "disk");
}

TEST(ExplorerLinks, LeadToThePagesOfTheConsole) {
  for (const auto& [path, location] : {std::pair{"/tx/0x12", "/#/g/transaction/0x12"},
                                       {"//address/0xaB/", "/#/g/address/0xaB"},
                                       {"/token/0xab", "/#/g/address/0xab"},
                                       {"/block/7", "/#/g/block/7"},
                                       {"/groups/trade/block/0x12", "/#/trade/search?text=0x12"},
                                       {"/groups/trade", "/#/trade/"}})
    EXPECT_EQ(explorer_location(path, "g").value_or(""), location);
  for (const char* path : {"/", "/tx", "/tx/1/2", "/groups", "/assets/a.js", "/tx/1\r\nSet-Cookie: a"})
    EXPECT_FALSE(explorer_location(path, "g")) << path;
}

TEST(LogTail, ReadsBackwardsOverChunksAndRotatedFiles) {
  const TemporaryFolder folder("console");
  const std::string file = folder.path() / "node.log";
  std::vector<std::string> warnings;
  for (const std::string& name : {(folder.path() / "node.1.log").string(), file}) {
    std::ofstream out(name);
    for (int i = 0; i < 5'000; ++i) {
      const std::string line = fmt::format("time {} Line {} of {}", i % 7 == 0 ? "warn" : "info", i, name);
      out << line << "\n";
      if (i % 7 == 0) warnings.insert(warnings.begin(), line);
    }
  }
  EXPECT_EQ(log_tail(file, {LogLevel::warn, "", 10'000}).value(), warnings);
  EXPECT_EQ(log_tail(file, {LogLevel::trace, "LINE 0 ", 1}).value(), std::vector{"time warn Line 0 of " + file});
}

}  // namespace
}  // namespace hanse::console
