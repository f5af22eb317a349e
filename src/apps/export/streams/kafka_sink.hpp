// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Exports to Kafka, with a topic per table. Each commit is one transaction that writes the rows, and the state to a
// compacted topic.
//
// The writer that opened last owns the topics, and an earlier writer's next commit fails with in_use. That writer must
// stop: if it opened the sink again, the two would take turns fencing each other.
#pragma once

#include <chrono>

#include "apps/export/model/sink.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

using KafkaProperties = std::map<std::string, std::string>;

struct KafkaOptions {
  std::string brokers;
  std::string topic_prefix = "hanse";
  int partitions = 1;
  int replication_factor = -1;                // -1 selects the broker's default.
  std::size_t max_message_bytes = 80u << 20;  // A row has at most 12 MiB, and JSON needs at most 6 bytes per byte.
  std::chrono::seconds timeout{60};           // for a request, and for a transaction
  KafkaProperties client_properties;
  std::string properties_file;  // More client properties, including secrets. It is read when the sink opens.
  KafkaProperties topic_properties;
};

// Reads [sink], except for `type`. Relative paths start at `directory`.
Result<KafkaOptions> read_kafka_options(ConfigFile& config, const std::string& directory);
std::string describe(const KafkaOptions& options);
Result<std::unique_ptr<Sink>> open_kafka_sink(const KafkaOptions& options, SinkAccess access);

}  // namespace hanse::exporter
