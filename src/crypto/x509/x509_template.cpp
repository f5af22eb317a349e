// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/x509/x509_template.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include "base/check.hpp"
#include "base/text_encoding.hpp"

namespace hanse::x509 {
namespace {

using BigNumber = OpensslHandle<BIGNUM, BN_free>;
using EcdsaSignature = OpensslHandle<ECDSA_SIG, ECDSA_SIG_free>;
using ExtensionHandle = OpensslHandle<X509_EXTENSION, X509_EXTENSION_free>;

// What differs between signing a certificate, a request and a revocation list.
struct Signable {
  std::function<int(EVP_MD_CTX*)> sign;
  std::function<int(unsigned char**)> encode_signed_part;
  std::function<const ASN1_BIT_STRING*()> signature;
  std::function<int(EVP_PKEY*)> verify;
};

Result<EcdsaSignature> sign_in_device(const Signable& object, const DigestSigner& device) {
  unsigned char* bytes = nullptr;
  const int size = object.encode_signed_part(&bytes);
  CHECK(size > 0);
  const Hash digest = sha256({bytes, static_cast<std::size_t>(size)});
  OPENSSL_free(bytes);
  const auto raw = TRY(device(digest));
  EcdsaSignature signature(ECDSA_SIG_new());
  CHECK(signature && ECDSA_SIG_set0(signature.get(), BN_bin2bn(raw.bytes.data(), 32, nullptr),
                                    BN_bin2bn(raw.bytes.data() + 32, 32, nullptr)) == 1);
  return signature;
}

EcdsaSignature read_signature(const ASN1_BIT_STRING* bits) {
  const unsigned char* bytes = ASN1_STRING_get0_data(bits);
  EcdsaSignature signature(d2i_ECDSA_SIG(nullptr, &bytes, ASN1_STRING_length(bits)));
  CHECK(signature);
  return signature;
}

void store_with_low_s(ECDSA_SIG* signature, const EVP_PKEY* key, const ASN1_BIT_STRING* bits) {
  BIGNUM* order = nullptr;
  CHECK(EVP_PKEY_get_bn_param(key, OSSL_PKEY_PARAM_EC_ORDER, &order) == 1);
  BigNumber negated(order);
  CHECK(BN_sub(negated.get(), negated.get(), ECDSA_SIG_get0_s(signature)) == 1);
  if (!BN_is_negative(negated.get()) && BN_cmp(negated.get(), ECDSA_SIG_get0_s(signature)) < 0)
    CHECK(ECDSA_SIG_set0(signature, BN_dup(ECDSA_SIG_get0_r(signature)), negated.release()) == 1);
  unsigned char* bytes = nullptr;
  const int size = i2d_ECDSA_SIG(signature, &bytes);
  CHECK(size > 0);
  ASN1_STRING_set0(const_cast<ASN1_BIT_STRING*>(bits), bytes, size);
}

// OpenSSL fills in the signature algorithm only while it signs. For a device, a throwaway key signs first, and the
// device's signature then replaces that one.
Result<void> sign_object(const Signable& object, const SigningKey& signer) {
  const Pkey throwaway(signer.device ? EVP_EC_gen("P-256") : nullptr);
  const DigestContext signing = signing_context(signer.device ? throwaway.get() : signer.key);
  if (!signing || object.sign(signing.get()) <= 0)
    return fail(Code::bad_certificate, "cannot sign with the CA key: {}", take_openssl_reason());
  if (is_sm2(signer.key) || EVP_PKEY_is_a(signer.key, "EC") != 1) return {};
  const auto signature =
      signer.device ? TRY(sign_in_device(object, *signer.device)) : read_signature(object.signature());
  store_with_low_s(signature.get(), signer.key, object.signature());
  if (signer.device && object.verify(signer.key) != 1) {
    ERR_clear_error();
    return fail(Code::bad_signature, "the device's key does not match the CA certificate");
  }
  return {};
}

void set_random_serial(X509* certificate) {
  std::uint8_t bytes[16];
  CHECK(RAND_bytes(bytes, sizeof bytes) == 1);
  bytes[0] = (bytes[0] & 0x7f) | 0x40;  // positive, and always sixteen bytes (RFC 5280 §4.1.2.2)
  const BigNumber number(BN_bin2bn(bytes, sizeof bytes, nullptr));
  CHECK(BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate)) != nullptr);
}

Result<void> set_name(X509_NAME* name, std::span<const NameAttribute> attributes) {
  for (const NameAttribute& one : attributes) {
    const int type = one.is_printable ? V_ASN1_PRINTABLESTRING : V_ASN1_UTF8STRING;
    if (X509_NAME_add_entry_by_NID(name, one.id, type, as_bytes(one.value).data(), static_cast<int>(one.value.size()),
                                   -1, one.joins_previous ? -1 : 0) != 1)
      return fail(Code::bad_certificate, "invalid {} in the subject: {}", OBJ_nid2ln(one.id), take_openssl_reason());
  }
  return {};
}

Result<void> add_alternative_names(X509* certificate, std::span<const AlternativeName> names) {
  if (names.empty()) return {};
  const OpensslHandle<GENERAL_NAMES, GENERAL_NAMES_free> all(GENERAL_NAMES_new());
  for (const AlternativeName& name : names) {
    GENERAL_NAME* const one = a2i_GENERAL_NAME(nullptr, nullptr, nullptr, name.kind, name.value.c_str(), 0);
    if (!one)
      return fail(Code::bad_certificate, "invalid host \"{:.100}\": {}", printable(name.value), take_openssl_reason());
    CHECK(sk_GENERAL_NAME_push(all.get(), one) > 0);
  }
  CHECK(X509_add1_ext_i2d(certificate, NID_subject_alt_name, all.get(), 0, X509V3_ADD_APPEND) == 1);
  return {};
}

void add_raw_extension(X509* certificate, const RawExtension& extension) {
  const OpensslHandle<ASN1_OBJECT, ASN1_OBJECT_free> id(OBJ_txt2obj(extension.oid.c_str(), 1));
  const OpensslHandle<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> value(ASN1_OCTET_STRING_new());
  CHECK(id && value);
  CHECK(ASN1_OCTET_STRING_set(value.get(), as_bytes(extension.value).data(),
                              static_cast<int>(extension.value.size())) == 1);
  const ExtensionHandle made(X509_EXTENSION_create_by_OBJ(nullptr, id.get(), 0, value.get()));
  CHECK(made && X509_add_ext(certificate, made.get(), -1) == 1);
}

Result<void> add_extensions(X509* certificate, X509* issuer, const CertificateTemplate& fields) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  for (const Extension& extension : fields.extensions) {
    const ExtensionHandle made(X509V3_EXT_conf_nid(nullptr, &context, extension.id, extension.value.c_str()));
    if (!made)
      return fail(Code::bad_certificate, "cannot create extension {} from the CA certificate: {}",
                  OBJ_nid2ln(extension.id), take_openssl_reason());
    CHECK(X509_add_ext(certificate, made.get(), -1) == 1);
  }
  TRY(add_alternative_names(certificate, fields.alternative_names));
  for (const RawExtension& extension : fields.raw_extensions) add_raw_extension(certificate, extension);
  return {};
}

}  // namespace

Result<std::string> create_certificate(const CertificateTemplate& fields, EVP_PKEY* key, const SigningKey& signer) {
  const X509Handle owner(X509_new());
  X509* const certificate = owner.get();
  CHECK(certificate && X509_set_version(certificate, X509_VERSION_3) == 1);
  set_random_serial(certificate);
  CHECK(ASN1_TIME_set(X509_getm_notBefore(certificate), fields.valid_from_s) != nullptr);
  CHECK(ASN1_TIME_set(X509_getm_notAfter(certificate), fields.valid_until_s) != nullptr);
  if (X509_set_pubkey(certificate, key) != 1)
    return fail(Code::bad_certificate, "cannot issue a certificate for this key: {}", take_openssl_reason());
  TRY(set_name(X509_get_subject_name(certificate), fields.subject));
  X509* const issuer = signer.certificate ? signer.certificate : certificate;
  if (X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) != 1)
    return fail(Code::bad_certificate, "invalid CA name: {}", take_openssl_reason());
  TRY(add_extensions(certificate, issuer, fields));
  TRY(sign_object({[=](EVP_MD_CTX* context) { return X509_sign_ctx(certificate, context); },
                   [=](unsigned char** out) { return i2d_re_X509_tbs(certificate, out); },
                   [=] {
                     const ASN1_BIT_STRING* bits = nullptr;
                     X509_get0_signature(&bits, nullptr, certificate);
                     return bits;
                   },
                   [=](EVP_PKEY* public_key) { return X509_verify(certificate, public_key); }},
                  signer));
  const Bio pem(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509(pem.get(), certificate) == 1);
  return text_of(pem);
}

Result<std::string> create_request(std::span<const NameAttribute> subject, const SigningKey& signer) {
  const OpensslHandle<X509_REQ, X509_REQ_free> owner(X509_REQ_new());
  X509_REQ* const request = owner.get();
  CHECK(request && X509_REQ_set_version(request, X509_REQ_VERSION_1) == 1);
  TRY(set_name(X509_REQ_get_subject_name(request), subject));
  if (X509_REQ_set_pubkey(request, signer.key) != 1)
    return fail(Code::bad_certificate, "cannot request a certificate for this key: {}", take_openssl_reason());
  TRY(sign_object({[=](EVP_MD_CTX* context) { return X509_REQ_sign_ctx(request, context); },
                   [=](unsigned char** out) { return i2d_re_X509_REQ_tbs(request, out); },
                   [=] {
                     const ASN1_BIT_STRING* bits = nullptr;
                     X509_REQ_get0_signature(request, &bits, nullptr);
                     return bits;
                   },
                   [=](EVP_PKEY* public_key) { return X509_REQ_verify(request, public_key); }},
                  signer));
  const Bio pem(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509_REQ(pem.get(), request) == 1);
  return text_of(pem);
}

Result<std::string> sign_revocation_list(X509_CRL* list, const SigningKey& signer) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, signer.certificate, nullptr, nullptr, list, 0);
  const ExtensionHandle key_id(X509V3_EXT_conf_nid(nullptr, &context, NID_authority_key_identifier, "keyid:always"));
  if (!key_id)
    return fail(Code::bad_certificate, "the CA certificate has no key identifier: {}", take_openssl_reason());
  CHECK(X509_CRL_add_ext(list, key_id.get(), -1) == 1 && X509_CRL_sort(list) == 1);
  TRY(sign_object({[=](EVP_MD_CTX* signing) { return X509_CRL_sign_ctx(list, signing); },
                   [=](unsigned char** out) { return i2d_re_X509_CRL_tbs(list, out); },
                   [=] {
                     const ASN1_BIT_STRING* bits = nullptr;
                     X509_CRL_get0_signature(list, &bits, nullptr);
                     return bits;
                   },
                   [=](EVP_PKEY* public_key) { return X509_CRL_verify(list, public_key); }},
                  signer));
  const Bio pem(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509_CRL(pem.get(), list) == 1);
  return text_of(pem);
}

Result<Pkey> p256_public_key(const PublicKey& point) {
  Pkey key(EVP_EC_gen("P-256"));
  Pkey only_public(EVP_PKEY_new());
  CHECK(key && only_public && EVP_PKEY_copy_parameters(only_public.get(), key.get()) == 1);
  Bytes encoded(1, 0x04);  // not compressed
  append(encoded, point);
  if (EVP_PKEY_set1_encoded_public_key(only_public.get(), encoded.data(), encoded.size()) != 1)
    return fail(Code::bad_key, "the public key is not a point on the P-256 curve: {}", take_openssl_reason());
  return only_public;
}

}  // namespace hanse::x509
