// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/uri.hpp"

#include <algorithm>

#include "base/encoding/percent_coding.hpp"
#include "base/encoding/url_parts.hpp"
#include "net/address.hpp"
#include "net/client/server_url.hpp"

namespace hanse::auth {
namespace {

bool is_uri_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

bool is_alphanumeric_or(std::string_view text, std::string_view symbols) {
  return std::ranges::all_of(text,
                             [&](char c) { return is_uri_letter(c) || (c >= '0' && c <= '9') || symbols.contains(c); });
}

Result<net::HostPort> parse_authority(std::string_view text) {
  const bool has_port = text.contains(':') && !text.ends_with(']');
  return net::parse_host_port(has_port ? std::string(text) : fmt::format("{}:443", text));
}

}  // namespace

bool is_uri_scheme(std::string_view text) {
  return !text.empty() && is_uri_letter(text.front()) && is_alphanumeric_or(text, "+-.");
}

bool is_uri(std::string_view text) {
  return text.contains(':') && is_uri_scheme(text.substr(0, text.find(':'))) &&
         is_alphanumeric_or(text, "-._~!$&'()*+,;=:@%/?#[]") && has_valid_percent_escapes(text);
}

bool is_uri_segment(std::string_view text) {
  return is_alphanumeric_or(text, "-._~!$&'()*+,;=:@%") && has_valid_percent_escapes(text);
}

bool is_host_and_port(std::string_view text) {
  return is_alphanumeric_or(text, "-._~:[]") && parse_authority(text).has_value();
}

std::string_view uri_authority(std::string_view uri) {
  const UrlParts parts(uri);
  return parts.has_scheme && !parts.scheme.contains(':') ? parts.authority : std::string_view();
}

bool is_loopback_authority(std::string_view authority) {
  return is_host_and_port(authority) && net::is_loopback_host(std::string(parse_authority(authority)->host));
}

}  // namespace hanse::auth
