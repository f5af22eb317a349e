// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files by which the nodes of one organisation take part in a chain: each group's genesis, whom they trust
// (conf/ca.crt), whom they dial ([p2p] peers).
#pragma once

#include "management/cli/invitation.hpp"
#include "management/cli/local_node.hpp"
#include "management/cli/node_request.hpp"

namespace hanse::cli {

// For all nodes in the folder, or none. A node that has blocks keeps its genesis. Errors: bad_config, wrong_genesis,
// io.
Result<void> enter_chain(const std::string& folder, const Invitation& chain);
// What a member of the folder's chain can tell others. Errors: bad_config (no address to give), io.
Result<Invitation> invite(const std::string& folder);

// Whom the nodes in the folder let in and dial beside those whom they know. Those that run read their authorities again
// at once. Errors: io, bad_certificate.
Result<void> trust(const std::vector<LocalNode>& nodes, const NodeRequest& newcomer);
// Of an organisation all authorities, or the one of that name; `addresses` are dialled no more. Clients whose files lie
// in the folder trust it no more either. Errors: refused (it is the own organisation), not_found, io, bad_certificate.
Result<void> distrust(const std::string& folder, const std::string& organisation,
                      const std::vector<std::string>& addresses);

}  // namespace hanse::cli
