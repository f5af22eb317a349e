// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/client/server_url.hpp"

#include <arpa/inet.h>

#include <algorithm>

#include "base/display/nearest_word.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "net/client/credential_settings.hpp"
#include "net/tls/tls_protocol.hpp"

namespace hanse::net {
namespace {

constexpr std::string_view kKeySegment = "/key/", kGroupsSegment = "/groups/";

// Removes the scheme from the text and returns it, including "://".
std::string_view take_scheme(std::string_view& text) {
  const std::size_t end = text.find_first_of(":/@?#");
  if (end == text.npos || !text.substr(end).starts_with("://")) return {};
  const std::string_view scheme = text.substr(0, end + 3);
  text.remove_prefix(scheme.size());
  return scheme;
}

std::string key_in_target(std::string_view target) {
  std::string_view path = target.substr(0, target.find('?'));
  if (path.ends_with('/')) path.remove_suffix(1);
  const std::size_t last = path.rfind('/');
  if (last == path.npos || !path.substr(0, last + 1).ends_with(kKeySegment)) return {};
  return std::string(path.substr(last + 1));
}

// Proxies and RPC providers put keys into paths of any form, so only a group's path is known to be public.
std::string redact_path(std::string_view path) {
  std::string shown;
  if (path.starts_with(kGroupsSegment)) {
    shown = path.substr(0, path.find('/', kGroupsSegment.size()));
    path.remove_prefix(shown.size());
  }
  if (path.size() <= 1) return shown + std::string(path);
  return shown + (path.starts_with(kKeySegment) ? "/key/***" : "/***");
}

Result<void> check_tls_settings(const ClientCredentials& given, bool is_https) {
  using enum CredentialId;
  const auto is_set = [&](CredentialId id) { return !(given.*setting_of(id).member).empty(); };
  const auto name = [&](CredentialId id) { return setting_name(id, given.source); };
  for (const CredentialId id : {ca, server_name, certificate, key, sdk, tls_protocol})
    if (is_set(id) && !is_https) return fail(Code::bad_config, "{} requires an https:// or wss:// URL", name(id));
  for (const CredentialId id : {ca, certificate, key})
    if (is_set(id) && is_set(sdk)) return fail(Code::bad_config, "{} cannot be combined with {}", name(id), name(sdk));
  if (is_set(certificate) != is_set(key))
    return fail(Code::bad_config, "{} and {} must be used together", name(certificate), name(key));
  if (!is_set(tls_protocol)) return {};
  if (!given.has_certificate())
    return fail(Code::bad_config, "{} requires {} or {}", name(tls_protocol), name(sdk), name(certificate));
  if (std::ranges::count(kTlsProtocolNames, given.tls_protocol) == 0)
    return fail(Code::bad_config, "{}: expected tls, tlcp or tls-sm{}", name(tls_protocol),
                did_you_mean(given.tls_protocol, {kTlsProtocolNames.begin(), kTlsProtocolNames.end()}));
  return {};
}

}  // namespace

Result<SplitUrl> split_url(std::string_view text) {
  std::string_view rest = text;
  const std::string_view scheme = take_scheme(rest);
  SplitUrl split;
  if (const std::size_t at = rest.substr(0, rest.find('/')).rfind('@'); at != rest.npos) {
    split.user_info = percent_decode(rest.substr(0, at));
    rest.remove_prefix(at + 1);
  }
  auto url = parse_url(std::string(scheme) + std::string(rest));
  if (!url || url->host.find_first_of("?#") != std::string::npos)
    return fail(Code::bad_config, "\"{}\" is not an http://host:port or https://host:port address", redact_url(text));
  split.url = std::move(*url);
  split.key = key_in_target(split.url.target);
  return split;
}

std::string redact_url(std::string_view text) {
  const std::string_view scheme = take_scheme(text);
  // The last @ counts even after a slash, because a password may contain a slash that was not escaped.
  if (const std::size_t at = text.rfind('@'); at != text.npos) {
    if (text.substr(0, at).contains(kKeySegment)) return printable(scheme) + "***";
    text.remove_prefix(at + 1);
  }
  text = text.substr(0, text.find_first_of("?#"));
  const std::size_t slash = std::min(text.find('/'), text.size());
  return printable(fmt::format("{}{}{}", scheme, text.substr(0, slash), redact_path(text.substr(slash))));
}

bool is_loopback_host(const std::string& host) {
  std::array<std::uint8_t, 4> v4{};
  in6_addr v6{};
  if (::inet_pton(AF_INET, host.c_str(), v4.data()) == 1) return v4[0] == 127;
  if (::inet_pton(AF_INET6, host.c_str(), &v6) == 1) return IN6_IS_ADDR_LOOPBACK(&v6);
  return in_lower_case(host) == "localhost";
}

Result<void> check_server_url(const ServerUrl& server) {
  const ClientCredentials& given = server.credentials;
  const auto split = TRY(split_url(server.text));
  TRY(check_tls_settings(given, split.url.is_https));
  if (!given.token.empty() && !given.token_file.empty())
    return fail(Code::bad_config, "set only one of {} and {}", setting_of(CredentialId::token).variable,
                setting_of(CredentialId::token_file).variable);
  if (given.has_token() && split.has_secret())
    return fail(Code::bad_config, "{} already contains a credential; remove either that credential or {}", server,
                setting_name(CredentialId::token_file, given.source));
  if ((given.has_token() || split.has_secret()) && !split.url.is_https && !is_loopback_host(split.url.host))
    return fail(Code::bad_config, "a key or token is never sent to another machine without TLS; use https:// for {}",
                server);
  return {};
}

}  // namespace hanse::net
