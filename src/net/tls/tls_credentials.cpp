// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/tls/tls_credentials.hpp"

#include <openssl/x509v3.h>

#include <algorithm>

namespace hanse::net {
namespace {

bool has_usage(X509* certificate, std::uint32_t usages) {
  return x509::is_sm2(X509_get0_pubkey(certificate)) && X509_check_ca(certificate) == 0 &&
         (X509_get_extension_flags(certificate) & EXFLAG_KUSAGE) != 0 &&
         (X509_get_key_usage(certificate) & usages) != 0;
}

Result<TlsCredentials> sort_by_use(std::vector<x509::X509Handle> certificates, const std::string& path) {
  TlsCredentials own;
  bool has_others = false;
  for (x509::X509Handle& one : certificates) {
    if (!x509::is_sm2(X509_get0_pubkey(one.get()))) {
      if (own.standard.certificate) own.standard_chain.push_back(std::move(one));
      else own.standard.certificate = std::move(one);
    } else if (X509_check_ca(one.get()) != 0) {
      own.sm_chain.push_back(std::move(one));
    } else if (!own.signing.certificate && is_for_signing(one.get())) {
      own.signing.certificate = std::move(one);
    } else if (!own.encryption.certificate && is_for_encryption(one.get())) {
      own.encryption.certificate = std::move(one);
    } else {
      has_others = true;
    }
  }
  if (has_others || !own.signing.certificate != !own.encryption.certificate ||
      (!own.signing.certificate && !own.standard.certificate))
    return fail(Code::bad_certificate,
                "{}: TLCP needs exactly two SM2 certificates, one with the key usage digitalSignature and one with "
                "keyEncipherment or keyAgreement",
                path);
  return own;
}

}  // namespace

Bytes der_of(const x509::Pkey& key) {
  const OpensslHandle<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free> info(EVP_PKEY2PKCS8(key.get()));
  return der_of(info.get(), i2d_PKCS8_PRIV_KEY_INFO);
}

x509::X509Handle parse_sm_certificate(BytesView der) {
  const unsigned char* at = der.data();
  x509::X509Handle certificate(d2i_X509(nullptr, &at, static_cast<long>(der.size())));
  if (certificate) x509::expect_sm2_identity(certificate.get());
  return certificate;
}

bool is_for_signing(X509* certificate) { return has_usage(certificate, KU_DIGITAL_SIGNATURE); }

bool is_for_encryption(X509* certificate) {
  return has_usage(certificate, KU_KEY_ENCIPHERMENT | KU_DATA_ENCIPHERMENT | KU_KEY_AGREEMENT);
}

Result<TlsCredentials> TlsCredentials::from(const PemFile& certificates, const PemFile& keys) {
  auto all = x509::read_certificates(certificates.text);
  if (!all) return fail(Code::bad_config, "{}: cannot read a PEM certificate: {}", certificates.path, all.error().text);
  auto own = TRY(sort_by_use(std::move(*all), certificates.path));
  auto secrets = x509::read_keys(keys.text);
  if (!secrets) return fail(Code::bad_config, "{}: cannot read a PEM private key: {}", keys.path, secrets.error().text);
  for (Pair* pair : {&own.standard, &own.signing, &own.encryption}) {
    if (!pair->certificate) continue;
    const auto key = std::ranges::find_if(*secrets, [&](const x509::Pkey& one) {
      return one && X509_check_private_key(pair->certificate.get(), one.get()) == 1;
    });
    ERR_clear_error();
    if (key != secrets->end()) pair->key = std::move(*key);
    else if (pair == &own.standard)
      return fail(Code::bad_certificate, "the key in {} does not match the certificate in {}", keys.path,
                  certificates.path);
    else
      return fail(Code::bad_certificate, "{} has no key for the SM2 {} certificate in {}", keys.path,
                  pair == &own.signing ? "signing" : "encryption", certificates.path);
  }
  return own;
}

}  // namespace hanse::net
