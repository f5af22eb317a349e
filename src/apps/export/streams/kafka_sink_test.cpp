// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// KafkaSinkTest needs a broker. tests/e2e/export/streams-stage.mjs starts one and runs these tests.
#include <random>

#include "apps/export/model/sink_conformance.hpp"
#include "apps/export/streams/kafka_client.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::exporter::conformance {
namespace {

Result<KafkaOptions> kafka_options_from(const std::string& lines) {
  auto config = ConfigFile::parse("[sink]\nbrokers = example.com:9092\n" + lines, "export.ini").value();
  return read_kafka_options(config, "/config");
}

TEST(KafkaOptions, PassPropertiesThrough) {
  const auto options = kafka_options_from("kafka.ssl.ca.location = ca.pem\ntopic.retention.ms = 5").value();
  EXPECT_EQ(options.client_properties.at("ssl.ca.location"), "/config/ca.pem");
  EXPECT_EQ(options.topic_properties.at("retention.ms"), "5");
}

TEST(KafkaOptions, RejectSecretsAndUnsafeSettings) {
  for (const char* line : {"kafka.sasl.password = x", "kafka.acks = 0", "kafka.topic.acks = 0", "topic_prefix = a/b",
                           "kafka.transactional.id = x", "topic.cleanup.policy = delete", "max_message_bytes = 9"})
    EXPECT_EQ(error_code(kafka_options_from(line)), Code::bad_config) << line;
}

TEST(KafkaOptions, TrustTheSystemsCasUnlessOthersAreNamed) {
  const TemporaryFolder folder("kafka");
  const std::string root = folder.path() / "", bundle = root + "etc/ssl/ca-bundle.pem";
  std::filesystem::create_directories(root + "etc/ssl");
  ASSERT_TRUE(write_small_file(bundle, "", kPublicMode));
  const KafkaProperties::value_type tls("security.protocol", "SASL_SSL");
  ::unsetenv("SSL_CERT_FILE");
  ::setenv("SSL_CERT_DIR", "/certs", 1);
  EXPECT_TRUE(system_ca_properties({tls}, root).empty());
  ::unsetenv("SSL_CERT_DIR");
  EXPECT_EQ(system_ca_properties({tls}, root), (KafkaProperties{{"ssl.ca.location", bundle}}));
  EXPECT_TRUE(system_ca_properties({}, root).empty());
  for (const char* name : {"ssl.ca.location", "ssl.ca.pem"})
    EXPECT_TRUE(system_ca_properties({tls, {name, "own"}}, root).empty()) << name;
  std::filesystem::create_directories(root + "usr/lib/ssl/certs");
  EXPECT_TRUE(system_ca_properties({tls}, root).empty());
}

struct KafkaSinkTest : testing::Test {
  void SetUp() override {
    const char* brokers = std::getenv("HANSE_TEST_KAFKA");
    if (brokers == nullptr) GTEST_SKIP() << "HANSE_TEST_KAFKA does not name a broker";
    options.brokers = brokers;
    options.topic_prefix = fmt::format("test{}", std::random_device()());
  }

  std::string topic(const char* name) const { return options.topic_prefix + "." + name; }

  // Writes a row and a revision with the sink's transactional id, but neither commits them nor becomes the owner.
  void abandon_transaction() const {
    const auto client = KafkaClient::create(options, KafkaRole::transactional_producer).value();
    client->init_transactions().value();
    const auto abandon = [&]() -> Result<void> {
      client->produce(topic("notes"), {R"({"block_number":9})", R"({"block_number":9,"note":"x"})"}).value();
      client->produce(topic("export-state"), {"commit", "1 9"}).value();
      client->flush().value();
      return fail(Code::internal, "abandoned");
    };
    ASSERT_EQ(error_code(client->transact(abandon)), Code::internal);
  }

  KafkaOptions options;
  OpenSink open = [this](SinkAccess access) { return open_kafka_sink(options, access); };
  TablePtr notes = notes_table();
};

TEST_F(KafkaSinkTest, KeepsState) { check_state_survives_reopening(open); }
TEST_F(KafkaSinkTest, RejectsAStaleRevision) { check_stale_revision_is_rejected(open); }
TEST_F(KafkaSinkTest, RejectsAChangedTable) { check_changed_table_is_rejected(open); }
TEST_F(KafkaSinkTest, StoresExtremeValues) { check_extreme_values(open); }
TEST_F(KafkaSinkTest, StoresTheWidestTables) { check_widest_tables(open); }

TEST_F(KafkaSinkTest, StoresTheLargestRow) {
  expect_round_trip(open, batch_of(notes, 1, {"a", std::string(12U << 20, '\1'), "b"}));
}

TEST_F(KafkaSinkTest, ScansAllPartitions) {
  options.partitions = 3;
  check_scan(open);
}

TEST_F(KafkaSinkTest, TheLaterWriterTakesOver) {
  const auto first = open_writer(open, {notes});
  const auto second = open_writer(open, {notes});
  EXPECT_EQ(error_code(first->commit(batch_of(notes, 1, {"first"}), 0)), Code::in_use);
  second->commit(batch_of(notes, 1, {"second"}), 0).value();
  EXPECT_EQ(scan_lines(open, notes), std::vector<std::string>{"1 <second>"});
}

TEST_F(KafkaSinkTest, FencingWithoutANewOwnerIsTemporaryAndLeavesNoRows) {
  const auto sink = open_writer(open, {notes});
  abandon_transaction();
  EXPECT_EQ(error_code(sink->commit(batch_of(notes, 1, {"lost"}), 0)), Code::unreachable);
  EXPECT_EQ(open(SinkAccess::read).value()->load().value().revision, 0U);
  open_writer(open, {notes})->commit(batch_of(notes, 1, {"a"}), 0).value();
  EXPECT_EQ(scan_lines(open, notes), std::vector<std::string>{"1 <a>"});
}

TEST_F(KafkaSinkTest, RespectsTheMessageLimitOfATopic) {
  options.max_message_bytes = kKafkaMessageBytesMin;
  open_writer(open, {notes})->commit(batch_of(notes, 1, {std::string(kKafkaMessageBytesMin, 'a')}), 0).value();
  EXPECT_EQ(scan_lines(open, notes), std::vector<std::string>{"1 null"});
  ++options.max_message_bytes;
  EXPECT_EQ(error_code(open_writer(open, {})->create_tables({&notes, 1})), Code::bad_config);
}

TEST_F(KafkaSinkTest, RejectsAStateTopicThatExpires) {
  const KafkaTopic state{topic("export-state")};
  KafkaClient::create(options, KafkaRole::producer).value()->create_topics({&state, 1}).value();
  EXPECT_EQ(error_code(open(SinkAccess::write)), Code::bad_config);
}

TEST_F(KafkaSinkTest, LogsInWithAPropertiesFile) {
  const char* brokers = std::getenv("HANSE_TEST_KAFKA_SASL");
  if (brokers == nullptr) GTEST_SKIP() << "HANSE_TEST_KAFKA_SASL does not name a broker";
  const TemporaryFolder folder("kafka");
  options.brokers = brokers;
  options.properties_file = folder.path() / "kafka.properties";
  const std::string login = "security.protocol=sasl_plaintext\nsasl.mechanism=PLAIN\nsasl.username=hanse\n";
  write_small_file(options.properties_file, login + "sasl.password=test-password", kSecretMode).value();
  expect_round_trip(open, batch_of(notes, 1, {"a"}));
  write_small_file(options.properties_file, login + "sasl.password=mistyped", kSecretMode).value();
  options.timeout = std::chrono::seconds(2);
  const auto rejected = open(SinkAccess::write);
  ASSERT_FALSE(rejected);
  EXPECT_TRUE(rejected.error().text.contains("Authentication failed")) << rejected.error().text;
  EXPECT_FALSE(rejected.error().text.contains("mistyped"));
  EXPECT_FALSE(rejected.error().text.contains("2.6.1"));
}

TEST_F(KafkaSinkTest, LogsInWithScramOrNamesTheLibraryThatCan) {
  const char* brokers = std::getenv("HANSE_TEST_KAFKA_SASL");
  if (brokers == nullptr) GTEST_SKIP() << "HANSE_TEST_KAFKA_SASL does not name a broker";
  const TemporaryFolder folder("kafka");
  options.brokers = brokers;
  options.properties_file = folder.path() / "kafka.properties";
  const std::string login = "security.protocol=sasl_plaintext\nsasl.mechanism=SCRAM-SHA-512\nsasl.username=hanse\n";
  write_small_file(options.properties_file, login + "sasl.password=test-password", kSecretMode).value();
  if (kafka_api().rd_kafka_version() >= 0x02060100) {
    expect_round_trip(open, batch_of(notes, 1, {"a"}));
    return;
  }
  options.timeout = std::chrono::seconds(3);
  const auto rejected = open(SinkAccess::write);
  ASSERT_FALSE(rejected);
  EXPECT_TRUE(rejected.error().text.contains("install librdkafka 2.6.1")) << rejected.error().text;
}

}  // namespace
}  // namespace hanse::exporter::conformance
