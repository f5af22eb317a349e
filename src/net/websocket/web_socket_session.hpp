// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One WebSocket session: it takes over the socket of an HTTP connection, which stays as its place among the server's
// connections. Beast does the protocol; here is what waits and how much of it may. On the connection's loop, but for
// send(), answered() and close_soon(). It also runs the sessions of length_prefix.hpp, which bypass Beast.
#pragma once

#include <deque>
#include <mutex>
#include <optional>

#include "net/http/http_connection.hpp"
#include "net/websocket/web_socket.hpp"

namespace hanse::net {

class WebSocketSession : public std::enable_shared_from_this<WebSocketSession> {
 public:
  WebSocketSession(std::shared_ptr<HttpConnection> connection, HttpShared& shared, std::shared_ptr<HttpSocket> socket);
  ~WebSocketSession();

  void accept(const HttpRequest& request, WebSocketHandler handler);
  void check_deadlines(std::chrono::steady_clock::time_point now);
  void drain();  // reads no further, and closes once the client has the answers that are due
  void end();    // not from within the receiver

  void send(WebSocketMessage message, std::move_only_function<void()> gone);
  void answered(std::optional<WebSocketMessage> answer);  // of one message that the receiver was given
  void close_soon(std::string reason = {});

 private:
  struct Wire;  // Beast's part
  struct Outgoing {
    WebSocketMessage message;
    bool asked = false;
    std::move_only_function<void()> gone;
  };

  void go_away(std::string_view reason = {});  // Sends status 1001, or 1008 if there is a reason.
  void open(const WebSocketHandler& handler, const std::string& target);
  bool may_read();
  void read();
  void read_length_prefixed();
  void deliver(WebSocketMessage message);
  void on_read(ErrorCode error);
  void put(Outgoing outgoing);
  void write();
  void write_now();
  void on_written(ErrorCode error);
  void check_idle(std::chrono::steady_clock::time_point now);
  void heard();

  const std::shared_ptr<HttpConnection> connection_;  // knows this one until it is closed
  HttpShared& shared_;
  const std::unique_ptr<Wire> wire_;
  WebSocketReceiver receiver_;
  std::size_t message_bytes_ = 0;  // as much of a message as has come
  bool is_length_prefixed_ = false;
  bool open_ = false, reading_ = false, is_writing_ = false, draining_ = false, ended_ = false;
  std::optional<std::chrono::steady_clock::time_point> message_since_;  // as the sweep saw it first
  std::chrono::steady_clock::time_point alive_since_ = std::chrono::steady_clock::now();
  std::size_t untaken_bytes_ = 0;                                   // of what was written, as the sweep saw it last
  std::optional<std::chrono::steady_clock::time_point> pinged_at_;  // since it was heard last
  Outgoing writing_;
  std::chrono::steady_clock::time_point written_at_;  // the message before it

  std::mutex mutex_;  // of what follows; held for moments
  std::deque<Outgoing> waiting_;
  std::size_t waiting_bytes_ = 0, unasked_bytes_ = 0;  // with what is being written
  std::size_t under_way_ = 0;                          // messages that were not answered yet
  bool writes_ = false;                                // somebody takes what waits
  bool paused_ = false;                                // reading is
  bool closing_ = false;                               // takes nothing more to send
};

}  // namespace hanse::net
