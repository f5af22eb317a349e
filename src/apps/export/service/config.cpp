// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/config.hpp"

#include <filesystem>

#include "apps/export/channel/channel_mapper.hpp"
#include "apps/export/channel/channel_source.hpp"
#include "apps/export/mapping/group_mapper.hpp"
#include "apps/export/service/auditor_keys.hpp"
#include "apps/export/sql/sql_sink.hpp"
#include "apps/export/streams/file_sink.hpp"
#include "apps/export/streams/kafka_sink.hpp"
#include "apps/export/streams/webhook_sink.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::exporter {
namespace {

std::string local_path_of(const SqlOptions& options) { return options.engine == SqlEngine::sqlite ? options.path : ""; }
std::string local_path_of(const FileOptions& options) { return options.path; }
std::string local_path_of(const KafkaOptions& /*options*/) { return {}; }
std::string local_path_of(const WebhookOptions& options) { return options.state_directory; }

template <class Options>
Result<SinkConfig> bind_sink(SinkFamily family, const Result<Options>& options,
                             Result<std::unique_ptr<Sink>> (*open)(const Options&, SinkAccess)) {
  if (!options) return pass(options);
  return SinkConfig{describe(*options), family, std::bind_front(open, *options), local_path_of(*options)};
}

Result<SinkConfig> read_webhook_config(ConfigFile& file, const std::string& directory) {
  const Result<WebhookOptions> options = read_webhook_options(file, directory);
  SinkConfig sink = TRY(bind_sink(SinkFamily::webhook, options, open_webhook_sink));
  sink.filter = TRY(read_account_filter(file));
  sink.read_failure = std::bind_front(read_webhook_failure, *options);
  sink.open_at = [options = *options](const std::string& state_directory, SinkAccess access) {
    WebhookOptions other = options;
    other.state_directory = state_directory;
    return open_webhook_sink(other, access);
  };
  return sink;
}

Result<SinkConfig> read_sink_config(ConfigFile& file, const std::string& directory) {
  const std::string type = file.text_or("sink", "type", "sqlite");
  if (const auto engine = sql_engine_named(type))
    return bind_sink(SinkFamily::sql, read_sql_options(file, directory, *engine), open_sql_sink);
  if (type == "parquet" || type == "csv") {
    const FileFormat format = type == "csv" ? FileFormat::csv : FileFormat::parquet;
    return bind_sink(SinkFamily::files, read_file_options(file, directory, format), open_file_sink);
  }
  if (type == "kafka") return bind_sink(SinkFamily::kafka, read_kafka_options(file, directory), open_kafka_sink);
  if (type == "webhook") return read_webhook_config(file, directory);
  return std::unexpected(file.error_at(
      "sink", "type", "expected sqlite, postgresql, mysql (also for MariaDB), parquet, csv, kafka or webhook"));
}

void override_node(GroupSourceOptions& options, bool has_configured_url, const SourceOverride& node) {
  if (!node.group.empty()) options.group = node.group;
  if (!node.url.empty()) options.archive.clear();
  net::ClientCredentials configured = options.credentials;
  const std::string configured_url = options.url;
  if (!node.url.empty() || !has_configured_url) options.url = client::url_of({node.url, options.group});
  if (!node.url.empty() && node.url != configured_url && !std::ranges::contains(options.fallback_urls, node.url)) {
    configured.token_file.clear();
    configured.server_name.clear();
  }
  net::ServerUrl server = net::with_defaults({options.url, node.credentials}, configured);
  options.credentials = net::with_defaults(std::move(server), net::credentials_in_environment()).credentials;
  if (has_configured_url && node.url.empty()) options.credentials.source = net::CredentialSource::config_file;
}

// Each node gets its own credentials, because the defaults depend on the URL.
Result<std::vector<FallbackNode>> fallback_nodes(const GroupSourceOptions& configured, const SourceOverride& node) {
  std::vector<FallbackNode> nodes;
  for (const std::string& url : configured.fallback_urls) {
    GroupSourceOptions options = configured;
    options.url = url;
    override_node(options, true, node);
    TRY(net::check_server_url(options.server()));
    nodes.push_back({describe(options), options, std::bind_front(open_group_source, options)});
  }
  return nodes;
}

Result<SourceConfig> read_group_config(ConfigFile& file, const std::string& directory, const SourceOverride& node) {
  const GroupSourceOptions configured = TRY(read_group_source_options(file, directory));
  GroupSourceOptions options = configured;
  override_node(options, file.find("source", "url").has_value(), node);
  if (options.archive.empty()) TRY(net::check_server_url(options.server()));
  SourceConfig config;
  if (node.url.empty()) config.fallbacks = TRY(fallback_nodes(configured, node));
  config.description = describe(options);
  config.group = options;
  config.mapping = TRY(read_mapping_options(file, directory));
  for (TokenOptions& token : config.mapping.tokens)
    if (!token.key_files.empty()) token.decrypt = make_decrypt(token);
  config.user_tables = TRY(read_user_table_options(file));
  config.open = [options] { return open_group_source(options); };
  config.make_mapper = std::bind_front(make_group_mapper, config.mapping);
  return config;
}

Result<SourceConfig> read_channel_config(ConfigFile& file, const std::string& directory) {
  const ChannelSourceOptions options = TRY(read_channel_source_options(file, directory));
  const ChannelMapperOptions tables = TRY(read_channel_mapper_options(file));
  SourceConfig config;
  config.description = describe(options);
  config.open = [options] { return open_channel_source(options); };
  config.make_mapper = [tables](const LedgerInfo&, BlockNumber from_block, const State& state) {
    return make_channel_mapper(tables, from_block, state);
  };
  return config;
}

Result<IndexPolicy> read_index_policy(ConfigFile& file) {
  const std::string text = file.text_or("export", "indexes", "after_backfill");
  if (text == "after_backfill") return IndexPolicy::after_backfill;
  if (text == "before_backfill") return IndexPolicy::before_backfill;
  if (text == "never") return IndexPolicy::never;
  return std::unexpected(file.error_at("export", "indexes", "expected after_backfill, before_backfill or never"));
}

bool is_export_name(std::string_view name) {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.'; };
  return !name.empty() && name.size() <= kNameSizeMax && std::ranges::all_of(name, is_allowed);
}

}  // namespace

Result<std::unique_ptr<UserTableMirror>> SourceConfig::open_mirror(const State& state) const {
  if (!group) return {};
  return UserTableMirror::open(user_tables, *group, state);
}

Result<Checkpoint> SinkConfig::read_checkpoint() const {
  const auto reader = TRY(open(SinkAccess::read));
  return reader->load();
}

Result<SourceConfig> read_source_config(ConfigFile& file, const std::string& directory, const SourceOverride& node) {
  if (!file.find("source", "channel")) return read_group_config(file, directory, node);
  if (!node.url.empty() || !node.group.empty() || node.credentials != net::ClientCredentials())
    return std::unexpected(file.error_at("source", "channel", "cannot be combined with --rpc, --rpc-* or --group"));
  return read_channel_config(file, directory);
}

Result<ExportConfig> read_export_config(ConfigFile& file, const std::string& directory, const SourceOverride& node) {
  ExportConfig config;
  config.source = TRY(read_source_config(file, directory, node));
  config.sink = TRY(read_sink_config(file, directory));
  config.name = file.text_or("export", "name", config.name);
  if (!is_export_name(config.name))
    return std::unexpected(file.error_at("export", "name", "expected 1 to 63 letters, digits, '_', '-' or '.'"));
  config.from_block = static_cast<BlockNumber>(TRY(file.number_or("export", "from_block", 0, 0, kBlockNumberMax)));
  if (const auto text = file.find("export", "monitoring")) {
    const auto address = net::parse_host_port(*text);
    if (!address) return std::unexpected(file.error_at("export", "monitoring", address.error().text));
    config.monitoring = *address;
  }
  // Each commit adds a file per table, and many small files are slow to query.
  const bool writes_files = config.sink.family == SinkFamily::files;
  config.batch_bytes = TRY(file.number_or("export", "batch_mb", writes_files ? 64 : 16, 1, 512)) << 20;
  const auto interval_ms =
      TRY(file.number_or("export", "commit_interval_ms", writes_files ? 60'000 : 0, 0, 86'400'000));
  config.commit_interval = std::chrono::milliseconds(interval_ms);
  config.indexes = TRY(read_index_policy(file));
  TRY(file.check_all_read());
  return config;
}

Result<ExportConfig> load_export_config(const std::string& path, const SourceOverride& node) {
  const std::string name = path.empty() ? kDefaultConfigPath : path;
  std::error_code ignored;
  const bool uses_defaults = path.empty() && !std::filesystem::exists(std::filesystem::symlink_status(name, ignored));
  ConfigFile file = TRY(uses_defaults ? ConfigFile::parse("", name) : ConfigFile::load(name));
  return read_export_config(file, config_directory(name), node);
}

std::string config_directory(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored).parent_path(), ignored);
}

}  // namespace hanse::exporter
