// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/signed_requests.hpp"

#include <arpa/inet.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>

#include "base/encoding/base64.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "fabric/ca/rules.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::size_t kHostsMax = 100, kHostBytesMax = 255, kSubjectAttributesMax = 32;
constexpr int kRsaBitsMin = 2048, kRsaBitsMax = 8192;

struct SubjectField {
  int id;
  std::size_t bytes_max;
};
// In the order of a certificate's subject.
constexpr std::array<SubjectField, 7> kSubjectFields{{{NID_countryName, 2},
                                                      {NID_stateOrProvinceName, 128},
                                                      {NID_localityName, 128},
                                                      {NID_organizationName, 64},
                                                      {NID_organizationalUnitName, 64},
                                                      {NID_commonName, 64},
                                                      {NID_serialNumber, 64}}};

void free_extensions(STACK_OF(X509_EXTENSION) * all) { sk_X509_EXTENSION_pop_free(all, X509_EXTENSION_free); }

BytesView bytes_of(const ASN1_STRING* string) {
  if (string == nullptr) return {};
  return {ASN1_STRING_get0_data(string), static_cast<std::size_t>(ASN1_STRING_length(string))};
}

bool is_printable_string(std::string_view text) {
  return std::ranges::all_of(text, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view(" '()+,-./:=?").contains(c);
  });
}

// These are the keys that Go's x509 package can use.
bool is_supported_key(const EVP_PKEY* key) {
  if (EVP_PKEY_is_a(key, "RSA") == 1)
    return EVP_PKEY_get_bits(key) >= kRsaBitsMin && EVP_PKEY_get_bits(key) <= kRsaBitsMax;
  if (EVP_PKEY_is_a(key, "ED25519") == 1) return true;
  std::array<char, 32> name{};
  if (EVP_PKEY_get_group_name(key, name.data(), name.size(), nullptr) != 1) return false;
  const std::string_view curve = name.data();
  return curve == SN_X9_62_prime256v1 || curve == SN_secp384r1 || curve == SN_secp521r1;
}

Result<void> read_subject(const X509_NAME* name, SigningRequest& request) {
  if (static_cast<std::size_t>(X509_NAME_entry_count(name)) > kSubjectAttributesMax)
    return reject(kBadRequestField, "CSR input validation failed: the subject has too many attributes");
  for (int i = 0; i < X509_NAME_entry_count(name); ++i) {
    const X509_NAME_ENTRY* const entry = X509_NAME_get_entry(name, i);
    const int id = OBJ_obj2nid(X509_NAME_ENTRY_get_object(entry));
    const auto* const field = std::ranges::find(kSubjectFields, id, &SubjectField::id);
    if (field == kSubjectFields.end()) continue;
    unsigned char* utf8 = nullptr;
    const int size = ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(entry));
    std::string value(as_text({utf8, static_cast<std::size_t>(std::max(size, 0))}));
    OPENSSL_free(utf8);
    if (size < 0 || value.size() > field->bytes_max || printable(value) != value)
      return reject(kBadRequestField, "CSR input validation failed: the {} must be at most {} bytes of printable text",
                    OBJ_nid2ln(id), field->bytes_max);
    if (id == NID_commonName) request.common_name = std::move(value);
    else if (id != NID_organizationalUnitName && !value.empty()) request.subject.push_back({id, std::move(value)});
  }
  return {};
}

std::vector<std::string> hosts_in(const GENERAL_NAMES* names) {
  std::vector<std::string> hosts;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    int kind = 0;
    const void* const value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names, i), &kind);
    if (kind != GEN_DNS && kind != GEN_EMAIL && kind != GEN_URI && kind != GEN_IPADD) continue;
    const BytesView bytes = bytes_of(static_cast<const ASN1_STRING*>(value));
    std::array<char, INET6_ADDRSTRLEN> address{};
    if (kind == GEN_IPADD && (bytes.size() == sizeof(in_addr) || bytes.size() == sizeof(in6_addr)))
      ::inet_ntop(bytes.size() == sizeof(in_addr) ? AF_INET : AF_INET6, bytes.data(), address.data(), address.size());
    hosts.emplace_back(kind == GEN_IPADD ? std::string_view(address.data()) : as_text(bytes));
  }
  return hosts;
}

Result<SigningRequest> read_signing_request(std::string_view pem) {
  const OpensslHandle<X509_REQ, X509_REQ_free> parsed(
      PEM_read_bio_X509_REQ(x509::reader(pem).get(), nullptr, x509::no_password, nullptr));
  if (!parsed) return reject(kBadRequestPem, "CSR Decode failed");
  SigningRequest request{x509::Pkey(X509_REQ_get_pubkey(parsed.get()))};
  if (!request.key || !is_supported_key(request.key.get()))
    return reject(kBadRequestPem, "The CSR's key must be P-256, P-384, P-521, Ed25519, or RSA with {} to {} bits",
                  kRsaBitsMin, kRsaBitsMax);
  if (X509_REQ_verify(parsed.get(), request.key.get()) != 1)
    return reject(kBadRequestPem, "The CSR has an invalid signature");
  TRY(read_subject(X509_REQ_get_subject_name(parsed.get()), request));
  const OpensslHandle<STACK_OF(X509_EXTENSION), free_extensions> extensions(X509_REQ_get_extensions(parsed.get()));
  const OpensslHandle<BASIC_CONSTRAINTS, BASIC_CONSTRAINTS_free> constraints(
      static_cast<BASIC_CONSTRAINTS*>(X509V3_get_d2i(extensions.get(), NID_basic_constraints, nullptr, nullptr)));
  request.is_for_authority = constraints && constraints->ca != 0;
  const OpensslHandle<GENERAL_NAMES, GENERAL_NAMES_free> names(
      static_cast<GENERAL_NAMES*>(X509V3_get_d2i(extensions.get(), NID_subject_alt_name, nullptr, nullptr)));
  request.hosts = TRY(parse_hosts(hosts_in(names.get())));
  return request;
}

int kind_of_host(const std::string& host) {
  in6_addr address{};
  if (::inet_pton(AF_INET, host.c_str(), &address) == 1 || ::inet_pton(AF_INET6, host.c_str(), &address) == 1)
    return GEN_IPADD;
  if (host.contains("://")) return GEN_URI;
  return host.contains('@') ? GEN_EMAIL : GEN_DNS;
}

}  // namespace

Result<SigningRequest> parse_signing_request(std::string_view pem) {
  auto request = read_signing_request(pem);
  ERR_clear_error();
  return request;
}

Result<std::vector<x509::AlternativeName>> parse_hosts(std::span<const std::string> hosts) {
  if (hosts.size() > kHostsMax) return reject(kBadRequestField, "A certificate can have at most {} hosts", kHostsMax);
  std::vector<x509::AlternativeName> names;
  for (const std::string& host : hosts) {
    if (host.empty()) continue;
    if (host.size() > kHostBytesMax || !std::ranges::all_of(host, [](char c) { return c > ' ' && c <= '~'; }))
      return reject(kBadRequestField, "A host must be at most {} ASCII characters, without spaces", kHostBytesMax);
    names.push_back({kind_of_host(host), host});
  }
  return names;
}

std::vector<x509::NameAttribute> subject_of(std::vector<x509::NameAttribute> requested, const std::string& common_name,
                                            const std::vector<std::string>& units) {
  for (const std::string& unit : units) requested.push_back({NID_organizationalUnitName, unit});
  requested.push_back({NID_commonName, common_name});
  std::vector<x509::NameAttribute> subject;
  for (const SubjectField& field : kSubjectFields)
    for (const x509::NameAttribute& one : requested) {
      if (one.id != field.id || one.value.empty()) continue;
      const bool joins_previous = !subject.empty() && subject.back().id == one.id;
      subject.push_back({one.id, one.value, is_printable_string(one.value), joins_previous});
    }
  return subject;
}

Result<x509::X509Handle> verify_token(std::string_view token, const net::HttpRequest& request) {
  const auto parts = split(token, '.');
  if (parts.size() != 2) return reject(kUnauthenticated, "the token must have two parts, separated by a dot");
  const auto pem = from_base64(parts[0]);
  const auto signature = from_base64(parts[1]);
  if (!pem || !signature) return reject(kUnauthenticated, "the token is not base64");
  x509::X509Handle certificate(PEM_read_bio_X509(x509::reader(*pem).get(), nullptr, x509::no_password, nullptr));
  EVP_PKEY* const key = certificate ? X509_get0_pubkey(certificate.get()) : nullptr;
  const std::string message =
      fmt::format("{}.{}.{}.{}", request.method, to_base64(request.target), to_base64(request.body), parts[0]);
  const x509::DigestContext context(EVP_MD_CTX_new());
  const bool is_valid = key != nullptr && is_supported_key(key) &&
                        EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, key) == 1 &&
                        EVP_DigestVerify(context.get(), as_bytes(*signature).data(), signature->size(),
                                         as_bytes(message).data(), message.size()) == 1;
  ERR_clear_error();
  if (!is_valid) return reject(kUnauthenticated, "the token's certificate or signature is invalid");
  return certificate;
}

CertificateId id_of(X509* certificate) {
  return {normalise_hex(x509::hex_of(X509_get0_serialNumber(certificate))),
          normalise_hex(to_hex(bytes_of(X509_get0_authority_key_id(certificate))))};
}

}  // namespace hanse::fabric::ca
