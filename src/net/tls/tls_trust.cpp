// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/tls/tls_trust.hpp"

#include <arpa/inet.h>
#include <fmt/ranges.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include <cstdlib>

#include "base/check.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_text.hpp"
#include "net/tls/tls_credentials.hpp"
#include "os/transfer.hpp"

namespace hanse::net {
namespace {

using StoreContext = OpensslHandle<X509_STORE_CTX, X509_STORE_CTX_free>;

void free_stack(STACK_OF(X509) * stack) { sk_X509_free(stack); }  // not its certificates

std::string time_of(const ASN1_TIME* time) {
  const x509::Bio text(BIO_new(BIO_s_mem()));
  ASN1_TIME_print(text.get(), time);
  return x509::text_of(text);
}

// A node both listens and dials, so its certificate must allow both. Client and CA certificates do not qualify.
bool is_node_certificate(X509* certificate) {
  return X509_check_ca(certificate) == 0 && X509_check_purpose(certificate, X509_PURPOSE_SSL_SERVER, 0) == 1 &&
         X509_check_purpose(certificate, X509_PURPOSE_SSL_CLIENT, 0) == 1;
}

bool is_ip_address(const std::string& name) {
  in6_addr unused{};
  return ::inet_pton(AF_INET, name.c_str(), &unused) == 1 || ::inet_pton(AF_INET6, name.c_str(), &unused) == 1;
}

bool has_server_name(X509* certificate, const std::string& name) {
  if (is_ip_address(name)) return X509_check_ip_asc(certificate, name.c_str(), 0) == 1;
  return X509_check_host(certificate, name.data(), name.size(), X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS, nullptr) == 1;
}

// Lists the first few DNS names and IP addresses of a certificate, for an error message.
std::string list_server_names(const X509* certificate) {
  constexpr std::size_t kNameCountMax = 5;
  const OpensslHandle<GENERAL_NAMES, GENERAL_NAMES_free> entries(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  std::vector<std::string> names;
  for (int i = 0; i < sk_GENERAL_NAME_num(entries.get()) && names.size() < kNameCountMax; ++i) {
    int type = 0;
    const auto* value =
        static_cast<const ASN1_STRING*>(GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(entries.get(), i), &type));
    if (type != GEN_DNS && type != GEN_IPADD) continue;
    const BytesView bytes(ASN1_STRING_get0_data(value), static_cast<std::size_t>(ASN1_STRING_length(value)));
    std::array<char, INET6_ADDRSTRLEN> address{};
    if (type == GEN_DNS) names.push_back(printable(as_text(bytes).substr(0, 255)));
    else if (bytes.size() == 4 || bytes.size() == 16)
      names.emplace_back(
          ::inet_ntop(bytes.size() == 4 ? AF_INET : AF_INET6, bytes.data(), address.data(), address.size()));
  }
  return names.empty() ? "no host name" : fmt::to_string(fmt::join(names, ", "));
}

// The OpenSSL library in the archive and the wheel knows only Debian's paths.
bool load_system_cas(X509_STORE* store) {
  const bool has_default = std::getenv("SSL_CERT_FILE") != nullptr || std::getenv("SSL_CERT_DIR") != nullptr ||
                           ::access(X509_get_default_cert_dir(), F_OK) == 0;
  const auto bundle = has_default ? std::nullopt : find_ca_bundle("/");
  return (bundle ? X509_STORE_load_file(store, bundle->c_str()) : X509_STORE_set_default_paths(store)) == 1;
}

}  // namespace

std::string subject_of(const X509* certificate) {
  const x509::Bio text(BIO_new(BIO_s_mem()));
  X509_NAME_print_ex(text.get(), X509_get_subject_name(certificate), 0, XN_FLAG_RFC2253);
  return x509::text_of(text);
}

Error TlsVerifyResult::explain() const {
  if (!certificate) return {Code::bad_certificate, X509_verify_cert_error_string(code)};
  const std::string who = fmt::format("the certificate of {}", subject_of(certificate));
  const auto because = [&](std::string why) { return Error{Code::bad_certificate, who + ' ' + std::move(why)}; };
  switch (code) {
    case X509_V_ERR_CERT_REVOKED:
      return {Code::refused, who + " is revoked"};
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return because(fmt::format("expired on {}; renew it", time_of(X509_get0_notAfter(certificate))));
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return because(
          fmt::format("is not valid before {}; check the system clocks", time_of(X509_get0_notBefore(certificate))));
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
      return because("was issued by an untrusted CA");
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
      return because(X509_get_signature_nid(certificate) == NID_SM2_with_SM3
                         ? "was issued by an untrusted CA, or signed with an SM2 ID other than 1234567812345678"
                         : "was issued by an untrusted CA");
    case X509_V_ERR_KEYUSAGE_NO_DIGITAL_SIGNATURE:
      return because("is first in the chain but is not an SM2 signing certificate");
    case X509_V_ERR_INVALID_EXTENSION:
      return because("is not followed by an SM2 encryption certificate");
    case X509_V_ERR_INVALID_PURPOSE:
      return because("is not a node certificate: it lacks serverAuth or clientAuth, or is a CA certificate");
    default:
      return because(fmt::format("is invalid: {}", X509_verify_cert_error_string(code)));
  }
}

Result<TlsTrust::Authorities> TlsTrust::read_authorities(const PemFile& file) {
  auto authorities = x509::read_certificates(file.text);
  if (!authorities)
    return fail(Code::bad_config, "{}: cannot read a PEM certificate: {}", file.path, authorities.error().text);
  return authorities;
}

Result<TlsTrust> TlsTrust::from(const TlsFiles& files, TlsPeers peers) {
  const auto authorities =
      TRY(peers == TlsPeers::browsers ? Result<Authorities>() : read_authorities(files.authorities));
  TlsTrust trust;
  trust.peers_ = peers;
  trust.store_.reset(X509_STORE_new());
  CHECK(trust.store_);
  trust.distrusted_ = files.distrusted;
  for (const auto& one : authorities) {
    // Purpose -1 only fills the cache of extensions, so that handshakes never write to a certificate that they share.
    if (X509_check_purpose(one.get(), -1, 0) != 1) ERR_clear_error();
    CHECK(X509_STORE_add_cert(trust.store(), one.get()) == 1);
    std::erase(trust.distrusted_, x509::common_name(X509_get_subject_name(one.get())));
  }
  if (files.revocation_lists.path.empty()) return trust;
  const auto others =
      TRY(files.other_authorities.path.empty() ? Result<Authorities>() : read_authorities(files.other_authorities));
  TRY(trust.read_lists(files.revocation_lists, authorities, others));
  return trust;
}

Result<TlsTrust> TlsTrust::for_client(const TlsClientOptions& options) {
  const bool uses_system_cas = options.files.authorities.path.empty();
  CHECK(options.requires_node_certificate ? !uses_system_cas : !options.server_name.empty());
  TlsFiles files = options.files;
  // As in OpenSSL's CAfile, revocation lists may follow the CA certificates.
  if (files.authorities.text.contains("-----BEGIN X509 CRL-----")) files.revocation_lists = files.authorities;
  // A store for browsers starts without CAs.
  auto trust = TRY(from(files, uses_system_cas ? TlsPeers::browsers : TlsPeers::clients));
  trust.peers_ = options.requires_node_certificate ? TlsPeers::nodes : TlsPeers::clients;
  trust.server_name_ = options.server_name;
  trust.hints_ = options.hints;
  if (uses_system_cas && !load_system_cas(trust.store()))
    return fail(Code::io, "cannot load the system's CAs: {}", take_openssl_reason());
  // As in curl, the given CA may be an intermediate one.
  if (!uses_system_cas && !options.requires_node_certificate)
    CHECK(X509_STORE_set_flags(trust.store(), X509_V_FLAG_PARTIAL_CHAIN) == 1);
  return trust;
}

std::string TlsTrust::indicated_name() const { return is_ip_address(server_name_) ? "" : server_name_; }

Error TlsTrust::explain(const TlsVerifyResult& result) const {
  Error error = result.explain();
  switch (result.code) {
    case X509_V_ERR_HOSTNAME_MISMATCH:
      error.text =
          fmt::format("the server's certificate is for {}, not for {}{}", list_server_names(result.certificate),
                      server_name_.empty() ? "this host" : server_name_, hints_.wrong_name);
      break;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
      error.text += hints_.untrusted_ca;
      if (result.certificate &&
          std::ranges::count(distrusted_, x509::common_name(X509_get_issuer_name(result.certificate))) > 0)
        error.code = Code::refused;
      break;
    default:
      break;
  }
  return error;
}

Result<void> TlsTrust::read_lists(const PemFile& file, const Authorities& authorities, const Authorities& others) {
  const auto& [path, pem] = file;
  auto lists = x509::read_revocation_lists(pem);
  if (!lists) return fail(Code::bad_config, "{}: cannot read a PEM revocation list: {}", path, lists.error().text);
  for (x509::CrlHandle& list : *lists) {
    if (X509* const signer = x509::signer_of(list.get(), authorities))
      lists_.push_back({std::move(list), signer});  // the store keeps it
    else if (!x509::signer_of(list.get(), others))
      return fail(Code::bad_certificate, "{}: the revocation list from {} is not signed by a trusted CA", path,
                  x509::common_name(X509_CRL_get_issuer(list.get())));
  }
  return {};
}

// Matches the issuer by key, because a CA may have renewed its certificate with the same key.
bool TlsTrust::is_revoked(X509* certificate, const X509* issuer) const {
  for (const List& one : lists_) {
    X509_REVOKED* entry = nullptr;
    if (EVP_PKEY_eq(X509_get0_pubkey(one.signer), X509_get0_pubkey(issuer)) == 1 &&
        X509_CRL_get0_by_cert(one.list.get(), &entry, certificate) == 1)  // 2 means removeFromCRL.
      return true;
  }
  return false;
}

TlsVerifyResult TlsTrust::find_revoked(const STACK_OF(X509) * chain) const {
  for (int i = 0; i + 1 < sk_X509_num(chain); ++i)
    if (X509* const one = sk_X509_value(chain, i); is_revoked(one, sk_X509_value(chain, i + 1)))
      return {X509_V_ERR_CERT_REVOKED, one};
  return {};
}

TlsVerifyResult TlsTrust::verify_usage(X509* certificate) const {
  if (peers_ == TlsPeers::nodes && !is_node_certificate(certificate)) return {X509_V_ERR_INVALID_PURPOSE, certificate};
  if (!server_name_.empty() && !has_server_name(certificate, server_name_))
    return {X509_V_ERR_HOSTNAME_MISMATCH, certificate};
  return {};
}

TlsVerifyResult TlsTrust::verify_peer(const STACK_OF(X509) * chain) const {
  const TlsVerifyResult use = verify_usage(sk_X509_value(chain, 0));
  return use.good() ? find_revoked(chain) : use;
}

TlsVerifyResult TlsTrust::verify_peer(X509* certificate, STACK_OF(X509) * others, Time time) const {
  const TlsVerifyResult issuers = verify_issuers(certificate, others, time);
  return issuers.good() ? verify_usage(certificate) : issuers;
}

TlsVerifyResult TlsTrust::verify_issuers(X509* certificate, STACK_OF(X509) * others, Time time, int purpose) const {
  const StoreContext check(X509_STORE_CTX_new());
  CHECK(check && X509_STORE_CTX_init(check.get(), store(), certificate, others) == 1);
  if (time == Time::does_not_count) X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_NO_CHECK_TIME);
  if (purpose != 0) CHECK(X509_STORE_CTX_set_purpose(check.get(), purpose) == 1);
  const bool good = X509_verify_cert(check.get()) == 1;
  const int code = X509_STORE_CTX_get_error(check.get());
  const TlsVerifyResult verdict = good ? find_revoked(X509_STORE_CTX_get0_chain(check.get()))
                                       : TlsVerifyResult{code == X509_V_OK ? X509_V_ERR_UNSPECIFIED : code,
                                                         X509_STORE_CTX_get_current_cert(check.get())};
  ERR_clear_error();
  return verdict;
}

TlsVerifyResult TlsTrust::verify_issuers(X509* certificate, std::span<const x509::X509Handle> others, Time time,
                                         int purpose) const {
  const OpensslHandle<STACK_OF(X509), free_stack> stack(sk_X509_new_null());
  for (const x509::X509Handle& one : others) CHECK(sk_X509_push(stack.get(), one.get()) > 0);
  return verify_issuers(certificate, stack.get(), time, purpose);
}

bool TlsTrust::is_issuer_listed(const X509* certificate) const {
  const x509::X509Handle copy(X509_dup(certificate));
  return copy && verify_issuers(copy.get(), std::span<const x509::X509Handle>(), Time::does_not_count).good();
}

TlsVerifyResult TlsTrust::verify_sm(std::span<const x509::X509Handle> shown, TlsRole role, Encryption encryption,
                                    Time time) const {
  X509* const first = shown.front().get();
  if (!is_for_signing(first)) return {X509_V_ERR_KEYUSAGE_NO_DIGITAL_SIGNATURE, first};
  const int purpose = role == TlsRole::dialed ? X509_PURPOSE_SSL_SERVER : X509_PURPOSE_SSL_CLIENT;
  if (const TlsVerifyResult issuers = verify_issuers(first, shown, time, purpose); !issuers.good()) return issuers;
  if (const TlsVerifyResult use = verify_usage(first); !use.good() || encryption == Encryption::none) return use;
  const auto others = shown.subspan(1);
  const auto found = std::ranges::find_if(others, is_for_encryption, &x509::X509Handle::get);
  if (found == others.end() || (encryption == Encryption::second && found != others.begin()))
    return {X509_V_ERR_INVALID_EXTENSION, first};
  return verify_issuers(found->get(), shown, time);
}

}  // namespace hanse::net
