// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/address.hpp"

#include "base/encoding/url_parts.hpp"
#include "base/lower_case.hpp"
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
  const std::string_view whole = text;
  HttpUrl url;
  const UrlParts parts(text);
  const std::string scheme = in_lower_case(parts.scheme);
  url.is_https = scheme == "https" || scheme == "wss";
  if (url.is_https) url.port = 443;
  if (url.is_https || scheme == "http" || scheme == "ws") text = parts.after_scheme;
  if (const auto slash = text.find('/'); slash != text.npos) {
    url.target = text.substr(slash);
    text = text.substr(0, slash);
  }
  const bool has_port = text.find(':', text.starts_with('[') ? std::min(text.find(']'), text.size()) : 0) != text.npos;
  auto address = parse_host_port(has_port ? std::string(text) : fmt::format("{}:{}", text, url.port));
  if (!address || url.target.find_first_of(" \r\n\t") != std::string::npos)
    return fail(Code::bad_config, "\"{}\" is not an http://host:port or https://host:port address", whole);
  url.host = std::move(address->host);
  url.port = address->port;
  return url;
}

}  // namespace hanse::net
