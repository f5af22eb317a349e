// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Partition 0 of the state topic has these keys:
//   state/KEY   an entry of the State
//   table/NAME  a table's definition
//   commit      "FORMAT REVISION", the last record of every transaction
//   owner       a random token, which a writer sends outside any transaction just before it fences its predecessor
//   barrier     the same token, sent after the fencing; a writer that has read it has read every earlier commit
// Kafka reports a timed-out transaction and a takeover with the same error. Only a later owner tells them apart.
#include "apps/export/streams/kafka_sink.hpp"

#include <random>

#include "apps/export/streams/kafka_client.hpp"
#include "apps/export/streams/row_text.hpp"
#include "base/check.hpp"
#include "base/parse_int.hpp"

namespace hanse::exporter {
namespace {

constexpr std::string_view kCommitFormat = "1 ";
constexpr std::string_view kStateKeyPrefix = "state/";

class KafkaSink final : public Sink {
 public:
  // The hyphen keeps the state topic apart from every table.
  explicit KafkaSink(const KafkaOptions& options) : options_(options), state_topic_(topic_of("export-state")) {}

  // Fencing comes before load(), so nobody else can commit after the revision has been read.
  Result<void> become_writer() {
    const auto client = TRY(KafkaClient::create(options_, KafkaRole::producer));
    producer_ = TRY(KafkaClient::create(options_, KafkaRole::transactional_producer));
    TRY(prepare_state_topic(*client));
    std::random_device random;
    token_ = fmt::format("{:08x}{:08x}{:08x}", random(), random(), random());
    TRY(client->produce(state_topic_, {"owner", token_}, 0));
    token_offset_ = TRY(client->flush());
    TRY(producer_->partition_count(state_topic_));
    TRY(detect_takeover(producer_->init_transactions()));
    TRY(client->produce(state_topic_, {"barrier", token_}, 0));
    TRY(client->flush());
    return {};
  }

  Result<Checkpoint> load() override {
    const auto consumer = TRY(KafkaClient::create(options_, KafkaRole::committed_consumer));
    // A writer knows that the topic exists, and must not trust a broker whose metadata is stale.
    if (TRY(consumer->partition_count(state_topic_)) == 0 && !producer_) return Checkpoint{};
    Checkpoint checkpoint;
    State changes;
    bool has_read_barrier = false;
    const auto replay = [&](const KafkaRecord& record) -> Result<void> {
      if (record.key.starts_with(kStateKeyPrefix)) {
        changes[std::string(record.key.substr(kStateKeyPrefix.size()))] = record.value;
      } else if (record.key.starts_with("table/")) {
        definitions_[std::string(record.key)] = record.value;
      } else if (record.key == "commit") {
        checkpoint.revision = TRY(parse_commit(record.value));
        apply_state_changes(checkpoint.state, std::exchange(changes, {}));
      } else if (record.key == "barrier" && record.value == token_) {
        has_read_barrier = true;
      }
      return {};
    };
    TRY(consumer->read(state_topic_, 0, RD_KAFKA_OFFSET_BEGINNING, replay));
    // A newly elected leader can briefly report an earlier end of the partition.
    if (producer_ && !has_read_barrier)
      TRY(detect_takeover(fail(Code::timeout, "the end of Kafka topic {} is not readable yet", state_topic_)));
    revision_ = checkpoint.revision;
    return checkpoint;
  }

  Result<void> create_tables(std::span<const TablePtr> tables) override {
    CHECK(producer_ != nullptr);
    return detect_takeover(define_tables(tables));
  }

  Result<void> commit(const Batch& batch, std::uint64_t revision) override {
    CHECK(producer_ != nullptr);
    TRY(check_sink_revision(revision_, revision));
    const auto produce_batch = [&]() -> Result<void> {
      for (const Rows& rows : batch.tables) TRY(produce_rows(rows));
      return produce_state(kStateKeyPrefix, batch.state_changes, revision + 1);
    };
    TRY(detect_takeover(producer_->transact(produce_batch)));
    ++revision_;
    return {};
  }

  Result<void> scan(const TablePtr& table, std::int64_t first_block, std::int64_t last_block,
                    const RowVisitor& visit) override {
    TRY(check_scannable(*table));
    const std::string topic = topic_of(table->name);
    Rows rows(table);
    const auto collect = [&](const KafkaRecord& record) -> Result<void> {
      const auto block = block_of_key(record.key);
      if (!block) return fail(Code::corrupt, "Kafka topic {} has a message that the exporter did not write", topic);
      if (*block < first_block || *block > last_block) return {};
      if (const auto decoded = decode_json_row(record.value, rows); !decoded)
        return fail(decoded.error(), "Kafka topic {}, block {}: {}", topic, *block, decoded.error().text);
      return visit_if_full(rows, visit);
    };
    const auto consumer = TRY(KafkaClient::create(options_, KafkaRole::committed_consumer));
    const int partitions = TRY(consumer->partition_count(topic));
    for (int partition = 0; partition < partitions; ++partition) {
      if (TRY(consumer->offsets(topic, partition)).first > 0)
        return fail(Code::not_supported, "Kafka has deleted old messages from {}, so the table is incomplete", topic);
      TRY(consumer->read(topic, partition, 0, collect));
    }
    return rows.size() == 0 ? Result<void>() : visit(rows);
  }

 private:
  // The block number is the first member of a history table's key.
  static std::optional<std::int64_t> block_of_key(std::string_view key) {
    key.remove_prefix(key.find(':') + 1);
    return parse_int<std::int64_t>(key.substr(0, key.find_first_of(",}")));
  }

  std::string topic_of(const std::string& table) const { return options_.topic_prefix + "." + table; }

  Result<std::uint64_t> parse_commit(std::string_view value) const {
    if (value.starts_with(kCommitFormat)) {
      if (const auto revision = parse_int<std::uint64_t>(value.substr(kCommitFormat.size()))) return *revision;
    }
    return fail(Code::newer_data, "Kafka topic {} has an unknown format; upgrade hanse", state_topic_);
  }

  Result<void> prepare_state_topic(KafkaClient& client) const {
    if (TRY(client.partition_count(state_topic_)) > 0) {
      auto properties = TRY(client.topic_properties(state_topic_));
      if (properties["cleanup.policy"] == "compact") return {};
      return fail(Code::bad_config, "Kafka would delete the export's state; set cleanup.policy=compact on topic {}",
                  state_topic_);
    }
    // Small segments keep load() short. The lag keeps compaction away from records that a reader still needs.
    KafkaTopic topic{.name = state_topic_,
                     .properties = {{"cleanup.policy", "compact"},
                                    {"segment.bytes", "52428800"},
                                    {"min.compaction.lag.ms", "600000"},
                                    {"max.message.bytes", std::to_string(kKafkaMessageBytesMin)}}};
    const auto replicas = options_.topic_properties.find("min.insync.replicas");
    if (replicas != options_.topic_properties.end()) topic.properties.insert(*replicas);
    return client.create_topics({&topic, 1});
  }

  KafkaTopic new_topic(const Table& table) const {
    KafkaTopic topic{topic_of(table.name), options_.partitions, options_.topic_properties};
    topic.properties.insert({{"cleanup.policy", table.kind == TableKind::mirror ? "compact" : "delete"},
                             {"retention.ms", "-1"},
                             {"retention.bytes", "-1"},
                             {"max.message.bytes", std::to_string(options_.max_message_bytes)}});
    return topic;
  }

  Result<void> check_existing_topic(const std::string& topic, int partitions, bool must_be_empty) {
    auto properties = TRY(producer_->topic_properties(topic));
    const auto limit = parse_int<std::size_t>(properties["max.message.bytes"]);
    if (limit && *limit < options_.max_message_bytes)
      return fail(Code::bad_config,
                  "a large row would not fit in Kafka topic {}; raise its max.message.bytes to {}, or lower [sink] "
                  "max_message_bytes to {}",
                  topic, options_.max_message_bytes, *limit);
    for (int partition = 0; must_be_empty && partition < partitions; ++partition) {
      if (TRY(producer_->offsets(topic, partition)).end == 0) continue;
      return fail(Code::bad_config, "Kafka topic {} has messages from another source; choose another topic_prefix",
                  topic);
    }
    return {};
  }

  Result<void> define_tables(std::span<const TablePtr> tables) {
    std::vector<KafkaTopic> missing;
    State added;
    for (const TablePtr& table : tables) {
      const std::string key = "table/" + table->name;
      const std::string topic = topic_of(table->name);
      const bool is_new = !definitions_.contains(key);
      if (is_new) added[key] = encode_definition(*table);
      else TRY(check_definition(*table, definitions_.at(key)));
      const int partitions = TRY(producer_->partition_count(topic));
      if (partitions > 0) TRY(check_existing_topic(topic, partitions, is_new));
      else if (is_new) missing.push_back(new_topic(*table));
      else return fail(Code::not_found, "Kafka topic {} was deleted; export again with another topic_prefix", topic);
    }
    if (added.empty()) return {};
    TRY(producer_->create_topics(missing));
    TRY(producer_->transact([&] { return produce_state("", added, revision_); }));
    definitions_.merge(added);
    return {};
  }

  Result<void> produce_rows(const Rows& rows) {
    const std::string topic = topic_of(rows.table().name);
    // The broker's limit includes the framing, and whatever compression adds to incompressible data.
    const std::size_t size_max = options_.max_message_bytes - (options_.max_message_bytes / 100);
    for (std::size_t row = 0; row < rows.size(); ++row) {
      const std::string key = encode_json_key(rows, row);
      std::string value;
      if (!rows.is_deletion(row)) value = shrink_json_row(encode_json_row(rows, row), size_max - key.size());
      TRY(producer_->produce(topic, {key, value}));
    }
    return {};
  }

  Result<void> produce_state(std::string_view prefix, const State& changes, std::uint64_t revision) {
    for (const auto& [key, value] : changes)
      TRY(producer_->produce(state_topic_, {std::string(prefix) + key, value}, 0));
    return producer_->produce(state_topic_, {"commit", fmt::format("{}{}", kCommitFormat, revision)}, 0);
  }

  Result<std::string> read_owner() const {
    const auto consumer = TRY(KafkaClient::create(options_, KafkaRole::uncommitted_consumer));
    TRY(consumer->partition_count(state_topic_));
    std::string owner = token_;
    const auto note_owner = [&](const KafkaRecord& record) -> Result<void> {
      if (record.key == "owner") owner = record.value;
      return {};
    };
    TRY(consumer->read(state_topic_, 0, token_offset_, note_owner));
    return owner;
  }

  // Replaces an error with in_use if another writer has opened the sink since this one did.
  Result<void> detect_takeover(Result<void> result) const {
    if (result || read_owner().value_or(token_) == token_) return result;
    return fail(Code::in_use, "another exporter has taken over the {}; run only one for each topic_prefix",
                describe(options_));
  }

  KafkaOptions options_;
  std::string state_topic_;
  std::unique_ptr<KafkaClient> producer_;  // null in a reader
  std::string token_;
  std::int64_t token_offset_ = 0;
  std::uint64_t revision_ = 0;
  State definitions_;
};

}  // namespace

Result<std::unique_ptr<Sink>> open_kafka_sink(const KafkaOptions& options, SinkAccess access) {
  auto sink = std::make_unique<KafkaSink>(options);
  if (access == SinkAccess::write) TRY(sink->become_writer());
  return sink;
}

}  // namespace hanse::exporter
