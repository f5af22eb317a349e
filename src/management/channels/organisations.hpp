// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric organisations for a chain on one machine, one a node, in the folders and under the names of Fabric's test
// network, so that its samples find their keys.
#pragma once
#include <span>

#include "fabric/config/genesis.hpp"

namespace hanse::fabric {

struct NetworkPlan {
  std::uint16_t first_port = 7050;  // node i has its orderer 2000 i above, then its peer, its chaincodes and osnadmin
  bool is_development = false;
};

// Returns true if no node has a fabric.ini, or if write_organisations() was interrupted.
bool needs_organisations(const std::string& chain_folder, std::span<const std::string> node_folders);

// Writes `organizations/` and a fabric.ini for each node, or finishes an interrupted call with that call's plan.
// Errors: bad_config (ports, a node with a standby), io.
Result<void> write_organisations(const std::string& chain_folder, std::span<const std::string> node_folders,
                                 const NetworkPlan& plan);

}  // namespace hanse::fabric
