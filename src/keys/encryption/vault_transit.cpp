// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/vault_transit.hpp"

#include <arpa/inet.h>
#include <openssl/evp.h>

#include <nlohmann/json.hpp>

#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::encryption {
namespace {

constexpr std::size_t kShownMax = 300;

// It can stand in a request line, a field and a JSON string as it is.
bool is_plain_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~' && c != '"' && c != '\\'; });
}

bool is_this_machine(const std::string& host) {
  in_addr address{};
  if (::inet_pton(AF_INET, host.c_str(), &address) == 1) return ntohl(address.s_addr) >> 24 == 127;
  return host == "localhost" || host == "::1";
}

std::string to_base64(BytesView bytes) {
  Bytes text(4 * ((bytes.size() + 2) / 3) + 1);
  text.resize(static_cast<std::size_t>(EVP_EncodeBlock(text.data(), bytes.data(), static_cast<int>(bytes.size()))));
  return std::string(as_text(text));
}

// OpenSSL decodes each = as a byte of zero.
Result<Bytes> from_base64(std::string_view text) {
  Bytes bytes(text.size() + 1);
  const int size = EVP_DecodeBlock(bytes.data(), as_bytes(text).data(), static_cast<int>(text.size()));
  const int padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
  if (size < padding) return fail(Code::bad_frame, "its answer is not base64");
  bytes.resize(static_cast<std::size_t>(size - padding));
  return bytes;
}

Result<std::string> call(const KeyService& service, std::string_view verb, std::string_view field,
                         std::string_view value, const std::string& answered_field) {
  const auto url = parse_transit_url(service.vault_url);
  const auto token = url ? read_secret_line(service.vault_token_file) : pass(url);
  if (!token) return token;
  if (!is_plain_word(*token))
    return fail(Code::bad_key, "{} holds no token: it has blanks, quotes or letters beyond ASCII",
                service.vault_token_file);
  const std::string body = fmt::format(R"({{"{}":"{}"}})", field, value);
  const auto answer =
      exchange(url->server, service.vault_ca,
               fmt::format("POST {}/{}/{} HTTP/1.1\r\nHost: {}\r\nX-Vault-Token: {}\r\nX-Vault-Request: true\r\n"
                           "Content-Type: application/json\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{}",
                           url->mount, verb, url->name, url->authority, *token, body.size(), body));
  return answer ? transit_field(*answer, answered_field) : pass(answer);
}

}  // namespace

Result<TransitUrl> parse_transit_url(std::string_view text) {
  constexpr std::string_view kKeys = "/keys/";
  const auto refused = [&] {
    return fail(Code::bad_config, "{} is not like https://HOST:8200/v1/transit/keys/NAME", printable(text));
  };
  const std::size_t scheme_end = text.find("://");
  const std::string scheme = in_lower_case(text.substr(0, scheme_end));
  if (scheme_end == text.npos || (scheme != "http" && scheme != "https") || !is_plain_word(text) ||
      text.find_first_of("?#@") != text.npos)
    return refused();
  const std::string_view rest = text.substr(scheme_end + 3, text.find_last_not_of('/') - scheme_end - 2);
  const std::size_t path = rest.find('/'), keys = rest.rfind(kKeys);
  if (keys == rest.npos || keys <= path || rest.find('/', keys + kKeys.size()) != rest.npos) return refused();
  TransitUrl url{.authority = std::string(rest.substr(0, path)),
                 .mount = std::string(rest.substr(path, keys - path)),
                 .name = std::string(rest.substr(keys + kKeys.size()))};
  std::string_view host = url.authority;
  std::optional<std::uint64_t> port = scheme == "https" ? 443 : 80;
  if (const std::size_t colon = host.rfind(':'); colon != host.npos && !host.ends_with(']'))
    port = number_in(host.substr(colon + 1), 1, 65'535), host = host.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  if (!port || host.empty() || url.name.empty()) return refused();
  url.server = {scheme == "https", in_lower_case(host), static_cast<std::uint16_t>(*port)};
  if (!url.server.has_tls && !is_this_machine(url.server.host))
    return fail(Code::bad_config, "{} would send keys through the network without TLS: write https://", text);
  return url;
}

Result<std::string> transit_field(const HttpAnswer& answer, const std::string& field) {
  const auto json = nlohmann::json::parse(answer.body, nullptr, false);
  if (answer.status == 200) {
    if (const auto data = json.find("data"); data != json.end())
      if (const auto value = data->find(field); value != data->end() && value->is_string())
        return value->get<std::string>();
    return fail(Code::bad_frame, "its answer has no data.{}: it is not the transit engine of Vault", field);
  }
  std::string words;
  if (const auto errors = json.find("errors"); errors != json.end() && errors->is_array())
    for (const auto& error : *errors)
      if (error.is_string()) words += " " + error.get<std::string>();
  std::ranges::replace_if(words, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  const char* const hint = answer.status == 403       ? " (the token is wrong, has expired, or may not use this key)"
                           : answer.status / 100 == 3 ? " (no redirection is followed: name the active server)"
                                                      : "";
  return fail(answer.status / 100 == 4 ? Code::bad_key : Code::unreachable, "it answers with the status {}{}: {}",
              answer.status, hint, words.empty() ? "no reason given" : printable(trimmed(words).substr(0, kShownMax)));
}

Result<Bytes> transit_encrypt(const KeyService& service, BytesView plain) {
  const auto wrapped = call(service, "encrypt", "plaintext", to_base64(plain), "ciphertext");
  if (!wrapped) return pass(wrapped);
  return to_bytes(*wrapped);
}

Result<Bytes> transit_decrypt(const KeyService& service, BytesView wrapped) {
  if (!is_plain_word(as_text(wrapped))) return fail(Code::bad_key, "it was not wrapped by Vault");
  const auto plain = call(service, "decrypt", "ciphertext", as_text(wrapped), "plaintext");
  return plain ? from_base64(*plain) : pass(plain);
}

}  // namespace hanse::encryption
