// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/net/http/blocking_http_client.hpp"

#include <boost/asio/connect.hpp>
#include <boost/asio/write.hpp>

#include "access/net/io_context.hpp"

namespace hanse::net {

// Operations progress only inside wait(). After an error, the connection must be destroyed.
class BlockingHttpClient::Connection {
 public:
  std::chrono::steady_clock::time_point deadline;

  Result<void> open(const HttpUrl& url, const std::shared_ptr<const TlsContext>& tls) {
    ErrorCode error;
    const auto endpoints = Tcp::resolver(io_).resolve(url.host, std::to_string(url.port), error);
    if (error) return fail(Code::unreachable, "{}", error.message());
    asio::async_connect(socket_, endpoints, [this](ErrorCode result, const Tcp::endpoint&) { outcome_ = result; });
    TRY(wait());
    std::ignore = socket_.set_option(Tcp::no_delay(true), error);
    if (!tls) return {};
    engine_.emplace(tls, TlsRole::dialed);
    while (true) {
      const bool is_established = TRY(engine_->handshake());
      if (is_established) return {};
      TRY(write({}));
      engine_->feed(TRY(read_socket()));
    }
  }

  Result<void> write(BytesView bytes) {
    if (engine_ && !bytes.empty()) engine_->write(bytes);
    outgoing_ = engine_ ? std::exchange(engine_->out(), {}) : to_bytes(bytes);
    asio::async_write(socket_, asio::buffer(outgoing_), [this](ErrorCode result, std::size_t) { outcome_ = result; });
    return wait();
  }

  // The bytes are valid until the next call.
  Result<BytesView> read() {
    if (!engine_) return read_socket();
    while (true) {
      const std::size_t count = TRY(engine_->read(plaintext_));
      if (count > 0) return BytesView(plaintext_).first(count);
      engine_->feed(TRY(read_socket()));
    }
  }

 private:
  static constexpr std::size_t kBufferBytes = 128U << 10;

  Result<void> wait() {
    outcome_.reset();
    io_.restart();
    io_.run_until(deadline);
    if (!outcome_) return fail(Code::timeout, "no response in time");
    if (*outcome_ == asio::error::eof) return fail(Code::unreachable, "the server closed the connection");
    if (*outcome_) return fail(Code::unreachable, "{}", outcome_->message());
    return {};
  }

  Result<BytesView> read_socket() {
    socket_.async_read_some(asio::buffer(incoming_), [this](ErrorCode result, std::size_t count) {
      outcome_ = result;
      incoming_size_ = count;
    });
    TRY(wait());
    return BytesView(incoming_).first(incoming_size_);
  }

  Bytes outgoing_;
  Bytes incoming_ = Bytes(kBufferBytes);
  std::size_t incoming_size_ = 0;
  Bytes plaintext_ = Bytes(kBufferBytes);
  std::optional<ErrorCode> outcome_;
  asio::io_context io_{1};
  Tcp::socket socket_{io_};
  std::optional<TlsEngine> engine_;
};

BlockingHttpClient::BlockingHttpClient(HttpUrl url, std::shared_ptr<const TlsContext> tls, HttpLimits limits)
    : url_(std::move(url)), tls_(std::move(tls)), limits_(limits) {}

BlockingHttpClient::~BlockingHttpClient() = default;

Result<HttpResponse> BlockingHttpClient::send(std::string_view request,
                                              std::chrono::steady_clock::time_point deadline) {
  const bool is_new = connection_ == nullptr;
  auto connection = is_new ? std::make_unique<Connection>() : std::move(connection_);
  connection->deadline = deadline;
  if (is_new) TRY(connection->open(url_, tls_));
  TRY(connection->write(as_bytes(request)));
  HttpResponseParser parser(limits_);
  std::string unparsed;
  while (!parser.done()) {
    unparsed += as_text(TRY(connection->read()));
    const auto used = parser.put(unparsed);
    if (!used || unparsed.size() - *used > limits_.header_bytes_max)
      return fail(Code::bad_frame, "the response is not valid HTTP or is too large");
    unparsed.erase(0, *used);
  }
  if (parser.keep_alive() && unparsed.empty()) connection_ = std::move(connection);
  return parser.take();
}

Result<HttpResponse> BlockingHttpClient::post(std::string_view body, std::chrono::milliseconds timeout) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  const std::string request =
      fmt::format("POST {} HTTP/1.1\r\nHost: {}\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
                  url_.target, to_text({url_.host, url_.port}), body.size(), body);
  const bool is_reused = connection_ != nullptr;
  auto response = send(request, deadline);
  if (is_reused && !response && response.error().code == Code::unreachable) return send(request, deadline);
  return response;
}

}  // namespace hanse::net
