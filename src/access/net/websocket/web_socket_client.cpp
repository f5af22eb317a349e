// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/net/websocket/web_socket_client.hpp"

#include <boost/asio/connect.hpp>

#include "access/net/io_context.hpp"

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
  Error lost(const ErrorCode& error) const { return {Code::unreachable, fmt::format("{}: {}", name, error.message())}; }

  asio::io_context io{1};
  Tcp::resolver resolver{io};
  websocket::stream<Tcp::socket, false> stream{io};
  std::string name;  // host:port
  beast::flat_buffer message;
  Outcome read;
  bool reading = false;
};

WebSocketClient::WebSocketClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
WebSocketClient::~WebSocketClient() = default;
WebSocketClient::WebSocketClient(WebSocketClient&&) noexcept = default;

Result<WebSocketClient> WebSocketClient::connect(const HttpUrl& url, std::chrono::milliseconds within) {
  auto impl = std::make_unique<Impl>();
  impl->name = to_text({url.host, url.port});
  Impl::Outcome connected, greeted;
  impl->resolver.async_resolve(
      url.host, std::to_string(url.port), [&](ErrorCode error, const Tcp::resolver::results_type& found) {
        if (error) connected = error;
        else
          asio::async_connect(impl->stream.next_layer(), found,
                              [&](ErrorCode failed, const Tcp::endpoint&) { connected = failed; });
      });
  if (!impl->run(connected, within)) return fail(Code::timeout, "{} did not respond", impl->name);
  if (*connected) return std::unexpected(impl->lost(*connected));
  ErrorCode ignored;
  std::ignore = impl->stream.next_layer().set_option(Tcp::no_delay(true), ignored);
  impl->stream.read_message_max(kMessageBytesMax);
  impl->stream.async_handshake(impl->name, url.target, [&](ErrorCode error) { greeted = error; });
  if (!impl->run(greeted, within)) return fail(Code::timeout, "{} did not respond", impl->name);
  if (*greeted) return fail(Code::refused, "WebSocket handshake with {} failed: {}", impl->name, greeted->message());
  return WebSocketClient(std::move(impl));
}

Result<void> WebSocketClient::send(std::string_view bytes, std::chrono::milliseconds within, bool binary) {
  Impl::Outcome sent;
  impl_->stream.binary(binary);
  impl_->stream.async_write(asio::buffer(bytes), [&](ErrorCode error, std::size_t) { sent = error; });
  if (!impl_->run(sent, within)) {
    ErrorCode ignored;
    std::ignore = impl_->stream.next_layer().close(ignored);
    impl_->run(sent, within);  // Lets the write fail and release `bytes`.
    return fail(Code::timeout, "timed out sending to {}", impl_->name);
  }
  if (*sent) return std::unexpected(impl_->lost(*sent));
  return {};
}

Result<std::optional<std::string>> WebSocketClient::receive(std::chrono::milliseconds within) {
  if (!std::exchange(impl_->reading, true))
    impl_->stream.async_read(impl_->message,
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
