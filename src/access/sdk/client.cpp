// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/client.hpp"

#include "access/sdk/jsonrpc_text.hpp"
#include "access/sdk/transport.hpp"

namespace hanse::sdk {

struct JsonRpcClient::Parts {
  net::ServerUrl url;
  std::uint32_t timeout_ms = kAnswerWithinMs;
  std::optional<HttpTransport> transport;  // none until the first call
};

JsonRpcClient::JsonRpcClient(net::ServerUrl url, std::uint32_t timeout_ms) : parts_(std::make_unique<Parts>()) {
  parts_->url = std::move(url);
  parts_->timeout_ms = timeout_ms;
}
JsonRpcClient::~JsonRpcClient() = default;
JsonRpcClient::JsonRpcClient(JsonRpcClient&&) noexcept = default;

const net::ServerUrl& JsonRpcClient::url() const { return parts_->url; }

Result<std::string> JsonRpcClient::call(std::string_view method, std::string_view params) {
  return result_in(TRY(post(request_text(method, params))));
}

Result<std::string> JsonRpcClient::post(std::string_view body) {
  if (!parts_->transport) {
    auto endpoint = TRY(net::Endpoint::open(parts_->url));
    parts_->transport.emplace(std::move(endpoint), std::chrono::milliseconds(parts_->timeout_ms));
  }
  const net::Endpoint& endpoint = parts_->transport->endpoint();
  auto response = TRY(parts_->transport->post(body));
  if (response.status != 200) {
    const Error error = describe_rejection(endpoint, response);
    return fail(error, "{}: {}", endpoint.name(), error.text);
  }
  return std::move(response.body);
}

Result<std::string> JsonRpcClient::result_in(std::string_view response) const {
  const net::Endpoint& endpoint = parts_->transport->endpoint();
  auto result = result_of(response);
  if (result) return result;
  result.error().text = endpoint.hide_secrets(std::move(result.error().text));
  return std::unexpected(with_credential_hint(endpoint, std::move(result.error())));
}

}  // namespace hanse::sdk
