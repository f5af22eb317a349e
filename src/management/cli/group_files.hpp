// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse group` changes in the folder of a node, and how a running node is made to follow. Each file is replaced
// whole, in an order that leaves a folder from which the node starts; a command that was broken off is run again.
#pragma once

#include "management/cli/local_node.hpp"
#include "node/folder/group_status.hpp"
#include "protocol/genesis.hpp"

namespace hanse::cli {

// With which a node and its owner take part in new groups of a suite: those of an earlier group, or else new ones.
struct FoundingKeys {
  KeyPair node, governor;
  std::string governor_link;  // the file of an organisation's account, which is not copied
};
Result<FoundingKeys> founding_keys(const LocalNode& node, Suite suite);

// Also one that lies in groups/ and is not listed; none: the node has no folder of it.
Result<std::optional<node::GroupFolder>> group_folder(const LocalNode& node, const std::string& id);

// Errors: refused (the node has another group of that id, has removed this one, or would not let a member in).
Result<void> check_joinable(const LocalNode& node, const Genesis& genesis);
Result<void> write_joined(LocalNode& node, const Genesis& genesis, bool with_web3);
// Lists the group if need be, and keeps the memory budget in step.
Result<void> set_group_status(LocalNode& node, const node::GroupFolder& group, node::GroupStatus status);

Result<void> check_follows_folder(const LocalNode& node);  // refuses another user's node, and an older release
// Returns once the running nodes and their RPC services have followed. A group that cannot start is left stopped, so
// that it does not keep its node from starting.
Result<void> follow_folders(std::vector<LocalNode>& nodes, const std::string& id);

}  // namespace hanse::cli
