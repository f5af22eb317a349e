// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/address.hpp"

#include <boost/url/parse.hpp>

#include "base/parse_int.hpp"

namespace hanse::net {
namespace {

constexpr std::string_view kAddressV6 = "0123456789abcdefABCDEF:.%";  // and a zone's digits

}  // namespace

Result<HostPort> parse_host_port(std::string_view text) {
  const auto refuse = [text](std::string_view part, std::string_view what) {
    return fail(Code::bad_config, "\"{}\" is not host:port: \"{}\" is not a valid {}", text, part, what);
  };
  const bool is_bracketed = text.starts_with('[');
  const std::size_t host_end = is_bracketed ? text.find(']') : text.rfind(':');
  const std::string_view host = text.substr(is_bracketed, host_end == text.npos ? text.npos : host_end - is_bracketed);
  const std::string_view rest = host_end == text.npos ? std::string_view() : text.substr(host_end + is_bracketed);
  const std::string_view digits = rest.starts_with(':') ? rest.substr(1) : std::string_view();

  HostPort parsed{std::string(host), parse_int<std::uint16_t>(digits).value_or(0)};
  if (parsed.port == 0) return refuse(digits, "port");
  if (!is_bracketed && host.find(':') != host.npos) return refuse(host, "host; enclose an IPv6 address in [ ]");
  const bool is_host = is_bracketed ? host.find(':') != host.npos && host.find_first_not_of(kAddressV6) == host.npos
                                    : !host.empty() && host.find_first_of(" \r\n\t[]/") == host.npos;
  if (!is_host) return refuse(host, is_bracketed ? "IPv6 address" : "host");
  return parsed;
}

std::string to_text(const HostPort& address) {
  const bool is_v6 = address.host.find(':') != std::string::npos;
  return fmt::format("{}{}{}:{}", is_v6 ? "[" : "", address.host, is_v6 ? "]" : "", address.port);
}

std::string reachable_host(const std::string& listen_host) {
  return listen_host == "0.0.0.0" ? "127.0.0.1" : listen_host == "::" ? "::1" : listen_host;
}

Result<HttpUrl> parse_url(std::string_view text) {
  using boost::urls::scheme;
  const std::string absolute = fmt::format("{}{}", text.contains("://") ? "" : "http://", text);
  const auto url = boost::urls::parse_absolute_uri(absolute);
  const scheme kind = url ? url->scheme_id() : scheme::none;
  const bool is_https = kind == scheme::https || kind == scheme::wss;
  if ((!is_https && kind != scheme::http && kind != scheme::ws) || url->has_userinfo() || url->encoded_host().empty() ||
      url->host_type() == boost::urls::host_type::ipvfuture || (url->has_port() && url->port_number() == 0))
    return fail(Code::bad_config, "\"{}\" is not an http://host:port or https://host:port address", text);
  return HttpUrl{
      .host = std::string(url->encoded_host_address()),
      .port = url->has_port() ? url->port_number() : boost::urls::default_port(kind),
      .target = (url->encoded_path().empty() ? "/" : "") + std::string(url->encoded_target()),
      .is_https = is_https,
  };
}

}  // namespace hanse::net
