// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/kafka_client.hpp"

#include <array>
#include <cstdlib>
#include <filesystem>

#include "base/lower_case.hpp"
#include "os/transfer.hpp"

namespace hanse::exporter {
namespace {

// A commit returns shortly before its records become readable. A transaction that stays open for longer than this is
// taken to be uncommitted.
constexpr std::chrono::seconds kOpenTransactionWait{2};
// Before 2.6.1, librdkafka repeats its nonce in a SCRAM login, which Kafka 4 rejects as wrong credentials.
constexpr int kCorrectScramVersion = 0x02060100;

KafkaProperties default_client_properties(const KafkaOptions& options, KafkaRole role) {
  KafkaProperties properties{
      {"bootstrap.servers", options.brokers}, {"client.id", "hanse-export"},
      {"allow.auto.create.topics", "false"},  {"socket.nagle.disable", "true"},
      {"reconnect.backoff.max.ms", "1000"},   {"ssl.endpoint.identification.algorithm", "https"}};
  if (role == KafkaRole::committed_consumer || role == KafkaRole::uncommitted_consumer) {
    properties["isolation.level"] = role == KafkaRole::committed_consumer ? "read_committed" : "read_uncommitted";
    properties["enable.partition.eof"] = "true";
    properties["auto.offset.reset"] = "error";
    properties["fetch.wait.max.ms"] = "10";
    properties["fetch.error.backoff.ms"] = "50";
    return properties;
  }
  properties["message.max.bytes"] = std::to_string(options.max_message_bytes);
  properties["batch.size"] = "900000";  // Stays below kKafkaMessageBytesMin even if compression adds bytes.
  properties["queue.buffering.max.kbytes"] = "131072";
  properties["compression.codec"] = "lz4";
  properties["partitioner"] = "murmur2_random";  // as in the Java client
  if (role == KafkaRole::transactional_producer) {
    properties["transactional.id"] = options.topic_prefix + ".export";
    properties["transaction.timeout.ms"] = std::to_string(options.timeout.count() * 1000);
  }
  return properties;
}

Code classify_kafka_error(rd_kafka_resp_err_t code) {
  switch (code) {
    case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_TRANSACTIONAL_ID_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_POLICY_VIOLATION:
      return Code::refused;
    case RD_KAFKA_RESP_ERR__INVALID_ARG:
    case RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION:
    case RD_KAFKA_RESP_ERR_INVALID_CONFIG:
    case RD_KAFKA_RESP_ERR_INVALID_PARTITIONS:
    case RD_KAFKA_RESP_ERR_INVALID_RECORD:
    case RD_KAFKA_RESP_ERR_INVALID_TRANSACTION_TIMEOUT:
    case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
    case RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE:
      return Code::bad_config;
    default:
      return Code::unreachable;
  }
}

}  // namespace

// librdkafka otherwise uses the default paths of its OpenSSL, which may have been built for another distribution.
KafkaProperties system_ca_properties(const KafkaProperties& overrides, const std::string& root) {
  const auto protocol = overrides.find("security.protocol");
  if (protocol == overrides.end() || !in_lower_case(protocol->second).ends_with("ssl")) return {};
  if (overrides.contains("ssl.ca.location") || overrides.contains("ssl.ca.pem")) return {};
  for (const char* variable : {"SSL_CERT_FILE", "SSL_CERT_DIR"})
    if (const char* value = std::getenv(variable); value != nullptr && *value != '\0') return {};
  if (std::error_code absent; std::filesystem::exists(root + "usr/lib/ssl/certs", absent)) return {};  // Debian's paths
  const auto bundle = find_ca_bundle(root);
  if (!bundle) return {};
  return {{"ssl.ca.location", *bundle}};
}

Result<std::unique_ptr<KafkaClient>> KafkaClient::create(const KafkaOptions& options, KafkaRole role) {
  TRY(kafka_api().status());
  std::unique_ptr<KafkaClient> client(new KafkaClient(options));
  TRY(client->start(role));
  return client;
}

Result<void> KafkaClient::start(KafkaRole role) {
  // The user's properties are set last, so that they also override a default under its alias.
  const KafkaProperties overrides = TRY(load_client_properties(options_));
  Handle<rd_kafka_conf_t> config(api_.rd_kafka_conf_new(), api_.rd_kafka_conf_destroy);
  std::array<char, 512> reason{};
  for (const KafkaProperties& properties :
       {default_client_properties(options_, role), system_ca_properties(overrides, "/"), overrides}) {
    for (const auto& [name, value] : properties) {
      if (api_.rd_kafka_conf_set(config.get(), name.c_str(), value.c_str(), reason.data(), reason.size()) != 0)
        return fail(Code::bad_config, "invalid Kafka client property: {}", printable(reason.data()));
    }
  }
  for (const char* name : {"sasl.mechanism", "sasl.mechanisms"})
    if (const auto mechanism = overrides.find(name); mechanism != overrides.end())
      has_faulty_scram_ = mechanism->second.starts_with("SCRAM") && api_.rd_kafka_version() < kCorrectScramVersion;
  const bool is_producer = role == KafkaRole::producer || role == KafkaRole::transactional_producer;
  api_.rd_kafka_conf_set_opaque(config.get(), this);
  api_.rd_kafka_conf_set_error_cb(config.get(), on_error);
  if (is_producer) api_.rd_kafka_conf_set_dr_msg_cb(config.get(), on_delivery);
  if (!overrides.contains("debug")) api_.rd_kafka_conf_set_log_cb(config.get(), nullptr);
  rd_kafka_conf_t* const settings = config.release();  // The handle owns it, unless the creation fails.
  const rd_kafka_type_t type = is_producer ? RD_KAFKA_PRODUCER : RD_KAFKA_CONSUMER;
  handle_ = api_.rd_kafka_new(type, settings, reason.data(), reason.size());
  if (handle_ != nullptr) return {};
  config.reset(settings);
  return fail(Code::bad_config, "cannot create a Kafka client: {}", printable(reason.data()));
}

KafkaClient::~KafkaClient() {
  topics_.clear();
  if (handle_ != nullptr) api_.rd_kafka_destroy(handle_);
}

void KafkaClient::on_error(rd_kafka_t*, int code, const char* reason, void* context) {
  if (code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN || code == RD_KAFKA_RESP_ERR__FATAL) return;
  auto& self = *static_cast<KafkaClient*>(context);
  self.connection_error_ = reason;
  self.connection_code_ = code;
}

void KafkaClient::on_delivery(rd_kafka_t*, const rd_kafka_message_t* message, void* context) {
  auto& self = *static_cast<KafkaClient*>(context);
  if (self.delivery_error_ == 0) self.delivery_error_ = message->err;
  self.delivered_offset_ = message->offset;
}

std::unexpected<Error> KafkaClient::failure(std::string_view action, rd_kafka_resp_err_t code, const char* detail) {
  api_.rd_kafka_poll(handle_, 0);
  // Once a record is rejected, later calls only report that the transaction has failed.
  if (classify_kafka_error(delivery_error_) != Code::unreachable) code = delivery_error_;
  std::string reason = detail != nullptr ? detail : api_.rd_kafka_err2str(code);
  if (!connection_error_.empty()) reason += fmt::format(" ({})", connection_error_);
  if (has_faulty_scram_ && connection_code_ == RD_KAFKA_RESP_ERR__AUTHENTICATION)
    reason += fmt::format(
        "; Kafka 4 rejects SCRAM logins from librdkafka {} even with the right password, so install librdkafka 2.6.1 "
        "or later, or use another mechanism",
        api_.rd_kafka_version_str());
  if (code == RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE || code == RD_KAFKA_RESP_ERR_POLICY_VIOLATION)
    reason += "; if the cluster limits message size, lower [sink] max_message_bytes";
  return fail(classify_kafka_error(code), "Kafka at {}: cannot {}: {}", printable(options_.brokers), action,
              printable(reason));
}

Result<void> KafkaClient::check(std::string_view action, rd_kafka_error_t* error) {
  if (error == nullptr) return {};
  const Handle<rd_kafka_error_t> owner(error, api_.rd_kafka_error_destroy);
  return failure(action, api_.rd_kafka_error_code(error), api_.rd_kafka_error_string(error));
}

Result<rd_kafka_topic_t*> KafkaClient::topic_handle(const std::string& topic) {
  if (const auto found = topics_.find(topic); found != topics_.end()) return found->second.get();
  rd_kafka_topic_t* const created = api_.rd_kafka_topic_new(handle_, topic.c_str(), nullptr);
  if (created == nullptr) return failure("open topic " + topic, api_.rd_kafka_last_error());
  topics_.try_emplace(topic, created, api_.rd_kafka_topic_destroy);
  return created;
}

Result<void> KafkaClient::read(const std::string& topic, int partition, std::int64_t first,
                               const RecordVisitor& visit) {
  rd_kafka_topic_t* const source = TRY(topic_handle(topic));
  if (api_.rd_kafka_consume_start(source, partition, first) != 0)
    return failure("read " + topic, api_.rd_kafka_last_error());
  auto result = consume(topic, partition, visit);
  api_.rd_kafka_consume_stop(source, partition);
  return result;
}

Result<void> KafkaClient::consume(const std::string& topic, int partition, const RecordVisitor& visit) {
  rd_kafka_topic_t* const source = topics_.at(topic).get();
  KafkaOffsets range{.end = -1};
  bool is_at_open_transaction = false;
  for (;;) {
    const int wait_ms = is_at_open_transaction ? static_cast<int>(kOpenTransactionWait.count() * 1000) : timeout_ms();
    const Handle<rd_kafka_message_t> message(api_.rd_kafka_consume(source, partition, wait_ms),
                                             api_.rd_kafka_message_destroy);
    if (!message && is_at_open_transaction) return {};
    if (!message) return failure("read " + topic, RD_KAFKA_RESP_ERR__TIMED_OUT);
    const bool is_end = message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF;
    if (message->err != 0 && !is_end) return failure("read " + topic, message->err);
    // Unlike offsets(), this is the high watermark of the latest fetch, which includes open transactions.
    if (range.end < 0) api_.rd_kafka_get_watermark_offsets(handle_, topic.c_str(), partition, &range.first, &range.end);
    if (range.end >= 0 && message->offset >= range.end) return {};
    is_at_open_transaction = is_end;
    if (is_end) continue;
    TRY(visit({{static_cast<const char*>(message->key), message->key_len},
               {static_cast<const char*>(message->payload), message->len}}));
  }
}

Result<void> KafkaClient::produce(const std::string& topic, const KafkaRecord& record, int partition) {
  rd_kafka_topic_t* const target = TRY(topic_handle(topic));
  void* const value = record.value.empty() ? nullptr : const_cast<char*>(record.value.data());
  const auto deadline = Clock::now() + options_.timeout;
  while (api_.rd_kafka_produce(target, partition, RD_KAFKA_MSG_F_COPY, value, record.value.size(), record.key.data(),
                               record.key.size(), nullptr) != 0) {
    const rd_kafka_resp_err_t code = api_.rd_kafka_last_error();
    if (code != RD_KAFKA_RESP_ERR__QUEUE_FULL || Clock::now() > deadline) return failure("write to " + topic, code);
    api_.rd_kafka_poll(handle_, 10);
  }
  return {};
}

Result<std::int64_t> KafkaClient::flush() {
  const rd_kafka_resp_err_t code = api_.rd_kafka_flush(handle_, timeout_ms());
  if (code != 0 || delivery_error_ != 0) return failure("store a message", code != 0 ? code : delivery_error_);
  return delivered_offset_;
}

Result<void> KafkaClient::init_transactions() {
  auto result = check("initialise transactions", api_.rd_kafka_init_transactions(handle_, timeout_ms()));
  if (result || result.error().code != Code::unreachable) return result;
  return fail(result.error(), "{}; with fewer than three brokers, check transaction.state.log.replication.factor",
              result.error().text);
}

// A failed transaction is aborted by the next init_transactions(), or by the broker when it times out.
Result<void> KafkaClient::transact(const std::function<Result<void>()>& body) {
  connection_error_.clear();
  TRY(check("start a transaction", api_.rd_kafka_begin_transaction(handle_)));
  TRY(body());
  return check("commit a transaction", api_.rd_kafka_commit_transaction(handle_, timeout_ms()));
}

}  // namespace hanse::exporter
