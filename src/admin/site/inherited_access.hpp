// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Carries access control over to a node that joins a chain directory or a site, so that the new node is never a way
// around the policy of the others.
#pragma once

#include "admin/site/site_change.hpp"
#include "crypto/x509/x509.hpp"
#include "node/config/config_edit.hpp"
#include "node/journal/folder_writer.hpp"

namespace hanse::admin {

// Writes the policy and the Web3 TLS files of the new node `own`, whose `rpc` starts as a copy of `model`'s, and sets
// their paths. The node gets a copy of the model's policy, and its own certificate for the model's hosts. Files outside
// the model's directory stay shared. If the node would otherwise refuse to start because it secures remote clients, it
// gets the starter policy and a certificate for this machine.
Result<void> write_client_access(node::FolderWriter& writer, const node::NodeConfig& model,
                                 const x509::Identity& authority, node::NodeConfig& own);

// RPC services use the settings of whichever node is up, so all nodes of a site must agree. This plans a copy of the
// site's policy if `added` has none, and returns the edits for its config.ini. Errors: refused, if they disagree.
Result<std::vector<node::ConfigEdit>> plan_site_access(const node::NodeConfig& home, const node::NodeConfig& added,
                                                       SiteChange& change);

}  // namespace hanse::admin
