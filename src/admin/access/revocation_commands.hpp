// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists and lifts the entries of the nodes' records of revocations (node/revocation/revocations.hpp).
#pragma once

#include "admin/access/policy_change.hpp"
#include "node/revocation/revocations.hpp"

namespace hanse::admin {

// Returns the labels of the nodes that have revoked each name. A certificate in a CA's list appears as
// `serial:ISSUER/HEX`. Errors: those of find_readable_policy_holders() and read_revocations().
Result<std::map<std::string, std::vector<std::string>>> list_revocations(const std::string& folder);

// Lifts the names on every node in the directory, and has the running processes reload. Errors: not_found; refused, if
// a node's files still revoke a name; those of run_policy_change().
Result<PolicyReport> lift_revocations(const std::string& folder, const node::RevocationNames& names);

// Prepares a policy for a listing: it drops revoked certificates, and marks a client that has nothing else as revoked.
// An entry counts as revoked if the record lists every certificate of that name of which the directory's CA has a copy.
void mark_revoked_certificates(const std::string& folder, const node::Revocations& record, auth::Policy& policy);

}  // namespace hanse::admin
