// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The part of KafkaClient that inspects and creates topics.
#include <array>

#include "apps/export/streams/kafka_client.hpp"
#include "os/poll_until.hpp"

namespace hanse::exporter {

Result<int> KafkaClient::partition_count(const std::string& topic) {
  // This is every client's first request, so a shorter timeout reports a wrong address or password sooner.
  constexpr int kTimeoutMsMax = 10'000;
  rd_kafka_topic_t* const subject = TRY(topic_handle(topic));
  const rd_kafka_metadata_t* metadata = nullptr;
  const auto code = api_.rd_kafka_metadata(handle_, 0, subject, &metadata, std::min(timeout_ms(), kTimeoutMsMax));
  if (code != 0) return failure("look up " + topic, code);
  const Handle<const rd_kafka_metadata_t> owner(metadata, api_.rd_kafka_metadata_destroy);
  if (metadata->topic_cnt != 1) return failure("look up " + topic, RD_KAFKA_RESP_ERR__BAD_MSG);
  if (metadata->topics->err == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART) return 0;
  if (metadata->topics->err != 0) return failure("look up " + topic, metadata->topics->err);
  return metadata->topics->partition_cnt;
}

Result<KafkaOffsets> KafkaClient::offsets(const std::string& topic, int partition) {
  KafkaOffsets range;
  const auto code =
      api_.rd_kafka_query_watermark_offsets(handle_, topic.c_str(), partition, &range.first, &range.end, timeout_ms());
  if (code != 0) return failure("query the offsets of " + topic, code);
  return range;
}

Result<KafkaClient::Handle<rd_kafka_event_t>> KafkaClient::call_admin(
    std::string_view action, const std::function<void(rd_kafka_queue_t*)>& send) {
  const Handle<rd_kafka_queue_t> queue(api_.rd_kafka_queue_new(handle_), api_.rd_kafka_queue_destroy);
  send(queue.get());
  Handle<rd_kafka_event_t> event(api_.rd_kafka_queue_poll(queue.get(), timeout_ms()), api_.rd_kafka_event_destroy);
  if (!event) return failure(action, RD_KAFKA_RESP_ERR__TIMED_OUT);
  if (const auto code = api_.rd_kafka_event_error(event.get()); code != 0)
    return failure(action, code, api_.rd_kafka_event_error_string(event.get()));
  return event;
}

Result<KafkaProperties> KafkaClient::topic_properties(const std::string& topic) {
  const std::string action = "read the configuration of " + topic;
  rd_kafka_ConfigResource_t* request = api_.rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, topic.c_str());
  const Handle<rd_kafka_ConfigResource_t> owner(request, api_.rd_kafka_ConfigResource_destroy);
  const auto send = [&](rd_kafka_queue_t* queue) {
    api_.rd_kafka_DescribeConfigs(handle_, &request, 1, nullptr, queue);
  };
  const auto event = TRY(call_admin(action, send));
  std::size_t count = 0;
  const auto* const* resources = api_.rd_kafka_DescribeConfigs_result_resources(event.get(), &count);
  if (count != 1) return failure(action, RD_KAFKA_RESP_ERR__BAD_MSG);
  if (const auto code = api_.rd_kafka_ConfigResource_error(*resources); code != 0) return failure(action, code);
  const auto* const* entries = api_.rd_kafka_ConfigResource_configs(*resources, &count);
  KafkaProperties properties;
  for (const rd_kafka_ConfigEntry_t* entry : std::span(entries, count)) {
    if (const char* value = api_.rd_kafka_ConfigEntry_value(entry))
      properties[api_.rd_kafka_ConfigEntry_name(entry)] = value;
  }
  return properties;
}

Result<void> KafkaClient::create_topics(std::span<const KafkaTopic> topics) {
  if (topics.empty()) return {};
  std::vector<Handle<rd_kafka_NewTopic_t>> owners;
  std::vector<rd_kafka_NewTopic_t*> requests;
  for (const KafkaTopic& topic : topics) {
    std::array<char, 256> reason{};
    auto* const request = api_.rd_kafka_NewTopic_new(topic.name.c_str(), topic.partitions, options_.replication_factor,
                                                     reason.data(), reason.size());
    if (request == nullptr) return failure("create " + topic.name, RD_KAFKA_RESP_ERR__INVALID_ARG, reason.data());
    owners.emplace_back(request, api_.rd_kafka_NewTopic_destroy);
    requests.push_back(request);
    for (const auto& [name, value] : topic.properties)
      api_.rd_kafka_NewTopic_set_config(request, name.c_str(), value.c_str());
  }
  const auto send = [&](rd_kafka_queue_t* queue) {
    api_.rd_kafka_CreateTopics(handle_, requests.data(), requests.size(), nullptr, queue);
  };
  const auto event = TRY(call_admin("create topics", send));
  std::size_t count = 0;
  const auto* const* results = api_.rd_kafka_CreateTopics_result_topics(event.get(), &count);
  for (const rd_kafka_topic_result_t* result : std::span(results, count)) {
    const std::string name = api_.rd_kafka_topic_result_name(result);
    const auto code = api_.rd_kafka_topic_result_error(result);
    if (code != 0 && code != RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS)
      return failure("create " + name, code, api_.rd_kafka_topic_result_error_string(result));
    TRY(wait_for_topic(name));
  }
  return {};
}

Result<void> KafkaClient::wait_for_topic(const std::string& topic) {
  if (poll_until(options_.timeout, [&] { return partition_count(topic).value_or(0) != 0; })) return {};
  return failure("find the new topic " + topic, RD_KAFKA_RESP_ERR__TIMED_OUT);
}

}  // namespace hanse::exporter
