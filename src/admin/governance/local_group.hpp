// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group as the nodes of a folder serve it: a chain's folder, or that of one organisation's node.
#pragma once

#include <memory>

#include "admin/governance/governance.hpp"
#include "admin/process/node_client.hpp"

namespace hanse::admin {

struct LocalGroup {
  std::vector<LocalNode> nodes;
  std::string id, chain_id;
  std::unique_ptr<client::GroupClient> client;  // of a node that runs
  GroupMembers members;
  BlockNumber head = 0;
  net::ServerUrl url;  // that `client` is connected to

  const node::GroupFolder* part_of(const LocalNode& node) const;  // null: the node has none
  bool has_sealer(const NodeId& node) const;
};

// Finds group `id`, or the first group if `id` is empty. Errors: unreachable (no node of the directory is running).
Result<LocalGroup> find_local_group(const std::string& folder, const std::string& id);

// Returns the node keys of the directory's running sealers. Errors: not_supported, if a local node's version cannot
// execute sealer acts. Signing an act asserts that the node can; otherwise the group would lose that node.
Result<std::vector<KeyPair>> keys_of_sealers(const LocalGroup& group);

}  // namespace hanse::admin
