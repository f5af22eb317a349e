// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/fabric_pages/ca_pages.hpp"

#include <filesystem>

#include "base/encoding/base64.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "fabric/ca/authority.hpp"
#include "fabric/ca/rules.hpp"

namespace hanse::fabric {
namespace {

using console::Json;
using CaHandler = Result<Json>(ca::Authority& authority, const console::Call& call);

constexpr std::int64_t kIdentitiesShownMax = 1'000;
constexpr const char* kIdentitiesShape =
    "{name:text affiliations:[text] is_truncated:flag items:[{id:text type:text affiliation:text status:text "
    "enrollments:integer attributes:[text]}]}";

Json ca_identity_json(const ca::Identity& identity, const ca::Settings& settings) {
  const bool is_locked = settings.password_attempts > 0 && identity.wrong_passwords >= settings.password_attempts;
  const char* status = is_locked ? "locked" : "active";
  if (identity.is_revoked) status = "revoked";
  Json attributes = Json::array();
  for (const ca::Attribute& one : identity.attributes)
    if (one.name != ca::kEnrollmentId && one.name != ca::kType && one.name != ca::kAffiliation)
      attributes.push_back(one.name + "=" + one.value);
  return {{"id", identity.id},
          {"type", identity.type},
          {"affiliation", identity.affiliation},
          {"status", status},
          {"enrollments", identity.enrollments},
          {"attributes", std::move(attributes)}};
}

Result<Json> list_ca_identities(ca::Authority& authority, const console::Call& call) {
  ca::Registry& registry = authority.registry();
  std::vector<ca::Identity> identities;
  if (!call.arguments.has("id")) identities = TRY(registry.list_identities("", {}, kIdentitiesShownMax + 1));
  else if (auto found = TRY(registry.find_identity(call.arguments.text("id")))) identities.push_back(std::move(*found));
  const bool is_truncated = std::ssize(identities) > kIdentitiesShownMax;
  if (is_truncated) identities.pop_back();
  Json items = Json::array();
  for (const ca::Identity& identity : identities) items.push_back(ca_identity_json(identity, authority.settings()));
  const auto affiliations = TRY(registry.list_affiliations("", kIdentitiesShownMax));
  return Json{{"name", authority.settings().name},
              {"affiliations", affiliations},
              {"is_truncated", is_truncated},
              {"items", std::move(items)}};
}

Result<Json> register_ca_identity(ca::Authority& authority, const console::Call& call) {
  const console::Arguments& given = call.arguments;
  Json attributes = Json::array();
  for (const std::string& item : split_list(given.text("attributes"))) {
    const std::size_t equals = item.find('=');
    if (equals == item.npos) return fail(Code::bad_request, "attributes must be NAME=VALUE pairs, separated by commas");
    const std::string_view text = item;
    attributes.push_back(
        {{"name", trimmed(text.substr(0, equals))}, {"value", trimmed(text.substr(equals + 1))}, {"ecert", true}});
  }
  return authority.call_as_operator("POST", "/register",
                                    {{"id", given.text("id")},
                                     {"type", given.text("type")},
                                     {"affiliation", given.text("affiliation")},
                                     {"attrs", std::move(attributes)}});
}

Result<Json> issue_ca_certificate(ca::Authority& authority, const console::Call& call) {
  const auto certificate = TRY(authority.issue_as_operator(call.arguments.text("id"), call.arguments.text("request")));
  return Json{{"certificate", certificate}};
}

Result<Json> revoke_ca_identity(ca::Authority& authority, const console::Call& call) {
  const Json result = TRY(authority.call_as_operator("POST", "/revoke", {{"id", call.arguments.text("id")}}));
  return Json{{"certificates", result["RevokedCerts"].size()}};
}

Result<Json> create_ca_crl(ca::Authority& authority, const console::Call&) {
  const Json result = TRY(authority.call_as_operator("POST", "/gencrl", Json::object()));
  const auto pem = TRY(from_base64(result["CRL"].get<std::string>()));
  return Json{{"crl", pem}};
}

}  // namespace

std::vector<console::Method> ca_methods(const std::string& node_folder) {
  const std::string folder = std::filesystem::path(node_folder) / ca::kLinkInNode;
  if (std::error_code absent; !std::filesystem::exists(folder, absent)) return {};
  const auto with_ca = [folder](CaHandler* handle) {
    return [folder, handle](const console::Call& call) -> Result<Json> {
      const ca::Settings settings = TRY(ca::load_settings(folder));
      ca::Authority authority = TRY(ca::Authority::open(settings));
      return handle(authority, call);
    };
  };
  using console::Effect, console::Kind;
  constexpr console::Role kAdmin = console::Role::admin;
  return {{"ca-identities",
           kAdmin,
           Effect::reads,
           {{"id", Kind::name, false}},
           with_ca(list_ca_identities),
           "Lists the first 1,000 identities of the Fabric CA, or the one with this ID.",
           kIdentitiesShape},
          {"ca-register",
           kAdmin,
           Effect::changes,
           {{"id"}, {"type", Kind::name, false}, {"affiliation", Kind::name, false}, {"attributes", Kind::text, false}},
           with_ca(register_ca_identity),
           "Registers an identity, and returns its enrolment secret.",
           "{secret:text}"},
          {"ca-issue",
           kAdmin,
           Effect::changes,
           {{"id"}, {"request", Kind::text}},
           with_ca(issue_ca_certificate),
           "Issues a certificate to a registered identity, for a PEM certificate request.",
           "{certificate:text}"},
          {"ca-revoke",
           kAdmin,
           Effect::changes,
           {{"id"}},
           with_ca(revoke_ca_identity),
           "Revokes an identity and its certificates.",
           "{certificates:integer}"},
          {"ca-crl",
           kAdmin,
           Effect::reads,
           {},
           with_ca(create_ca_crl),
           "Returns the Fabric CA's revocation list as PEM.",
           "{crl:text}"}};
}

}  // namespace hanse::fabric
