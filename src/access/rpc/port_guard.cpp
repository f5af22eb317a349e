// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/port_guard.hpp"

#include <thread>

#include "access/rpc/answer.hpp"
#include "codec/json_writer.hpp"
#include "net/websocket/length_prefix.hpp"

namespace hanse::rpc {
namespace {

constexpr std::chrono::milliseconds kRejectionDelay{100};
constexpr int kTooManyRequests = 429, kLimitCode = -32005;

void add_retry_after(net::HttpResponse& response, std::uint32_t seconds) {
  response.fields.push_back({"Retry-After", std::to_string(seconds)});
  response.fields.push_back({"Access-Control-Expose-Headers", "Retry-After"});
}

bool is_batch_response(std::string_view body) { return body.starts_with('['); }

}  // namespace

// The body is a JSON-RPC error, because libraries show its message.
net::HttpResponse response_for(const auth::Rejection& rejection) {
  const std::int64_t code = rejection.status == kTooManyRequests ? kLimitCode
                            : rejection.retry_after_s != 0       ? int{kBusy}
                                                                 : int{kAccessDenied};
  JsonWriter json;
  json.begin_object().key("jsonrpc").text("2.0").key("id").raw("null").key("error").begin_object();
  json.key("code").number(code).key("message").text(rejection.reason).end_object();
  net::HttpResponse response{.status = rejection.status, .body = json.end_object().take()};
  if (rejection.status == 401) response.fields.push_back({"WWW-Authenticate", "Bearer"});
  if (rejection.retry_after_s != 0) add_retry_after(response, rejection.retry_after_s);
  return response;
}

void PortGuard::close() {
  const std::lock_guard lock(mutex_);
  io_ = nullptr;
}

void PortGuard::post(net::Task task, std::chrono::milliseconds delay) {
  const std::lock_guard lock(mutex_);
  if (io_) io_->next().after(delay, std::move(task));
}

void PortGuard::reject(const auth::Rejection& rejection, net::HttpReply reply) {
  post([response = response_for(rejection), reply = std::move(reply)]() mutable { reply(std::move(response)); },
       kRejectionDelay);
}

void PortGuard::serve(const ClientHandler& handler, net::HttpRequest request, net::HttpReply reply,
                      const auth::ClientPtr& client) {
  if (!client || !client->principal().budget) {
    handler(std::move(request), std::move(reply), client);
    return;
  }
  if (const auto within = client->check_budget(); !within) {
    reject({kTooManyRequests, "limit exceeded: " + within.error().text, client->take_retry_after_s().value_or(1)},
           std::move(reply));
    return;
  }
  // A batch keeps status 200, so that the client does not repeat the items that ran.
  auto checked_reply = [self = shared_from_this(), client,
                        reply = std::move(reply)](net::HttpResponse response) mutable {
    const auto retry_after_s = client->take_retry_after_s();
    if (!retry_after_s) {
      reply(std::move(response));
      return;
    }
    if (!is_batch_response(response.body)) response.status = kTooManyRequests;
    add_retry_after(response, *retry_after_s);
    self->post([response = std::move(response), reply = std::move(reply)]() mutable { reply(std::move(response)); },
               kRejectionDelay);
  };
  handler(std::move(request), std::move(checked_reply), client);
}

net::HttpHandler PortGuard::guard(auth::Port port, ClientHandler given) {
  // Second owners: requests that wait for an issuer's keys.
  const auto handler = std::make_shared<const ClientHandler>(std::move(given));
  return [self = shared_from_this(), port, handler](net::HttpRequest request, net::HttpReply reply) {
    // A browser sends no credential with a CORS preflight.
    if (!self->gate_ || self->gate_->is_open() || request.method == "OPTIONS") {
      (*handler)(std::move(request), std::move(reply), nullptr);
      return;
    }
    auto held = std::make_unique<net::HttpRequest>(std::move(request));
    const net::HttpRequest& seen = *held;
    self->gate_->authenticate(seen, port,
                              [self, handler, held = std::move(held), reply = std::move(reply),
                               io_thread = std::this_thread::get_id()](auth::Authentication result) mutable {
                                if (!result) {
                                  self->reject(result.error(), std::move(reply));
                                } else if (std::this_thread::get_id() == io_thread) {
                                  self->serve(*handler, std::move(*held), std::move(reply), result->client);
                                } else {
                                  self->post([self, handler, held = std::move(held), reply = std::move(reply),
                                              client = std::move(result->client)]() mutable {
                                    self->serve(*handler, std::move(*held), std::move(reply), client);
                                  });
                                }
                              });
  };
}

// The receiver owns the connection's registration, so that it ends with the session.
net::WebSocketReceiver PortGuard::guard_messages(net::WebSocketReceiver receiver, auth::ClientPtr client,
                                                 std::shared_ptr<auth::Gate::Connection> connection) {
  return [self = shared_from_this(), receiver = std::move(receiver), client = std::move(client),
          connection = std::move(connection)](net::WebSocketMessage message, net::WebSocketReply reply) mutable {
    if (!client && self->gate_->has_policy()) return;  // The gate is about to close this connection.
    if (!client || !client->principal().budget) {
      receiver(std::move(message), std::move(reply));
      return;
    }
    receiver(std::move(message), [self, client, reply = std::move(reply)](net::WebSocketMessage response) mutable {
      if (!client->take_retry_after_s()) reply(std::move(response));
      else
        self->post([response = std::move(response), reply = std::move(reply)]() mutable { reply(std::move(response)); },
                   kRejectionDelay);
    });
  };
}

net::UpgradeCheck PortGuard::guard_sessions(auth::Port port, SessionHandler handler,
                                            std::function<bool()> accepts_frames) {
  return [self = shared_from_this(), port, handler = std::move(handler), accepts_frames = std::move(accepts_frames)](
             const net::HttpRequest& request, net::UpgradeReply reply) {
    if (request.target == net::kLengthPrefixedTarget && !(accepts_frames && accepts_frames())) {
      reply(std::unexpected(net::HttpResponse{.status = 400, .content_type = "text/plain", .body = "Bad Request\n"}));
      return;
    }
    if (!self->gate_) {
      reply(net::WebSocketHandler([handler](const net::WebSocket& socket) { return handler(socket, nullptr); }));
      return;
    }
    self->gate_->authenticate(
        request, port, [self, handler, reply = std::move(reply)](auth::Authentication result) mutable {
          const auth::ClientPtr client = result ? result->client : nullptr;
          auto connection = result ? self->gate_->open_connection(std::move(*result)) : std::unexpected(result.error());
          if (!connection) {
            self->reject(connection.error(), [reply = std::move(reply)](net::HttpResponse response) mutable {
              reply(std::unexpected(std::move(response)));
            });
            return;
          }
          reply(net::WebSocketHandler([self, handler, client, connection = *connection](const net::WebSocket& socket) {
            self->gate_->watch(connection, [socket](const std::string& reason) { socket.reject(reason); });
            return self->guard_messages(handler(socket, client), client, connection);
          }));
        });
  };
}

}  // namespace hanse::rpc
