// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists, renews, requests, issues and installs the TLS certificates of nodes. Running nodes reload what changes.
#pragma once

#include "admin/pki/authority_files.hpp"

namespace hanse::admin {

struct CertificateEntry {
  std::string node;
  std::string kind;  // "node", "web3", "authority", or "revoked" for a revocation list
  std::string name, issuer, serial, file;
  std::int64_t until_s = 0;
  Suite suite = Suite::standard;
  bool revoked = false;
  std::vector<std::string> hosts = {};  // Set only for a Web3 certificate.
};

// Returns the certificates, trusted CAs and revocation lists of each node in a chain's or a node's directory.
Result<std::vector<CertificateEntry>> list_certificates(const std::string& folder);

struct NodeCertificateRequest {
  std::string folder, file, output_file;
  AuthorityOptions authority;
  bool new_key = false;
  bool sm = false;  // also requests TLCP certificates
  Risks accepted = {};
  bool rsa = false;  // Replaces a key that is not RSA.
};

// Issues new certificates with the local CA, including Web3 certificates that came from it. A node gets a new key with
// `new_key`, or if it was revoked.
Result<CertificateReport> renew_node_certificates(const NodeCertificateRequest& options);
// Writes a PKCS#10 request for one node to `file`.
Result<CertificateReport> request_node_certificate(const NodeCertificateRequest& options);
// Certifies the request in `file` and writes `output_file`. It rejects a revoked key unless that risk is accepted.
Result<CertificateReport> issue_node_certificate(const NodeCertificateRequest& options);
// Installs `file`, which holds a certificate for one node or revocation lists.
Result<CertificateReport> install_certificate_file(const NodeCertificateRequest& options);

}  // namespace hanse::admin
