// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocking transports to one node. They repeat only requests that the node has rejected without running them: after
// status 429 and its Retry-After, and after status 401 if the token file has changed. Not thread-safe.
#pragma once

#include "access/sdk/rejection.hpp"
#include "net/http/http_client.hpp"
#include "net/websocket/web_socket_client.hpp"

namespace hanse::sdk {

// One persistent HTTP connection, with its own I/O thread.
class HttpTransport {
 public:
  // `timeout` limits each request, and separately the total wait for a rate limit.
  HttpTransport(std::shared_ptr<const net::Endpoint> endpoint, std::chrono::milliseconds timeout,
                std::size_t body_bytes_max = net::HttpClientConfig().limits.body_bytes_max);

  // Returns the last response, whatever its status. Errors: those of HttpClient.
  Result<net::HttpResponse> post(std::string_view body);
  const net::Endpoint& endpoint() const { return *endpoint_; }

 private:
  const std::shared_ptr<const net::Endpoint> endpoint_;  // Shared with the HTTP client.
  const std::chrono::milliseconds timeout_;
  net::IoPool io_{1};
  net::HttpClient http_;
};

// Errors: those of WebSocketClient::connect() and describe_rejection().
Result<net::WebSocketClient> connect_web_socket(const net::Endpoint& endpoint, std::chrono::milliseconds timeout);

}  // namespace hanse::sdk
