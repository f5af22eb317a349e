// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The routes revoke, gencrl and certificates.
#include "base/encoding/base64.hpp"
#include "fabric/ca/call.hpp"
#include "os/files.hpp"

namespace hanse::fabric::ca {
namespace {

using CertificateIds = std::vector<CertificateId>;

Result<Identity> find_identity_to_revoke(Call& call, const std::string& id) {
  auto identity = TRY(call.registry.find_identity(id));
  if (!identity) return reject(kNoIdentityToRevoke, "Identity {:.255} was not found", id);
  return std::move(*identity);
}

// Only its owner can revoke a single pseudonym. To others it does not exist, or the errors would tell who owns it.
Result<CertificateIds> revoke_one(Call& call, const CertificateId& id, const std::string& owner, std::int64_t reason) {
  const auto record = TRY(call.registry.find_certificate(id));
  const std::string described =
      fmt::format("Certificate with serial {:.255} and AKI {:.255}", id.serial, id.authority_key_id);
  const bool is_own = record && record->owner == call.caller.id;
  if (!record || (record->is_pseudonym && !is_own)) return reject(kNoCertificate, "{} was not found", described);
  if (!is_own) TRY(check_power(call.caller, kRevoker));
  if (record->revoked_s) return reject(kAlreadyRevoked, "{} was already revoked", described);
  if (!owner.empty() && owner != record->owner)
    return reject(kWrongOwner, "{} is not owned by {:.255}", described, owner);
  const Identity identity = TRY(find_identity_to_revoke(call, record->owner));
  if (!is_own) TRY(check_manages(call.caller, identity));
  TRY(call.registry.revoke_certificate(id, reason, call.now_s));
  if (record->is_pseudonym) return CertificateIds{id};
  // A thief may have used the key to get pseudonyms, which would be traced to the victim.
  if (reason == revocation_reason("keycompromise")) TRY(revoke_pseudonyms(call, record->owner, reason));
  call.subject = id.serial;
  return CertificateIds{id};
}

Result<CertificateIds> revoke_identity(Call& call, const std::string& id, std::int64_t reason) {
  if (id != call.caller.id) TRY(check_power(call.caller, kRevoker));
  Identity identity = TRY(find_identity_to_revoke(call, id));
  if (id != call.caller.id) TRY(check_manages(call.caller, identity));
  identity.is_revoked = true;
  TRY(call.registry.save_identity(identity));
  call.subject = id;
  TRY(revoke_pseudonyms(call, id, reason));
  return call.registry.revoke_certificates_of(id, reason, call.now_s);
}

Result<std::string> sign_revocations(const Settings& settings, const Issuer& issuer,
                                     std::vector<Revocation> revocations, std::int64_t now_s) {
  // The true time would link a pseudonym to its owner's other certificates. Fabric ignores this field.
  for (Revocation& one : revocations)
    if (one.is_pseudonym) one.revoked_s = now_s;
  return issuer.create_revocation_list(revocations, now_s, now_s + settings.crl_hours * kHourS);
}

Result<std::string> encoded_revocation_list(Call& call, const TimeRange& expires, const TimeRange& revoked) {
  auto revocations = TRY(call.registry.list_revocations(expires, revoked));
  return to_base64(TRY(sign_revocations(call.settings, call.issuer, std::move(revocations), call.now_s)));
}

Result<TimeRange> body_range(const Members& body, const char* after, const char* before, Reason if_empty) {
  TimeRange range;
  range.from_s = TRY(body.time_s(after));
  range.until_s = TRY(body.time_s(before));
  if (range.from_s && range.until_s && *range.from_s > *range.until_s)
    return reject(if_empty, "Invalid '{}' value. It must not be a timestamp greater than '{}'", after, before);
  return range;
}

Result<std::optional<std::int64_t>> query_time(const Call& call, const std::string& name) {
  const std::string text = call.target.parameter(name);
  const auto time_s = parse_query_time(text, call.now_s);
  if (time_s || text.empty()) return time_s;
  return reject(kBadCertificateQuery,
                "Invalid Request: '{}' must be a date, an RFC 3339 time, or an offset such as -30d", name);
}

Result<CertificateFilter> read_certificate_filter(const Call& call) {
  const Target& target = call.target;
  CertificateFilter filter{call.caller.affiliation,
                           target.parameter("id"),
                           {normalise_hex(target.parameter("serial")), normalise_hex(target.parameter("aki"))}};
  filter.expires.from_s = TRY(query_time(call, "expired_start"));
  filter.expires.until_s = TRY(query_time(call, "expired_end"));
  filter.revoked.from_s = TRY(query_time(call, "revoked_start"));
  filter.revoked.until_s = TRY(query_time(call, "revoked_end"));
  filter.is_not_revoked = TRY(target.flag("notrevoked"));
  const bool is_not_expired = TRY(target.flag("notexpired"));
  if (is_not_expired && filter.expires.is_set())
    return reject(kBadCertificateQuery,
                  "Invalid Request: Can't specify expiration time filter and the 'notexpired' filter");
  if (filter.is_not_revoked && filter.revoked.is_set())
    return reject(kBadCertificateQuery,
                  "Invalid Request: Can't specify revocation time filter and the 'notrevoked' filter");
  if (is_not_expired) filter.expires.from_s = call.now_s;
  return filter;
}

}  // namespace

// The file is private, because comparing two versions links a user to the user's pseudonyms.
Result<void> save_revocation_list(const Settings& settings, const Issuer& issuer, Registry& registry,
                                  std::int64_t now_s) {
  auto revocations = TRY(registry.list_revocations({}, {}));
  if (revocations.empty()) return {};
  const std::string list = TRY(sign_revocations(settings, issuer, std::move(revocations), now_s));
  return write_small_file(settings.path(kRevocationFile), list, kSecretMode);
}

Result<Json> revoke(Call& call) {
  const std::string owner = TRY(call.body.text("id"));
  CertificateId id;
  id.serial = normalise_hex(TRY(call.body.text("serial")));
  id.authority_key_id = normalise_hex(TRY(call.body.text("aki")));
  const std::int64_t reason = revocation_reason(TRY(call.body.text("reason")));
  const bool names_certificate = !id.serial.empty() && !id.authority_key_id.empty();
  if (!names_certificate && owner.empty())
    return reject(kMissingRevokeArguments, "Either Name or Serial and AKI are required for a revoke request");
  const auto revoked =
      TRY(names_certificate ? revoke_one(call, id, owner, reason) : revoke_identity(call, owner, reason));
  Json response{{"RevokedCerts", nullptr}, {"CRL", ""}};
  for (const CertificateId& one : revoked)
    response["RevokedCerts"].push_back({{"Serial", one.serial}, {"AKI", one.authority_key_id}});
  // `revoked` omits an identity's pseudonyms, so the list may have changed although `revoked` is empty.
  const bool may_have_changed = !revoked.empty() || TRY(call.registry.has_pseudonyms(owner));
  if (TRY(call.body.flag("gencrl")) && may_have_changed) {
    const std::string list = TRY(encoded_revocation_list(call, {}, {}));
    response["CRL"] = list;
  }
  return response;
}

Result<Json> generate_crl(Call& call) {
  TRY(check_power(call.caller, kGenerateCrl));
  const TimeRange revoked = TRY(body_range(call.body, "revokedafter", "revokedbefore", kBadRevokedRange));
  const TimeRange expires = TRY(body_range(call.body, "expireafter", "expirebefore", kBadExpiryRange));
  const std::string list = TRY(encoded_revocation_list(call, expires, revoked));
  return Json{{"CRL", list}};
}

Result<Json> list_certificates(Call& call) {
  if (find_attribute(call.caller.attributes, kRoles) == nullptr) TRY(check_power(call.caller, kRevoker));
  const CertificateFilter filter = TRY(read_certificate_filter(call));
  auto certificates = TRY(call.within_limit(call.registry.list_certificates(filter, call.settings.list_max + 1)));
  Json list = Json::array();
  for (std::string& pem : certificates) list.push_back({{"PEM", std::move(pem)}});
  return Json{{"certs", std::move(list)}, {"caname", call.target.parameter("ca")}};
}

}  // namespace hanse::fabric::ca
