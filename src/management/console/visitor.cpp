// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/console/visitor.hpp"

#include <arpa/inet.h>

#include "access/net/address.hpp"

namespace hanse::console {
namespace {

bool is_loopback(const std::string& host) {
  constexpr std::uint32_t kLoopbackNetwork = 127;
  const std::string plain = host.starts_with("::ffff:") ? host.substr(7) : host;
  in_addr address{};
  return host == "::1" ||
         (::inet_pton(AF_INET, plain.c_str(), &address) == 1 && ntohl(address.s_addr) >> 24 == kLoopbackNetwork);
}

std::string host_in(std::string_view authority) {
  auto parsed = net::parse_host_port(authority);
  if (!parsed) parsed = net::parse_host_port(std::string(authority) + ":80");
  return parsed ? parsed->host : "";
}

}  // namespace

std::string address_of(const net::HttpRequest& request) { return host_in(request.peer); }

bool is_private(const net::HttpRequest& request, const std::string& listen_host) {
  const std::string address = address_of(request);
  return request.has_tls || is_loopback(address) || address == listen_host;
}

bool is_cross_site(const net::HttpRequest& request) {
  const std::string_view site = request.field("Sec-Fetch-Site"), origin = request.field("Origin");
  if (!site.empty()) return site != "same-origin" && site != "none";
  return !origin.empty() && !origin.ends_with("://" + std::string(request.field("Host")));
}

bool is_local(const net::HttpRequest& request) {
  for (const char* const name : {"Forwarded", "X-Forwarded-For", "X-Real-IP", "Via"})
    if (!request.field(name).empty()) return false;
  const std::string host = host_in(request.field("Host"));
  return !is_cross_site(request) && is_loopback(address_of(request)) &&
         (is_loopback(host) || net::equal_ignoring_case(host, "localhost"));
}

}  // namespace hanse::console
