// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// This process's certificates and keys, grouped by purpose. Only this module's sources include it.
#pragma once

#include "base/check.hpp"
#include "crypto/x509/x509_text.hpp"
#include "net/tls/tls.hpp"

namespace hanse::net {

struct TlsCredentials {
  struct Pair {
    x509::X509Handle certificate;  // null: there is none of this kind
    x509::Pkey key;
  };
  Pair standard, signing, encryption;
  std::vector<x509::X509Handle> standard_chain, sm_chain;  // The intermediate certificates.

  // Loads the credentials. The first non-SM2 certificate is the standard one, and SM2 certificates are distinguished by
  // key usage. Keys may be in any order. Fails as TlsContext::from_files does.
  static Result<TlsCredentials> from(const PemFile& certificates, const PemFile& keys);

  X509* shown_in(TlsProtocol protocol) const {
    return (protocol == TlsProtocol::tls ? standard : signing).certificate.get();
  }
};

template <class T>
Bytes der_of(const T* object, int (*encode)(const T*, unsigned char**)) {
  Bytes der(static_cast<std::size_t>(std::max(encode(object, nullptr), 0)));
  unsigned char* at = der.data();
  CHECK(!der.empty() && encode(object, &at) > 0);
  return der;
}
Bytes der_of(const x509::Pkey& key);                   // PKCS#8
x509::X509Handle parse_sm_certificate(BytesView der);  // Returns null if it is invalid.

// These classify SM2 end-entity certificates (GB/T 20518).
bool is_for_signing(X509* certificate);
bool is_for_encryption(X509* certificate);

}  // namespace hanse::net
