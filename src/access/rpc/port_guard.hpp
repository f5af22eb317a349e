// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Puts the gate in front of a port's handlers. It authenticates each HTTP request and WebSocket handshake, and turns
// rejections into HTTP responses. A client that exceeds a limit gets its response after a short delay, because many
// clients retry immediately whatever the response says. Thread-safe.
#pragma once

#include <mutex>

#include "access/auth/gate.hpp"
#include "net/http/http_server.hpp"

namespace hanse::rpc {

using ClientHandler = std::function<void(net::HttpRequest, net::HttpReply, const auth::ClientPtr&)>;
using SessionHandler = std::function<net::WebSocketReceiver(const net::WebSocket&, const auth::ClientPtr&)>;

net::HttpResponse response_for(const auth::Rejection& rejection);

// It is shared with replies that are still pending, and these can outlive the server.
class PortGuard : public std::enable_shared_from_this<PortGuard> {
 public:
  // Without a gate, every client is accepted. `io` is used until close().
  PortGuard(auth::Gate* gate, net::IoPool& io) : gate_(gate), io_(&io) {}
  void close();

  net::HttpHandler guard(auth::Port port, ClientHandler handler);
  // Rejects length-prefixed sessions (net/websocket/length_prefix.hpp) unless `accepts_frames` returns true.
  net::UpgradeCheck guard_sessions(auth::Port port, SessionHandler handler, std::function<bool()> accepts_frames = {});
  // Runs the task on an I/O thread of the server, or drops it if the server has stopped.
  void post(net::Task task, std::chrono::milliseconds delay = {});

 private:
  void serve(const ClientHandler& handler, net::HttpRequest request, net::HttpReply reply,
             const auth::ClientPtr& client);
  void reject(const auth::Rejection& rejection, net::HttpReply reply);
  net::WebSocketReceiver guard_messages(net::WebSocketReceiver receiver, auth::ClientPtr client,
                                        std::shared_ptr<auth::Gate::Connection> connection);

  auth::Gate* const gate_;
  std::mutex mutex_;
  net::IoPool* io_;  // Null after close().
};

}  // namespace hanse::rpc
