// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/page_access.hpp"

#include "crypto/tokens.hpp"
#include "net/address.hpp"

namespace hanse::deploy::page {
namespace {

constexpr std::size_t kPageTokenBytes = 24;

}  // namespace

Result<void> check_same_origin(const net::HttpRequest& request) {
  const std::string host(request.field("Host"));
  const auto parsed = net::parse_host_port(host.contains(':') ? host : host + ":80");
  if (!parsed || (parsed->host != "127.0.0.1" && parsed->host != "localhost"))
    return fail(Code::refused, "open this page at 127.0.0.1 or localhost");
  if (const std::string_view origin = request.field("Origin"); !origin.empty() && origin != "http://" + host)
    return fail(Code::refused, "requests from other web pages are not allowed");
  return {};
}

PageAccess::PageAccess() : link_token_(random_token(kPageTokenBytes)), session_token_(random_token(kPageTokenBytes)) {}

Result<std::string> PageAccess::open_session(std::string_view link_token) {
  if (!equals_in_constant_time(link_token, link_token_))
    return fail(Code::refused, "this link is not valid; use the latest link printed by `hanse deploy console`");
  if (is_link_used_.exchange(true))
    return fail(Code::refused, "this link has already been used; restart `hanse deploy console` for a new one");
  return session_token_;
}

bool PageAccess::is_session(std::string_view token) const { return equals_in_constant_time(token, session_token_); }

}  // namespace hanse::deploy::page
