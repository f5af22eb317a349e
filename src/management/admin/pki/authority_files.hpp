// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The folder of an authority, `ca/` in that of a chain or an organisation, and what it issues and takes back:
//
//   ca.crt ca.key            the authority that issues
//   NAME.crt NAME.key        one that it has replaced: it still revokes what it issued
//   issued/NAME-SERIAL.crt   copies of certificates, so that all that somebody has can be revoked
//   crl.pem                  the revocation lists of these authorities
#pragma once

#include <string>
#include <vector>

#include "crypto/x509/x509_revocation.hpp"
#include "management/admin/pki/certificate_files.hpp"

namespace hanse::admin {

struct AuthorityOptions {
  std::string folder;         // empty: ca/ beside the nodes
  std::string password_file;  // of a key that is encrypted
  std::int64_t days = 3650;
};

// Returns the directory of the CA for that of a chain, an organisation, a node or the CA itself.
std::string authority_folder(const std::string& folder);

class Authority {
 public:
  // Errors: io (names who can do it instead), bad_key, bad_certificate.
  static Result<Authority> open(const AuthorityOptions& options, const std::string& folder_of_nodes);

  const std::string& name() const { return certificate_.name; }
  const std::string& certificate() const { return identity_.certificate; }  // PEM
  std::string file(const std::string& name) const { return folder_ + '/' + name; }

  // For the key of the request, which `change` will then keep a copy of. Never beyond the authority's own end.
  Result<std::string> answer(const std::string& request, const std::string& name, x509::Usage usage,
                             CertificateChange& change) const;
  // Copies what somebody else issued, or an earlier release.
  void keep(const std::string& certificate, CertificateChange& change) const;
  Suite suite() const { return x509::suite_of(identity_.certificate); }
  bool has_revoked(const std::string& certificates) const;  // one of them
  // Fails with Code::refused if a revoked certificate has the same key as this one.
  Result<void> check_key_not_revoked(const std::string& certificate) const;
  // Returns the certificates of this CA and of the CAs that it has replaced.
  std::string generations() const;
  // All copies of a name that have not expired.
  Result<std::vector<std::string>> issued_to(const std::string& name) const;
  // Lists with these certificates on them, signed by whichever authority of the folder issued each. Without any the
  // issuing one signs its list anew.
  Result<std::string> revoke(const std::vector<std::string>& certificates);
  // The next one, whose name says that it follows this one. It issues from then on.
  Result<x509::Identity> replace(Suite suite, CertificateChange& change) const;

 private:
  Result<void> repair_key();
  Result<x509::Identity> read(const std::string& name);

  std::string folder_, password_file_;
  std::string password_;  // of ca.key; empty: it is not encrypted
  std::int64_t days_ = 0;
  x509::Identity identity_;
  x509::Certificate certificate_;
};

// Says so where the authority has certified only some of the keys of a request.
void note_unanswered_parts(std::string_view request, std::string_view answer, CertificateReport& report);

}  // namespace hanse::admin
