// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Issues and revokes certificates with the CA in `ca/` of a chain's or an organisation's directory:
//
//   ca.crt ca.key            the authority that issues
//   NAME.crt NAME.key        one that it has replaced: it still revokes what it issued
//   issued/NAME-SERIAL.crt   copies of certificates, so that all that somebody has can be revoked
//   crl.pem                  the revocation lists of these authorities
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "admin/pki/certificate_files.hpp"
#include "crypto/x509/x509_member.hpp"
#include "crypto/x509/x509_revocation.hpp"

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
  // Loads the CA. What the nodes in `folder_of_nodes` reject counts as revoked, because the CA's directory may be an
  // old copy. The functions that issue check the clock first (clock_check.hpp).
  // Errors: io (the message says who can issue instead), bad_key, bad_certificate.
  static Result<Authority> open(const AuthorityOptions& options, const std::string& folder_of_nodes);

  const std::string& name() const { return certificate_.name; }
  const std::string& certificate() const { return identity_.certificate; }  // PEM
  std::string file(const std::string& name) const { return folder_ + '/' + name; }

  // Issues a certificate for the request's key and adds a copy to `change`. It never outlives the CA's certificate.
  Result<std::string> answer(const std::string& request, const std::string& name, x509::Usage usage,
                             CertificateChange& change) const;
  // Creates a key and a server certificate for `hosts`, valid for at most `days_max`, and adds a copy to `change`.
  Result<x509::Identity> issue_server(const std::string& name, const std::vector<std::string>& hosts,
                                      std::int64_t days_max, CertificateChange& change) const;
  // Does the same for the key of a PKCS#10 request.
  Result<std::string> answer_server(const std::string& request, const std::string& name,
                                    const std::vector<std::string>& hosts, std::int64_t days_max,
                                    CertificateChange& change) const;
  // Like answer(), for a member of a Fabric organisation.
  Result<std::string> answer_member(const std::string& request, const x509::Member& member,
                                    CertificateChange& change) const;
  // Records a copy of a certificate that was issued elsewhere or by an earlier release.
  void keep(const std::string& certificate, CertificateChange& change) const;
  Suite suite() const { return x509::suite_of(identity_.certificate); }
  x509::KeyType key_type() const { return x509::key_type_of(identity_.certificate); }
  bool has_revoked(const std::string& certificates) const;  // Returns true if any of them is revoked.
  // Fails with Code::refused if a revoked certificate has the same key as this one.
  Result<void> check_key_not_revoked(const std::string& certificate) const;
  // Returns the certificates of this CA and of the CAs that it has replaced.
  std::string generations() const;
  // Returns the recorded certificates for `name` that have not expired.
  Result<std::vector<std::string>> issued_to(const std::string& name) const;
  // Returns revocation lists that include these certificates, each signed by the CA generation that issued it. If
  // `certificates` is empty, the current CA signs its list again. `days` replaces the lifetime in the options.
  Result<std::string> revoke(const std::vector<std::string>& certificates, std::optional<std::int64_t> days = {});
  // Creates the successor CA, named after this CA. It becomes the issuer once `change` is applied.
  Result<x509::Identity> replace(Suite suite, CertificateChange& change) const;

 private:
  Result<x509::Validity> validity_for(std::int64_t days) const;
  Result<void> migrate_interrupted_rotation();
  Result<x509::Identity> read(const std::string& name);

  std::string folder_, password_file_, folder_of_nodes_;
  std::string lists_of_nodes_;  // those that this CA or its predecessors signed
  mutable bool is_clock_checked_ = false;
  std::string password_;  // of ca.key; empty: it is not encrypted
  std::int64_t days_ = 0;
  x509::Identity identity_;
  x509::Certificate certificate_;
};

// Adds a note to `report` if the CA certified only some of the request's keys.
void note_unanswered_parts(std::string_view request, std::string_view answer, CertificateReport& report);

}  // namespace hanse::admin
