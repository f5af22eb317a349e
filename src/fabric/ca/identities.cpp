// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The routes register and identities.
#include "fabric/ca/call.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::string_view kRootAffiliation = ".";
constexpr std::int64_t kNoEnrollments = -2;  // In a change, 0 means "unchanged", so this value stands for 0.

struct IdentityRequest {
  Identity fields;
  std::string secret;
};

Result<IdentityRequest> read_identity_request(const Members& body) {
  IdentityRequest request;
  request.fields.id = TRY(body.text("id"));
  request.fields.type = TRY(body.text("type"));
  request.fields.affiliation = TRY(body.text("affiliation"));
  request.fields.attributes = TRY(body.attributes("attrs"));
  request.fields.max_enrollments = TRY(body.number("max_enrollments"));
  request.secret = TRY(body.text("secret"));
  return request;
}

Attribute fixed_attribute(std::string_view name, const std::string& value) { return {std::string(name), value, true}; }

Json identity_response(const Call& call, const Identity& identity, const std::string& secret = "") {
  Json response = identity_json(identity);
  if (!secret.empty()) response["secret"] = secret;
  if (!call.settings.name.empty()) response["caname"] = call.settings.name;
  return response;
}

// Returns the stored identity with its secret.
Result<IdentityRequest> create_identity(Call& call) {
  auto [identity, secret] = TRY(read_identity_request(call.body));
  if (identity.id.empty()) return reject(kBadNewIdentity, "Missing 'ID' in request to add a new identity");
  if (identity.type.empty()) identity.type = call.caller.type;
  if (identity.affiliation.empty()) identity.affiliation = call.caller.affiliation;
  else if (identity.affiliation == kRootAffiliation) identity.affiliation.clear();
  TRY(check_manages(call.caller, identity));
  if (!identity.affiliation.empty() && !TRY(call.registry.has_affiliation(identity.affiliation)))
    return reject(kUnauthorized, "the affiliation '{}' does not exist", identity.affiliation);
  TRY(check_may_set(call.caller, identity.attributes, {}));
  identity.max_enrollments = TRY(enrollment_limit(identity.max_enrollments, call.settings.max_enrollments));
  set_attribute(identity.attributes, fixed_attribute(kEnrollmentId, identity.id));
  set_attribute(identity.attributes, fixed_attribute(kType, identity.type));
  set_attribute(identity.attributes, fixed_attribute(kAffiliation, identity.affiliation));
  TRY(check_identity_fields(identity, kBadNewIdentity));
  if (TRY(call.registry.find_identity(identity.id)))
    return reject(kIdentityExists, "Identity '{}' is already registered", identity.id);
  if (TRY(call.registry.has_pseudonyms(identity.id)))
    return reject(kBadNewIdentity,
                  "The pseudonyms of a removed identity trace to the ID '{}', so it cannot be registered again",
                  identity.id);
  secret = TRY(call.set_secret(identity, secret, kBadNewIdentity));
  TRY(call.registry.save_identity(identity));
  call.subject = identity.id;
  return IdentityRequest{std::move(identity), std::move(secret)};
}

Result<Identity> find_managed_identity(Call& call) {
  auto identity = TRY(call.registry.find_identity(call.target.name));
  if (!identity) return reject(kNoRow, "Failed to get User: '{:.255}' is not registered", call.target.name);
  TRY(check_manages(call.caller, *identity));
  return std::move(*identity);
}

Result<void> change_affiliation(Call& call, Identity& identity, const std::string& requested) {
  identity.affiliation = requested == kRootAffiliation ? "" : requested;
  if (!identity.affiliation.empty() && !TRY(call.registry.has_affiliation(requested)))
    return reject(kBadIdentityChange, "Affiliation '{:.1024}' is not supported", requested);
  change_attributes(identity.attributes, {fixed_attribute(kAffiliation, identity.affiliation)});
  return check_scope(call.caller, identity.affiliation);
}

}  // namespace

Result<Json> register_identity(Call& call) {
  const IdentityRequest created = TRY(create_identity(call));
  return Json{{"secret", created.secret}};
}

Result<Json> add_identity(Call& call) {
  const auto [identity, secret] = TRY(create_identity(call));
  return identity_response(call, identity, secret);
}

Result<Json> list_identities(Call& call) {
  const auto types = TRY(managed_types(call.caller));
  const auto identities =
      TRY(call.within_limit(call.registry.list_identities(call.caller.affiliation, types, call.settings.list_max + 1)));
  Json list = Json::array();
  for (const Identity& identity : identities) list.push_back(identity_json(identity));
  return Json{{"identities", std::move(list)}, {"caname", call.settings.name}};
}

Result<Json> get_identity(Call& call) {
  const Identity identity = TRY(find_managed_identity(call));
  return identity_response(call, identity);
}

Result<Json> modify_identity(Call& call) {
  Identity identity = TRY(find_managed_identity(call));
  const auto [changes, secret] = TRY(read_identity_request(call.body));
  if (!secret.empty()) TRY(check_may_set_secret(call.caller, identity));
  if (!changes.affiliation.empty()) TRY(change_affiliation(call, identity, changes.affiliation));
  if (!changes.type.empty()) {
    TRY(check_manages_type(call.caller, changes.type));
    identity.type = changes.type;
    set_attribute(identity.attributes, fixed_attribute(kType, identity.type));
  }
  TRY(check_may_set(call.caller, changes.attributes, identity.attributes));
  change_attributes(identity.attributes, changes.attributes);
  if (changes.max_enrollments != 0)
    identity.max_enrollments = changes.max_enrollments == kNoEnrollments ? 0 : changes.max_enrollments;
  // An imported identity may exceed the limits, and must remain able to change its secret.
  if (!changes.type.empty() || !changes.attributes.empty()) TRY(check_identity_fields(identity, kBadIdentityChange));
  if (!secret.empty()) TRY(call.set_secret(identity, secret, kBadIdentityChange));
  TRY(call.registry.save_identity(identity));
  return identity_response(call, identity, secret);
}

Result<Json> remove_identity(Call& call) {
  if (!call.settings.allows_identity_removal) return reject(kCannotRemoveIdentity, "Identity removal is disabled");
  if (!TRY(call.target.flag("force")) && call.target.name == call.caller.id)
    return reject(kCannotRemoveIdentity, "Need to use 'force' option to delete your own identity");
  const Identity identity = TRY(find_managed_identity(call));
  TRY(delete_identity(call, identity.id, "cessationofoperation"));
  return identity_response(call, identity);
}

Result<void> delete_identity(Call& call, const std::string& id, std::string_view reason) {
  TRY(call.registry.revoke_certificates_of(id, revocation_reason(reason), call.now_s));
  TRY(revoke_pseudonyms(call, id, revocation_reason(reason)));
  return call.registry.remove_identity(id);
}

}  // namespace hanse::fabric::ca
