// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whom TLS lets in: those whom one of our authorities certified and none of their revocation lists names. For the
// sources of this module.
#pragma once

#include <openssl/x509.h>

#include <string>
#include <vector>

#include "access/net/tls/tls.hpp"
#include "crypto/x509/x509_text.hpp"

namespace hanse::net {

// What is wrong with one certificate, which belongs to whoever asked or to the store: a code of OpenSSL's
// (X509_V_ERR_…), or X509_V_OK.
struct TlsVerdict {
  int code = X509_V_OK;
  const X509* certificate = nullptr;

  bool good() const { return code == X509_V_OK; }
  Error explain() const;  // bad_certificate or refused (revoked), in words that say what to do
};

class TlsTrust {
 public:
  enum class Time : std::uint8_t { counts, does_not_count };
  enum class Encryption : std::uint8_t { none, anywhere, second };  // where a certificate for it must stand

  // Errors: as TlsContext::from_files.
  static Result<TlsTrust> from(const TlsFiles& files, TlsPeers peers);

  TlsPeers peers() const { return peers_; }
  X509_STORE* store() const { return store_.get(); }
  // Of a chain that OpenSSL found good, with the certificate that was shown first and an authority last.
  TlsVerdict judge(const STACK_OF(X509) * chain) const;
  // Of a certificate and those that were shown with it.
  TlsVerdict judge(X509* certificate, STACK_OF(X509) * others, Time time) const;
  // Of all that was shown with SM2, the certificate for signing first. `role` is ours.
  TlsVerdict judge_sm(std::span<const x509::X509Handle> shown, TlsRole role, Encryption encryption, Time time) const;
  // Of a certificate and those that lead to its authority. `purpose`: an X509_PURPOSE_… that all must allow.
  TlsVerdict judge_issuers(X509* certificate, std::span<const x509::X509Handle> others, Time time,
                           int purpose = 0) const;
  TlsVerdict judge_use(X509* certificate) const;

 private:
  struct List {
    x509::CrlHandle list;
    X509* signer;  // of the store's
  };
  using Authorities = std::vector<x509::X509Handle>;
  static Result<Authorities> read_authorities(const PemFile& file);
  Result<void> read_lists(const PemFile& file, const Authorities& authorities, const Authorities& others);
  TlsVerdict judge_issuers(X509* certificate, STACK_OF(X509) * others, Time time, int purpose = 0) const;
  TlsVerdict find_revoked(const STACK_OF(X509) * chain) const;
  bool is_revoked(X509* certificate, const X509* issuer) const;

  OpensslHandle<X509_STORE, X509_STORE_free> store_;
  std::vector<List> lists_;
  TlsPeers peers_ = TlsPeers::nodes;
};

std::string subject_of(const X509* certificate);  // "CN=node0,O=Agency"

}  // namespace hanse::net
