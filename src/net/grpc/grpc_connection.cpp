// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Socket I/O of a gRPC connection. Output queued during one loop iteration is flushed together.
#include "net/grpc/grpc_connection.hpp"

#include <netinet/tcp.h>

#include <boost/asio/write.hpp>

#include "base/check.hpp"

namespace hanse::net {
namespace {

constexpr std::size_t kReadBytes = 64u << 10, kRecordBytes = 16u << 10, kWriteBytes = 256u << 10;
constexpr std::uint32_t kStreamsMax = 10'000, kWindowBytes = 8u << 20, kHeaderBytesMax = 64u << 10;
// Each cancelled or expired call resets its stream. nghttp2's default, 33 per second, would disconnect a busy client.
constexpr std::uint64_t kResetsPerSecondMax = 1000;
constexpr auto kShutdownGrace = std::chrono::seconds(2);
constexpr auto kWatchEvery = std::chrono::milliseconds(250);

// Pings must be rare, so the kernel finds out sooner whether the other machine is gone.
void keep_alive(int descriptor) {
  const auto set = [descriptor](int level, int name, int value) {
    ::setsockopt(descriptor, level, name, &value, sizeof value);
  };
  set(IPPROTO_TCP, TCP_NODELAY, 1);
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 10);
  set(IPPROTO_TCP, TCP_KEEPINTVL, 5);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, 30'000);
}

}  // namespace

GrpcConnection::GrpcConnection(IoLoop& loop, TlsRole role, std::shared_ptr<GrpcShared> shared)
    : loop_(loop), is_server_(role == TlsRole::accepted), shared_(std::move(shared)), socket_(loop.context().io) {
  if (shared_->config.tls) tls_.emplace(shared_->config.tls, role);
  shared_->connections.insert(this);
  nghttp2_option* options = nullptr;
  CHECK(nghttp2_option_new(&options) == 0);
  nghttp2_option_set_no_closed_streams(options, 1);
  nghttp2_option_set_stream_reset_rate_limit(options, kStreamsMax, kResetsPerSecondMax);
  CHECK((is_server_ ? nghttp2_session_server_new2 : nghttp2_session_client_new2)(&session_, callbacks(), this,
                                                                                 options) == 0);
  nghttp2_option_del(options);
  const nghttp2_settings_entry settings[] = {{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, kStreamsMax},
                                             {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, kWindowBytes},
                                             {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, kHeaderBytesMax},
                                             {NGHTTP2_SETTINGS_ENABLE_PUSH, 0}};
  CHECK(nghttp2_submit_settings(session_, 0, settings, is_server_ ? 3 : 4) == 0);
  CHECK(nghttp2_session_set_local_window_size(session_, 0, 0, 2 * kWindowBytes) == 0);
}

GrpcConnection::~GrpcConnection() {
  for (const auto& [id, stream] : streams_) stream->connection_ = nullptr;
  for (const auto& [id, stream] : streams_) {
    stream->on_message = {};
    stream->on_half_close = {};
    stream->on_drained = {};
    stream->on_end = {};
  }
  nghttp2_session_del(session_);
  shared_->connections.erase(this);
  shared_->slots.release(*this);
}

void GrpcConnection::watch() {
  if (is_closed_) return;
  const auto now = Clock::now();
  if (shared_->has_stopped) return close("the connection was closed");
  const GrpcServerConfig& config = shared_->config;
  if (!has_heard_ && now - made_at_ > config.limits.handshake_timeout) {
    if (config.on_rejected) config.on_rejected(GrpcRejection::handshake_timeout);
    close(fmt::format("no response within {} s", config.limits.handshake_timeout.count() / 1000));
    return;
  }
  is_watching_ = !is_server_ || !has_heard_ || incoming_bytes_ > 0;
  if (!is_watching_) return;
  for (const auto& [id, stream] : streams_)
    if (stream->deadline_ && *stream->deadline_ < now)
      reset(*stream, {GrpcCode::deadline_exceeded,
                      is_server_ ? "timed out receiving a message" : "timed out waiting for a response"});
  if (!is_server_) check_keepalive(now);
  loop_.after(kWatchEvery, [self = shared_from_this()] { self->watch(); });
}

void GrpcConnection::check_keepalive(Clock::time_point now) {
  const auto [interval, timeout] = shared_->keepalive;
  if (pinged_at_ && now - *pinged_at_ > timeout) {
    close("the server did not respond to a keepalive ping");
  } else if (!pinged_at_ && !streams_.empty() && now - received_at_ > interval) {
    pinged_at_ = now;
    nghttp2_submit_ping(session_, NGHTTP2_FLAG_NONE, nullptr);
    flush_soon();
  }
}

// The first GOAWAY tells the client to use a new connection, but admits the calls that are already on their way. The
// second names the last admitted call, and the connection closes when that has ended (RFC 9113 §6.8).
void GrpcConnection::end_if_idle(Clock::time_point now) {
  if (is_closed_ || !has_heard_) return;
  if (shutdown_ == Shutdown::none) {
    if (idle_since() > now - shared_->config.limits.idle_timeout) return;
    nghttp2_submit_shutdown_notice(session_);
    shutdown_ = Shutdown::announced;
  } else if (now < shutdown_step_at_) {
    return;
  } else if (shutdown_ == Shutdown::announced) {
    nghttp2_submit_goaway(session_, 0, nghttp2_session_get_last_proc_stream_id(session_), NGHTTP2_NO_ERROR, nullptr, 0);
    shutdown_ = Shutdown::final;
  } else if (idle_since() < now - shared_->config.limits.idle_timeout) {
    close("the connection was idle");  // The client is not reading, so the GOAWAY could not be sent.
    return;
  }
  shutdown_step_at_ = now + kShutdownGrace;
  flush_soon();
}

void GrpcConnection::begin(Tcp::socket socket) {
  if (is_closed_) return;
  socket_ = std::move(socket);
  keep_alive(socket_.native_handle());
  received_.resize(kReadBytes);
  is_ready_ = !tls_;
  if (const auto taken = take({}); !taken) return close(taken.error().text);
  flush();
  read();
}

void GrpcConnection::read() {
  socket_.async_read_some(asio::buffer(received_), [self = shared_from_this()](ErrorCode error, std::size_t count) {
    if (self->is_closed_) return;
    if (error || self->shared_->has_stopped) return self->close("the connection was closed");
    self->received_at_ = Clock::now();
    self->pinged_at_.reset();
    const auto taken = self->take(BytesView(self->received_).first(count));
    if (!taken) {
      self->flush();
      return self->close(taken.error().text);
    }
    if (!self->is_watching_ && self->incoming_bytes_ > 0) self->watch();
    self->flush_soon();
    self->read();
  });
}

Result<void> GrpcConnection::take(BytesView received) {
  if (!tls_) return take_plain(received);
  tls_->feed(received);
  for (std::array<std::uint8_t, kRecordBytes> record;;) {
    const auto count = TRY(tls_->read(record));
    if (!is_ready_ && tls_->is_established()) {
      is_ready_ = true;
      peer_ = std::make_shared<TlsPeer>(tls_->peer());
      for (const auto& [id, stream] : streams_) stream->peer_ = peer_;  // A client opens streams before the handshake.
    }
    if (tls_->out().size() > 2 * kWriteBytes)
      return fail(Code::too_large, "the peer is not reading from the connection");
    if (count == 0) return {};
    TRY(take_plain(BytesView(record).first(count)));
  }
}

Result<void> GrpcConnection::take_plain(BytesView bytes) {
  const ssize_t used = bytes.empty() ? 0 : nghttp2_session_mem_recv(session_, bytes.data(), bytes.size());
  if (used < 0) return fail(Code::bad_frame, "HTTP/2: {}", nghttp2_strerror(static_cast<int>(used)));
  return {};
}

void GrpcConnection::flush_soon() {
  if (std::exchange(is_flush_due_, true)) return;
  loop_.post([self = shared_from_this()] {
    self->is_flush_due_ = false;
    self->flush();
  });
}

void GrpcConnection::flush() {
  if (is_closed_ || is_writing_ || !socket_.is_open()) return;
  plain_.clear();
  sending_.clear();
  while (is_ready_ && plain_.size() < kWriteBytes) {
    const std::uint8_t* data = nullptr;
    const ssize_t count = nghttp2_session_mem_send(session_, &data);
    if (count < 0) return close(nghttp2_strerror(static_cast<int>(count)));
    if (count == 0) break;
    append(plain_, {data, static_cast<std::size_t>(count)});
  }
  if (tls_) tls_->write(plain_);
  sending_.swap(tls_ ? tls_->out() : plain_);
  for (const GrpcStreamPtr& stream : std::exchange(drained_, {}))
    if (stream->is_open() && stream->on_drained) stream->on_drained();
  if (sending_.empty()) {
    if (nghttp2_session_want_read(session_) == 0) close("the connection is closed");
    return;
  }
  is_writing_ = true;
  asio::async_write(socket_, asio::buffer(sending_), [self = shared_from_this()](ErrorCode error, std::size_t) {
    self->is_writing_ = false;
    if (error) self->close("the connection was closed");
    else self->flush();
  });
}

void GrpcConnection::close(const std::string& why) {
  if (std::exchange(is_closed_, true)) return;
  shared_->connections.erase(this);
  shared_->slots.release(*this);
  ErrorCode ignored;
  std::ignore = socket_.close(ignored);
  for (const auto& [id, stream] : streams_) stream->connection_ = nullptr;
  for (const auto& [id, stream] : std::exchange(streams_, {})) end(*stream, {GrpcCode::unavailable, why});
}

}  // namespace hanse::net
