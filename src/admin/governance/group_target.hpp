// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Selects and locks the nodes that a group operation applies to, and lists their groups.
#pragma once

#include <map>

#include "admin/chain/group_files.hpp"
#include "admin/site/site_change.hpp"
#include "base/verdict.hpp"
#include "client/requests/account_store.hpp"

namespace hanse::admin {

struct GroupTarget {
  std::string folder, id;
  std::vector<std::string> nodes;  // empty: all of the folder
  std::string from, accounts = client::default_account_folder();
  Risks accepted = {};
  std::string verb;

  // Returns the command as a site's journal names it. `group join` takes a file in place of the id.
  std::string command() const { return fmt::format("group {} DIR {}", verb, id.empty() ? "FILE" : id); }
};

struct LockedNodes {
  SiteLocks locks;
  std::vector<LocalNode> nodes;
};

struct ListedGroup {
  std::string id, status;
  std::string note;  // a read error, or how the process differs from its files
  std::optional<Genesis> genesis;
};

struct ListedNode {
  std::string name;
  std::optional<std::uint64_t> memory_budget_mb;
  std::vector<ListedGroup> groups;
};

// A group whose proposal is open or has passed, and that no local node has joined.
struct ProposedGroup {
  std::string id, genesis_file, decided_in;
  std::uint64_t proposal = 0;
  bool is_open = false;
};

struct GroupListing {
  std::map<std::string, std::string> errors;  // by node name
  std::vector<ProposedGroup> proposed;
  std::vector<ListedNode> nodes;
  Verdict verdict = {};  // Omits each group that cannot be read, or that should run and is not current.
};

// Loads the nodes that the target names. Errors: not_found, and those of load_nodes().
Result<std::vector<LocalNode>> target_nodes(const GroupTarget& target);
// Loads the nodes and keeps other commands from changing them while the result lives.
Result<LockedNodes> lock_target_nodes(const GroupTarget& target, const Notify& notify);
// Returns each node's groups, or only the group `id` if that is not empty.
std::vector<ListedNode> list_groups(const std::vector<LocalNode>& nodes, const std::string& id);
// Returns the groups of the target's nodes, and the proposed groups.
Result<GroupListing> group_list(const GroupTarget& target);

}  // namespace hanse::admin
