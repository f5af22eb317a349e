// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives each group's genesis and each node's configuration from a plan (chain_files.hpp).
#pragma once

#include "admin/layout/chain_files.hpp"
#include "node/journal/folder_writer.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {

// Validates the numbers of nodes and groups, and that ports do not overlap. Errors: bad_config.
Result<void> check_plan(const ChainPlan& plan);
Result<void> check_form(const SitePlan& plan);             // refuses services for an Air node
Result<void> check_standby_options(const SitePlan& plan);  // Rejects incomplete etcd credentials.

struct Founders {
  std::vector<NodeId> nodes;       // in the order of the sealers
  std::vector<Address> governors;  // none: the group is open
};
// Returns the genesis of group `index`. Its Ethereum chain id is the plan's plus `index`, so EIP-155 prevents replay
// across groups; a plan without one gets a derived ID. `now_ms` is the time of block 0 unless the plan sets one.
// Errors: bad_config.
Result<Genesis> planned_genesis(const ChainPlan& plan, std::size_t index, const Founders& founders, TimeMs now_ms);

// Returns the chain ID in the genesis files of a node, whose configuration has only the chain's name.
Result<std::string> chain_id_of(const node::NodeConfig& config);

// Returns the configuration of node `index` in `folder`, for a chain whose nodes are all on this machine.
node::NodeConfig planned_config(const ChainPlan& plan, const std::string& folder, std::size_t index);
// Writes the result of planned_config(), and the access policy that it names. `prefix` is the node's directory within
// the writer's, with a final slash, or is empty.
void write_node_config(node::FolderWriter& writer, const std::string& prefix, const node::NodeConfig& config);

std::string node_name(std::size_t index);  // "node0"

}  // namespace hanse::admin
