// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/http_socket.hpp"

#include <linux/sockios.h>
#include <sys/ioctl.h>

#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>

#include "base/check.hpp"

namespace hanse::net {
namespace {

constexpr std::size_t kCiphertextBytes = 17u << 10;  // a record and its head
constexpr std::size_t kWriteBytes = 64u << 10;       // at once: what waits is then not there twice
constexpr std::size_t kUnreadMax = 2 * kWriteBytes;  // beyond, only TLS's own answers wait, for who does not read them

}  // namespace

struct HttpSocket::Tls {
  explicit Tls(std::shared_ptr<const TlsContext> context, TlsRole own_role = TlsRole::accepted)
      : role(own_role), engine(std::move(context), own_role) {}

  const TlsRole role;
  TlsEngine engine;
  Bytes ciphertext = Bytes(kCiphertextBytes);
  Bytes outgoing;  // is being sent
  bool sends = false;
  Done written;  // waits for what the engine has to send
  std::size_t written_count = 0;
};

HttpSocket::HttpSocket(Tcp::socket tcp) : tcp_(std::move(tcp)) {
  ErrorCode ignored;
  tcp_.set_option(Tcp::no_delay(true), ignored);
}

std::optional<Tcp::endpoint> HttpSocket::remote() const {
  ErrorCode error;
  const auto endpoint = tcp_.remote_endpoint(error);
  return error ? std::nullopt : std::optional(endpoint);
}

bool HttpSocket::is_from_here() const {
  const auto endpoint = remote();
  if (!endpoint) return false;
  const auto address = endpoint->address();
  if (address.is_v6() && address.to_v6().is_v4_mapped())
    return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6()).is_loopback();
  return address.is_loopback();
}

std::size_t HttpSocket::untaken_bytes() const {
  int bytes = 0;
  return ::ioctl(const_cast<Tcp::socket&>(tcp_).native_handle(), SIOCOUTQ, &bytes) == 0
             ? static_cast<std::size_t>(bytes)
             : 0;
}

bool HttpSocket::is_shaking_hands() const { return tls_ && !tls_->engine.is_established(); }

bool HttpSocket::uses_fisco2_tls() const { return tls_ && tls_->engine.uses_fisco2(); }

TlsPeer HttpSocket::tls_peer() const { return tls_->engine.peer(); }

Result<void> HttpSocket::judge_by(std::shared_ptr<const TlsContext> context) {
  return tls_ ? tls_->engine.judge_by(std::move(context)) : Result<void>();
}

void HttpSocket::begin_tls(std::shared_ptr<const TlsContext> context, std::string_view received, bool allows_fisco2) {
  tls_ = std::make_shared<Tls>(std::move(context));
  if (allows_fisco2) tls_->engine.allow_fisco2();
  CHECK(received.size() <= tls_->ciphertext.size());
  std::ranges::copy(as_bytes(received), tls_->ciphertext.begin());
  tls_->engine.feed(BytesView(tls_->ciphertext).first(received.size()));
}

void HttpSocket::dial_tls(std::shared_ptr<const TlsContext> context, std::move_only_function<void(ErrorCode)> done) {
  tls_ = std::make_shared<Tls>(std::move(context), TlsRole::dialed);
  continue_handshake(std::move(done), false);
}

void HttpSocket::continue_handshake(std::move_only_function<void(ErrorCode)> done, bool has_received) {
  const auto is_established = tls_->engine.handshake();
  flush();
  if (!is_established) problem_ = is_established.error();
  if (!is_established || *is_established) {
    done(is_established ? ErrorCode() : ErrorCode(asio::error::eof));
    return;
  }
  auto on_read = [self = shared_from_this(), done = std::move(done), has_received](ErrorCode error,
                                                                                   std::size_t count) mutable {
    const BytesView received = BytesView(self->tls_->ciphertext).first(count);
    if (!has_received && as_text(received).starts_with("HTTP/")) {
      self->problem_ = {Code::bad_config,
                        "this port does not use TLS; use an http:// URL, or enable TLS on the server"};
      error = asio::error::eof;
    }
    if (error) {
      done(error);
      return;
    }
    self->tls_->engine.feed(received);
    self->continue_handshake(std::move(done), true);
  };
  tcp_.async_read_some(asio::buffer(tls_->ciphertext), std::move(on_read));
}

void HttpSocket::answer_soon(Done done, ErrorCode error, std::size_t count) {
  asio::post(tcp_.get_executor(), [done = std::move(done), error, count]() mutable { done(error, count); });
}

// Reading does the handshake too, and what TLS itself has to say leaves with it.
void HttpSocket::read_tls(asio::mutable_buffer into, Done done) {
  const auto count = tls_->engine.read({static_cast<std::uint8_t*>(into.data()), into.size()});
  flush();
  if (!count || tls_->engine.out().size() > kUnreadMax) {
    // In TLS 1.3, a client learns only after its handshake that the server has rejected its certificate.
    const bool has_failed = tls_->role == TlsRole::dialed ? tls_->engine.is_broken() : !tls_->engine.is_established();
    if (!count && has_failed) problem_ = count.error();
    return answer_soon(std::move(done), asio::error::eof, 0);
  }
  if (*count > 0 || into.size() == 0) return answer_soon(std::move(done), {}, *count);
  tcp_.async_read_some(asio::buffer(tls_->ciphertext), [self = shared_from_this(), into, done = std::move(done)](
                                                           ErrorCode error, std::size_t count) mutable {
    if (error && !self->tls_->engine.is_established())
      self->problem_ = {Code::unreachable,
                        "the client disconnected during the TLS handshake; it may not trust this server's certificate"};
    if (error) return done(error, 0);
    self->tls_->engine.feed(BytesView(self->tls_->ciphertext).first(count));
    self->read_tls(into, std::move(done));
  });
}

void HttpSocket::write_tls(asio::const_buffer from, Done done) {
  const BytesView plaintext(static_cast<const std::uint8_t*>(from.data()), std::min(from.size(), kWriteBytes));
  if (tls_->engine.is_broken()) return answer_soon(std::move(done), asio::error::broken_pipe, 0);
  tls_->engine.write(plaintext);
  tls_->written = std::move(done), tls_->written_count = plaintext.size();
  flush();
}

void HttpSocket::flush() {
  if (tls_->sends) return;
  if (tls_->engine.out().empty()) {
    if (auto done = std::exchange(tls_->written, {})) answer_soon(std::move(done), {}, tls_->written_count);
    return;
  }
  tls_->sends = true;
  tls_->outgoing.clear();
  tls_->outgoing.swap(tls_->engine.out());
  asio::async_write(tcp_, asio::buffer(tls_->outgoing), [self = shared_from_this()](ErrorCode error, std::size_t) {
    self->tls_->sends = false;
    if (!error) return self->flush();
    if (auto done = std::exchange(self->tls_->written, {})) done(error, 0);
  });
}

// What TLS says last is a few bytes, which a socket takes at once if it takes anything.
void HttpSocket::finish() {
  ErrorCode ignored;
  if (tls_ && !tls_->sends) {
    tls_->engine.close();
    tcp_.non_blocking(true, ignored);
    tcp_.write_some(asio::buffer(tls_->engine.out()), ignored);
    tls_->engine.out().clear();
  }
  tcp_.shutdown(Tcp::socket::shutdown_send, ignored);
}

void HttpSocket::close() {
  ErrorCode ignored;
  tcp_.shutdown(Tcp::socket::shutdown_both, ignored);
  tcp_.close(ignored);
}

}  // namespace hanse::net
