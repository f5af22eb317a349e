// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/x509/x509.hpp"

#include <arpa/inet.h>
#include <openssl/bn.h>
#include <openssl/evp.h>
#include <openssl/rsa.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <ranges>
#include <vector>

#include "base/check.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "crypto/openssl_key.hpp"
#include "crypto/x509/x509_member.hpp"
#include "crypto/x509/x509_server.hpp"
#include "crypto/x509/x509_template.hpp"

namespace hanse::x509 {
namespace {

using RequestHandle = OpensslHandle<X509_REQ, X509_REQ_free>;

Result<void> check_name(std::string_view name) {
  const auto allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
  };
  if (name.empty() || name.size() > 64 || !std::ranges::all_of(name, allowed))
    return fail(Code::bad_certificate,
                "a certificate name must be 1 to 64 letters, digits, dots, dashes or underscores");
  return {};
}

void add_name(X509_NAME* to, std::string_view name) {
  CHECK(X509_NAME_add_entry_by_NID(to, NID_commonName, MBSTRING_UTF8,
                                   reinterpret_cast<const unsigned char*>(name.data()), static_cast<int>(name.size()),
                                   -1, 0) == 1);
}

std::string to_pem(X509* certificate) {
  const Bio pem(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509(pem.get(), certificate) == 1);
  return text_of(pem);
}

// A certificate for `key`. What an issuer from a file lacks or cannot do is an error.
Result<std::string> certify(std::string_view name, EVP_PKEY* key, Validity validity,
                            const std::vector<Extension>& extensions, const Issuer& issuer,
                            std::string_view unit = {}) {
  const std::int64_t now_s = std::time(nullptr);
  CertificateTemplate fields{{}, now_s + validity.from_s, now_s + validity.until_s, extensions};
  if (!issuer.certificate && is_sm2(key))
    fields.subject.push_back({NID_organizationalUnitName, "SM2"});  // unlike its twin
  if (!unit.empty()) fields.subject.push_back({NID_organizationalUnitName, std::string(unit)});
  fields.subject.push_back({NID_commonName, std::string(name)});
  return create_certificate(fields, key, {issuer.certificate.get(), issuer.key ? issuer.key.get() : key});
}

std::vector<Extension> extensions_for(std::string_view name, Usage usage, const char* key_usage) {
  return {{NID_basic_constraints, "critical,CA:FALSE"},
          {NID_key_usage, key_usage},
          {NID_ext_key_usage, usage == Usage::node ? "serverAuth,clientAuth" : "clientAuth"},
          {NID_subject_alt_name, fmt::format("DNS:{}", name)},
          {NID_subject_key_identifier, "hash"},
          {NID_authority_key_identifier, "keyid:always"}};
}

// Of a P-256 key, of the first SM2 key and of the second (GB/T 20518).
constexpr std::array kKeyUsages{"critical,digitalSignature", "critical,digitalSignature,nonRepudiation",
                                "critical,keyEncipherment,dataEncipherment,keyAgreement"};

Pkey new_key(Suite suite, KeyType type = KeyType::p256) {
  constexpr unsigned kRsaBits = 3072;  // As strong as P-256.
  Pkey key(suite == Suite::sm     ? EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2")
           : type == KeyType::rsa ? EVP_RSA_gen(kRsaBits)
                                  : EVP_EC_gen("P-256"));
  CHECK(key);
  return key;
}

bool has_sm2_key(const RequestHandle& request) { return is_sm2(X509_REQ_get0_pubkey(request.get())); }

// OpenSSL's own command signs a request under no identity unless it is told one.
bool is_signed_by_its_key(const RequestHandle& request) {
  EVP_PKEY* const key = X509_REQ_get0_pubkey(request.get());
  bool good = key && X509_REQ_verify(request.get(), key) == 1;
  if (!good && is_sm2(key)) {
    X509_REQ_set0_distinguishing_id(request.get(), new_sm2_identity());
    good = X509_REQ_verify(request.get(), key) == 1;
  }
  ERR_clear_error();
  return good;
}

Result<std::vector<RequestHandle>> read_requests(std::string_view pem) {
  const Bio text = reader(pem);
  std::vector<RequestHandle> requests;
  while (requests.size() <= kKeyUsages.size())
    if (X509_REQ* const next = PEM_read_bio_X509_REQ(text.get(), nullptr, no_password, nullptr))
      requests.emplace_back(next);
    else break;
  const std::string reason = take_openssl_reason();
  if (requests.empty()) return fail(Code::bad_certificate, "no PEM certificate request (PKCS#10) found: {}", reason);
  if (!std::ranges::all_of(requests, is_signed_by_its_key))
    return fail(Code::bad_certificate,
                "the certificate request has an invalid signature: it is damaged or was tampered with");
  const auto sm2_count = static_cast<std::size_t>(std::ranges::count_if(requests, has_sm2_key));
  if (sm2_count != 0 && sm2_count != 2)
    return fail(Code::bad_certificate,
                "found {} SM2 certificate request(s); TLCP needs one for signing, followed by one for encryption",
                sm2_count);
  if (requests.size() > sm2_count + 1)
    return fail(Code::bad_certificate, "the file contains several certificate requests; submit them separately");
  return requests;
}

// Each key by itself, from one password to another.
Result<std::string> convert_keys(std::string_view pem, std::string_view from, std::string_view to) {
  std::vector<std::string> texts = split_keys(pem);
  if (texts.empty()) texts.emplace_back(pem);
  std::string out;
  for (const std::string& text : texts) {
    const auto opened = TRY(read_openssl_key(text, from));
    if (!opened) return fail(Code::bad_key, "no PEM private key found: {}", take_openssl_reason());
    out += hanse::to_pem(opened.get(), to);
  }
  return out;
}

Certificate describe(X509* certificate) {
  Certificate out;
  out.name = common_name(X509_get_subject_name(certificate));
  out.issuer = common_name(X509_get_issuer_name(certificate));
  out.serial = hex_of(X509_get0_serialNumber(certificate));
  unsigned size = 0;
  CHECK(X509_digest(certificate, EVP_sha256(), out.fingerprint.bytes.data(), &size) == 1 && size == Hash::kSize);
  out.valid_from_s = seconds_of(X509_get0_notBefore(certificate));
  out.valid_until_s = seconds_of(X509_get0_notAfter(certificate));
  out.authority = X509_check_ca(certificate) > 0;
  out.suite = is_sm2(X509_get0_pubkey(certificate)) ? Suite::sm : Suite::standard;
  ERR_clear_error();
  return out;
}

// Returns an empty string unless `size` is that of an IPv4 or IPv6 address.
std::string ip_address_text(const void* bytes, std::size_t size) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (size == sizeof(in_addr) || size == sizeof(in6_addr))
    ::inet_ntop(size == sizeof(in_addr) ? AF_INET : AF_INET6, bytes, text.data(), text.size());
  return text.data();
}

std::string normalise_ip_address(const std::string& host) {
  in6_addr address{};
  if (::inet_pton(AF_INET, host.c_str(), &address) == 1) return ip_address_text(&address, sizeof(in_addr));
  return ::inet_pton(AF_INET6, host.c_str(), &address) == 1 ? ip_address_text(&address, sizeof address) : "";
}

bool is_dns_name(std::string_view name) {
  constexpr std::size_t kNameSizeMax = 253, kLabelSizeMax = 63;
  if (name.starts_with("*.")) name.remove_prefix(2);
  std::string_view label;
  for (const auto part : std::views::split(name, '.')) {
    label = std::string_view(part.begin(), part.end());
    if (label.empty() || label.size() > kLabelSizeMax || !check_name(label)) return false;
  }
  // A numeric last label means a mistyped IP address.
  return name.size() <= kNameSizeMax && label.find_first_not_of("0123456789") != label.npos;
}

// Returns the value of the subjectAltName extension.
Result<std::string> alternative_names(std::span<const std::string> hosts) {
  std::string names;
  for (const std::string& given : hosts) {
    const auto host = TRY(normalise_host(given));
    names += fmt::format("{}{}:{}", names.empty() ? "" : ",", normalise_ip_address(host).empty() ? "DNS" : "IP", host);
  }
  return names;
}

}  // namespace

Result<Identity> create_authority(std::string_view name, Validity validity, Suite suite, KeyType type) {
  TRY(check_name(name));
  Identity authority;
  for (const Suite part : {Suite::standard, Suite::sm}) {
    if (part > suite) break;
    const Pkey key = new_key(part, type);
    const auto certificate = TRY(certify(name, key.get(), validity,
                                         {{NID_basic_constraints, "critical,CA:TRUE,pathlen:1"},
                                          {NID_key_usage, "critical,keyCertSign,cRLSign"},
                                          {NID_subject_key_identifier, "hash"}},
                                         {}));
    authority.certificate += certificate;
    authority.key += hanse::to_pem(key.get(), "");
  }
  return authority;
}

Result<Identity> issue(const Identity& authority, std::string_view name, Usage usage, Validity validity) {
  std::string key = create_key(suite_of(authority.certificate), key_type_of(authority.certificate));
  const auto request = make_request(name, key);
  auto certificate = TRY(request ? answer_request(authority, *request, name, usage, validity) : request);
  return Identity{std::move(certificate), std::move(key)};
}

Result<std::string> normalise_host(std::string_view host) {
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  std::string name = in_lower_case(host);
  if (std::string address = normalise_ip_address(name); !address.empty()) return address;
  if (is_dns_name(name)) return name;
  return fail(Code::bad_certificate,
              "\"{:.100}\" is not a host name or IP address; give one ASCII name, without a scheme, port or path",
              printable(host));
}

Result<Identity> issue_server(const Identity& authority, std::string_view name, std::span<const std::string> hosts,
                              Validity validity) {
  std::string key = create_key(Suite::standard);
  const auto request = TRY(make_request(name, key));
  auto certificate = TRY(answer_server_request(authority, request, name, hosts, validity));
  return Identity{std::move(certificate), std::move(key)};
}

Result<std::string> answer_server_request(const Identity& authority, std::string_view request, std::string_view name,
                                          std::span<const std::string> hosts, Validity validity) {
  TRY(check_name(name));
  const auto requests = TRY(read_requests(request));
  const auto names = TRY(alternative_names(hosts));
  if (names.empty()) return fail(Code::bad_certificate, "a server certificate needs at least one host name");
  const auto issuers = TRY(open_issuers(authority));
  const auto issuer = std::ranges::find_if(issuers, [](const Issuer& one) { return !is_sm2(one.key.get()); });
  if (issuer == issuers.end())
    return fail(Code::bad_certificate, "the CA certifies only SM2 keys, which browsers and Web3 clients do not accept");
  auto certificate = TRY(certify(name, X509_REQ_get0_pubkey(requests.front().get()), validity,
                                 {{NID_basic_constraints, "critical,CA:FALSE"},
                                  {NID_key_usage, kKeyUsages.front()},
                                  {NID_ext_key_usage, "serverAuth"},
                                  {NID_subject_alt_name, names},
                                  {NID_subject_key_identifier, "hash"},
                                  {NID_authority_key_identifier, "keyid:always"}},
                                 *issuer));
  X509* const signer = issuer->certificate.get();
  if (X509_NAME_cmp(X509_get_subject_name(signer), X509_get_issuer_name(signer)) != 0) certificate += to_pem(signer);
  return certificate;
}

Result<std::string> answer_member_request(const Identity& authority, std::string_view request, const Member& member,
                                          Validity validity) {
  TRY(check_name(member.name));
  if (!member.unit.empty()) TRY(check_name(member.unit));
  const auto requests = TRY(read_requests(request));
  const auto issuers = TRY(open_issuers(authority));
  if (has_sm2_key(requests.front()) || is_sm2(issuers.front().key.get()))
    return fail(Code::bad_certificate, "Fabric does not support SM2 keys");
  std::vector<Extension> extensions{{NID_basic_constraints, "critical,CA:FALSE"},
                                    {NID_key_usage, kKeyUsages.front()},
                                    {NID_subject_key_identifier, "hash"},
                                    {NID_authority_key_identifier, "keyid:always"}};
  if (const auto names = TRY(alternative_names(member.hosts)); !names.empty())
    extensions.insert(extensions.end(), {{NID_ext_key_usage, "serverAuth,clientAuth"}, {NID_subject_alt_name, names}});
  return certify(member.name, X509_REQ_get0_pubkey(requests.front().get()), validity, extensions, issuers.front(),
                 member.unit);
}

Result<std::vector<std::string>> hosts_of(std::string_view certificate) {
  const auto all = TRY(read_certificates(certificate));
  const OpensslHandle<GENERAL_NAMES, GENERAL_NAMES_free> names(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(all.front().get(), NID_subject_alt_name, nullptr, nullptr)));
  ERR_clear_error();
  std::vector<std::string> hosts;
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    int kind = 0;
    const void* const value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &kind);
    if (kind != GEN_DNS && kind != GEN_IPADD) continue;
    const auto* const string = static_cast<const ASN1_STRING*>(value);
    const std::string_view bytes(reinterpret_cast<const char*>(ASN1_STRING_get0_data(string)),
                                 static_cast<std::size_t>(ASN1_STRING_length(string)));
    std::string host = kind == GEN_DNS ? printable(bytes) : ip_address_text(bytes.data(), bytes.size());
    if (!host.empty()) hosts.push_back(std::move(host));
  }
  return hosts;
}

std::string create_key(Suite suite, KeyType type) {
  return complete_key(hanse::to_pem(new_key(Suite::standard, type).get(), ""), suite);
}

KeyType key_type_of(std::string_view certificate) {
  const auto all = read_certificates(certificate);
  const EVP_PKEY* key = all ? X509_get0_pubkey(all->front().get()) : nullptr;
  ERR_clear_error();
  return key != nullptr && EVP_PKEY_is_a(key, "RSA") == 1 ? KeyType::rsa : KeyType::p256;
}

std::string complete_key(std::string key, Suite suite) {
  if (suite == Suite::standard) return key;
  const auto keys = read_keys(key);
  if (!keys || std::ranges::any_of(*keys, [](const Pkey& one) { return is_sm2(one.get()); })) return key;
  if (!key.ends_with('\n')) key += '\n';
  return key + hanse::to_pem(new_key(Suite::sm).get(), "") + hanse::to_pem(new_key(Suite::sm).get(), "");
}

Suite suite_of(std::string_view certificates) {
  const auto all = parse_certificates(certificates);
  return all && std::ranges::count(*all, Suite::sm, &Certificate::suite) > 0 ? Suite::sm : Suite::standard;
}

Result<std::string> make_request(std::string_view name, std::string_view key) {
  TRY(check_name(name));
  const auto keys = read_keys(key);
  if (!keys) return fail(Code::bad_key, "no PEM private key found: {}", keys.error().text);
  const Bio pem(BIO_new(BIO_s_mem()));
  for (const Pkey& one : *keys) {
    const RequestHandle request(X509_REQ_new());
    CHECK(request && X509_REQ_set_version(request.get(), X509_REQ_VERSION_1) == 1);
    add_name(X509_REQ_get_subject_name(request.get()), name);
    const DigestContext signing = signing_context(one.get());
    if (!signing || X509_REQ_set_pubkey(request.get(), one.get()) != 1 ||
        X509_REQ_sign_ctx(request.get(), signing.get()) <= 0)
      return fail(Code::bad_key, "cannot sign the certificate request: {}", take_openssl_reason());
    CHECK(PEM_write_bio_X509_REQ(pem.get(), request.get()) == 1);
  }
  return text_of(pem);
}

Result<std::string> answer_request(const Identity& authority, std::string_view request, std::string_view name,
                                   Usage usage, Validity validity) {
  const auto requests = TRY(read_requests(request));
  const std::string own_name =
      name.empty() ? common_name(X509_REQ_get_subject_name(requests.front().get())) : std::string(name);
  TRY(check_name(own_name));
  const auto issuers = TRY(open_issuers(authority));
  std::string out;
  std::size_t sm2_count = 0;
  for (const RequestHandle& asked : requests) {
    const bool sm2 = has_sm2_key(asked);
    const auto issuer = std::ranges::find(issuers, sm2, [](const Issuer& one) { return is_sm2(one.key.get()); });
    if (issuer == issuers.end()) continue;
    const auto certificate = certify(own_name, X509_REQ_get0_pubkey(asked.get()), validity,
                                     extensions_for(own_name, usage, kKeyUsages.at(sm2 ? ++sm2_count : 0)), *issuer);
    if (!certificate) return certificate;
    out += *certificate;
  }
  if (out.empty())
    return fail(Code::bad_certificate, "{}",
                has_sm2_key(requests.front()) ? "the request is for SM2 keys, but the CA has no SM2 key"
                                              : "the CA certifies only SM2 keys, but the request has none");
  return out;
}

Result<std::string> open_key(std::string_view key, std::string_view password) {
  return convert_keys(key, password, "");
}

Result<std::string> close_key(std::string_view key, std::string_view password) {
  return convert_keys(key, "", password);
}

Result<Certificate> parse_certificate(std::string_view pem) {
  if (pem.size() > kPemSizeMax)
    return fail(Code::bad_certificate, "the certificate is too large ({} bytes)", pem.size());
  const X509Handle certificate(PEM_read_bio_X509(reader(pem).get(), nullptr, no_password, nullptr));
  if (!certificate) return fail(Code::bad_certificate, "no PEM certificate found: {}", take_openssl_reason());
  return describe(certificate.get());
}

Result<std::vector<Certificate>> parse_certificates(std::string_view pem) {
  const auto all = read_certificates(pem);
  if (!all) return fail(Code::bad_certificate, "no PEM certificate found: {}", all.error().text);
  std::vector<Certificate> out;
  for (const X509Handle& one : *all) out.push_back(describe(one.get()));
  return out;
}

Result<std::vector<std::string>> split_certificates(std::string_view pem) {
  const auto all = read_certificates(pem);
  if (!all) return fail(Code::bad_certificate, "no PEM certificate found: {}", all.error().text);
  std::vector<std::string> out;
  for (const X509Handle& one : *all) out.push_back(to_pem(one.get()));
  return out;
}

}  // namespace hanse::x509
