// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What follows from a plan (chain_files.hpp): the genesis of each group, and the configuration of each node. Values.
#pragma once

#include "management/admin/chain/chain_files.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {

// How many nodes and groups, and ports that do not overlap. Errors: bad_config.
Result<void> check_plan(const ChainPlan& plan);
Result<void> check_form(const SitePlan& plan);  // refuses services for an Air node

struct Founders {
  std::vector<NodeId> nodes;       // in the order of the sealers
  std::vector<Address> governors;  // none: the group is open
};
// Of the plan's group at `index`, whose chain id for Ethereum's clients is the plan's and `index`: EIP-155 is what
// keeps a transaction of one group from being run in another. `now_ms` is the time of block 0 where the plan names
// none. Errors: bad_config.
Result<Genesis> planned_genesis(const ChainPlan& plan, std::size_t index, const Founders& founders, TimeMs now_ms);

// Of node `index` in `folder`, for a chain whose nodes are all on this machine.
node::NodeConfig planned_config(const ChainPlan& plan, const std::string& folder, std::size_t index);

std::string node_name(std::size_t index);  // "node0"

}  // namespace hanse::admin
