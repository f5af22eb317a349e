// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changes which certificates nodes trust: `hanse certificate trust`, `distrust`, `new-authority` and `revoke`.
#pragma once

#include <functional>
#include <string>

#include "admin/pki/authority_files.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::admin {

// Gives each node the revocation lists that one of its CAs signed. Errors: bad_certificate, also if none matches.
Result<void> put_lists(const Nodes& nodes, const std::string& lists, CertificateChange& change);

// Merges `more` with all revocation lists that the nodes have, and returns those that one of `authorities` signed.
// Errors: io, bad_certificate.
Result<std::string> collect_revocation_lists(const Nodes& nodes, const std::string& authorities,
                                             const std::string& more = {});

// Removes the CAs that `is_meant` selects from the bundles of the nodes and of the clients in the directory. Their
// revocation lists go too, because a node loads no list from an untrusted CA. Returns whether any CA matched. Errors:
// bad_config (no CA would remain).
Result<bool> take_out_authorities(const Nodes& nodes, const std::string& folder,
                                  const std::function<bool(const x509::Certificate&)>& is_meant,
                                  CertificateChange& change);

struct TrustRequest {
  std::string folder;            // of a chain, a node or a CA
  std::string file;              // the CA certificates to trust
  std::string name;              // the CA to distrust: its name, or at least 8 digits of its fingerprint
  std::vector<std::string> who;  // the nodes, clients or certificate files to revoke
  AuthorityOptions authority;
  bool sm = false;  // the new CA also issues TLCP certificates
  Risks accepted = {};
};

// The following functions go through run_pki_change(), so running nodes reload and an interrupted call is resumed.

// Adds the CAs in `file` to the bundles of the nodes and clients in the directory.
Result<CertificateReport> trust_authority(const TrustRequest& options);
// Removes the CA `name` from those bundles. Fails with not_found if no bundle has it.
Result<CertificateReport> distrust_authority(const TrustRequest& options);
// Creates the successor of the issuing CA, and trusts it wherever its predecessor is trusted.
Result<CertificateReport> rotate_authority(const TrustRequest& options);
// Revokes all certificates of `who` and installs the new list. If `who` is empty, it only signs the list again.
Result<CertificateReport> revoke_certificates(const TrustRequest& options);

}  // namespace hanse::admin
