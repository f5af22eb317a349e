// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the files that connect an organisation's nodes to a chain: each group's genesis, the trusted CAs (conf/ca.crt)
// and the peers to dial ([p2p] peers).
#pragma once

#include "admin/chain/invitation.hpp"
#include "admin/chain/node_request.hpp"
#include "admin/layout/local_node.hpp"
#include "admin/pki/certificate_files.hpp"

namespace hanse::admin {

// Installs the invitation in all nodes of the directory, or in none. A node that has blocks keeps its genesis. Errors:
// bad_config, wrong_genesis, io. The requests of `founders` supply the names of their governors.
Result<CertificateReport> enter_chain(const std::string& folder, const Invitation& chain, Risks accepted = {},
                                      std::span<const NodeRequest> founders = {});
// Returns an invitation to `groups`, or by default to the groups with which the chain was created. It lists `peers`, or
// by default the nodes and their peers. Errors: bad_config (no address to give), group_not_found, io.
Result<Invitation> invite(const std::string& folder, const std::vector<std::string>& groups = {},
                          const std::vector<std::string>& peers = {});

// Makes the directory's nodes also accept and dial the newcomer. Running nodes reload their CAs immediately. Errors:
// io, bad_certificate.
Result<CertificateReport> trust(const std::string& folder, const NodeRequest& newcomer);
// Removes all CAs of an organisation, or the CA of that name, from the directory's nodes and clients, and stops
// dialling `addresses`. Errors: refused (it is the local organisation, or a group would lose its quorum), not_found,
// io, bad_certificate.
Result<CertificateReport> distrust(const std::string& folder, const std::string& organisation,
                                   const std::vector<std::string>& addresses, Risks accepted = {});

// Makes the directory's other nodes stop dialling a node that has left. Errors: those of run_pki_change().
Result<void> stop_dialling(const std::string& folder, const node::NodeConfig& removed);

}  // namespace hanse::admin
