// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/connection_file.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "base/text_encoding.hpp"
#include "fabric/lifecycle/json_file.hpp"

namespace hanse::fabric {
namespace {

// Go templates allow whitespace inside the braces. Unknown variables are left unchanged.
std::string with_variables(std::string_view text, const std::map<std::string, std::string>& variables) {
  std::string out;
  for (std::size_t opens, closes; (closes = text.find("}}", opens = text.find("{{"))) != text.npos;
       text.remove_prefix(closes + 2)) {
    const std::string_view mark = trimmed(text.substr(opens + 2, closes - opens - 2));
    const auto found = mark.starts_with('.') ? variables.find(std::string(mark.substr(1))) : variables.end();
    if (found == variables.end()) out.append(text.substr(0, closes + 2));
    else out.append(text.substr(0, opens)).append(found->second);
  }
  return out.append(text);
}

// A value in fabric.ini is a single line, so a variable that contains PEM writes its line breaks as \n.
std::string with_line_breaks(std::string_view pem) {
  std::string out;
  for (std::size_t at; (at = pem.find("\\n")) != pem.npos; pem.remove_prefix(at + 2))
    out.append(pem.substr(0, at)).push_back('\n');
  return out.append(pem);
}

// Parses a Go duration such as "1m30s".
std::optional<double> parse_duration_ms(std::string_view text) {
  using Unit = std::pair<std::string_view, double>;
  constexpr Unit kUnits[] = {{"ns", 1e-6}, {"us", 1e-3}, {"µs", 1e-3}, {"μs", 1e-3},
                             {"ms", 1},    {"s", 1e3},   {"m", 6e4},   {"h", 3.6e6}};
  if (text.starts_with('+')) text.remove_prefix(1);
  if (text == "0") return 0;
  double total_ms = 0;
  while (!text.empty()) {
    double count = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count, std::chars_format::fixed);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    const auto* const unit = std::ranges::find_if(kUnits, [&](const Unit& one) { return text.starts_with(one.first); });
    if (error != std::errc() || unit == std::end(kUnits) || !std::isfinite(count) || count < 0) return std::nullopt;
    total_ms += count * unit->second;
    text.remove_prefix(unit->first.size());
  }
  return total_ms;
}

// As in Fabric, a number counts nanoseconds, and zero selects the default.
std::optional<std::int64_t> dial_timeout_in(const Json& file, const std::map<std::string, std::string>& variables) {
  constexpr double kTimeoutMaxMs = 1e12;
  const Json* value = member_of(file, "dial_timeout");
  if (!value) return kDefaultDialTimeoutMs;
  std::optional<double> timeout_ms;
  if (value->is_number()) timeout_ms = value->get<double>() / 1e6;
  if (value->is_string()) timeout_ms = parse_duration_ms(with_variables(value->get<std::string>(), variables));
  if (!timeout_ms || *timeout_ms < 0) return std::nullopt;
  if (*timeout_ms == 0) return kDefaultDialTimeoutMs;
  return static_cast<std::int64_t>(std::ceil(std::min(*timeout_ms, kTimeoutMaxMs)));
}

}  // namespace

Result<ServiceAddress> parse_connection(std::string_view saved, const std::map<std::string, std::string>& variables) {
  const auto json = TRY(parse_object_file(saved, "connection.json"));
  const auto text = [&](std::string_view name) { return with_variables(text_member(json, name), variables); };
  const Json* tls = member_of(json, "tls_required");
  if (tls && !tls->is_boolean())
    return fail(Code::bad_request, "tls_required in connection.json must be true or false, without quotes");
  const Json* client_auth = member_of(json, "client_auth_required");
  ServiceAddress service{.address = std::string(trimmed(text("address"))),
                         .domain = text("domain"),
                         .root_cert = with_line_breaks(text("root_cert")),
                         .client_cert = with_line_breaks(text("client_cert")),
                         .client_key = with_line_breaks(text("client_key")),
                         .needs_tls = tls && *tls == true,
                         .needs_client_auth = client_auth && *client_auth == true,
                         .dial_timeout_ms = dial_timeout_in(json, variables)};
  if (service.address.empty()) return fail(Code::bad_request, "connection.json has no address");
  if (service.address.contains("{{"))
    return fail(Code::bad_request,
                "address {:.200} in connection.json uses an undefined variable; set it under [variables] in fabric.ini",
                printable(service.address));
  if (service.needs_tls && service.root_cert.empty())
    return fail(Code::bad_request, "connection.json sets tls_required but has no root_cert");
  return service;
}

Result<void> check_connection(const ServiceAddress& service) {
  if (!service.dial_timeout_ms) return fail(Code::bad_request, "dial_timeout must be a duration such as \"10s\"");
  if (!service.needs_tls) return {};
  const bool has_client_variable = service.client_cert.contains("{{") || service.client_key.contains("{{");
  if (service.root_cert.contains("{{") || (service.needs_client_auth && has_client_variable))
    return fail(Code::bad_request,
                "a certificate or key uses an undefined variable; set it under [variables] in fabric.ini");
  if (!service.needs_client_auth || service.client_key.empty() == service.client_cert.empty()) return {};
  return fail(Code::bad_request, "chaincode tls {} not provided; set both client_cert and client_key",
              service.client_key.empty() ? "key" : "cert");
}

}  // namespace hanse::fabric
