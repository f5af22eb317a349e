// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/authority.hpp"

#include "base/encoding/base64.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/utc_time.hpp"
#include "fabric/ca/call.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr const char* kOperatorId = "(operator)";

enum class Credential : std::uint8_t { none, password, token };

struct Route {
  std::string_view method, path;
  Handler* handle;
  Credential credential = Credential::token;
  int status = 200;
};

// A path that ends with a slash is followed by a name.
constexpr Route kRoutes[] = {
    {"GET", "cainfo", get_info, Credential::none},
    {"HEAD", "cainfo", get_info, Credential::none},
    {"POST", "cainfo", get_info, Credential::none},
    {"POST", "enroll", enroll, Credential::password, 201},
    {"POST", "reenroll", reenroll, Credential::token, 201},
    {"POST", "register", register_identity, Credential::token, 201},
    {"POST", "revoke", revoke},
    {"POST", "gencrl", generate_crl},
    {"GET", "certificates", list_certificates},
    {"GET", "identities", list_identities},
    {"POST", "identities", add_identity, Credential::token, 201},
    {"GET", "identities/", get_identity},
    {"PUT", "identities/", modify_identity},
    {"DELETE", "identities/", remove_identity},
    {"GET", "affiliations", list_affiliations},
    {"POST", "affiliations", add_affiliation, Credential::token, 201},
    {"GET", "affiliations/", get_affiliation},
    {"PUT", "affiliations/", rename_affiliation},
    {"DELETE", "affiliations/", remove_affiliation},
    {"POST", "pseudonyms", issue_pseudonyms, Credential::token, 201},
};

Result<const Route*> find_route(std::string_view method, const Target& target) {
  const std::string path = target.name.empty() ? target.route : target.route + "/";
  bool is_known_path = false;
  for (const Route& route : kRoutes) {
    if (route.path == path && route.method == method) return &route;
    is_known_path = is_known_path || route.path == path;
  }
  if (is_known_path) return reject(kWrongMethod, "Method {} is not allowed", method);
  if (target.route == "idemix") return reject(kNoRoute, "This CA does not support Idemix; enroll with type x509");
  return reject(kNoRoute, "There is no such route");
}

Result<void> check_authority_name(const Call& call) {
  std::string name = call.target.parameter("ca");
  if (name.empty()) name = TRY(call.body.text("caname"));
  if (name.empty() || name == call.settings.name) return {};
  return reject(kNoAuthority, "CA '{:.255}' does not exist", name);
}

Result<Identity> find_active_identity(Call& call, const std::string& id) {
  auto identity = TRY(call.registry.find_identity(id));
  if (!identity || identity->is_revoked) return reject(kNoRow, "'{}' is not registered, or is revoked", id);
  return std::move(*identity);
}

Result<Json> authenticate_and_handle(Call& call, const Route& route) {
  if (call.exchange.is_operator) {
    // The operator enrols in the name of the identity that the query gives.
    call.caller = administrator(kOperatorId);
    if (route.handle == reenroll) call.caller = TRY(find_active_identity(call, call.target.parameter("as")));
  } else {
    TRY(route.credential == Credential::password ? authenticate_by_password(call) : authenticate_by_token(call));
  }
  if (call.exchange.request.body.empty() && (route.method == "POST" || route.method == "PUT"))
    return reject(kEmptyBody, "Empty request body");
  auto result = route.handle(call);
  if (!result || (route.handle != revoke && route.method != "DELETE")) return result;
  const auto saved = save_revocation_list(call.settings, call.issuer, call.registry, call.now_s);
  if (saved) return result;
  call.commits_on_error = true;  // A failed device must not hold up a revocation.
  return reject(kCannotIssue, "The CA has stored the change, but cannot write {}; fix the cause and restart the CA: {}",
                kRevocationFile, saved.error().text);
}

Result<Json> run_route(Call& call, const Route& route) {
  TRY(check_authority_name(call));
  if (route.credential == Credential::none) return route.handle(call);
  TRY(call.registry.begin());
  auto result = authenticate_and_handle(call, route);
  const auto committed = result || call.commits_on_error ? call.registry.commit() : pass(result);
  if (committed) return result;
  call.registry.roll_back();
  return pass(committed);
}

int status_of(const Error& error) {
  if (!is_rejection(error)) return 500;
  switch (error.code) {
    case Code::bad_request:
      return 400;
    case Code::bad_signature:
      return 401;
    case Code::refused:
      return 403;
    case Code::not_found:
      return 404;
    case Code::unknown_method:
      return 405;
    case Code::in_use:
      return 409;
    case Code::rate_limited:
      return 503;
    default:
      return 500;
  }
}

// Go's client reads a list while it arrives, and expects the members in this order.
net::HttpResponse envelope(int status, const Json& result, const Json& errors) {
  return {.status = status,
          .body = fmt::format(R"({{"result":{},"errors":{},"messages":[],"success":{}}})", json_text(result),
                              json_text(errors), errors.empty())};
}

}  // namespace

net::HttpResponse error_response(const Error& error) {
  std::string message = is_rejection(error) ? error.text : "Internal error; see the CA's log";
  if (error.rpc_code == kUnauthenticated.number) message = "Authentication failure";
  if (error.rpc_code == kUnauthorized.number) message = "Authorization failure";
  return envelope(status_of(error), "", Json::array({Json{{"code", error.rpc_code}, {"message", message}}}));
}

struct Authority::Outcome {
  Result<Json> result;
  int status = 0;
  std::string caller = {}, subject = {};
};

Result<Authority> Authority::open(Settings settings, Log log) {
  Authority authority;
  authority.issuer_ = TRY(Issuer::load(settings));
  authority.registry_ = TRY(Registry::open(settings.path(kDatabaseFile)));
  authority.settings_ = std::move(settings);
  authority.log_ = std::move(log);
  return authority;
}

std::optional<Authority::Outcome> Authority::run(Exchange& exchange) {
  const Target target = parse_target(exchange.request.target);
  const auto route = find_route(exchange.request.method, target);
  if (!route) return Outcome{pass(route)};
  const auto body = parse_body(exchange.request.body);
  if (!body) return Outcome{pass(body)};
  Call call{settings_, issuer_, registry_, exchange, target, Members(*body), exchange.now_s};
  auto result = run_route(call, **route);
  if (call.needs_hash) return std::nullopt;
  return Outcome{std::move(result), (*route)->status, call.caller.id, call.subject};
}

std::optional<net::HttpResponse> Authority::handle(Exchange& exchange) {
  const auto outcome = run(exchange);
  if (!outcome) return std::nullopt;
  const Result<Json>& result = outcome->result;
  auto response = result ? envelope(outcome->status, *result, Json::array()) : error_response(result.error());
  const net::HttpRequest& request = exchange.request;
  const std::string line = fmt::format("{} {:.300} status={} peer={} caller={}", request.method, request.target,
                                       response.status, request.peer, outcome->caller);
  if (result) log_.info("{}{}{}", line, outcome->subject.empty() ? "" : " subject=", outcome->subject);
  else if (is_rejection(result.error())) log_.warn("{}: {:.1000}", line, result.error().text);
  else log_.error("{}: {}", line, result.error().text);
  return response;
}

Result<Json> Authority::call_as_operator(const std::string& method, const std::string& target, const Json& body) {
  Exchange exchange{{.method = method, .target = target, .body = json_text(body)}, wall_clock_ms() / 1000, true};
  for (;;) {
    auto outcome = run(exchange);
    // Callers would take the code for that of a JSON-RPC error.
    if (outcome && !outcome->result) return fail(outcome->result.error().code, "{}", outcome->result.error().text);
    if (outcome) return std::move(outcome->result);
    exchange.hash_password();
  }
}

Result<void> Authority::write_revocation_file(std::int64_t now_s) {
  TRY(registry_.begin());
  auto saved = save_revocation_list(settings_, issuer_, registry_, now_s);
  registry_.roll_back();
  return saved;
}

Result<std::string> Authority::issue_as_operator(const std::string& id, const std::string& signing_request) {
  const Json result =
      TRY(call_as_operator("POST", "/reenroll?as=" + percent_encode(id), {{"certificate_request", signing_request}}));
  return from_base64(result["Cert"].get<std::string>());
}

}  // namespace hanse::fabric::ca
