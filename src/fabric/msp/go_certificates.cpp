// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/go_certificates.hpp"

#include <openssl/x509v3.h>

#include <algorithm>

#include "base/check.hpp"
#include "base/encoding/base64.hpp"
#include "fabric/msp/signatures.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kPemBegin = "-----BEGIN ", kPemEnd = "\n-----END ", kPemDashes = "-----";
constexpr std::size_t kSignatureChecksMax = 100;  // Go's limit for the chains of one certificate.

// Removes the first line from `rest`, and returns it without its line ending and trailing whitespace.
std::string_view take_pem_line(std::string_view& rest) {
  const std::size_t end = rest.find('\n');
  std::string_view line = rest.substr(0, end);
  rest.remove_prefix(end == rest.npos ? rest.size() : end + 1);
  if (end != rest.npos && line.ends_with('\r')) line.remove_suffix(1);
  return line.substr(0, line.find_last_not_of(" \t") + 1);
}

// `block` follows kPemBegin and includes the newline before its last line. `trailer` follows kPemEnd.
std::optional<std::string> pem_content(std::string_view block, std::string_view trailer) {
  const std::string_view label = take_pem_line(block);
  if (!label.ends_with(kPemDashes) || take_pem_line(trailer) != label) return std::nullopt;
  while (block.substr(0, block.find('\n')).contains(':')) take_pem_line(block);  // Headers are ignored.
  std::string digits(block);
  std::erase_if(digits, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  auto content = from_base64(digits, {.requires_padding = true});
  return content ? std::optional(std::move(*content)) : std::nullopt;
}

std::optional<std::string> first_pem_content(std::string_view rest) {
  for (std::size_t end = rest.find(kPemEnd); end != rest.npos; end = rest.find(kPemEnd)) {
    const std::string_view before = rest.substr(0, end + 1);
    rest.remove_prefix(end + kPemEnd.size());
    const std::size_t begin = before.rfind(kPemBegin);
    if (begin == before.npos || (begin > 0 && before[begin - 1] != '\n')) continue;
    if (auto content = pem_content(before.substr(begin + kPemBegin.size()), rest)) return content;
  }
  return std::nullopt;
}

// Counts the chains that are valid at one time.
class ChainCounter {
 public:
  ChainCounter(std::span<const x509::X509Handle> roots, std::span<const x509::X509Handle> intermediates,
               std::int64_t time_s)
      : roots_(roots), intermediates_(intermediates), time_s_(time_s) {}

  std::size_t count(X509* certificate) {
    path_.push_back(certificate);
    std::size_t total = issuers_among(roots_, certificate).size();
    for (X509* issuer : issuers_among(intermediates_, certificate)) total += count(issuer);
    path_.pop_back();
    return total;
  }

 private:
  bool is_on_path(const X509* authority) const {
    return std::ranges::any_of(path_, [&](const X509* one) {
      return X509_NAME_cmp(X509_get_subject_name(one), X509_get_subject_name(authority)) == 0 &&
             EVP_PKEY_eq(X509_get0_pubkey(one), X509_get0_pubkey(authority)) == 1;
    });
  }

  // A CA that is listed twice counts once. Its signed part identifies it, because its signature is malleable.
  std::vector<X509*> issuers_among(std::span<const x509::X509Handle> authorities, X509* certificate) {
    std::vector<X509*> issuers;
    for (const x509::X509Handle& handle : authorities) {
      X509* const authority = handle.get();
      const auto is_same = [&](X509* one) { return fingerprint_of(one) == fingerprint_of(authority); };
      if (X509_NAME_cmp(X509_get_subject_name(authority), X509_get_issuer_name(certificate)) != 0 ||
          x509::seconds_of(X509_get0_notBefore(authority)) > time_s_ ||
          x509::seconds_of(X509_get0_notAfter(authority)) < time_s_ || is_on_path(authority) ||
          std::ranges::any_of(issuers, is_same))
        continue;
      if (++check_count_ > kSignatureChecksMax) break;
      if (X509_verify(certificate, X509_get0_pubkey(authority)) == 1) issuers.push_back(authority);
    }
    ERR_clear_error();
    return issuers;
  }

  const std::span<const x509::X509Handle> roots_, intermediates_;
  const std::int64_t time_s_;
  std::vector<X509*> path_;
  std::size_t check_count_ = 0;
};

}  // namespace

Result<std::string> first_pem_certificate(std::string_view text) {
  const auto der = first_pem_content(text);
  if (!der) return fail(Code::bad_certificate, "could not decode the PEM structure");
  const unsigned char* in = as_bytes(*der).data();
  const x509::X509Handle certificate(d2i_X509(nullptr, &in, static_cast<long>(der->size())));
  ERR_clear_error();
  if (!certificate || der_of(certificate.get()) != *der)
    return fail(Code::bad_certificate, "the first PEM block is not a DER certificate");
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509(pem.get(), certificate.get()) == 1);
  return x509::text_of(pem);
}

Result<void> check_chain_like_go(const CertificateChain& chain, std::span<const x509::X509Handle> roots,
                                 std::span<const x509::X509Handle> intermediates) {
  const auto reject = [](std::string_view why) {
    return fail(Code::bad_certificate, "the supplied identity is not valid: {}", why);
  };
  for (const x509::X509Handle& one : chain) {
    // OpenSSL sets all bits for a certificate without the extension.
    if ((X509_get_extended_key_usage(one.get()) & (XKU_SSL_SERVER | XKU_ANYEKU)) == 0)
      return reject("a certificate in its chain lists extended key usages without serverAuth");
    const int algorithm = X509_get_signature_nid(one.get());
    if (&one != &chain.back() && (algorithm == NID_ecdsa_with_SHA1 || algorithm == NID_sha1WithRSAEncryption))
      return reject("a certificate in its chain is signed with SHA-1");
  }
  X509* const leaf = chain.front().get();
  const std::int64_t time_s = x509::seconds_of(X509_get0_notBefore(leaf)) + 1;
  if (x509::seconds_of(X509_get0_notAfter(leaf)) < time_s) return reject("its validity period is empty");
  if (ChainCounter(roots, intermediates, time_s).count(leaf) > 1)
    return reject("it has more than one chain to a root CA; list only one certificate for each CA key");
  return {};
}

std::string sanitised_der(const X509* certificate, const X509* issuer) {
  const x509::X509Handle copy(X509_dup(certificate));
  CHECK(copy);
  const ASN1_BIT_STRING* signature = nullptr;
  X509_get0_signature(&signature, nullptr, copy.get());
  const BytesView bytes(ASN1_STRING_get0_data(signature), static_cast<std::size_t>(ASN1_STRING_length(signature)));
  const std::string low = with_low_s(X509_get0_pubkey(issuer), as_text(bytes));
  ERR_clear_error();
  // OpenSSL has no setter for a certificate's signature.
  if (!low.empty())
    CHECK(ASN1_STRING_set(const_cast<ASN1_BIT_STRING*>(signature), low.data(), static_cast<int>(low.size())) == 1);
  return der_of(copy.get());
}

}  // namespace hanse::fabric
