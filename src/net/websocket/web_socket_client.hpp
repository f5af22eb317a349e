// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A blocking WebSocket client (RFC 6455) for the CLI and tests. It has no thread, so it responds to pings only while
// sending or receiving. It is not thread-safe.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "net/client/endpoint.hpp"
#include "net/http/http_message.hpp"

namespace hanse::net {

class WebSocketClient {
 public:
  // Errors: unreachable, timeout, those of TlsEngine, and refused. If the server responds without accepting the
  // handshake, `rejection` receives its response.
  static Result<WebSocketClient> connect(const Endpoint& endpoint, std::chrono::milliseconds within,
                                         std::optional<HttpResponse>* rejection = nullptr);
  ~WebSocketClient();
  WebSocketClient(WebSocketClient&&) noexcept;

  // Sends one message. Fails with unreachable or timeout, after which the client is unusable.
  Result<void> send(std::string_view bytes, std::chrono::milliseconds within, bool binary = true);
  // Returns the next message of at most kMessageBytesMax, or nothing on a timeout. Fails with unreachable.
  Result<std::optional<std::string>> receive(std::chrono::milliseconds within);

  static constexpr std::size_t kMessageBytesMax = 64u << 20;

 private:
  struct Impl;
  explicit WebSocketClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::net
