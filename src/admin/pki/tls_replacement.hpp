// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces a node's TLS key, and revokes every certificate of its earlier keys.
#pragma once

#include "admin/pki/authority_files.hpp"

namespace hanse::admin {

struct TlsReplacement {
  std::string folder;           // of the chain or organisation, whose nodes get the revocation list
  std::string old_certificate;  // PEM, as the node had it before the replacement began
  AuthorityOptions authority;
};

// Does the steps that remain, so it may be repeated. The node gets its new certificate before the old ones are revoked,
// and so keeps its peers. Returns false if the CA is on another machine and the operator has yet to do the steps, which
// it adds to `report.next`. Errors: timeout (a process has not confirmed the revocation), and those of
// renew_node_certificates() and revoke_certificates().
Result<bool> replace_tls_key(const node::NodeConfig& node, const TlsReplacement& request, CertificateReport& report);

}  // namespace hanse::admin
