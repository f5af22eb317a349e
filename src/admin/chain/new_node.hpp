// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files of one more node in a chain's folder (chain_files.hpp): node<count>, in the image of node0, with keys and a
// certificate of its own and the next free ports. It has the form of node0 unless the plan names one.
#pragma once

#include <string>

#include "admin/layout/chain_files.hpp"

namespace hanse::admin {

// Returns the directory that write_new_node() will create. Errors: io.
Result<std::string> next_node_folder(const std::string& chain_folder);

// With `only_group`, the node gets no other group's files, and is modelled on the first node that runs that group.
// The node secures remote clients (access/inherited_access.hpp) unless the argument or that model says otherwise.
// Answers the node's folder, which appears whole or not at all. Errors: bad_config (no room for another), io (the
// chain's authority is not here: who holds it issues the certificate).
Result<std::string> write_new_node(const std::string& chain_folder, SitePlan plan = {},
                                   node::Joining joining = node::Joining::replay, const std::string& only_group = {},
                                   std::optional<bool> secures_remote_clients = {},
                                   const node::TikvSettings& tikv_tls = {});

}  // namespace hanse::admin
