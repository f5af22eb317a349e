// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/certificate_details.hpp"

#include <openssl/x509v3.h>

#include <array>
#include <ranges>

#include "base/text_encoding.hpp"
#include "keys/pem_file.hpp"

namespace hanse::key_tools {
namespace {

using x509::Bio;

void free_certificate_stack(STACK_OF(X509) * stack) { sk_X509_free(stack); }

std::string name_text(const X509_NAME* name) {
  const Bio text(BIO_new(BIO_s_mem()));
  X509_NAME_print_ex(text.get(), name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB);
  return x509::text_of(text);
}

std::string object_name(const ASN1_OBJECT* object) {
  std::array<char, 128> name{};
  OBJ_obj2txt(name.data(), name.size(), object, 0);
  return name.data();
}

std::string key_type_of(EVP_PKEY* key) {
  if (key == nullptr) return "unknown";
  std::array<char, 64> curve{};
  if (EVP_PKEY_get_group_name(key, curve.data(), curve.size(), nullptr) == 1) return fmt::format("EC {}", curve.data());
  const char* const type = EVP_PKEY_get0_type_name(key);
  return fmt::format("{}, {} bits", type != nullptr ? type : "unknown", EVP_PKEY_get_bits(key));
}

std::string extension_text(X509_EXTENSION* extension) {
  const Bio text(BIO_new(BIO_s_mem()));
  if (X509V3_EXT_print(text.get(), extension, 0, 0) != 1)
    ASN1_STRING_print(text.get(), X509_EXTENSION_get_data(extension));
  const std::string lines = x509::text_of(text);
  std::string value;
  for (const auto range : std::views::split(lines, '\n'))
    if (const std::string_view line = trimmed({range.begin(), range.end()}); !line.empty())
      value += (value.empty() ? "" : "; ") + std::string(line);
  return value;
}

// Returns whether a current list covers the certificate. OpenSSL's own check cannot verify SM2 signatures on lists.
Result<bool> check_revocation(X509* certificate, X509* issuer, const TrustSettings& trust) {
  bool is_covered = false;
  for (const x509::CrlHandle& list : trust.revocation_lists) {
    if (!x509::is_signed_by(list.get(), X509_get0_pubkey(issuer))) continue;
    X509_REVOKED* entry = nullptr;
    if (X509_CRL_get0_by_cert(list.get(), &entry, certificate) == 1)
      return fail(Code::bad_certificate, "{} has been revoked",
                  printable(name_text(X509_get_subject_name(certificate))));
    const ASN1_TIME* const next_update = X509_CRL_get0_nextUpdate(list.get());
    if (next_update == nullptr || x509::seconds_of(next_update) >= trust.time_s) is_covered = true;
  }
  return is_covered;
}

// Errors: not_found (an issuer is missing), bad_certificate.
Result<std::vector<x509::X509Handle>> build_chain(X509* certificate, const TrustSettings& trust, unsigned long flags) {
  const OpensslHandle<X509_STORE, X509_STORE_free> store(X509_STORE_new());
  const OpensslHandle<STACK_OF(X509), free_certificate_stack> untrusted(sk_X509_new_null());
  for (const x509::X509Handle& root : trust.roots) X509_STORE_add_cert(store.get(), root.get());
  for (const x509::X509Handle& one : trust.intermediates) sk_X509_push(untrusted.get(), one.get());
  const OpensslHandle<X509_STORE_CTX, X509_STORE_CTX_free> context(X509_STORE_CTX_new());
  X509_STORE_CTX_init(context.get(), store.get(), certificate, untrusted.get());
  X509_VERIFY_PARAM* const parameters = X509_STORE_CTX_get0_param(context.get());
  X509_VERIFY_PARAM_set_flags(parameters, flags);
  X509_VERIFY_PARAM_set_time(parameters, trust.time_s);
  if (!trust.host.empty() && X509_VERIFY_PARAM_set1_ip_asc(parameters, trust.host.c_str()) != 1)
    X509_VERIFY_PARAM_set1_host(parameters, trust.host.c_str(), 0);
  const bool is_valid = X509_verify_cert(context.get()) == 1;
  ERR_clear_error();
  if (is_valid) {
    const OpensslHandle<STACK_OF(X509), free_certificate_stack> stack(X509_STORE_CTX_get1_chain(context.get()));
    std::vector<x509::X509Handle> chain;
    while (X509* const next = sk_X509_shift(stack.get())) chain.emplace_back(next);
    return chain;
  }
  X509* const at_fault = X509_STORE_CTX_get_current_cert(context.get());
  const CertificateDetails details = describe_certificate(at_fault != nullptr ? at_fault : certificate);
  const int error = X509_STORE_CTX_get_error(context.get());
  if (error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY || error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT)
    return fail(Code::not_found, "{} was issued by {}, which is not among the given CAs", printable(details.subject),
                printable(details.issuer));
  return fail(Code::bad_certificate, "{}: {}", printable(details.subject), X509_verify_cert_error_string(error));
}

}  // namespace

Result<std::vector<x509::X509Handle>> decode_certificates(std::string_view content) {
  if (!is_der(content)) {
    if (!content.contains("CERTIFICATE-----"))
      return fail(Code::bad_certificate, "expected a certificate in PEM or DER format");
    return x509::read_certificates(content);
  }
  std::vector<x509::X509Handle> one;
  if (!one.emplace_back(d2i_X509_bio(x509::reader(content).get(), nullptr)))
    return fail(Code::bad_certificate, "not a DER certificate ({})", take_openssl_reason());
  x509::expect_sm2_identity(one.front().get());
  return one;
}

CertificateDetails describe_certificate(X509* certificate) {
  const ASN1_OBJECT* algorithm = nullptr;
  X509_ALGOR_get0(&algorithm, nullptr, nullptr, X509_get0_tbs_sigalg(certificate));
  CertificateDetails details{.subject = name_text(X509_get_subject_name(certificate)),
                             .issuer = name_text(X509_get_issuer_name(certificate)),
                             .serial = x509::hex_of(X509_get0_serialNumber(certificate)),
                             .valid_from_s = x509::seconds_of(X509_get0_notBefore(certificate)),
                             .valid_until_s = x509::seconds_of(X509_get0_notAfter(certificate)),
                             .key_type = key_type_of(X509_get0_pubkey(certificate)),
                             .signature_algorithm = object_name(algorithm),
                             .is_ca = X509_check_ca(certificate) != 0};
  X509_digest(certificate, EVP_sha256(), details.fingerprint.bytes.data(), nullptr);
  for (int i = 0; i < X509_get_ext_count(certificate); ++i) {
    X509_EXTENSION* const extension = X509_get_ext(certificate, i);
    details.extensions.emplace_back(object_name(X509_EXTENSION_get_object(extension)), extension_text(extension));
  }
  ERR_clear_error();
  return details;
}

Result<VerifiedChain> verify_chain(X509* certificate, const TrustSettings& trust) {
  for (const x509::CrlHandle& list : trust.revocation_lists)
    if (!x509::signer_of(list.get(), trust.roots) && !x509::signer_of(list.get(), trust.intermediates))
      return fail(Code::bad_certificate, "the revocation list from {} is not signed by any of the given CAs",
                  printable(name_text(X509_CRL_get_issuer(list.get()))));
  // A partial chain ends at the first trusted CA, whose own revocation would go unnoticed, so it is only the fallback.
  auto chain = build_chain(certificate, trust, 0);
  if (!chain && chain.error().code == Code::not_found)
    chain = build_chain(certificate, trust, X509_V_FLAG_PARTIAL_CHAIN);
  if (!chain) return pass(chain);
  VerifiedChain result;
  for (std::size_t i = 0; i < chain->size(); ++i) {
    result.certificates.push_back(describe_certificate((*chain)[i].get()));
    if (i + 1 == chain->size()) break;
    const bool is_covered = TRY(check_revocation((*chain)[i].get(), (*chain)[i + 1].get(), trust));
    if (!is_covered) result.unchecked.push_back(result.certificates.back().subject);
  }
  return result;
}

}  // namespace hanse::key_tools
