// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An HTTP/1.1 server: keep-alive, pipelined requests answered in their order, every size and time bounded. A connection
// lives on one loop of the pool. A port takes TLS and plain HTTP: the first byte tells which it is. The handler is
// called there and must not block; it may answer at once or later, from any thread. Routing and JSON are the
// handler's affair. Where there is a handler for them, WebSocket sessions are taken on the same port.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/result.hpp"
#include "net/http/http_message.hpp"
#include "net/http/http_parse.hpp"
#include "net/http/origin_policy.hpp"
#include "net/http/plain.hpp"
#include "net/io.hpp"
#include "net/tls/tls.hpp"
#include "net/websocket/web_socket.hpp"

namespace hanse::net {

// Accepts a WebSocket handshake with the handler for its session, or rejects it with a response. Any thread.
using UpgradeReply = std::move_only_function<void(std::expected<WebSocketHandler, HttpResponse>)>;
using UpgradeCheck = std::function<void(const HttpRequest&, UpgradeReply)>;

struct HttpServerConfig {
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;                    // 0: any that is free; port() tells
  HttpLimits limits;                         // beyond: 413 or 431, then closed
  std::size_t connection_count_max = 1024;   // beyond: closed at once
  std::size_t connection_count_per_address_max = 512;   // likewise
  std::size_t pipeline_count_max = 64;       // requests of one connection not yet answered; beyond: it waits
  std::size_t answer_bytes_max = 4u << 20;   // of one connection, not yet written; beyond: it reads no further request
  std::size_t answer_bytes_all_max = 512u << 20;   // of all connections; beyond: 503 in place of an answer
  // Sent to a WebSocket client of our own accord and not yet written; beyond, unless it is one message: closed.
  std::size_t unasked_bytes_max = 16u << 20;
  std::uint32_t request_ms_max = 30'000;     // from a request's first byte to its last
  std::uint32_t idle_ms_max = 75'000;        // without a request
  std::uint32_t write_ms_max = 15'000;       // a client that does not read its answers
  std::uint32_t drain_ms_max = 2'000;        // stop() waits so long for answers that are due
  std::vector<HttpField> refusal_fields;     // of answers that no handler gave
  std::shared_ptr<const TlsContext> tls;     // until set_tls(); shared with every connection; none: without TLS only
  Plain plain = Plain::all;
  // Told of each client that was not let in, and why; on a loop.
  std::function<void(const std::string& peer, const Error& why)> turned_away;
  // If set, requests and WebSocket handshakes that it rejects get status 403, and responses get its CORS fields.
  std::optional<OriginPolicy> origin_policy = {};
  // If set, it decides on each WebSocket handshake, and the server's own WebSocket handler is not used.
  UpgradeCheck upgrade_check = {};
  // While it returns true, new connections get TlsEngine::allow_fisco2(). Those that need it cannot send HTTP requests.
  std::function<bool()> allows_fisco2_tls = {};
};

// Answers exactly once. Dropped without an answer, it answers 500.
using HttpReply = std::move_only_function<void(HttpResponse)>;
using HttpHandler = std::function<void(HttpRequest, HttpReply)>;

class HttpServer {
 public:
  // `io` outlives the server. Errors: bad_config (host), io (the port is taken).
  static Result<std::unique_ptr<HttpServer>> start(IoPool& io, HttpServerConfig config, HttpHandler handler,
                                                   WebSocketHandler web_socket_handler = {});
  ~HttpServer();

  // Accepts no more, answers what is due within drain_ms_max, closes; afterwards the handler is not called any more and
  // late answers go nowhere. Not from a thread of the pool.
  void stop();
  // In place of the context that it started with, if any. Clients that the new one does not admit are
  // turned away at once, whatever they are doing. Not from a thread of the pool.
  void set_tls(const std::shared_ptr<const TlsContext>& tls);
  void set_plain(Plain plain);  // Closes the connections that it excludes. Not from a thread of the pool.
  std::uint16_t port() const;
  std::size_t connection_count() const;
  std::size_t answer_bytes() const;   // not yet written

 private:
  struct Parts;
  explicit HttpServer(std::shared_ptr<Parts> parts);
  std::shared_ptr<Parts> parts_;   // second owner: the accept that waits
};

}  // namespace hanse::net
