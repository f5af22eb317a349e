// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files by which the nodes of one organisation take part in a chain: each group's genesis, whom they trust
// (conf/ca.crt), whom they dial ([p2p] peers).
#pragma once

#include "management/admin/pki/certificate_files.hpp"
#include "management/admin/chain/invitation.hpp"
#include "management/admin/chain/local_node.hpp"
#include "management/admin/chain/node_request.hpp"

namespace hanse::admin {

// For all nodes in the folder, or none. A node that has blocks keeps its genesis. Errors: bad_config, wrong_genesis,
// io.
Result<CertificateReport> enter_chain(const std::string& folder, const Invitation& chain, bool force = false);
// Returns an invitation to `groups`, or by default to the groups with which the chain was created. Errors: bad_config
// (no address to give), group_not_found, io.
Result<Invitation> invite(const std::string& folder, const std::vector<std::string>& groups = {});

// Whom the nodes in the folder let in and dial beside those whom they know. Those that run read their authorities again
// at once. Errors: io, bad_certificate.
Result<CertificateReport> trust(const std::string& folder, const NodeRequest& newcomer);
// Of an organisation all authorities, or the one of that name; `addresses` are dialled no more. Clients whose files lie
// in the folder trust it no more either. Errors: refused (it is the own organisation, or a group would lose its
// quorum), not_found, io, bad_certificate.
Result<CertificateReport> distrust(const std::string& folder, const std::string& organisation,
                                   const std::vector<std::string>& addresses, bool force = false);

}  // namespace hanse::admin
