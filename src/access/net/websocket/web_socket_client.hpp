// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A WebSocket client (RFC 6455) for programs that wait: the command line and tests. It has no thread of its own, so it
// answers a server's pings only while it sends or receives. Not for several threads at once.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "access/net/address.hpp"
#include "base/result.hpp"

namespace hanse::net {

class WebSocketClient {
 public:
  // Errors: unreachable, timeout, refused (no WebSocket there).
  static Result<WebSocketClient> connect(const HttpUrl& url, std::chrono::milliseconds within);
  ~WebSocketClient();
  WebSocketClient(WebSocketClient&&) noexcept;

  // One message, binary or text. After an error nothing more can be sent or received. Errors: unreachable, timeout.
  Result<void> send(std::string_view bytes, std::chrono::milliseconds within, bool binary = true);
  // The next message of at most kMessageBytesMax; none: there was none in time. Errors: unreachable.
  Result<std::optional<std::string>> receive(std::chrono::milliseconds within);

  static constexpr std::size_t kMessageBytesMax = 64u << 20;

 private:
  struct Impl;
  explicit WebSocketClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::net
