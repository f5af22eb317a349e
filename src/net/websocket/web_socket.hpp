// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// WebSocket sessions (RFC 6455) on the port of an HTTP server: messages both ways, whole and of either kind. A session
// keeps the bounds of an HTTP connection: a message is as long as a body may be, so many are under way at once and as
// much may wait to be read; what the client did not ask for has a bound of its own, beyond which the session ends.
#pragma once

#include <functional>
#include <memory>
#include <string>

namespace hanse::net {

class WebSocketSession;  // web_socket_session.hpp, for the sources of this module

struct WebSocketMessage {
  std::string bytes;  // UTF-8 unless it is binary
  bool binary = false;
  // Not before the client has had 20 ms for the one before it: some handle messages that come together side by side.
  bool apart = false;
};

// A client that is there. Any thread; once the session has ended nothing happens.
class WebSocket {
 public:
  WebSocket(std::weak_ptr<WebSocketSession> session, std::string peer, std::string target = {})
      : session_(std::move(session)), peer_(std::move(peer)), target_(std::move(target)) {}
  const std::string& peer() const { return peer_; }  // address and port
  const std::string& target() const { return target_; }  // of the request that began the session
  // What it did not ask for, in the order of the calls. `gone`, where there is one, is called on the session's loop
  // once the message has left; not if the session ends first.
  void send(WebSocketMessage message, std::move_only_function<void()> gone = {}) const;
  void close() const;
  // Closes with status 1008 (policy violation). The client receives the start of `reason`.
  void reject(std::string reason) const;

 private:
  std::weak_ptr<WebSocketSession> session_;
  std::string peer_, target_;
};

// Answers a message, at most once and from any thread. Dropped: no answer is sent.
using WebSocketReply = std::move_only_function<void(WebSocketMessage)>;

// Takes the messages of one session, on its loop; must not block. Goes when the session ends.
using WebSocketReceiver = std::move_only_function<void(WebSocketMessage, WebSocketReply)>;

// Called for each session that begins.
using WebSocketHandler = std::function<WebSocketReceiver(WebSocket)>;

}  // namespace hanse::net
