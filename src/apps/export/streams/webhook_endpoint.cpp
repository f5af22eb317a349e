// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/webhook_endpoint.hpp"

#include <cstdlib>
#include <ctime>

#include "apps/export/streams/setting_lines.hpp"
#include "base/bytes.hpp"
#include "base/encoding/base64.hpp"
#include "crypto/tokens.hpp"
#include "os/files.hpp"
#include "os/transfer.hpp"

namespace hanse::exporter {
namespace {

Result<std::string> read_webhook_secrets(const WebhookOptions& options) {
  if (!options.secret_file.empty()) return read_text_file(options.secret_file);
  if (const char* value = std::getenv(options.secret_env.c_str())) return value;
  return fail(Code::bad_config, "the environment variable named in [sink] secret_env is not set");
}

Result<std::vector<std::string>> read_webhook_headers(const std::string& path) {
  if (path.empty()) return {};
  const std::string text = TRY(read_text_file(path));
  auto headers = setting_lines(text);
  for (const std::string& header : headers) {
    const std::size_t end = header.find_first_of(": \t");
    if (end == 0 || end == std::string::npos || header[end] != ':')
      return fail(Code::bad_config, "each line of {} must have the form Name: value", path);
  }
  return headers;
}

// The response's body is not quoted, because it may echo the request's credentials.
Result<void> send_webhook(const TransferRequest& request, const std::string& name) {
  const auto response = transfer(request);
  if (!response) {
    const Error& error = response.error().error;
    // A receiver that restarts causes truncated responses and failed handshakes.
    const Code code = error.code == Code::bad_frame ? Code::unreachable : error.code;
    return fail(code, "{}: {}", name, printable(error.text));
  }
  const int status = response->status;
  if (status / 100 == 2) return {};
  if (status == 410) return fail(Code::refused, "{} no longer accepts messages (HTTP 410); check [sink] url", name);
  if (status == 413)
    return fail(Code::too_large, "{} rejected {} bytes (HTTP 413); raise its limit or lower [sink] max_request_bytes",
                name, request.body.size());
  return fail(Code::unreachable, "{} returned HTTP {}; check [sink] url, the secret and the receiver's log", name,
              status);
}

}  // namespace

Result<std::vector<std::string>> parse_webhook_secrets(std::string_view text) {
  constexpr std::string_view kPrefix = "whsec_";
  auto secrets = setting_lines(text);
  for (std::string& secret : secrets)
    secret = secret.starts_with(kPrefix) ? from_base64(secret.substr(kPrefix.size())).value_or("") : "";
  const auto is_valid = [](const std::string& secret) { return secret.size() >= 24 && secret.size() <= 64; };
  if (!secrets.empty() && std::ranges::all_of(secrets, is_valid)) return secrets;
  return fail(Code::bad_config,
              "a webhook secret must be whsec_ followed by 24 to 64 bytes in base64; create one with: "
              "echo whsec_$(openssl rand -base64 32)");
}

std::string sign_webhook(std::span<const std::string> secrets, std::string_view id, std::int64_t time_s,
                         std::string_view body) {
  const std::string content = fmt::format("{}.{}.{}", id, time_s, body);
  std::string signatures;
  for (const std::string& secret : secrets) {
    signatures += signatures.empty() ? "v1," : " v1,";
    signatures += to_base64(as_text(hmac_sha256(secret, content)));
  }
  return signatures;
}

Result<PostWebhook> open_webhook_endpoint(const WebhookOptions& options) {
  const std::string secret_text = TRY(read_webhook_secrets(options));
  const auto secrets = TRY(parse_webhook_secrets(secret_text));
  TransferRequest common{.url = options.url, .uses_curl_environment = true, .timeout = options.timeout};
  if (!options.ca_file.empty()) common.ca_pem = TRY(read_text_file(options.ca_file));
  if (!options.ca_file.empty() && common.ca_pem.empty()) return fail(Code::bad_config, "{} is empty", options.ca_file);
  common.headers = TRY(read_webhook_headers(options.headers_file));
  common.headers.emplace_back("Content-Type: application/json");
  return [common, secrets, name = describe(options)](const std::string& id, const std::string& body) {
    const std::int64_t time_s = std::time(nullptr);
    TransferRequest request = common;
    request.body = body;
    request.headers.push_back("webhook-id: " + id);
    request.headers.push_back("webhook-timestamp: " + std::to_string(time_s));
    request.headers.push_back("webhook-signature: " + sign_webhook(secrets, id, time_s, body));
    return send_webhook(request, name);
  };
}

}  // namespace hanse::exporter
