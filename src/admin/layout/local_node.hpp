// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The nodes of a chain's folder, with their configurations and the processes that run them.
#pragma once

#include "admin/layout/site_folder.hpp"

namespace hanse::admin {

struct LocalNode : LocalProcess {
  node::NodeConfig config;
};

Result<LocalNode> load_node(const std::string& folder);
Result<LocalNode> load_single_node(const std::string& folder);         // as a person names it: refuses a chain's folder
Result<std::vector<LocalNode>> load_nodes(const std::string& folder);  // of a chain's or a node's folder

// Returns the path of the key that signs for the node's organisation in a governed group.
std::string governance_key_file(const node::GroupFolder& group);

}  // namespace hanse::admin
