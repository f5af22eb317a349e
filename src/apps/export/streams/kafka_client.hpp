// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A blocking wrapper around one librdkafka handle. Errors that may pass by themselves have the code `unreachable`. That
// includes a fenced producer, because the broker also fences one whose transaction timed out.
#pragma once

#include "apps/export/streams/kafka_api.hpp"
#include "apps/export/streams/kafka_sink.hpp"

namespace hanse::exporter {

// Below a broker's default limit, and enough for any value of the State.
constexpr std::size_t kKafkaMessageBytesMin = 1'000'000;

// Returns the user's client properties, including those in the properties file.
Result<KafkaProperties> load_client_properties(const KafkaOptions& options);

// Returns the property that names the CAs of the system at `root`, which ends with a slash. Returns none without TLS,
// if the user's properties or the environment name CAs, or if OpenSSL finds them itself.
KafkaProperties system_ca_properties(const KafkaProperties& overrides, const std::string& root);

enum class KafkaRole : std::uint8_t { producer, transactional_producer, committed_consumer, uncommitted_consumer };

struct KafkaTopic {
  std::string name;
  int partitions = 1;
  KafkaProperties properties;
};

struct KafkaRecord {
  std::string_view key;
  std::string_view value;  // empty for a tombstone
};

struct KafkaOffsets {
  std::int64_t first = 0;
  std::int64_t end = 0;
};

class KafkaClient {
 public:
  using RecordVisitor = std::function<Result<void>(const KafkaRecord&)>;

  static Result<std::unique_ptr<KafkaClient>> create(const KafkaOptions& options, KafkaRole role);
  KafkaClient(const KafkaClient&) = delete;
  KafkaClient& operator=(const KafkaClient&) = delete;
  ~KafkaClient();

  // Returns 0 if the topic does not exist.
  Result<int> partition_count(const std::string& topic);
  Result<KafkaOffsets> offsets(const std::string& topic, int partition);
  Result<KafkaProperties> topic_properties(const std::string& topic);
  // Returns once the broker lists the topics. A topic that already exists is not an error.
  Result<void> create_topics(std::span<const KafkaTopic> topics);

  // Passes the records from offset `first` to `visit`, at least up to the partition's end at the time of the call. If
  // a transaction stays open, a committed consumer stops before it.
  Result<void> read(const std::string& topic, int partition, std::int64_t first, const RecordVisitor& visit);

  // Queues a record, and waits while the queue is full. Without a partition, the key selects one.
  Result<void> produce(const std::string& topic, const KafkaRecord& record, int partition = RD_KAFKA_PARTITION_UA);
  // Waits until all records are stored, and returns the offset of the last.
  Result<std::int64_t> flush();
  // Fences earlier producers with this transactional id, and waits until their last transaction has ended.
  Result<void> init_transactions();
  // Commits the records that `body` produces.
  Result<void> transact(const std::function<Result<void>()>& body);

 private:
  template <class T>
  using Handle = std::unique_ptr<T, void (*)(T*)>;
  using Clock = std::chrono::steady_clock;

  explicit KafkaClient(KafkaOptions options) : options_(std::move(options)) {}
  Result<void> start(KafkaRole role);
  int timeout_ms() const { return static_cast<int>(options_.timeout.count() * 1000); }
  Result<rd_kafka_topic_t*> topic_handle(const std::string& topic);
  Result<Handle<rd_kafka_event_t>> call_admin(std::string_view action,
                                              const std::function<void(rd_kafka_queue_t*)>& send);
  Result<void> wait_for_topic(const std::string& topic);
  Result<void> consume(const std::string& topic, int partition, const RecordVisitor& visit);
  // Takes ownership of the error, which is null on success.
  Result<void> check(std::string_view action, rd_kafka_error_t* error);
  std::unexpected<Error> failure(std::string_view action, rd_kafka_resp_err_t code, const char* detail = nullptr);

  // librdkafka calls these on the caller's thread, from within poll, flush and commit.
  static void on_error(rd_kafka_t*, int code, const char* reason, void* context);
  static void on_delivery(rd_kafka_t*, const rd_kafka_message_t* message, void* context);

  const KafkaApi& api_ = kafka_api();
  KafkaOptions options_;
  rd_kafka_t* handle_ = nullptr;
  std::map<std::string, Handle<rd_kafka_topic_t>> topics_;
  bool has_faulty_scram_ = false;
  std::string connection_error_;
  int connection_code_ = 0;
  rd_kafka_resp_err_t delivery_error_ = RD_KAFKA_RESP_ERR_NO_ERROR;  // the first one
  std::int64_t delivered_offset_ = 0;
};

}  // namespace hanse::exporter
