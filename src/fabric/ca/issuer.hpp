// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A CA's certificate and key, and what it signs with them. It does not decide who may have a certificate. Signing with
// a key in a device blocks, and can fail with the device's errors.
#pragma once

#include "fabric/ca/registry.hpp"
#include "fabric/ca/settings.hpp"
#include "fabric/ca/signed_requests.hpp"

namespace hanse::fabric::ca {

constexpr std::int64_t kHourS = 3600;
constexpr std::int64_t kBackdatingS = 300;  // allows for clocks that differ

// A private key in memory, or the public key of one in a PKCS#11 token.
struct AuthorityKey {
  x509::Pkey key;
  x509::DigestSigner device = {};

  x509::SigningKey signer(X509* certificate) const { return {certificate, key.get(), device ? &device : nullptr}; }
};

enum class Profile : std::uint8_t { enrollment, tls, authority };

// Returns the extensions of a certificate that a CA issues with this profile.
std::vector<x509::Extension> extensions_of(Profile profile);
x509::RawExtension attribute_extension(const Attributes& attributes);

// Returns a self-signed certificate that may issue intermediate CAs.
Result<std::string> create_root_certificate(const std::string& name, const std::string& organisation,
                                            const AuthorityKey& key, std::int64_t now_s);

class Issuer {
 public:
  // Loads the files, but does not contact a device. Errors: io, bad_config, bad_certificate, bad_key, refused.
  static Result<Issuer> load(const Settings& settings);

  // Returns the PEM certificates of this CA and of its parents.
  const std::string& chain() const { return chain_; }
  bool may_issue_authorities() const;
  bool has_issued(X509* certificate) const;

  // Shortens the validity to that of the CA. Fails with kCannotIssue if the CA has expired or is not valid yet.
  Result<CertificateRecord> issue(x509::CertificateTemplate fields, EVP_PKEY* key, std::int64_t now_s) const;
  // Returns a PEM revocation list.
  Result<std::string> create_revocation_list(std::span<const Revocation> revocations, std::int64_t now_s,
                                             std::int64_t next_s) const;

 private:
  x509::X509Handle certificate_;
  AuthorityKey key_;
  std::string chain_;
};

}  // namespace hanse::fabric::ca
