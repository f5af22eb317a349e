// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans the nodes' keys and the exchange of files with other organisations, and works out which chain the nodes run.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns the geneses, trusted CAs and peers, or nothing while a request or the invitation is missing.
std::optional<admin::Invitation> plan_chain(const Context& context, Plan& plan);

// Returns true if the organisation is replacing its last node in the group, and so has no node to propose the new one.
// Its request file then names the lost nodes, which asks the other members to make the proposal.
bool needs_sponsor(const Context& context, const std::string& group);
// Returns the IDs of the lost nodes that a request file names.
std::set<std::string> lost_nodes_in(std::string_view requests);
// Returns the revocation lists that a request file carries. Errors: bad_encoding, bad_certificate.
Result<std::string> revocation_lists_in(std::string_view requests);

// These return the names of the files that organisations exchange.
std::string request_file(const std::string& organisation);
std::string invitation_file(const std::string& organisation);

}  // namespace hanse::deploy
