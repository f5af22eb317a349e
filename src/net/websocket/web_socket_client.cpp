// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/websocket/web_socket_client.hpp"

#include <boost/asio/connect.hpp>

#include "net/io_context.hpp"
#include "net/websocket/web_socket_teardown.hpp"

// As in web_socket.cpp.
#define BOOST_DISABLE_ASSERTS
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>

namespace hanse::net {

namespace beast = boost::beast;
namespace websocket = beast::websocket;

// Operations progress only inside run(), on the caller's thread. A read that times out resumes on the next call.
struct WebSocketClient::Impl {
  using Outcome = std::optional<ErrorCode>;  // Empty while in progress.

  // Returns false on a timeout.
  bool run(const Outcome& outcome, std::chrono::milliseconds within) {
    const auto until = std::chrono::steady_clock::now() + within;
    io.restart();
    while (!outcome && io.run_one_until(until) > 0) {
    }
    return outcome.has_value();
  }
  Error lost(const ErrorCode& error) const {
    if (socket && socket->tls_problem())
      return socket->tls_problem()->with_text(fmt::format("{}: {}", name, socket->tls_problem()->text));
    return {Code::unreachable, fmt::format("{}: {}", name, error.message())};
  }
  // After an error of these two, the object must be destroyed, because its handlers refer to local variables.
  Result<void> open_socket(const Endpoint& endpoint, std::chrono::milliseconds within);
  Result<void> upgrade(const Endpoint& endpoint, std::chrono::milliseconds within,
                       std::optional<HttpResponse>* rejection);

  asio::io_context io{1};
  std::shared_ptr<HttpSocket> socket;  // Its pending operations share it.
  std::optional<websocket::stream<HttpSocket&, false>> stream;
  std::string name;  // host:port
  beast::flat_buffer message;
  Outcome read;
  bool reading = false;
};

WebSocketClient::WebSocketClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
WebSocketClient::~WebSocketClient() = default;
WebSocketClient::WebSocketClient(WebSocketClient&&) noexcept = default;

Result<void> WebSocketClient::Impl::open_socket(const Endpoint& endpoint, std::chrono::milliseconds within) {
  Tcp::resolver resolver(io);
  Tcp::socket tcp(io);
  Outcome connected;
  resolver.async_resolve(endpoint.url().host, std::to_string(endpoint.url().port),
                         [&](ErrorCode error, const Tcp::resolver::results_type& found) {
                           if (error) connected = error;
                           else
                             asio::async_connect(tcp, found,
                                                 [&](ErrorCode failed, const Tcp::endpoint&) { connected = failed; });
                         });
  if (!run(connected, within)) return fail(Code::timeout, "{} did not respond", name);
  if (*connected) return std::unexpected(lost(*connected));
  socket = std::make_shared<HttpSocket>(std::move(tcp));
  if (!endpoint.tls()) return {};
  Outcome secured;
  socket->dial_tls(endpoint.tls(), [&](ErrorCode error) { secured = error; });
  if (!run(secured, within)) return fail(Code::timeout, "{} did not complete the TLS handshake", name);
  if (*secured) return std::unexpected(lost(*secured));
  return {};
}

Result<void> WebSocketClient::Impl::upgrade(const Endpoint& endpoint, std::chrono::milliseconds within,
                                            std::optional<HttpResponse>* rejection) {
  stream.emplace(*socket);
  stream->read_message_max(kMessageBytesMax);
  stream->set_option(
      websocket::stream_base::decorator([authorization = endpoint.authorization()](websocket::request_type& request) {
        if (!authorization.empty()) request.set(beast::http::field::authorization, authorization);
      }));
  Outcome greeted;
  websocket::response_type response;
  stream->async_handshake(response, name, endpoint.url().target, [&](ErrorCode error) { greeted = error; });
  if (!run(greeted, within)) return fail(Code::timeout, "{} did not respond", name);
  if (!*greeted) return {};
  if (socket->tls_problem()) return std::unexpected(lost(*greeted));
  if (rejection != nullptr && *greeted == websocket::error::upgrade_declined) {
    HttpResponse& copy = rejection->emplace();
    copy.status = static_cast<int>(response.result_int());
    copy.content_type = std::string(response[beast::http::field::content_type]);
    copy.body = std::move(response.body());
    for (const auto& field : response)
      copy.fields.push_back({std::string(field.name_string()), std::string(field.value())});
  }
  return fail(Code::refused, "WebSocket handshake with {} failed: {}", name, greeted->message());
}

Result<WebSocketClient> WebSocketClient::connect(const Endpoint& endpoint, std::chrono::milliseconds within,
                                                 std::optional<HttpResponse>* rejection) {
  auto impl = std::make_unique<Impl>();
  impl->name = to_text({endpoint.url().host, endpoint.url().port});
  TRY(impl->open_socket(endpoint, within));
  TRY(impl->upgrade(endpoint, within, rejection));
  return WebSocketClient(std::move(impl));
}

Result<void> WebSocketClient::send(std::string_view bytes, std::chrono::milliseconds within, bool binary) {
  Impl::Outcome sent;
  impl_->stream->binary(binary);
  impl_->stream->async_write(asio::buffer(bytes), [&](ErrorCode error, std::size_t) { sent = error; });
  if (!impl_->run(sent, within)) {
    impl_->socket->close();
    impl_->run(sent, within);  // Lets the write fail and release `bytes`.
    return fail(Code::timeout, "timed out sending to {}", impl_->name);
  }
  if (*sent) return std::unexpected(impl_->lost(*sent));
  return {};
}

Result<std::optional<std::string>> WebSocketClient::receive(std::chrono::milliseconds within) {
  if (!std::exchange(impl_->reading, true))
    impl_->stream->async_read(impl_->message,
                              [impl = impl_.get()](ErrorCode error, std::size_t) { impl->read = error; });
  if (!impl_->run(impl_->read, within)) return std::nullopt;
  if (*impl_->read) return std::unexpected(impl_->lost(*impl_->read));
  std::string message = beast::buffers_to_string(impl_->message.data());
  impl_->message.clear();
  impl_->read.reset();
  impl_->reading = false;
  return message;
}

}  // namespace hanse::net
