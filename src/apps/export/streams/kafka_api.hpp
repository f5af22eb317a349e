// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions of librdkafka that the Kafka sink calls. The library is loaded on first use.
#pragma once

#include <librdkafka/rdkafka.h>

#include "os/shared_library.hpp"

namespace hanse::exporter {

struct KafkaApi : SharedLibrary {
  KafkaApi() : SharedLibrary("librdkafka.so.1", "librdkafka1", "librdkafka") {}

  SHARED_FUNCTION(rd_kafka_ConfigEntry_name);
  SHARED_FUNCTION(rd_kafka_ConfigEntry_value);
  SHARED_FUNCTION(rd_kafka_ConfigResource_configs);
  SHARED_FUNCTION(rd_kafka_ConfigResource_destroy);
  SHARED_FUNCTION(rd_kafka_ConfigResource_error);
  SHARED_FUNCTION(rd_kafka_ConfigResource_new);
  SHARED_FUNCTION(rd_kafka_CreateTopics);
  SHARED_FUNCTION(rd_kafka_CreateTopics_result_topics);
  SHARED_FUNCTION(rd_kafka_DescribeConfigs);
  SHARED_FUNCTION(rd_kafka_DescribeConfigs_result_resources);
  SHARED_FUNCTION(rd_kafka_NewTopic_destroy);
  SHARED_FUNCTION(rd_kafka_NewTopic_new);
  SHARED_FUNCTION(rd_kafka_NewTopic_set_config);
  SHARED_FUNCTION(rd_kafka_begin_transaction);
  SHARED_FUNCTION(rd_kafka_commit_transaction);
  SHARED_FUNCTION(rd_kafka_conf_destroy);
  SHARED_FUNCTION(rd_kafka_conf_new);
  SHARED_FUNCTION(rd_kafka_conf_set);
  SHARED_FUNCTION(rd_kafka_conf_set_dr_msg_cb);
  SHARED_FUNCTION(rd_kafka_conf_set_error_cb);
  SHARED_FUNCTION(rd_kafka_conf_set_log_cb);
  SHARED_FUNCTION(rd_kafka_conf_set_opaque);
  SHARED_FUNCTION(rd_kafka_consume);
  SHARED_FUNCTION(rd_kafka_consume_start);
  SHARED_FUNCTION(rd_kafka_consume_stop);
  SHARED_FUNCTION(rd_kafka_destroy);
  SHARED_FUNCTION(rd_kafka_err2str);
  SHARED_FUNCTION(rd_kafka_error_code);
  SHARED_FUNCTION(rd_kafka_error_destroy);
  SHARED_FUNCTION(rd_kafka_error_string);
  SHARED_FUNCTION(rd_kafka_event_destroy);
  SHARED_FUNCTION(rd_kafka_event_error);
  SHARED_FUNCTION(rd_kafka_event_error_string);
  SHARED_FUNCTION(rd_kafka_flush);
  SHARED_FUNCTION(rd_kafka_get_watermark_offsets);
  SHARED_FUNCTION(rd_kafka_init_transactions);
  SHARED_FUNCTION(rd_kafka_last_error);
  SHARED_FUNCTION(rd_kafka_message_destroy);
  SHARED_FUNCTION(rd_kafka_metadata);
  SHARED_FUNCTION(rd_kafka_metadata_destroy);
  SHARED_FUNCTION(rd_kafka_new);
  SHARED_FUNCTION(rd_kafka_poll);
  SHARED_FUNCTION(rd_kafka_produce);
  SHARED_FUNCTION(rd_kafka_query_watermark_offsets);
  SHARED_FUNCTION(rd_kafka_queue_destroy);
  SHARED_FUNCTION(rd_kafka_queue_new);
  SHARED_FUNCTION(rd_kafka_queue_poll);
  SHARED_FUNCTION(rd_kafka_topic_destroy);
  SHARED_FUNCTION(rd_kafka_topic_new);
  SHARED_FUNCTION(rd_kafka_topic_result_error);
  SHARED_FUNCTION(rd_kafka_topic_result_error_string);
  SHARED_FUNCTION(rd_kafka_topic_result_name);
  SHARED_FUNCTION(rd_kafka_version);
  SHARED_FUNCTION(rd_kafka_version_str);
};

// Check status() before the first call.
inline const KafkaApi& kafka_api() {
  static const KafkaApi api;
  return api;
}

}  // namespace hanse::exporter
