// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Our own certificates, each with its key, sorted by what they are good for. For the sources of this module.
#pragma once

#include "access/net/tls/tls.hpp"
#include "crypto/x509/x509_text.hpp"

namespace hanse::net {

struct TlsCredentials {
  struct Pair {
    x509::X509Handle certificate;  // null: there is none of this kind
    x509::Pkey key;
  };
  Pair standard, signing, encryption;
  std::vector<x509::X509Handle> standard_chain, sm_chain;  // they lead to the authorities

  // The first certificate that is not for SM2 is the standard one. Those for SM2 are told apart by their key usage, and
  // keys may stand in any order. Errors: as TlsContext::from_files.
  static Result<TlsCredentials> from(const PemFile& certificates, const PemFile& keys);

  X509* shown_in(TlsProtocol protocol) const {
    return (protocol == TlsProtocol::tls ? standard : signing).certificate.get();
  }
};

// Of SM2 certificates that are no authority's (GB/T 20518).
bool is_for_signing(X509* certificate);
bool is_for_encryption(X509* certificate);

}  // namespace hanse::net
