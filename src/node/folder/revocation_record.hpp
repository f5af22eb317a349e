// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps an old copy of access.ini or crl.pem from undoing a revocation. Commands record what they revoke in two files
// outside conf/, and a node loads no file that contradicts them. Edits by hand or by `hanse deploy` are not recorded.
#pragma once

#include "access/auth/policy/policy.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

std::string revoked_clients_file(const std::string& folder);

// Returns the next text of revoked_clients_file(). It adds the credentials that a command's edit removes from the
// policy, and drops those that the edit grants. Errors: io.
Result<std::string> next_revoked_clients(const std::string& folder, const auth::Policy& before,
                                         const auth::Policy& after);
// Adds the node's revocation lists to its record. Errors: io, bad_certificate.
Result<void> record_revoked_certificates(const NodeConfig& config);

// These two fail with bad_config if a file undoes a recorded revocation. They leave it to the caller to report an
// invalid policy, CA file or revocation list.
Result<void> check_clients_stay_revoked(const NodeConfig& config);
Result<void> check_certificates_stay_revoked(const NodeConfig& config);

}  // namespace hanse::node
