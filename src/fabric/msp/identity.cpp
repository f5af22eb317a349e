// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/identity.hpp"

#include <openssl/core_names.h>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

template <class T>
std::string written_by(int (*write)(const T*, unsigned char**), const T* object) {
  unsigned char* bytes = nullptr;
  const int size = write(object, &bytes);
  std::string out(as_text({bytes, static_cast<std::size_t>(std::max(size, 0))}));
  OPENSSL_free(bytes);
  return out;
}

std::optional<PublicKey> p256_key_of(const EVP_PKEY* key) {
  std::array<char, 32> curve{};
  std::array<std::uint8_t, 65> point{};
  std::size_t size = 0;
  if (EVP_PKEY_get_group_name(key, curve.data(), curve.size(), nullptr) != 1 ||
      std::string_view(curve.data()) != SN_X9_62_prime256v1 ||
      EVP_PKEY_get_octet_string_param(key, OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY, point.data(), point.size(), &size) !=
          1 ||
      size != point.size()) {
    ERR_clear_error();
    return std::nullopt;
  }
  return PublicKey::of(BytesView(point).subspan(1));
}

}  // namespace

std::string der_of(const X509* certificate) { return written_by(i2d_X509, certificate); }

// Excludes the certificate's signature, which is malleable and would let one identity count twice.
Hash fingerprint_of(X509* certificate) {
  return sha256_of({written_by(i2d_X509_NAME, X509_get_issuer_name(certificate)),
                    written_by(i2d_ASN1_INTEGER, X509_get0_serialNumber(certificate)),
                    written_by(i2d_X509_PUBKEY, X509_get_X509_PUBKEY(certificate))});
}

Result<Identity> read_identity(const std::string& msp_id, std::string_view pem) {
  const auto certificates = x509::read_certificates(pem);
  if (!certificates) return fail(Code::bad_certificate, "could not decode the PEM structure");
  X509* const certificate = certificates->front().get();
  Identity identity{.msp_id = msp_id,
                    .name = x509::common_name(X509_get_subject_name(certificate)),
                    .serialized = encode(SerializedIdentity{msp_id, std::string(pem)}),
                    .fingerprint = fingerprint_of(certificate),
                    .valid_until_s = x509::seconds_of(X509_get0_notAfter(certificate)),
                    .key = x509::Pkey(X509_get_pubkey(certificate)),
                    .issuer = x509::common_name(X509_get_issuer_name(certificate)),
                    .serial = x509::hex_of(X509_get0_serialNumber(certificate))};
  if (!identity.key) return fail(Code::bad_certificate, "the key cannot be read: {}", take_openssl_reason());
  identity.p256_key = p256_key_of(identity.key.get());
  if (!identity.p256_key) identity.other_key = written_by(i2d_X509_PUBKEY, X509_get_X509_PUBKEY(certificate));
  identity.key_id = identity.p256_key ? *identity.p256_key : hashed_key_id(identity.other_key);
  return identity;
}

PublicKey hashed_key_id(std::string_view key_der) {
  return PublicKey::of(as_bytes(digest_of(key_der) + std::string(Hash::kSize, 0)));
}

bool is_hashed_key_id(const PublicKey& id) { return Hash::of(BytesView(id).last(Hash::kSize)).is_zero(); }

}  // namespace hanse::fabric
