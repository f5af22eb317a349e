// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates and renews the TLS certificates with which applications connect to nodes.
#pragma once

#include "admin/pki/authority_files.hpp"

namespace hanse::admin {

struct ClientCertificateRequest {
  std::string folder;  // of the chain or the CA
  std::string name;    // of the client
  std::string file, to;
  AuthorityOptions authority;
  bool sm = false;  // also requests TLCP certificates
  Risks accepted = {};
  bool rsa = false;  // A new key is RSA, whatever the CA's is.
};

// Creates a key and a certificate in clients/NAME. Fails with in_use if that directory exists.
Result<CertificateReport> create_client_certificate(const ClientCertificateRequest& options);
// Issues a new certificate for the key in clients/NAME, or for a new key if that one was revoked.
Result<CertificateReport> renew_client_certificate(const ClientCertificateRequest& options);
// Writes a PKCS#10 request to the directory `to`, and creates the key there if it is missing.
Result<CertificateReport> request_client_certificate(const ClientCertificateRequest& options);
// Certifies the request in `file` into the directory `to`. It rejects a revoked key unless that risk is accepted.
Result<CertificateReport> issue_client_certificate(const ClientCertificateRequest& options);

}  // namespace hanse::admin
