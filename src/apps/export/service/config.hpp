// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configuration of an export (docs/operate/export.md). Reading it selects a source, a mapper and a sink. The rest
// of this module reaches them only through the factories below.
#pragma once

#include "apps/export/group/user_table_mirror.hpp"
#include "apps/export/mapping/options.hpp"
#include "apps/export/model/mapper.hpp"
#include "apps/export/model/sink.hpp"
#include "apps/export/service/row_filter.hpp"
#include "net/address.hpp"

namespace hanse::exporter {

constexpr const char* kDefaultConfigPath = "export.ini";
constexpr BlockNumber kBlockNumberMax = BlockNumber{1} << 53;

enum class IndexPolicy : std::uint8_t { after_backfill, before_backfill, never };
enum class SinkFamily : std::uint8_t { sql, files, kafka, webhook };

using OpenSource = std::function<Result<std::unique_ptr<Source>>()>;

// A node that can replace the source's own (failover.hpp).
struct FallbackNode {
  std::string description;
  std::optional<GroupSourceOptions> group;
  OpenSource open;
};

struct SourceConfig {
  std::string description;
  std::optional<GroupSourceOptions> group;  // not set for a channel
  MappingOptions mapping;
  UserTableOptions user_tables;
  OpenSource open;
  std::vector<FallbackNode> fallbacks;
  std::function<Result<std::unique_ptr<Mapper>>(const LedgerInfo&, BlockNumber from_block, const State&)> make_mapper;

  // Returns null if user tables are not exported.
  Result<std::unique_ptr<UserTableMirror>> open_mirror(const State& state) const;
};

struct SinkConfig {
  std::string description;
  SinkFamily family = SinkFamily::sql;
  std::function<Result<std::unique_ptr<Sink>>(SinkAccess)> open;
  std::string local_path;  // the file or directory on this machine that receives rows, if there is one
  RowFilter filter = {};   // If it is set, the sink gets only the rows that it accepts.
  // These two are set only for a webhook. The first returns why the receiver has not accepted the pending message, or
  // an empty string. The second opens a sink for the same receiver, with its own state.
  std::function<Result<std::string>()> read_failure = {};
  std::function<Result<std::unique_ptr<Sink>>(const std::string& state_directory, SinkAccess)> open_at = {};

  // Returns the last checkpoint, without disturbing a running exporter.
  Result<Checkpoint> read_checkpoint() const;
};

struct ExportConfig {
  std::string name = "default";
  BlockNumber from_block = 0;
  std::optional<net::HostPort> monitoring;
  std::size_t batch_bytes = 16u << 20;
  std::chrono::milliseconds commit_interval{0};  // how long rows wait for more rows at the chain's head
  IndexPolicy indexes = IndexPolicy::after_backfill;
  SourceConfig source;
  SinkConfig sink;
};

// Values from the command line. Those that are not empty replace the keys of [source]. With another URL, the
// configured token is not used.
struct SourceOverride {
  std::string url;
  std::string group;
  net::ClientCredentials credentials = {};
};

// Reads [source], [tables], [contract.NAME] and [token.NAME]. Paths are relative to `directory`. Errors: bad_config.
Result<SourceConfig> read_source_config(ConfigFile& file, const std::string& directory,
                                        const SourceOverride& node = {});
// Reads all sections, and rejects unknown keys.
Result<ExportConfig> read_export_config(ConfigFile& file, const std::string& directory,
                                        const SourceOverride& node = {});
// An empty path selects export.ini, or the defaults if that file does not exist.
Result<ExportConfig> load_export_config(const std::string& path, const SourceOverride& node = {});
// Returns the absolute directory that contains the file.
std::string config_directory(const std::string& path);

}  // namespace hanse::exporter
