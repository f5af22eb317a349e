// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <array>
#include <filesystem>

#include "apps/export/streams/kafka_client.hpp"
#include "apps/export/streams/setting_lines.hpp"
#include "base/config_list.hpp"
#include "os/files.hpp"

namespace hanse::exporter {
namespace {

// Exactly-once delivery depends on these client properties, or [sink] has its own key for them.
bool is_reserved_property(std::string_view name) {
  constexpr auto kReserved = std::to_array<std::string_view>(
      {"bootstrap.servers", "metadata.broker.list", "transactional.id", "enable.idempotence", "acks",
       "request.required.acks", "isolation.level", "enable.partition.eof", "auto.offset.reset", "group.id",
       "allow.auto.create.topics", "message.max.bytes", "delivery.report.only.error"});
  if (name.starts_with("topic.")) name.remove_prefix(name.find('.') + 1);  // librdkafka ignores this prefix.
  return std::ranges::find(kReserved, name) != kReserved.end();
}

bool is_secret_property(std::string_view name) {
  return name.ends_with("password") || name.ends_with("secret") || name.ends_with("passphrase") ||
         name.ends_with("key.pem");
}

void set_client_property(KafkaProperties& properties, const std::string& name, std::string value,
                         const std::filesystem::path& directory) {
  const bool is_path = name.ends_with(".location") || name.ends_with(".keytab");
  if (is_path && !value.empty() && value != "probe") value = directory / value;
  properties[name] = std::move(value);
}

bool is_valid_topic_prefix(std::string_view prefix) {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '-'; };
  return !prefix.empty() && prefix.size() <= 180 && std::ranges::all_of(prefix, is_allowed);
}

Result<void> read_inline_properties(ConfigFile& config, const std::string& directory, KafkaOptions& options) {
  for (const std::string& key : config.keys("sink")) {
    const auto reject = [&](std::string_view text) { return std::unexpected(config.error_at("sink", key, text)); };
    const std::string name = key.substr(key.find('.') + 1);
    if (key.starts_with("topic.")) {
      if (name == "max.message.bytes") return reject("is set by the exporter; use max_message_bytes");
      if (name == "cleanup.policy") return reject("is set by the exporter; remove it");
      options.topic_properties[name] = config.text_or("sink", key, "");
    } else if (key.starts_with("kafka.")) {
      if (is_reserved_property(name)) return reject("is set by the exporter; remove it");
      if (is_secret_property(name)) return reject("is a secret; move it to the file named in properties_file");
      set_client_property(options.client_properties, name, config.text_or("sink", key, ""), directory);
    }
  }
  return {};
}

}  // namespace

Result<KafkaOptions> read_kafka_options(ConfigFile& config, const std::string& directory) {
  KafkaOptions options;
  const auto brokers = TRY(read_list(config, "sink", "brokers"));
  options.brokers = fmt::format("{}", fmt::join(brokers, ","));
  if (options.brokers.empty() || options.brokers.contains('@'))
    return std::unexpected(config.error_at("sink", "brokers", "must list one or more HOST:PORT, separated by commas"));
  options.topic_prefix = config.text_or("sink", "topic_prefix", options.topic_prefix);
  if (!is_valid_topic_prefix(options.topic_prefix))
    return std::unexpected(
        config.error_at("sink", "topic_prefix", "must have 1 to 180 letters, digits, dots, underscores or hyphens"));
  options.partitions = static_cast<int>(TRY(config.number_or("sink", "partitions", 1, 1, 10'000)));
  const std::uint64_t replicas = TRY(config.number_or("sink", "replication_factor", 0, 1, 100));
  if (replicas != 0) options.replication_factor = static_cast<int>(replicas);
  const std::size_t largest = options.max_message_bytes;
  options.max_message_bytes =
      TRY(config.number_or("sink", "max_message_bytes", largest, kKafkaMessageBytesMin, largest));
  options.timeout = std::chrono::seconds(TRY(config.number_or("sink", "timeout_s", options.timeout.count(), 2, 900)));
  if (const auto path = config.find("sink", "properties_file"))
    options.properties_file = std::filesystem::path(directory) / *path;
  TRY(read_inline_properties(config, directory, options));
  return options;
}

Result<KafkaProperties> load_client_properties(const KafkaOptions& options) {
  KafkaProperties properties = options.client_properties;
  const std::string& path = options.properties_file;
  if (path.empty()) return properties;
  const std::string text = TRY(read_text_file(path));
  for (const std::string_view line : setting_lines(text)) {
    const std::size_t equals = line.find('=');
    const std::string name(trimmed(line.substr(0, equals)));
    // Errors quote the name, so it must not be part of a secret.
    if (equals == line.npos || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz._") != name.npos)
      return fail(Code::bad_config, "each line of {} must have the form name=value", path);
    if (is_reserved_property(name))
      return fail(Code::bad_config, "{}: {} is set by the exporter; remove it", path, name);
    set_client_property(properties, name, std::string(trimmed(line.substr(equals + 1))),
                        std::filesystem::path(path).parent_path());
  }
  return properties;
}

std::string describe(const KafkaOptions& options) {
  return fmt::format("Kafka topics {}.* at {}", options.topic_prefix, printable(options.brokers));
}

}  // namespace hanse::exporter
