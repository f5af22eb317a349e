// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up a node's access policy as policy/access.ini, and the public files that it names below policy/files/.
//
// Nothing tells which credentials were revoked after a backup, so a restore never puts them into force. It saves the
// policy next to the missing file for review, and installs a version that has only the roles and the local access.
#pragma once

#include "base/notify.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::admin {

// Returns false if the node has no policy. Errors: io.
Result<bool> back_up_policy(const node::NodeConfig& config, const std::string& backup, const Notify& notify);

// Returns true if restore_policy() would write a file.
bool lacks_policy_of(const std::string& backup, const node::NodeConfig& config);
// Never replaces a file. Returns false if it wrote none. Errors: io.
Result<bool> restore_policy(const std::string& backup, const node::NodeConfig& config, const Notify& notify);

}  // namespace hanse::admin
