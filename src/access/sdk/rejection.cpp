// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/rejection.hpp"

#include <algorithm>

#include "access/sdk/jsonrpc_text.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "net/client/credential_settings.hpp"

namespace hanse::sdk {
namespace {

// Returns the server's reason in parentheses, or an empty string. A proxy's HTML page is not quoted.
std::string quoted_reason(const net::Endpoint& endpoint, const net::HttpResponse& response) {
  constexpr std::size_t kBodyBytesMax = 64U << 10, kReasonSizeMax = 300;
  if (response.body.size() > kBodyBytesMax) return {};
  std::string reason;
  if (response.content_type.starts_with("text/plain")) reason = response.body;
  else if (const auto result = result_of(response.body); !result && result.error().rpc_code != 0)
    reason = result.error().text;
  reason = endpoint.hide_secrets(std::string(trimmed(reason)));
  return reason.empty() ? "" : fmt::format(" ({})", printable(reason.substr(0, kReasonSizeMax)));
}

std::chrono::seconds parse_delay(std::string_view seconds) {
  constexpr std::uint64_t kSecondsMax = 3'600;
  return std::chrono::seconds(std::clamp<std::uint64_t>(parse_int<std::uint64_t>(seconds).value_or(1), 1, kSecondsMax));
}

std::string how_to_send_token(net::CredentialSource source) {
  using enum net::CredentialId;
  const std::string file = net::setting_name(token_file, source);
  if (source == net::CredentialSource::config_file) return fmt::format("give an API key or token with {}", file);
  const bool is_for_directory = source == net::CredentialSource::environment;
  return fmt::format(
      "give an API key or token{} with {} or {}{}", is_for_directory ? " from this node's policy" : "", file,
      net::setting_name(token, source),
      is_for_directory ? ", or run the command as the node's user"
                       : "; the node's user can pass the file rpc.token from the directory of the node or RPC service");
}

}  // namespace

std::chrono::seconds retry_after(const net::HttpResponse& response) {
  for (const net::HttpField& field : response.fields)
    if (net::equal_ignoring_case(field.name, "Retry-After")) return parse_delay(trimmed(field.value));
  return parse_delay("");
}

// An overloaded node uses the same codes, so only the text identifies a client's rate limit.
std::optional<std::chrono::seconds> retry_after(const Error& error) {
  constexpr std::int32_t kWeb3LimitExceeded = -32005;
  constexpr std::string_view kMarker = "; retry in ";
  if (error.rpc_code != kWeb3LimitExceeded && error.rpc_code != std::to_underlying(Code::rate_limited))
    return std::nullopt;
  const std::size_t at = error.text.rfind(kMarker);
  if (at == std::string::npos) return std::nullopt;
  const std::string_view rest = std::string_view(error.text).substr(at + kMarker.size());
  return parse_delay(rest.substr(0, rest.find(' ')));
}

Error describe_rejection(const net::Endpoint& endpoint, const net::HttpResponse& response) {
  const std::string status = fmt::format("HTTP status {}{}", response.status, quoted_reason(endpoint, response));
  if (response.status == kHttpUnauthorized) {
    const std::string text = endpoint.has_secret() ? "the key or token was rejected: " + status : status;
    return with_credential_hint(endpoint, {.code = Code::refused, .text = text, .rpc_code = kRpcAccessDenied});
  }
  if (response.status == kHttpTooManyRequests)
    return {Code::rate_limited,
            fmt::format("rate limit exceeded: {}; try again in {} s", status, retry_after(response).count())};
  if (response.status == 413)
    return {Code::bad_encoding, status + "; the request is too large for this port", Cause::request_too_large};
  if (response.status != 403) return {Code::bad_encoding, status + "; check that this is a JSON-RPC port"};
  if (endpoint.tls()) return {Code::refused, status};
  const std::string fix = endpoint.source() == net::CredentialSource::environment
                              ? "set " + net::setting_name(net::CredentialId::sdk, endpoint.source())
                              : "use an https:// URL";
  return {Code::refused,
          fmt::format("{}; {}, or check that the node's `[rpc] plain` or `web3_plain` allows this machine to connect "
                      "without TLS",
                      status, fix)};
}

Error with_credential_hint(const net::Endpoint& endpoint, Error error) {
  if (is_access_error(error) && !endpoint.has_secret()) error.text += "; " + how_to_send_token(endpoint.source());
  return error;
}

}  // namespace hanse::sdk
