// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses a node's config.ini, without opening any database. Paths in the file are relative to the node's directory;
// paths in NodeConfig are resolved. One table, for_each_key(), defines all keys and generates docs/reference/config.md.
// Unknown keys are rejected, so that typos are noticed.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "access/gateway/gateway_config.hpp"
#include "access/rpc/rpc_config.hpp"
#include "access/site/config.hpp"
#include "base/log.hpp"
#include "node/config/archive_config.hpp"
#include "node/config/console_config.hpp"
#include "node/config/key_traits.hpp"
#include "scheduling/group/group_limits.hpp"
#include "storage/ledger/history_limit.hpp"

namespace hanse::node {

enum class StorageEngine : std::uint8_t { rocksdb, memory, tikv };

enum class Joining : std::uint8_t { replay, snapshot };

// The desired state of a group on this node (group_status.hpp).
enum class GroupStatus : std::uint8_t { running, stopped, removed };

struct GroupFolder {
  std::string id;
  std::string genesis_file;  // protocol/genesis.hpp
  std::string key_file;      // the consensus key, PEM (keys/key_file.hpp)
  std::string data_folder;   // the database directory, which the node creates
  GroupStatus status = GroupStatus::running;
};

struct TikvSettings {
  std::vector<std::string> endpoints;        // of the placement drivers
  std::string ca_file, cert_file, key_file;  // empty: no TLS
  std::string keyspace;                      // Selects API V2. Empty means API V1.
  std::uint32_t timeout_ms = 30'000;         // Limits one call of the cluster, including its retries.
};

// How a failover pair connects and logs in to etcd.
struct EtcdCredentials {
  std::string ca_file;              // Empty means no TLS.
  std::string cert_file, key_file;  // An optional client certificate.
  std::string user, password_file;  // An optional login.
};

// The settings of one process in a failover pair (docs/operate/high-availability.md).
struct FailoverSettings {
  std::optional<std::uint16_t> port;  // at `[site] listen_host`; none: the node has no standby
  std::string peer;                   // the other process's host and port
  std::vector<std::string> etcd;
  std::string key;  // the pair's key in etcd
  bool begins_as_standby = false;
  EtcdCredentials etcd_credentials = {};
  bool sync_config = true;  // The standby copies the primary's configuration, CAs and revocation lists.
};

struct NodeConfig {
  std::string folder;
  std::string name = "node0";
  std::string chain_id = "chain0";
  std::vector<GroupFolder> groups;  // at least one; ids differ
  gateway::GatewayConfig gateway;
  rpc::RpcConfig rpc;  // Unset certificates default to the gateway's; see served_rpc().
  site::NodeSettings site;
  site::ExecutorSettings executors;
  FailoverSettings failover;
  ConsoleConfig console;
  StorageEngine storage = StorageEngine::rocksdb;
  TikvSettings tikv;
  BlockNumber history_blocks = 10'000;
  std::int64_t history_s = 0;  // 0 if unset.
  ledger::HistoryLimit history() const { return {history_blocks, history_s}; }
  Joining joining = Joining::replay;
  ArchiveConfig archive;
  LogConfig log;
  std::optional<std::size_t> memory_budget_mb;  // none: memory_budget_mb_default()
  group::GroupLimits limits;
};

// Reads folder/config.ini and the status of each group. Errors (io, bad_config) name file, line and key.
Result<NodeConfig> load_node_config(const std::string& folder);
Result<NodeConfig> parse_node_config(std::string_view text, const std::string& folder);

GroupFolder group_in(const std::string& id, const std::string& folder);

// Returns text that parse_node_config() accepts. Paths inside the node's directory are written as relative paths, so
// that the directory can be moved.
std::string to_text(NodeConfig config);

rpc::RpcConfig served_rpc(const NodeConfig& config);  // Returns the RPC server's effective settings.

// The keys that are set or have a default, under names such as "[rpc] plain".
using ConfigValues = std::map<std::string, std::string>;
ConfigValues config_values(NodeConfig config);
// Returns the keys that the processes of a pair share, including those that are not set.
using SharedKeys = std::map<std::string, std::optional<std::string>>;
SharedKeys shared_config_keys(NodeConfig config);

std::string config_page();  // Generates docs/reference/config.md.

}  // namespace hanse::node
