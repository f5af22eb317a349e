// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The key files of a node whose keys are being replaced. Until its groups accept a new key, the key waits in FILE.next
// alongside each FILE that has the old key. Files that share a key get the same new key. A key in a hardware device
// cannot be copied, and is never replaced.
#pragma once

#include <span>

#include "admin/layout/local_node.hpp"
#include "node/journal/staged_files.hpp"

namespace hanse::admin {

struct NextKey {
  std::string file;  // without symbolic links
  bool is_governor = false;
  const node::GroupFolder* group = nullptr;  // set for a group's node key; points into the node's configuration
  KeyPair current, next;
};

// In both functions, `neighbours` are the other nodes in the directory, which may have copies of the governor key.

// Generates the new keys, and returns the files to write. Errors: in_use (a FILE.next exists), and those of
// load_key_file().
Result<node::FileWrites> plan_next_keys(const LocalNode& node, std::span<const LocalNode> neighbours);
// Returns the keys that still wait. Errors: those of load_key_file().
Result<std::vector<NextKey>> load_next_keys(const LocalNode& node, std::span<const LocalNode> neighbours);

// Returns the changes that put the new key in place, which must be committed together. A group's database passes to the
// new node key. An old governor key is kept in governor-ACCOUNT.old, because its account may own coins or contracts.
node::FileWrites plan_key_switch(const NextKey& key);

Address governor_account(const KeyPair& key);

}  // namespace hanse::admin
