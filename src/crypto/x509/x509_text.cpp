// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/x509/x509_text.hpp"

#include <openssl/bn.h>

#include <algorithm>
#include <ctime>

#include "base/check.hpp"

namespace hanse::x509 {
namespace {

constexpr std::string_view kSm2Identity = "1234567812345678";  // GM/T 0009, 10
constexpr std::size_t kKeyCountMax = 8;

// Returns null if the key does not support the operation.
DigestContext digest_context(EVP_PKEY* key, decltype(EVP_DigestSignInit)* begin) {
  DigestContext context(EVP_MD_CTX_new());
  EVP_PKEY_CTX* of_key = nullptr;
  if (begin(context.get(), &of_key, is_sm2(key) ? EVP_sm3() : EVP_sha256(), nullptr, key) != 1) return nullptr;
  if (is_sm2(key) && EVP_PKEY_CTX_set1_id(of_key, kSm2Identity.data(), kSm2Identity.size()) != 1) return nullptr;
  return context;
}

template <class Handle>
Result<std::vector<Handle>> read_all(std::string_view pem, auto* read) {
  if (pem.size() > kPemSizeMax) return fail(Code::bad_certificate, "the input is too large ({} bytes)", pem.size());
  const Bio text = reader(pem);
  ERR_clear_error();
  std::vector<Handle> found;
  while (auto* const next = read(text.get(), nullptr, no_password, nullptr)) found.emplace_back(next);
  const bool at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  const std::string reason = take_openssl_reason();
  if (found.empty() || !at_end) return fail(Code::bad_certificate, "{}", reason);
  return found;
}

}  // namespace

int no_password(char*, int, int, void*) { return -1; }

Bio reader(std::string_view text) { return Bio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))); }

std::string text_of(const Bio& memory) {
  char* text = nullptr;
  const long size = BIO_get_mem_data(memory.get(), &text);
  return size > 0 ? std::string(text, static_cast<std::size_t>(size)) : std::string();
}

Result<std::vector<X509Handle>> read_certificates(std::string_view pem) {
  auto all = read_all<X509Handle>(pem, PEM_read_bio_X509_AUX);
  if (all)
    for (const X509Handle& one : *all) expect_sm2_identity(one.get());
  return all;
}

std::vector<std::string> split_keys(std::string_view pem) {
  constexpr std::string_view kLabelEnd = "PRIVATE KEY-----";
  std::vector<std::string> keys;
  while (keys.size() < kKeyCountMax) {
    const std::size_t opens = pem.find(kLabelEnd);
    const std::size_t closes = opens == pem.npos ? opens : pem.find(kLabelEnd, opens + 1);
    if (closes == pem.npos) break;
    const std::size_t line = pem.rfind('\n', opens) + 1, end = closes + kLabelEnd.size();
    keys.push_back(std::string(pem.substr(line, end - line)) + '\n');
    pem.remove_prefix(end);
  }
  return keys;
}

Result<std::vector<Pkey>> read_keys(std::string_view pem) {
  std::vector<std::string> texts = split_keys(pem);
  if (texts.empty()) texts.emplace_back(pem);  // OpenSSL says what is wrong with it
  std::vector<Pkey> keys;
  for (const std::string& text : texts)
    if (!keys.emplace_back(PEM_read_bio_PrivateKey(reader(text).get(), nullptr, no_password, nullptr)))
      return fail(Code::bad_key, "{}", take_openssl_reason());
  return keys;
}

bool is_sm2(const EVP_PKEY* key) { return key && EVP_PKEY_is_a(key, "SM2") == 1; }

ASN1_OCTET_STRING* new_sm2_identity() {
  ASN1_OCTET_STRING* const identity = ASN1_OCTET_STRING_new();
  CHECK(identity && ASN1_OCTET_STRING_set(identity, as_bytes(kSm2Identity).data(), kSm2Identity.size()) == 1);
  return identity;
}

void expect_sm2_identity(X509* certificate) {
  if (X509_get_signature_nid(certificate) == NID_SM2_with_SM3)
    X509_set0_distinguishing_id(certificate, new_sm2_identity());
}

DigestContext signing_context(EVP_PKEY* key) { return digest_context(key, EVP_DigestSignInit); }
DigestContext verifying_context(EVP_PKEY* key) { return digest_context(key, EVP_DigestVerifyInit); }

// OpenSSL has no API to set the SM2 identity when verifying a CRL.
bool is_signed_by(X509_CRL* list, EVP_PKEY* key) {
  bool good = false;
  if (is_sm2(key)) {
    const CrlHandle copy(X509_CRL_dup(list));  // encoding changes it
    const DigestContext context = digest_context(key, EVP_DigestVerifyInit);
    unsigned char* text = nullptr;
    const int size = copy && context ? i2d_re_X509_CRL_tbs(copy.get(), &text) : 0;
    const ASN1_BIT_STRING* signature = nullptr;
    X509_CRL_get0_signature(list, &signature, nullptr);
    good = size > 0 && EVP_DigestVerify(context.get(), signature->data, signature->length, text, size) == 1;
    OPENSSL_free(text);
  } else {
    good = key && X509_CRL_verify(list, key) == 1;
  }
  ERR_clear_error();
  return good;
}
Result<std::vector<CrlHandle>> read_revocation_lists(std::string_view pem) {
  return read_all<CrlHandle>(pem, PEM_read_bio_X509_CRL);
}

X509* signer_of(X509_CRL* list, const std::vector<X509Handle>& authorities) {
  for (const X509Handle& one : authorities) {
    if (X509_NAME_cmp(X509_CRL_get_issuer(list), X509_get_subject_name(one.get())) != 0) continue;
    if (is_signed_by(list, X509_get0_pubkey(one.get()))) return one.get();
  }
  return nullptr;
}

Result<std::vector<Issuer>> open_issuers(const Identity& authority) {
  auto certificates = read_certificates(authority.certificate);
  if (!certificates)
    return fail(Code::bad_certificate, "cannot read the CA certificate: {}", certificates.error().text);
  auto keys = read_keys(authority.key);
  if (!keys) return fail(Code::bad_certificate, "cannot read the CA key: {}", keys.error().text);
  std::vector<Issuer> issuers;
  for (Pkey& key : *keys) {
    const auto own = std::ranges::find_if(
        *certificates, [&](const X509Handle& one) { return one && X509_check_private_key(one.get(), key.get()) == 1; });
    ERR_clear_error();
    if (own == certificates->end()) return fail(Code::bad_certificate, "the CA key does not match the CA certificate");
    issuers.push_back({std::move(*own), std::move(key)});
  }
  const auto is_twin = [&](const X509Handle& one) {
    return one && is_sm2(X509_get0_pubkey(one.get())) != is_sm2(issuers.front().key.get()) &&
           common_name(X509_get_subject_name(one.get())) ==
               common_name(X509_get_subject_name(issuers.front().certificate.get()));
  };
  if (std::ranges::any_of(*certificates, is_twin))
    return fail(
        Code::bad_certificate,
        "the CA has two certificates but only one key; note that openssl converts only the first key in a file");
  return issuers;
}

std::string common_name(const X509_NAME* name) {
  const int place = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
  if (place < 0) return {};
  unsigned char* utf8 = nullptr;
  const int size = ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, place)));
  if (size < 0) return {};
  std::string text(reinterpret_cast<char*>(utf8), static_cast<std::size_t>(size));
  OPENSSL_free(utf8);
  return text;
}

std::int64_t seconds_of(const ASN1_TIME* time) {
  std::tm parts{};
  return time && ASN1_TIME_to_tm(time, &parts) == 1 ? static_cast<std::int64_t>(::timegm(&parts)) : 0;
}

std::string hex_of(const ASN1_INTEGER* serial) {
  const OpensslHandle<BIGNUM, BN_free> number(ASN1_INTEGER_to_BN(serial, nullptr));
  if (!number) return {};
  char* const digits = BN_bn2hex(number.get());
  CHECK(digits);
  std::string text = digits;
  OPENSSL_free(digits);
  return text;
}

}  // namespace hanse::x509
