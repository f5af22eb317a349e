// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/credential.hpp"

#include <algorithm>

#include "access/auth/address_range.hpp"
#include "access/auth/policy/policy.hpp"
#include "base/encoding/base64.hpp"
#include "base/text_encoding.hpp"
#include "net/tls/tls.hpp"

namespace hanse::auth {
namespace {

// Some clients put the token in the user name and leave the password empty.
std::string basic_token(std::string_view authorization) {
  constexpr std::string_view kScheme = "Basic ";
  if (!net::equal_ignoring_case(authorization.substr(0, kScheme.size()), kScheme)) return {};
  const std::string login = from_base64(trimmed(authorization.substr(kScheme.size()))).value_or("");
  const std::size_t colon = std::min(login.find(':'), login.size());
  return colon + 1 < login.size() ? login.substr(colon + 1) : login.substr(0, colon);
}

std::string_view path_token(std::string_view target) {
  constexpr std::string_view kMarker = "/key/";
  std::string_view path = target.substr(0, target.find('?'));
  if (path.ends_with('/')) path.remove_suffix(1);
  const std::size_t start = path.rfind('/') + 1;
  return path.substr(0, start).ends_with(kMarker) ? path.substr(start) : "";
}

std::string token_of(const net::HttpRequest& request) {
  if (const std::string_view bearer = request.bearer_token(); !bearer.empty()) return std::string(bearer);
  std::string token = basic_token(request.field("Authorization"));
  return token.empty() ? std::string(path_token(request.target)) : token;
}

// A proxy appends its client's address. Whatever precedes that entry may be forged.
std::optional<std::string> forwarded_address(const net::HttpRequest& request) {
  std::string_view list;
  for (const net::HttpField& field : request.fields)
    if (net::equal_ignoring_case(field.name, "X-Forwarded-For")) list = field.value;
  const std::string entry(trimmed(list.substr(list.rfind(',') + 1)));
  if (auto address = canonical_address(entry)) return address;
  return entry.contains(':') ? canonical_address(peer_address(entry)) : std::nullopt;  // Some add the port.
}

// `subject` is in the form of RFC 2253. Another attribute's value may contain "CN=", or an escaped comma.
std::string common_name_in(std::string_view subject) {
  std::size_t start = 0;
  for (std::size_t i = 0; i <= subject.size(); ++i) {
    if (i + 1 < subject.size() && subject[i] == '\\') {
      ++i;
    } else if (i == subject.size() || subject[i] == ',') {
      const std::string_view attribute = subject.substr(start, i - start);
      if (attribute.starts_with("CN=")) return std::string(attribute.substr(3));
      start = i + 1;
    }
  }
  return {};
}

}  // namespace

Credential credential_of(const net::HttpRequest& request, Port port, std::span<const std::string> trusted_proxies) {
  Credential credential{.port = port, .token = token_of(request), .address = peer_address(request.peer)};
  const bool is_proxy = std::ranges::any_of(
      trusted_proxies, [&](const std::string& range) { return is_in_range(credential.address, range); });
  credential.is_private = request.has_tls || request.is_from_loopback || is_proxy;
  if (is_proxy) credential.address = forwarded_address(request).value_or(credential.address);
  if (!credential.token.empty()) return credential;
  credential.is_malformed = std::ranges::any_of(request.fields, [](const net::HttpField& field) {
    return net::equal_ignoring_case(field.name, "Authorization") && !field.value.empty();
  });
  if (request.certificate) {
    credential.certificate = request.certificate->issuer + "/" + common_name_in(request.certificate->subject);
    credential.is_certificate_direct = request.certificate->is_issuer_listed;
    credential.is_server_certificate = request.certificate->is_for_server;
  }
  return credential;
}

}  // namespace hanse::auth
