// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changes a node's files for `hanse group` and has a running node apply them. Each file is replaced atomically, in an
// order that always lets the node start. An interrupted command can be run again.
#pragma once

#include "admin/layout/local_node.hpp"
#include "base/notify.hpp"
#include "node/config/group_status.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {

// The keys that a node and its owner use in new groups of a suite. An earlier group's keys are reused if there are any.
struct FoundingKeys {
  KeyPair node, governor;
  std::string governor_link;  // the file of an organisation's account, which is not copied
};
Result<FoundingKeys> founding_keys(const LocalNode& node, Suite suite);

// Finds the group, even if it is in groups/ but not listed. Returns nothing if the node has no directory for it.
Result<std::optional<node::GroupFolder>> group_folder(const LocalNode& node, const std::string& id);

// Errors: refused (the node has another group of that id, has removed this one, or would not let a member in).
Result<void> check_joinable(const LocalNode& node, const Genesis& genesis);
Result<void> write_joined(LocalNode& node, const Genesis& genesis, bool with_web3);
// Lists the group if need be, and keeps the memory budget in step. Both functions run inside apply_group_change().
Result<void> set_group_status(LocalNode& node, const node::GroupFolder& group, node::GroupStatus status);

Result<void> check_follows_folder(
    const LocalNode& node);  // refuses another user's node, and one that is still starting
// Fails with in_use if a member of a pair runs: both members must start with the same groups.
Result<void> check_pairs_stopped(const std::vector<LocalNode>& nodes);

// Calls `write_files` for each node, copies the result to its standby, and returns once the running nodes and their RPC
// services have followed. Until then the sites' journals name `command`. If the group `id` cannot start, it is left
// stopped, so that it does not keep its node from starting. Pairs that run are skipped.
Result<void> apply_group_change(std::vector<LocalNode>& nodes, const std::string& id, const std::string& command,
                                const std::function<Result<void>(std::size_t index)>& write_files,
                                const Notify& notify);

}  // namespace hanse::admin
