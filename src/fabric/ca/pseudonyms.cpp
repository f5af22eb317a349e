// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The route pseudonyms. Nothing in a pseudonym may tell which others have the same owner: the name and serial number
// are random, the key is new, and all pseudonyms of one period have the same validity.
#include "fabric/ca/pseudonyms.hpp"

#include <openssl/rsa.h>

#include <set>

#include "base/check.hpp"
#include "base/encoding/base64.hpp"
#include "base/hex.hpp"
#include "fabric/ca/call.hpp"
#include "fabric/ca/passwords.hpp"
#include "keys/pem_file.hpp"

namespace hanse::fabric::ca {
namespace {

// In the arc of Fabric's attribute extension. Go cannot parse the long numbers of an arc that is derived from a UUID.
constexpr const char* kOwnerOid = "1.2.3.4.5.6.7.8.100";
constexpr std::size_t kBatchMax = 100, kNameLetters = 24;
constexpr int kAuditorBitsMin = 2048;

// Encrypts or decrypts, depending on the functions. Returns nothing if the key or the input does not fit.
std::optional<std::string> run_oaep(EVP_PKEY* key, BytesView input, decltype(EVP_PKEY_encrypt_init)* begin,
                                    decltype(EVP_PKEY_encrypt)* run) {
  const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new(key, nullptr));
  Bytes output(static_cast<std::size_t>(std::max(EVP_PKEY_get_size(key), 1)));
  std::size_t size = output.size();
  const bool is_done = context && begin(context.get()) == 1 &&
                       EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_OAEP_PADDING) == 1 &&
                       EVP_PKEY_CTX_set_rsa_oaep_md(context.get(), EVP_sha256()) == 1 &&
                       run(context.get(), output.data(), &size, input.data(), input.size()) == 1;
  ERR_clear_error();
  if (!is_done) return std::nullopt;
  return std::string(as_text(BytesView(output).first(size)));
}

Result<x509::CertificateTemplate> shared_fields(const Call& call) {
  const auto requests = TRY(call.body.attribute_requests("attr_reqs"));
  const std::int64_t period_s = call.settings.pseudonym_period_hours * kHourS;
  const std::int64_t start_s = call.now_s - call.now_s % period_s;
  x509::CertificateTemplate fields{
      {}, start_s - kBackdatingS, start_s + 2 * period_s, extensions_of(Profile::enrollment)};
  if (!requests) return fields;
  for (const AttributeRequest& request : *requests)
    if (std::ranges::count(call.settings.pseudonym_attributes, request.name) == 0)
      return reject(kBadRequestField, "This CA does not allow the attribute '{:.255}' in pseudonyms", request.name);
  const auto attributes = TRY(select_attributes(call.caller, requests));
  // An empty extension would distinguish the clients that send an empty list from those that send none.
  if (!attributes->empty()) fields.raw_extensions.push_back(attribute_extension(*attributes));
  return fields;
}

Result<void> check_pseudonym_quota(Call& call, std::size_t count) {
  if (call.settings.pseudonyms_max == 0) return reject(kNoRoute, "This CA does not issue pseudonyms");
  if (call.caller.type != "client") return reject(kUnauthorized, "only identities of type client can have pseudonyms");
  if (count == 0 || count > kBatchMax)
    return reject(kBadBody, "Invalid request body: 'certificate_requests' must list 1 to {} CSRs", kBatchMax);
  const std::int64_t held = TRY(call.registry.count_pseudonyms(call.caller.id, call.now_s));
  if (held + static_cast<std::int64_t>(count) > call.settings.pseudonyms_max)
    return reject(kBadEnrollmentLimit, "An identity can have {} unexpired pseudonyms, and '{}' has {}",
                  call.settings.pseudonyms_max, call.caller.id, held);
  return {};
}

Result<x509::X509Handle> first_certificate(std::string_view pem) {
  auto all = x509::read_certificates(pem);
  if (!all) return fail(Code::bad_certificate, "no PEM certificate found: {}", all.error().text);
  return std::move(all->front());
}

std::string key_digest(const EVP_PKEY* key) {
  unsigned char* der = nullptr;
  const int size = i2d_PUBKEY(key, &der);
  CHECK(size > 0);
  const Hash digest = sha256({der, static_cast<std::size_t>(size)});
  OPENSSL_free(der);
  return to_hex(digest);
}

// Returns the digests of the keys in the certificates that name the caller.
Result<std::set<std::string>> enrolled_keys(Call& call) {
  const auto certificates = TRY(call.registry.list_certificates({.owner = call.caller.id}, INT64_MAX));
  std::set<std::string> digests;
  for (const std::string& pem : certificates) {
    const auto certificate = TRY(first_certificate(pem));
    if (const EVP_PKEY* const key = X509_get0_pubkey(certificate.get())) digests.insert(key_digest(key));
  }
  return digests;
}

Result<void> check_issued_by(X509* certificate, std::string_view issuer_pem) {
  const auto issuer = TRY(first_certificate(issuer_pem));
  const bool is_signed = X509_verify(certificate, X509_get0_pubkey(issuer.get())) == 1;
  ERR_clear_error();
  if (is_signed) return {};
  return fail(Code::bad_certificate, "this CA did not issue the certificate, so the owner in it cannot be trusted");
}

}  // namespace

Result<Json> issue_pseudonyms(Call& call) {
  const auto requests = TRY(call.body.texts("certificate_requests"));
  TRY(check_pseudonym_quota(call, requests.size()));
  const x509::CertificateTemplate shared = TRY(shared_fields(call));
  const std::string& auditor_file = call.settings.auditor_key;
  const x509::Pkey auditor = auditor_file.empty() ? nullptr : TRY(load_auditor_key(call.settings.path(auditor_file)));
  const auto named_keys = TRY(enrolled_keys(call));
  Json certificates = Json::array();
  for (const std::string& pem : requests) {
    const SigningRequest request = TRY(parse_signing_request(pem));
    const std::string digest = key_digest(request.key.get());
    if (named_keys.contains(digest) || !TRY(call.registry.claim_pseudonym_key(digest)))
      return reject(kBadRequestField, "The key of CSR {} is in another certificate; generate a key for each pseudonym",
                    certificates.size() + 1);
    x509::CertificateTemplate fields = shared;
    fields.subject = subject_of({}, random_letters(kNameLetters), {"client"});
    if (auditor) {
      const auto owner = run_oaep(auditor.get(), as_bytes(call.caller.id), EVP_PKEY_encrypt_init, EVP_PKEY_encrypt);
      if (!owner) return fail(Code::bad_key, "cannot encrypt an ID with the key in {}", auditor_file);
      fields.raw_extensions.push_back({kOwnerOid, *owner});
    }
    CertificateRecord record = TRY(call.issuer.issue(std::move(fields), request.key.get(), call.now_s));
    record.owner = call.caller.id;
    record.is_pseudonym = true;
    TRY(call.registry.add_certificate(record));
    certificates.push_back(to_base64(record.pem));
  }
  return Json{{"Certs", std::move(certificates)}};
}

Result<void> revoke_pseudonyms(Call& call, const std::string& owner, std::int64_t reason) {
  const std::int64_t expires_from_s = call.settings.revokes_expired_pseudonyms ? 0 : call.now_s;
  return call.registry.revoke_pseudonyms_of(owner, expires_from_s, reason, call.now_s);
}

Result<x509::Pkey> load_auditor_key(const std::string& file) {
  const auto pem = TRY(read_pem_file(file));
  x509::Pkey key(PEM_read_bio_PUBKEY(x509::reader(pem).get(), nullptr, x509::no_password, nullptr));
  if (const auto certificates = x509::read_certificates(pem); certificates && !key)
    key.reset(X509_get_pubkey(certificates->front().get()));
  ERR_clear_error();
  if (!key || EVP_PKEY_is_a(key.get(), "RSA") != 1 || EVP_PKEY_get_bits(key.get()) < kAuditorBitsMin)
    return fail(Code::bad_key, "{} must contain the auditor's public RSA key, of at least {} bits", file,
                kAuditorBitsMin);
  return key;
}

Result<std::string> trace_as_authority(std::string_view certificate, Authority& authority) {
  const auto parsed = TRY(first_certificate(certificate));
  const auto record = TRY(authority.registry().find_certificate(id_of(parsed.get())));
  if (!record || !authority.issuer().has_issued(parsed.get()))
    return fail(Code::not_found, "this CA has no record of the certificate");
  return record->owner;
}

Result<std::string> trace_as_auditor(std::string_view certificate, std::string_view private_key,
                                     std::string_view issuer) {
  const auto parsed = TRY(first_certificate(certificate));
  TRY(check_issued_by(parsed.get(), issuer));
  const auto keys = x509::read_keys(private_key);
  if (!keys) return fail(Code::bad_key, "no PEM private key found: {}", keys.error().text);
  const OpensslHandle<ASN1_OBJECT, ASN1_OBJECT_free> oid(OBJ_txt2obj(kOwnerOid, 1));
  const int index = X509_get_ext_by_OBJ(parsed.get(), oid.get(), -1);
  if (index < 0) return fail(Code::not_found, "the certificate is not a pseudonym that an auditor can trace");
  const ASN1_OCTET_STRING* const value = X509_EXTENSION_get_data(X509_get_ext(parsed.get(), index));
  const BytesView encrypted(ASN1_STRING_get0_data(value), static_cast<std::size_t>(ASN1_STRING_length(value)));
  const auto owner = run_oaep(keys->front().get(), encrypted, EVP_PKEY_decrypt_init, EVP_PKEY_decrypt);
  if (!owner) return fail(Code::bad_key, "the pseudonym was issued for another auditor's key");
  return *owner;
}

}  // namespace hanse::fabric::ca
