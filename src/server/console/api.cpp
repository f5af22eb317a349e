// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/api.hpp"

#include "access/auth/gate.hpp"
#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kAnonymousBodyMax = 8u << 10;

net::HttpResponse refusal(int status, const Error& error) {
  Json fields{{"code", static_cast<int>(error.code)}, {"text", error.text}};
  if (error.risks != Risks()) fields["risks"] = error.risks.names();
  net::HttpResponse response{.status = status, .body = json_text({{"error", std::move(fields)}})};
  if (status == 401) response.fields.push_back({"WWW-Authenticate", "Bearer"});
  return response;
}

net::HttpResponse refusal(const Error& error) {
  if (error.risks != Risks()) return refusal(409, error);
  switch (error.code) {
    case Code::not_found:
    case Code::group_not_found:
    case Code::unknown_method:
      return refusal(404, error);
    case Code::refused:
      return refusal(403, error);
    case Code::rate_limited:
      return refusal(429, error);
    case Code::not_current:
    case Code::timeout:
    case Code::unreachable:
      return refusal(503, error);
    case Code::internal:
    case Code::io:
    case Code::corrupt:
      return refusal(500, error);
    default:
      return refusal(400, error);
  }
}

// Behind a trusted proxy, this is the address of the proxy's client.
std::string client_address(const NodeContext& node, const net::HttpRequest& request) {
  return node.gate != nullptr ? node.gate->read_credential(request).address : address_of(request);
}

// An invalid or expired token grants no role, even to a local client.
Result<Visitor> identify(const Services& services, const std::string& owner_token, const net::HttpRequest& request) {
  const std::string token(request.bearer_token());
  Result<Visitor> visitor;
  if (token.empty()) {
    const bool may_be_anonymous = is_local(request) && request.field("Authorization").empty();
    visitor->role = may_be_anonymous ? services.node.config.console.anonymous_role : Role::none;
  } else if (sha256(as_bytes(token)) == sha256(as_bytes(owner_token))) {
    visitor = Visitor{.role = Role::admin, .is_owner = true};
  } else {
    visitor = services.users.visitor_with(token, wall_ms());
    if (visitor && visitor->role == Role::none) visitor = services.sign_in.visitor_with(token, wall_ms());
  }
  if (visitor) {
    visitor->address = client_address(services.node, request);
    visitor->token = token;
  }
  return visitor;
}

Result<Arguments> arguments_of(const net::HttpRequest& request, const Method& method, std::string_view web3_method) {
  const std::size_t mark = request.target.find('?');
  Json given = parse_query(mark == std::string::npos ? "" : std::string_view(request.target).substr(mark + 1));
  const auto text = TRY(decode_text(request.body, "the request"));
  if (!trimmed(text).empty()) {
    const auto body = parse_json(text);
    if (!body || !body->is_object())
      return fail(Code::bad_request, "the request body must be a JSON object{}", body ? "" : ": " + body.error().text);
    given.update(*body);
  }
  if (!web3_method.empty()) given["method"] = web3_method;
  return Arguments::check(std::move(given), method.fields);
}

Result<Ledger> ledger_of(const Services& services, const Method& method, const std::string& id) {
  if (std::ranges::count(method.fields, "group", &Field::name) == 0) return Ledger();
  for (Ledger& ledger : services.node.ledgers())
    if (id.empty() || ledger.id() == id) return std::move(ledger);
  return fail(Code::group_not_found, "no group{}{} is running on this node", id.empty() ? "" : " ", id);
}

// Records a request that lacks the required role or origin, and returns the response to it.
net::HttpResponse deny(const Services& services, const Visitor& visitor, const Method& method, int status,
                       const std::string& reason) {
  const Error error{Code::refused, reason};
  const AuditedRequest denied{.method = std::string(method.name), .error = error, .is_denied = true};
  if (visitor.role != Role::none && method.effect == Effect::changes) services.trail.record(visitor, denied, wall_ms());
  else services.trail.record_in_chain(audit_event_of(visitor, denied));
  return refusal(status, error);
}

net::HttpResponse deny_role(const Services& services, const Visitor& visitor, const Method& method) {
  if (visitor.role == Role::none)
    return deny(services, visitor, method, 401,
                visitor.token.empty() ? "login required" : "the session is invalid or has expired; log in again");
  return deny(services, visitor, method, 403,
              fmt::format("{} requires the {} role, but your role is {}; log in as a user with the required role",
                          method.name, node::role_name(method.role), node::role_name(visitor.role)));
}

// Like the class `status` of the RPC ports, these methods show only how the node is doing. Open pages poll them.
bool is_status(const Method& method) {
  return method.role == Role::none || method.name == "status" || method.name == "samples" || method.name == "alerts";
}

void write_read(const Call& call, const Method& method, const Result<Json>& result) {
  const auth::AuditLog* const chain = call.node.audit();
  if (chain == nullptr || !chain->records_reads() || is_status(method)) return;
  AuditedRequest request{std::string(method.name), call.arguments.summary(method.fields), call.note};
  request.is_read = true;
  if (!result) request.error = result.error();
  if (!call.ledger.id().empty()) request.arguments["group"] = call.ledger.id();
  if (method.effect == Effect::relays) {
    request.method += "/" + call.arguments.text("method");
    request.arguments.erase("method");
    if (call.arguments.has("params"))
      request.arguments["params"] = auth::abbreviate_parameters(json_text(call.arguments["params"]));
  }
  call.trail.record_in_chain(audit_event_of(call.visitor, request));
}

void write_change(const Call& call, const Method& method, const Result<Json>& result) {
  // A login with a provider that is not configured is not throttled, so anyone could fill the disk with them.
  if (!result && method.role == Role::none && result.error().code == Code::not_supported) return;
  AuditedRequest request{std::string(method.name), call.arguments.summary(method.fields), call.note};
  if (!result) request.error = result.error();
  else if (result->contains("hash")) request.arguments["transaction"] = result->at("hash");
  call.trail.record(call.visitor, request, wall_ms());
}

}  // namespace

net::HttpResponse answer_api(const Services& services, const std::string& owner_token,
                             const net::HttpRequest& request) {
  constexpr std::string_view kWeb3 = "web3/";
  const std::string_view name =
      std::string_view(request.target).substr(0, request.target.find('?')).substr(kApiPath.size());
  const std::string_view web3_method = name.starts_with(kWeb3) ? name.substr(kWeb3.size()) : "";
  const std::vector<const Method*> all = methods_of(services.node);
  const auto found = std::ranges::find(all, web3_method.empty() ? name : "web3", &Method::name);
  if (found == all.end()) return refusal({Code::unknown_method, "unknown method; see /api/v1/openapi.json"});
  const Method* const method = *found;
  if (request.method != "POST" && (request.method != "GET" || method->effect >= Effect::acts))
    return refusal(405, {Code::bad_request, "this method requires POST"});
  if (method->role == Role::none && is_cross_site(request))
    return deny(services, {.address = client_address(services.node, request)}, *method, 403,
                "cross-site requests are not allowed");
  const auto visitor = guarded([&] { return identify(services, owner_token, request); });
  if (!visitor) return refusal(visitor.error());
  if (visitor->role < method->role) return deny_role(services, *visitor, *method);
  if (visitor->role == Role::none && request.body.size() > kAnonymousBodyMax)
    return refusal(413, {Code::too_large, "request too large"});
  const auto arguments = arguments_of(request, *method, web3_method);
  if (!arguments) return refusal(arguments.error());
  auto ledger = ledger_of(services, *method, arguments->text("group"));
  if (!ledger) return refusal(ledger.error());

  AuditNote note;
  const Call call{services, *visitor, *arguments, std::move(*ledger), note};
  Result<Json> result = guarded([&] { return method->handle(call); });
  if (method->effect == Effect::changes) write_change(call, *method, result);
  else write_read(call, *method, result);
  if (!result) return refusal(result.error());
  return {.body = method->effect == Effect::relays ? std::move(result->get_ref<std::string&>()) : json_text(*result)};
}

}  // namespace hanse::console
