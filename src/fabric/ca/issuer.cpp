// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/issuer.hpp"

#include <openssl/x509v3.h>

#include <filesystem>

#include "base/check.hpp"
#include "base/utc_time.hpp"
#include "fabric/ca/messages.hpp"
#include "keys/device/library_trust.hpp"
#include "keys/device/pkcs11_p256.hpp"
#include "keys/device/pkcs11_pin.hpp"
#include "keys/pem_file.hpp"

namespace hanse::fabric::ca {
namespace {

using Asn1Integer = OpensslHandle<ASN1_INTEGER, ASN1_INTEGER_free>;
using Asn1Time = OpensslHandle<ASN1_TIME, ASN1_TIME_free>;

constexpr const char* kAttributesOid = "1.2.3.4.5.6.7.8.1";
constexpr std::int64_t kRootHours = 131'400;  // 15 years
constexpr int kP256Bits = 256;

Asn1Time asn1_time(std::int64_t time_s) {
  Asn1Time time(ASN1_TIME_set(nullptr, time_s));
  CHECK(time);
  return time;
}

Result<void> add_revocation(X509_CRL* list, const Revocation& revocation) {
  const Asn1Integer serial(s2i_ASN1_INTEGER(nullptr, ("0x0" + revocation.serial).c_str()));
  const Asn1Time time(ASN1_TIME_set(nullptr, revocation.revoked_s));
  if (!serial || !time)
    return fail(Code::corrupt, "the revocation of {} is damaged: {}", revocation.serial, take_openssl_reason());
  OpensslHandle<X509_REVOKED, X509_REVOKED_free> entry(X509_REVOKED_new());
  CHECK(entry && X509_REVOKED_set_serialNumber(entry.get(), serial.get()) == 1);
  CHECK(X509_REVOKED_set_revocationDate(entry.get(), time.get()) == 1);
  CHECK(X509_CRL_add0_revoked(list, entry.release()) == 1);
  return {};
}

Result<AuthorityKey> load_device_key(const Settings& settings, X509* certificate) {
  if (const auto refusal = reason_to_distrust(settings.path(kSettingsFile))) return std::unexpected(*refusal);
  const auto uri = TRY(parse_pkcs11_uri(settings.key));
  x509::Pkey key(X509_get_pubkey(certificate));
  if (!key || EVP_PKEY_is_a(key.get(), "EC") != 1 || EVP_PKEY_get_bits(key.get()) != kP256Bits)
    return fail(Code::bad_key, "a CA key in a PKCS#11 token must be P-256");
  add_pin_record_directory(settings.folder);
  return AuthorityKey{std::move(key), pkcs11_digest_signer(uri)};
}

Result<AuthorityKey> load_file_key(const std::string& file, X509* certificate) {
  const auto pem = TRY(read_open_key_file(file));
  auto keys = x509::read_keys(pem);
  if (!keys) return fail(Code::bad_key, "{} has no private key: {}", file, keys.error().text);
  if (X509_check_private_key(certificate, keys->front().get()) != 1) {
    ERR_clear_error();
    return fail(Code::bad_key, "the key in {} does not match the CA certificate", file);
  }
  return AuthorityKey{std::move(keys->front())};
}

}  // namespace

std::vector<x509::Extension> extensions_of(Profile profile) {
  std::vector<x509::Extension> all;
  if (profile == Profile::authority) {
    all.push_back({NID_key_usage, "critical,keyCertSign,cRLSign"});
  } else if (profile == Profile::tls) {
    all.push_back({NID_key_usage, "critical,digitalSignature,keyEncipherment,keyAgreement"});
    all.push_back({NID_ext_key_usage, "serverAuth,clientAuth"});
  } else {
    all.push_back({NID_key_usage, "critical,digitalSignature"});
  }
  all.push_back(
      {NID_basic_constraints, profile == Profile::authority ? "critical,CA:TRUE,pathlen:0" : "critical,CA:FALSE"});
  all.push_back({NID_subject_key_identifier, "hash"});
  all.push_back({NID_authority_key_identifier, "keyid:always"});
  return all;
}

x509::RawExtension attribute_extension(const Attributes& attributes) {
  Json values = Json::object();
  for (const Attribute& one : attributes) values[one.name] = one.value;
  return {kAttributesOid, json_text({{"attrs", values}})};
}

Result<std::string> create_root_certificate(const std::string& name, const std::string& organisation,
                                            const AuthorityKey& key, std::int64_t now_s) {
  return x509::create_certificate({subject_of({{NID_organizationName, organisation}}, name, {}),
                                   now_s - kBackdatingS,
                                   now_s + kRootHours * kHourS,
                                   {{NID_key_usage, "critical,keyCertSign,cRLSign"},
                                    {NID_basic_constraints, "critical,CA:TRUE,pathlen:1"},
                                    {NID_subject_key_identifier, "hash"}}},
                                  key.key.get(), key.signer(nullptr));
}

Result<Issuer> Issuer::load(const Settings& settings) {
  const std::string file = settings.path(kCertificateFile);
  Issuer issuer;
  issuer.chain_ = TRY(read_pem_file(file));
  auto certificates = x509::read_certificates(issuer.chain_);
  if (!certificates) return fail(Code::bad_certificate, "{} has no certificate: {}", file, certificates.error().text);
  issuer.certificate_ = std::move(certificates->front());
  X509* const certificate = issuer.certificate_.get();
  if (X509_check_ca(certificate) != 1) return fail(Code::bad_certificate, "{} is not a CA certificate", file);
  if (X509_get0_subject_key_id(certificate) == nullptr)
    return fail(Code::bad_certificate, "{} has no subject key identifier, which Fabric requires", file);
  if (std::error_code absent; std::filesystem::exists(settings.path(kChainFile), absent))
    issuer.chain_ = TRY(read_pem_file(settings.path(kChainFile)));
  // Every client receives the chain, so a key that was saved in the same file must not stay in it.
  const auto parts = TRY(x509::split_certificates(issuer.chain_));
  issuer.chain_.clear();
  for (const std::string& part : parts) issuer.chain_ += part;
  issuer.key_ = TRY(has_scheme(settings.key, "pkcs11") ? load_device_key(settings, certificate)
                                                       : load_file_key(settings.path(settings.key), certificate));
  return issuer;
}

bool Issuer::may_issue_authorities() const { return X509_get_pathlen(certificate_.get()) != 0; }

bool Issuer::has_issued(X509* certificate) const {
  const bool is_signed = X509_verify(certificate, key_.key.get()) == 1;
  ERR_clear_error();
  return is_signed;
}

Result<CertificateRecord> Issuer::issue(x509::CertificateTemplate fields, EVP_PKEY* key, std::int64_t now_s) const {
  const std::int64_t expires_s = x509::seconds_of(X509_get0_notAfter(certificate_.get()));
  if (expires_s <= now_s) return reject(kCannotIssue, "The CA certificate expired at {}", utc_text(expires_s * 1000));
  const std::int64_t starts_s = x509::seconds_of(X509_get0_notBefore(certificate_.get()));
  if (starts_s > now_s)
    return reject(kCannotIssue, "The CA certificate is not valid before {}; check the clock of the CA's machine",
                  utc_text(starts_s * 1000));
  fields.valid_from_s = std::max(fields.valid_from_s, starts_s);
  fields.valid_until_s = std::min(fields.valid_until_s, expires_s);
  auto pem = x509::create_certificate(fields, key, key_.signer(certificate_.get()));
  // The device's codes would be mistaken for those of a rejection.
  if (!pem) return fail(Code::io, "cannot sign a certificate: {}", pem.error().text);
  const auto parsed = TRY(x509::read_certificates(*pem));
  return CertificateRecord{id_of(parsed.front().get()), "", std::move(*pem), fields.valid_until_s};
}

Result<std::string> Issuer::create_revocation_list(std::span<const Revocation> revocations, std::int64_t now_s,
                                                   std::int64_t next_s) const {
  if ((X509_get_key_usage(certificate_.get()) & KU_CRL_SIGN) == 0)
    return reject(kCannotIssue, "The CA cannot generate a CRL, because its certificate lacks the cRLSign key usage");
  const x509::CrlHandle list(X509_CRL_new());
  CHECK(list && X509_CRL_set_version(list.get(), X509_CRL_VERSION_2) == 1);
  CHECK(X509_CRL_set_issuer_name(list.get(), X509_get_subject_name(certificate_.get())) == 1);
  CHECK(X509_CRL_set1_lastUpdate(list.get(), asn1_time(now_s).get()) == 1);
  CHECK(X509_CRL_set1_nextUpdate(list.get(), asn1_time(next_s).get()) == 1);
  for (const Revocation& revocation : revocations) TRY(add_revocation(list.get(), revocation));
  auto pem = x509::sign_revocation_list(list.get(), key_.signer(certificate_.get()));
  if (!pem) return fail(Code::io, "cannot sign a revocation list: {}", pem.error().text);
  return pem;
}

}  // namespace hanse::fabric::ca
