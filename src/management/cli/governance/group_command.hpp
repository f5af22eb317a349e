// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the verbs of `hanse group` share (docs/GROUPS.md).
#pragma once

#include "codec/json_writer.hpp"
#include "management/admin/client/account_store.hpp"
#include "management/cli/command.hpp"
#include "management/admin/chain/group_files.hpp"

namespace hanse::cli {

struct GroupTarget {
  std::string folder, id;
  std::vector<std::string> nodes;  // empty: all of the folder
  std::string from, accounts = default_account_folder();
  bool force = false;
  std::string verb;

  // Returns the command as a site's journal names it. `group join` takes a file in place of the id.
  std::string command() const { return fmt::format("group {} DIR {}", verb, id.empty() ? "FILE" : id); }
};
void add_target_options(CLI::App& app, GroupTarget& target);  // DIR and --node
void add_signer_options(CLI::App& app, GroupTarget& target);  // --from and --accounts

using GroupAction = std::function<Result<Answer>(std::vector<LocalNode>& nodes)>;
// Runs `action` for the nodes that were named, while no other command changes their folders.
Result<Answer> change_groups(const GroupTarget& target, const GroupAction& action);

// A line for each group of each node, or only for the group `id`. In JSON they are "groups", which ends `object`.
Answer list_groups(const std::vector<LocalNode>& nodes, const std::string& id, JsonWriter& object);

void add_group_founding(Commands& commands, CLI::App& group);  // key, new, join

}  // namespace hanse::cli
