// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/vault_transit.hpp"

#include <arpa/inet.h>
#include <openssl/x509.h>

#include <nlohmann/json.hpp>

#include "base/config_file.hpp"
#include "base/encoding/base64.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "os/files.hpp"

namespace hanse::encryption {
namespace {

constexpr std::size_t kShownMax = 300;
constexpr std::size_t kResponseBytesMax = 64u << 10;

// Returns true if the text needs no escaping in a request line, a header or a JSON string.
bool is_plain_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~' && c != '"' && c != '\\'; });
}

bool is_loopback(const std::string& host) {
  in_addr address{};
  if (::inet_pton(AF_INET, host.c_str(), &address) == 1) return ntohl(address.s_addr) >> 24 == 127;
  return host == "localhost" || host == "::1";
}

Result<std::string> read_ca_file(const std::string& path) {
  auto pem = read_text_file(path);
  if (pem && !pem->contains("CERTIFICATE-----"))
    return fail(Code::bad_certificate, "{} contains no PEM certificate", path);
  return pem;
}

std::unexpected<Error> explain_failure(const TransferError& failure) {
  if (failure.error.code != Code::bad_certificate) return std::unexpected(failure.error);
  const bool is_chain_error = failure.x509_error > X509_V_ERR_UNSPECIFIED;
  return fail(Code::bad_certificate,
              "Vault's certificate is not trusted: {} (specify its CA with --vault-ca, or vault_ca in encryption.ini)",
              is_chain_error ? X509_verify_cert_error_string(failure.x509_error) : failure.error.text);
}

Result<std::string> call(const KeyService& service, std::string_view verb, std::string_view field,
                         std::string_view value, const std::string& response_field) {
  const auto url = parse_transit_url(service.vault_url);
  auto token = url ? read_secret_line(service.vault_token_file) : pass(url);
  if (!token) return token;
  if (!is_plain_word(*token))
    return fail(Code::bad_key, "invalid token in {}: it contains whitespace, quotes or non-ASCII characters",
                service.vault_token_file);
  TransferRequest request{
      .url = fmt::format("{}://{}:{}{}/{}/{}", url->has_tls ? "https" : "http",
                         url->host.contains(':') ? "[" + url->host + "]" : url->host, url->port, url->mount, verb,
                         url->name),
      .headers = {"X-Vault-Token: " + *token, "X-Vault-Request: true", "Content-Type: application/json"},
      .body = fmt::format(R"({{"{}":"{}"}})", field, value),
      .response_bytes_max = kResponseBytesMax};
  if (url->has_tls && !service.vault_ca.empty()) request.ca_pem = TRY(read_ca_file(service.vault_ca));
  const auto response = transfer(request);
  if (!response) return explain_failure(response.error());
  if (response->is_truncated)
    return fail(Code::too_large, "Vault's response is longer than {} bytes", kResponseBytesMax);
  return transit_field(*response, response_field);
}

}  // namespace

Result<TransitUrl> parse_transit_url(std::string_view text) {
  constexpr std::string_view kKeys = "/keys/";
  const auto refused = [&] {
    return fail(Code::bad_config, "invalid Vault URL {}; expected https://HOST:8200/v1/transit/keys/NAME",
                printable(text));
  };
  const UrlParts parts(text);
  const std::string scheme = in_lower_case(parts.scheme);
  if ((scheme != "http" && scheme != "https") || !is_plain_word(text) || text.find_first_of("?#@") != text.npos)
    return refused();
  const std::string_view path = parts.target.substr(0, parts.target.find_last_not_of('/') + 1);
  const std::size_t keys = path.rfind(kKeys);
  if (keys == path.npos || keys == 0 || path.find('/', keys + kKeys.size()) != path.npos) return refused();
  TransitUrl url{.has_tls = scheme == "https",
                 .mount = std::string(path.substr(0, keys)),
                 .name = std::string(path.substr(keys + kKeys.size()))};
  std::string_view host = parts.authority;
  std::optional<std::uint64_t> port = scheme == "https" ? 443 : 80;
  if (const std::size_t colon = host.rfind(':'); colon != host.npos && !host.ends_with(']')) {
    port = number_in(host.substr(colon + 1), 1, 65'535);
    host = host.substr(0, colon);
  }
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  if (!port || host.empty() || url.name.empty()) return refused();
  url.host = in_lower_case(host);
  url.port = static_cast<std::uint16_t>(*port);
  if (!url.has_tls && !is_loopback(url.host))
    return fail(Code::bad_config, "{} would send keys over the network without TLS; use https://", text);
  return url;
}

Result<std::string> transit_field(const TransferResponse& response, const std::string& field) {
  const auto json = nlohmann::json::parse(response.body, nullptr, false);
  if (response.status == 200) {
    if (const auto data = json.find("data"); data != json.end())
      if (const auto value = data->find(field); value != data->end() && value->is_string())
        return value->get<std::string>();
    return fail(Code::bad_frame, "the response has no data.{}; check that the URL points to Vault's transit engine",
                field);
  }
  std::string reasons;
  if (const auto errors = json.find("errors"); errors != json.end() && errors->is_array())
    for (const auto& error : *errors)
      if (error.is_string()) reasons += " " + error.get<std::string>();
  std::ranges::replace_if(reasons, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  const char* const hint = response.status == 403 ? " (the token is invalid, has expired, or has no access to this key)"
                           : response.status / 100 == 3 ? " (redirects are not followed; use the active server's URL)"
                                                        : "";
  return fail(response.status / 100 == 4 ? Code::bad_key : Code::unreachable, "Vault returned status {}{}: {}",
              response.status, hint,
              reasons.empty() ? "no reason given" : printable(trimmed(reasons).substr(0, kShownMax)));
}

Result<Bytes> transit_encrypt(const KeyService& service, BytesView plain) {
  const auto wrapped = TRY(call(service, "encrypt", "plaintext", to_base64(as_text(plain)), "ciphertext"));
  return to_bytes(wrapped);
}

Result<Bytes> transit_decrypt(const KeyService& service, BytesView wrapped) {
  if (!is_plain_word(as_text(wrapped))) return fail(Code::bad_key, "the key was not wrapped by Vault");
  const auto plain = TRY(call(service, "decrypt", "ciphertext", as_text(wrapped), "plaintext"));
  const auto bytes = from_base64(trimmed(plain), {.requires_padding = true});
  if (!bytes) return fail(Code::bad_frame, "Vault's response is not base64");
  return to_bytes(*bytes);
}

}  // namespace hanse::encryption
