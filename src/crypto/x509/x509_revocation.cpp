// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/x509/x509_revocation.hpp"

#include <openssl/bn.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>
#include <set>

#include "base/check.hpp"
#include "crypto/x509/x509_template.hpp"

namespace hanse::x509 {
namespace {

using Integer = OpensslHandle<ASN1_INTEGER, ASN1_INTEGER_free>;
using Time = OpensslHandle<ASN1_TIME, ASN1_TIME_free>;
using KeyId = OpensslHandle<AUTHORITY_KEYID, AUTHORITY_KEYID_free>;

Result<std::vector<CrlHandle>> lists_in(std::string_view pem) {
  if (pem.empty()) return std::vector<CrlHandle>();
  auto lists = read_revocation_lists(pem);
  if (!lists) return fail(Code::bad_certificate, "no PEM revocation list found: {}", lists.error().text);
  return lists;
}

std::string revocation_list_pem(X509_CRL* list) {
  const Bio pem(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509_CRL(pem.get(), list) == 1);
  return text_of(pem);
}

Integer number_of(const X509_CRL* list) {  // Null if the list has no CRL number.
  return Integer(static_cast<ASN1_INTEGER*>(X509_CRL_get_ext_d2i(list, NID_crl_number, nullptr, nullptr)));
}

// Compares the issuers by name, and by key identifier if the lists have one.
bool same_authority(const X509_CRL* a, const X509_CRL* b) {
  if (X509_NAME_cmp(X509_CRL_get_issuer(a), X509_CRL_get_issuer(b)) != 0) return false;
  const auto key_of = [](const X509_CRL* list) {
    return KeyId(
        static_cast<AUTHORITY_KEYID*>(X509_CRL_get_ext_d2i(list, NID_authority_key_identifier, nullptr, nullptr)));
  };
  const KeyId left = key_of(a), right = key_of(b);
  if (!left || !right || !left->keyid || !right->keyid) return !left == !right;
  return ASN1_OCTET_STRING_cmp(left->keyid, right->keyid) == 0;
}

bool is_later(const X509_CRL* a, const X509_CRL* b) {
  const Integer left = number_of(a), right = number_of(b);
  if (left && right) return ASN1_INTEGER_cmp(left.get(), right.get()) > 0;
  return ASN1_TIME_compare(X509_CRL_get0_lastUpdate(a), X509_CRL_get0_lastUpdate(b)) > 0;
}

bool lists_serial(X509_CRL* list, const ASN1_INTEGER* serial) {
  X509_REVOKED* found = nullptr;
  return X509_CRL_get0_by_serial(list, &found, const_cast<ASN1_INTEGER*>(serial)) == 1;
}

bool has_entries_of(X509_CRL* list, X509_CRL* other) {
  const STACK_OF(X509_REVOKED)* const revoked = X509_CRL_get_REVOKED(other);
  for (int i = 0; i < sk_X509_REVOKED_num(revoked); ++i)
    if (!lists_serial(list, X509_REVOKED_get0_serialNumber(sk_X509_REVOKED_value(revoked, i)))) return false;
  return true;
}

// A partial list (RFC 5280, 5.2.5) replaces no other. Nor does a later list that lacks entries, because an old copy of
// the CA may have signed it.
bool replaces(X509_CRL* a, X509_CRL* b) {
  const auto is_partial = [](const X509_CRL* list) {
    return X509_CRL_get_ext_by_NID(list, NID_issuing_distribution_point, -1) >= 0 ||
           X509_CRL_get_ext_by_NID(list, NID_delta_crl, -1) >= 0;
  };
  return !is_partial(a) && !is_partial(b) && same_authority(a, b) && is_later(a, b) && has_entries_of(a, b);
}

Time seconds_from_now(std::int64_t offset_s) {
  Time time(
      X509_time_adj_ex(nullptr, static_cast<int>(offset_s / 86'400), static_cast<long>(offset_s % 86'400), nullptr));
  CHECK(time);
  return time;
}

void name_in(X509_CRL* list, const ASN1_INTEGER* serial, const ASN1_TIME* since) {
  OpensslHandle<X509_REVOKED, X509_REVOKED_free> entry(X509_REVOKED_new());
  CHECK(entry && X509_REVOKED_set_serialNumber(entry.get(), const_cast<ASN1_INTEGER*>(serial)) == 1);
  CHECK(X509_REVOKED_set_revocationDate(entry.get(), const_cast<ASN1_TIME*>(since)) == 1);
  CHECK(X509_CRL_add0_revoked(list, entry.release()) == 1);
}

// An empty list with the next number.
CrlHandle next_list(const Issuer& authority, const X509_CRL* last, Validity validity) {
  CrlHandle list(X509_CRL_new());
  CHECK(list && X509_CRL_set_version(list.get(), X509_CRL_VERSION_2) == 1);
  CHECK(X509_CRL_set_issuer_name(list.get(), X509_get_subject_name(authority.certificate.get())) == 1);
  CHECK(X509_CRL_set1_lastUpdate(list.get(), seconds_from_now(0).get()) == 1);
  CHECK(X509_CRL_set1_nextUpdate(list.get(), seconds_from_now(validity.until_s).get()) == 1);
  const Integer last_number = last ? number_of(last) : nullptr;
  const OpensslHandle<BIGNUM, BN_free> number(last_number ? ASN1_INTEGER_to_BN(last_number.get(), nullptr) : BN_new());
  CHECK(number && BN_add_word(number.get(), 1) == 1);
  const Integer next(BN_to_ASN1_INTEGER(number.get(), nullptr));
  CHECK(next && X509_CRL_add1_ext_i2d(list.get(), NID_crl_number, next.get(), 0, 0) == 1);
  return list;
}

// Returns the CA's next CRL, with the entries of all its earlier ones.
CrlHandle continued_list(const Issuer& authority, const std::vector<CrlHandle>& lists, Validity validity) {
  std::vector<X509_CRL*> own;
  X509_CRL* last = nullptr;
  for (const CrlHandle& list : lists) {
    if (!is_signed_by(list.get(), X509_get0_pubkey(authority.certificate.get()))) continue;
    own.push_back(list.get());
    if (!last || is_later(list.get(), last)) last = list.get();
  }
  CrlHandle next = next_list(authority, last, validity);
  std::set<std::string> serials;
  for (X509_CRL* const list : own) {
    const STACK_OF(X509_REVOKED)* const revoked = X509_CRL_get_REVOKED(list);
    for (int i = 0; i < sk_X509_REVOKED_num(revoked); ++i) {
      const X509_REVOKED* const one = sk_X509_REVOKED_value(revoked, i);
      const ASN1_INTEGER* const serial = X509_REVOKED_get0_serialNumber(one);
      if (serials.insert(hex_of(serial)).second) name_in(next.get(), serial, X509_REVOKED_get0_revocationDate(one));
    }
  }
  return next;
}

// Returns each text's first certificate and its other non-CA certificates, which are the owner's SM2 pair.
Result<std::vector<X509Handle>> certificates_in(std::span<const std::string> texts) {
  std::vector<X509Handle> all;
  for (const std::string& pem : texts) {
    auto found = read_certificates(pem);
    if (!found) return fail(Code::bad_certificate, "no PEM certificate found: {}", found.error().text);
    for (X509Handle& one : *found)
      if (&one == &found->front() || X509_check_ca(one.get()) == 0) all.push_back(std::move(one));
  }
  return all;
}

}  // namespace

bool revokes(const RevocationList& list, const Certificate& certificate) {
  return list.issuer == certificate.issuer && std::ranges::find(list.serials, certificate.serial) != list.serials.end();
}

Result<std::vector<RevocationList>> parse_revocation_lists(std::string_view pem) {
  const auto lists = TRY(lists_in(pem));
  std::vector<RevocationList> out;
  for (const CrlHandle& list : lists) {
    RevocationList& one =
        out.emplace_back(common_name(X509_CRL_get_issuer(list.get())), seconds_of(X509_CRL_get0_lastUpdate(list.get())),
                         seconds_of(X509_CRL_get0_nextUpdate(list.get())));
    const STACK_OF(X509_REVOKED)* const revoked = X509_CRL_get_REVOKED(list.get());
    for (int i = 0; i < sk_X509_REVOKED_num(revoked); ++i)
      one.serials.push_back(hex_of(X509_REVOKED_get0_serialNumber(sk_X509_REVOKED_value(revoked, i))));
  }
  return out;
}

Result<std::string> revoke(const Identity& authority, std::string_view lists, std::span<const std::string> certificates,
                           Validity validity) {
  const auto issuers = TRY(open_issuers(authority));
  const auto before = TRY(lists_in(lists));
  auto left = TRY(certificates_in(certificates));
  std::string out;
  for (const Issuer& issuer : issuers) {
    const CrlHandle next = continued_list(issuer, before, validity);
    for (X509Handle& one : left) {
      if (X509_verify(one.get(), X509_get0_pubkey(issuer.certificate.get())) != 1) continue;
      const ASN1_INTEGER* const serial = X509_get0_serialNumber(one.get());
      if (!lists_serial(next.get(), serial)) name_in(next.get(), serial, seconds_from_now(0).get());
      one.reset();
    }
    std::erase(left, nullptr);
    ERR_clear_error();
    const auto text = sign_revocation_list(next.get(), {issuer.certificate.get(), issuer.key.get()});
    if (!text) return text;
    out += *text;
  }
  if (!left.empty())
    return fail(Code::bad_certificate, "{} issued the certificate of {}, so only that CA can revoke it",
                common_name(X509_get_issuer_name(left.front().get())),
                common_name(X509_get_subject_name(left.front().get())));
  return out;
}

Result<std::string> merge_revocation_lists(std::string_view lists, std::string_view others) {
  auto all = lists_in(lists), added = lists_in(others);
  if (!all || !added) return pass(all ? added : all);
  std::ranges::move(*added, std::back_inserter(*all));
  std::string out;
  for (std::size_t i = 0; i < all->size(); ++i) {
    bool stays = true;
    for (std::size_t other = 0; other < all->size(); ++other)
      stays = stays && !replaces((*all)[other].get(), (*all)[i].get()) &&
              (other <= i || X509_CRL_match((*all)[other].get(), (*all)[i].get()) != 0);
    if (stays) out += revocation_list_pem((*all)[i].get());
  }
  return out;
}

Result<std::string> keep_lists_of(std::string_view authorities, std::string_view lists) {
  const auto signers = read_certificates(authorities);
  if (!signers) return fail(Code::bad_certificate, "no PEM certificate found: {}", signers.error().text);
  const auto all = TRY(lists_in(lists));
  std::string out;
  for (const CrlHandle& one : all)
    if (signer_of(one.get(), *signers)) out += revocation_list_pem(one.get());
  return out;
}

}  // namespace hanse::x509
