// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How the requests of a load reach a node: by HTTP, pipelined on a few connections, or as messages of WebSockets, plain
// as Ethereum's clients send them or wrapped as FISCO BCOS's do.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "net/http/http_client.hpp"

namespace hanse::bench {

enum class Way : std::uint8_t { http, web_socket, wire_messages };

class Line {
 public:
  using Callback = std::move_only_function<void(Result<net::HttpResponse>)>;

  virtual ~Line() = default;  // No callback runs afterwards.
  // Sends a JSON-RPC request with ID 1, or a batch. Thread-safe. The callback runs on another thread and must not
  // block. A WebSocket message arrives as a response with status 200.
  virtual void post(std::string text, Callback callback) = 0;
};

// The configuration must have an endpoint. Errors: those of sdk::connect_web_socket().
Result<std::unique_ptr<Line>> connect_line(net::IoPool& io, Way way, const net::HttpClientConfig& config);

}  // namespace hanse::bench
