// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers that search and verify the audit log, and acknowledge a loss.
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

Result<std::optional<std::int64_t>> time_argument(const Call& call, std::string_view name) {
  const std::string text = call.arguments.text(name);
  if (text.empty()) return std::optional<std::int64_t>();
  const auto unix_ms = auth::parse_audit_time(text);
  if (!unix_ms) return fail(Code::bad_request, "{}: {}", name, unix_ms.error().text);
  return std::optional(*unix_ms);
}

// Returns the subdirectories of the node's RPC services.
std::vector<std::string> rpc_services(const Call& call) {
  std::vector<std::string> names;
  for (const auto& [name, service] : services_in(call.node.config))
    if (service.role == site::Role::rpc) names.push_back(name);
  return names;
}

Result<std::string> service_argument(const Call& call) {
  std::string name = call.arguments.text("process");
  if (name.empty() || std::ranges::count(rpc_services(call), name) != 0) return name;
  return fail(Code::not_found, "RPC service '{}' not found in the node's directory", name);
}

}  // namespace

Result<Json> audit(const Call& call) { return page_of_rows(call, "SELECT * FROM audit"); }

Result<Json> audit_search(const Call& call) {
  const Arguments& arguments = call.arguments;
  auth::AuditQuery query{.text = arguments.text("text"),
                         .kind = auth::parse_audit_kind(arguments.text("kind")),
                         .caller = arguments.text("caller"),
                         .cursor = arguments.text("before"),
                         .limit = static_cast<std::size_t>(page_count(call))};
  query.since_ms = TRY(time_argument(call, "since"));
  query.until_ms = TRY(time_argument(call, "until"));
  const auto service = TRY(service_argument(call));
  return call.trail.search(query, service);
}

Result<Json> audit_verify(const Call& call) {
  std::optional<auth::AuditHead> checkpoint;
  if (const std::string head = call.arguments.text("head"); !head.empty())
    checkpoint = TRY(auth::parse_audit_head(head));
  const auto service = TRY(service_argument(call));
  Json result = TRY(call.trail.verify(checkpoint, service));
  result["processes"] = rpc_services(call);
  return result;
}

Result<Json> audit_acknowledge(const Call& call) {
  const auto service = TRY(service_argument(call));
  const auto loss = TRY(call.trail.acknowledge(call.visitor, call.arguments.text("reason"), service));
  return Json{{"loss", loss}};
}

}  // namespace hanse::console
