// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/uri.hpp"

#include <boost/url/parse.hpp>

#include "base/encoding/url_parts.hpp"
#include "net/client/server_url.hpp"

namespace hanse::auth {

bool is_uri(std::string_view text) { return boost::urls::parse_uri(text).has_value(); }

bool is_uri_scheme(std::string_view text) { return !text.contains(':') && is_uri(fmt::format("{}:", text)); }

bool is_uri_segment(std::string_view text) {
  return text.find_first_of("/?#") == text.npos && is_uri(fmt::format("urn:{}", text));
}

bool is_host_and_port(std::string_view text) {
  return text.find_first_of("/?#%!$&'()*+,;=") == text.npos && net::parse_url(text);
}

std::string_view uri_authority(std::string_view uri) {
  const UrlParts parts(uri);
  return parts.has_scheme && !parts.scheme.contains(':') ? parts.authority : std::string_view();
}

bool is_loopback_authority(std::string_view authority) {
  return is_host_and_port(authority) && net::is_loopback_host(net::parse_url(authority)->host);
}

}  // namespace hanse::auth
