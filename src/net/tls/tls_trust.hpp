// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The trust store. A peer is accepted if one of our CAs issued its certificate and no CRL revokes it. Only this
// module's sources include it.
#pragma once

#include <openssl/x509.h>

#include <string>
#include <vector>

#include "crypto/x509/x509_text.hpp"
#include "net/tls/tls_client.hpp"

namespace hanse::net {

// The result of a verification: X509_V_OK or an X509_V_ERR_… code. `certificate` is borrowed from the caller or the
// store.
struct TlsVerifyResult {
  int code = X509_V_OK;
  const X509* certificate = nullptr;

  bool good() const { return code == X509_V_OK; }
  Error explain() const;  // Returns bad_certificate, or refused for a revocation, with a message that gives the fix.
};

class TlsTrust {
 public:
  enum class Time : std::uint8_t { counts, does_not_count };
  // Where the encryption certificate must appear in the presented chain.
  enum class Encryption : std::uint8_t { none, anywhere, second };

  // Errors: as TlsContext::from_files.
  static Result<TlsTrust> from(const TlsFiles& files, TlsPeers peers);
  static Result<TlsTrust> for_client(const TlsClientOptions& options);

  // Returns the name to send as SNI, or an empty string. RFC 6066 forbids IP addresses there.
  std::string indicated_name() const;
  const TlsClientHints& hints() const { return hints_; }
  Error explain(const TlsVerifyResult& result) const;  // Also knows distrusted CAs and a client's hints.

  TlsPeers peers() const { return peers_; }
  X509_STORE* store() const { return store_.get(); }
  // Checks usage and revocation of a chain that OpenSSL has verified. The leaf is first and the CA last.
  TlsVerifyResult verify_peer(const STACK_OF(X509) * chain) const;
  // Verifies a certificate's chain, revocation status and usage. `others` are the certificates presented with it.
  TlsVerifyResult verify_peer(X509* certificate, STACK_OF(X509) * others, Time time) const;
  // Verifies the certificates of an SM2 handshake, the signing certificate first. `role` is this side's role.
  TlsVerifyResult verify_sm(std::span<const x509::X509Handle> shown, TlsRole role, Encryption encryption,
                            Time time) const;
  // Verifies the chain to a CA and its revocation status. Every certificate must allow `purpose`, an X509_PURPOSE_….
  TlsVerifyResult verify_issuers(X509* certificate, std::span<const x509::X509Handle> others, Time time,
                                 int purpose = 0) const;
  // Checks that the certificate is a node's, or has the server's name, if this store requires that.
  TlsVerifyResult verify_usage(X509* certificate) const;
  bool is_issuer_listed(const X509* certificate) const;  // Returns true if it verifies without intermediate CAs.

 private:
  struct List {
    x509::CrlHandle list;
    X509* signer;  // of the store's
  };
  using Authorities = std::vector<x509::X509Handle>;
  static Result<Authorities> read_authorities(const PemFile& file);
  Result<void> read_lists(const PemFile& file, const Authorities& authorities, const Authorities& others);
  TlsVerifyResult verify_issuers(X509* certificate, STACK_OF(X509) * others, Time time, int purpose = 0) const;
  TlsVerifyResult find_revoked(const STACK_OF(X509) * chain) const;
  bool is_revoked(X509* certificate, const X509* issuer) const;

  OpensslHandle<X509_STORE, X509_STORE_free> store_;
  std::vector<List> lists_;
  std::vector<std::string> distrusted_;  // Those of TlsFiles::distrusted that no trusted CA shares.
  TlsPeers peers_ = TlsPeers::nodes;
  std::string server_name_;  // Empty: names are not checked.
  TlsClientHints hints_;
};

std::string subject_of(const X509* certificate);  // "CN=node0,O=Agency"

}  // namespace hanse::net
