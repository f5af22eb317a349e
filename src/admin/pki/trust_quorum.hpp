// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the members that a change of CA certificates, revocation lists or access lists would disconnect, and checks the
// quorum of every group without them. Channels have CAs of their own, so these files do not affect them.
#pragma once

#include "admin/pki/certificate_files.hpp"

namespace hanse::admin {

// Call it while the change is staged. Adds a warning to `report` for the groups that no running node can check.
// Errors: refused (see quorum_check.hpp), and those of reading the files.
Result<void> check_staged_trust_keeps_quorums(const Nodes& nodes, CertificateReport& report);

// Returns the groups in which the running node has a quorum and would lose it by loading the allow and deny lists of
// `config`. Errors: the node cannot be queried.
Result<std::vector<std::string>> groups_halted_by_access_lists(const node::NodeConfig& config);

}  // namespace hanse::admin
