// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a node reads from its folder's config.ini. A value: no store is opened here. Relative
// paths in the file are relative to the folder; the paths in this struct are ready to open. The keys stand in one
// table, for_each_key() in node_config.cpp, from which docs/CONFIG.md is written too. A key that is not there is
// refused, so that a misspelt one is noticed.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "access/gateway/gateway.hpp"
#include "access/rpc/server.hpp"
#include "access/site/config.hpp"
#include "base/log.hpp"
#include "node/folder/console_config.hpp"
#include "scheduling/group/group_core.hpp"

namespace hanse::node {

enum class StorageEngine : std::uint8_t { rocksdb, memory, tikv };

enum class Joining : std::uint8_t { replay, snapshot };

// What the operator wants of a group on this node (group_status.hpp).
enum class GroupStatus : std::uint8_t { running, stopped, removed };

struct GroupFolder {
  std::string id;
  std::string genesis_file;  // protocol/genesis.hpp
  std::string key_file;      // the consensus key, PEM (keys/key_file.hpp)
  std::string data_folder;   // of the key-value store; made by the node
  GroupStatus status = GroupStatus::running;
};

struct TikvSettings {
  std::vector<std::string> endpoints;        // of the placement drivers
  std::string ca_file, cert_file, key_file;  // empty: no TLS
};

// Of each of the two processes that stand for one node (docs/MAX.md).
struct FailoverSettings {
  std::optional<std::uint16_t> port;  // at `[site] listen_host`; none: the node has no standby
  std::string peer;                   // the other's host and port
  std::vector<std::string> etcd;
  std::string key;  // of the pair's row in etcd
  bool begins_as_standby = false;
};

struct NodeConfig {
  std::string folder;
  std::string name = "node0";
  std::string chain_id = "chain0";
  std::vector<GroupFolder> groups;  // at least one; ids differ
  gateway::GatewayConfig gateway;
  rpc::RpcConfig rpc;  // certificates that it does not name are those of the gateway: served_rpc()
  site::NodeSettings site;
  site::ExecutorSettings executors;
  FailoverSettings failover;
  ConsoleConfig console;
  StorageEngine storage = StorageEngine::rocksdb;
  TikvSettings tikv;
  BlockNumber history_blocks = 10'000;
  Joining joining = Joining::replay;
  LogConfig log;
  std::optional<std::size_t> memory_budget_mb;  // none: memory_budget_mb_default()
  group::GroupLimits limits;
};

// Reads folder/config.ini and the status of each group. Errors (io, bad_config) name file, line and key.
Result<NodeConfig> load_node_config(const std::string& folder);
Result<NodeConfig> parse_node_config(std::string_view text, const std::string& folder);

GroupFolder group_in(const std::string& id, const std::string& folder);

// The text that parse_node_config reads back; paths inside the folder are written relative to it, so that the folder
// can be moved.
std::string to_text(NodeConfig config);

rpc::RpcConfig served_rpc(const NodeConfig& config);              // as the RPC server takes it
gateway::GatewayConfig served_gateway(const NodeConfig& config);  // as the gateway takes it

std::string config_page();  // docs/CONFIG.md

}  // namespace hanse::node
