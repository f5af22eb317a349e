// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/origin_policy.hpp"

#include <arpa/inet.h>

#include <algorithm>

#include "base/encoding/url_parts.hpp"
#include "base/text_encoding.hpp"

namespace hanse::net {
namespace {

using Patterns = std::optional<std::vector<std::string>>;

constexpr std::size_t kNowhere = std::string_view::npos;

bool matches(std::string_view pattern, std::string_view text) {
  const std::size_t star = pattern.find('*');
  if (star == kNowhere) return equal_ignoring_case(pattern, text);
  const std::string_view suffix = pattern.substr(star + 1);
  return text.size() >= star + suffix.size() && equal_ignoring_case(pattern.substr(0, star), text.substr(0, star)) &&
         equal_ignoring_case(suffix, text.substr(text.size() - suffix.size()));
}

bool is_listed(const Patterns& patterns, std::string_view text) {
  return patterns && std::ranges::any_of(*patterns, [&](const std::string& one) { return matches(one, text); });
}

bool is_allowed_host(const Patterns& hosts, std::string_view authority) {
  if (authority.empty()) return true;
  if (std::ranges::count(authority, ':') > 1) return true;  // an IPv6 address, which some SDKs send without brackets
  const std::string host(authority.substr(0, authority.find(':')));
  in_addr address{};
  return ::inet_pton(AF_INET, host.c_str(), &address) == 1 || equal_ignoring_case(host, "localhost") ||
         is_listed(hosts, host);
}

// WebSocket libraries such as Netty send the server's own address as their origin.
bool is_own_origin(std::string_view origin, std::string_view authority) {
  const UrlParts parts(origin);
  return parts.has_scheme && equal_ignoring_case(parts.after_scheme, authority);
}

// Wallets are browser extensions. Without CORS fields, the browser shows an HTTP response only to an extension that
// has the user's permission for this host. It makes no such check for a WebSocket.
bool is_extension_post(const HttpRequest& request, std::string_view origin) {
  const std::string_view scheme = origin.substr(0, origin.find("://"));
  return request.method == "POST" &&
         (scheme == "chrome-extension" || scheme == "moz-extension" || scheme == "safari-web-extension");
}

bool consists_of(std::string_view text, std::string_view punctuation) {
  return !text.empty() && std::ranges::count(text, '*') <= 1 && std::ranges::all_of(text, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || punctuation.contains(c);
  });
}

}  // namespace

OriginPolicy OriginPolicy::local_only() {
  return {.origins = std::vector<std::string>(), .hosts = std::vector<std::string>{"localhost"}};
}

bool is_origin_pattern(const std::string& text) {
  if (text == "*") return true;
  const UrlParts parts(text);
  return consists_of(parts.scheme, "+-.") && consists_of(parts.after_scheme, "*-._:[]");
}

bool is_host_pattern(const std::string& text) { return consists_of(text, "*-._"); }

Result<void> check_request(const OriginPolicy& policy, const HttpRequest& request) {
  const std::string_view host = request.field("Host");
  const std::string_view origin = request.field("Origin");
  // A browser sends its origin with every WebSocket handshake.
  if (origin.empty() && request.method == "GET" && equal_ignoring_case(request.field("Upgrade"), "websocket"))
    return {};
  // Over TLS, a browser has compared the host name with the server's certificate.
  if (!request.has_tls && !is_allowed_host(policy.hosts, host))
    return fail(Code::refused, "the host name in {:.100} is not allowed: add it to the server's allowed_hosts",
                printable(host));
  if (origin.empty() || is_listed(policy.origins, origin)) return {};
  if (is_own_origin(origin, host) || is_extension_post(request, origin)) return {};
  return fail(Code::refused, "the origin {:.100} is not allowed: add it to the server's allowed_origins",
              printable(origin));
}

std::vector<HttpField> cors_fields(const OriginPolicy& policy, std::string_view origin) {
  if (policy.origins && std::ranges::count(*policy.origins, "*") > 0) return {{"Access-Control-Allow-Origin", "*"}};
  if (origin.empty() || !is_listed(policy.origins, origin)) return {};
  return {{"Access-Control-Allow-Origin", std::string(origin)}, {"Vary", "Origin"}};
}

}  // namespace hanse::net
