// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/model/sink_conformance.hpp"
#include "apps/export/streams/webhook_endpoint.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::exporter::conformance {
namespace {

struct WebhookSinkTest : testing::Test {
  TemporaryFolder folder{"webhook"};
  WebhookOptions options{.state_directory = folder.path(), .max_request_bytes = 64'000};
  std::vector<std::string> ids;
  std::vector<std::string> bodies;
  std::size_t failing_request = 0;  // counted from 1
  PostWebhook post = [this](const std::string& id, const std::string& body) -> Result<void> {
    ids.push_back(id);
    bodies.push_back(body);
    EXPECT_LE(body.size(), options.max_request_bytes);
    if (ids.size() == failing_request) return fail(Code::timeout, "no response");
    return {};
  };
  OpenSink open = [this](SinkAccess access) { return open_webhook_outbox(options, access, post); };
  TablePtr notes = notes_table();
};

TEST_F(WebhookSinkTest, KeepsState) { check_state_survives_reopening(open); }
TEST_F(WebhookSinkTest, RejectsAStaleRevision) { check_stale_revision_is_rejected(open); }
TEST_F(WebhookSinkTest, RejectsAChangedTable) { check_changed_table_is_rejected(open); }

TEST_F(WebhookSinkTest, RepeatsOnlyTheUnconfirmedMessageAfterARestart) {
  open_writer(open, {})->commit({.state_changes = {{"old", "1"}}}, 0).value();
  Batch batch = batch_of(notes, 1, std::vector(3, std::string(40'000, 'a')));
  batch.state_changes = {{"old", ""}, {"new", "1"}};
  failing_request = 2;
  EXPECT_EQ(error_code(open_writer(open, {notes})->commit(batch, 1)), Code::timeout);
  EXPECT_EQ(open(SinkAccess::read).value()->load().value().revision, 1U);
  EXPECT_EQ(open(SinkAccess::write).value()->load().value().state, (State{{"new", "1"}}));
  EXPECT_EQ(open(SinkAccess::write).value()->load().value().revision, 2U);
  ASSERT_EQ(ids.size(), 4U);
  EXPECT_EQ(ids[1], ids[2]);
  EXPECT_EQ(bodies[1], bodies[2]);
  EXPECT_NE(ids[2], ids[3]);
}

TEST_F(WebhookSinkTest, GivesEqualChangesDifferentIds) {
  Batch batch = batch_of(notes, 1, {std::string(40'000, 'a')});
  const Rows copy = batch.tables.front();
  batch.tables.front().add_row(copy, 0);
  open_writer(open, {notes})->commit(batch, 0).value();
  EXPECT_NE(ids.at(0), ids.at(1));
}

TEST_F(WebhookSinkTest, OmitsAValueThatExceedsALoweredLimit) {
  options.max_request_bytes = 1'000'000;
  failing_request = 1;
  EXPECT_FALSE(open_writer(open, {notes})->commit(batch_of(notes, 1, {std::string(20'000, '\1')}), 0));
  options.max_request_bytes = 64'000;
  open_writer(open, {});
  EXPECT_EQ(bodies.at(1).substr(bodies.at(1).find('[')),
            R"([{"table":"notes","operation":"insert","key":{"block_number":1},)"
            R"("row":{"$omitted":["note"],"block_number":1,"note":null}}]}})");
}

TEST(WebhookSignature, MatchesTheStandardWebhooksVectorForEachSecret) {
  const std::string secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n";
  const std::string signature = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
  const auto secrets = parse_webhook_secrets(secret + "# next\n" + secret).value();
  EXPECT_EQ(sign_webhook(secrets, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330, R"({"test": 2432232314})"),
            signature + " " + signature);
}

TEST(WebhookSignature, RejectsMalformedSecrets) {
  for (const char* text : {"", "password", "whsec_c2hvcnQ=", "whsec_!"})
    EXPECT_FALSE(parse_webhook_secrets(text)) << text;
}

TEST(WebhookOptions, KeepCredentialsOutOfTheDescription) {
  const auto read = [](const std::string& url) {
    auto config = ConfigFile::parse("[sink]\nsecret_env = S\nurl = " + url, "export.ini").value();
    return read_webhook_options(config, ".");
  };
  EXPECT_EQ(describe(read("https://example.com:8443/token?a=b").value()), "webhook at https://example.com:8443");
  for (const char* url : {"", "http://", "ftp://example.com", "https://a:b@example.com"})
    EXPECT_FALSE(read(url)) << url;
}

}  // namespace
}  // namespace hanse::exporter::conformance
