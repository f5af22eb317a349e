// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/websocket/web_socket.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>

#include "base/check.hpp"
#include "base/text_encoding.hpp"
#include "net/websocket/length_prefix.hpp"
#include "net/websocket/web_socket_session.hpp"
#include "net/websocket/web_socket_teardown.hpp"

// As in http_parse.cpp: what a peer decides is no reason for an assert. Asio's headers stand above, with theirs.
#define BOOST_DISABLE_ASSERTS
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>

namespace hanse::net {

namespace beast = boost::beast;
namespace websocket = beast::websocket;

namespace {

constexpr std::chrono::milliseconds kApart{20};
constexpr std::size_t kReadBytes = 64u << 10;  // at once: a length that is only announced takes no memory

// The answer that a receiver holds. It knows the session weakly.
class Answer {
 public:
  explicit Answer(std::weak_ptr<WebSocketSession> session) : session_(std::move(session)) {}
  Answer(Answer&&) = default;
  ~Answer() { give({}); }
  void operator()(WebSocketMessage message) { give(std::move(message)); }

 private:
  void give(std::optional<WebSocketMessage> message) {
    if (const auto session = std::exchange(session_, {}).lock()) session->answered(std::move(message));
  }
  std::weak_ptr<WebSocketSession> session_;
};

beast::http::request<beast::http::empty_body> beast_request(const HttpRequest& request) {
  beast::http::request<beast::http::empty_body> out(beast::http::verb::get, request.target, 11);
  for (const HttpField& field : request.fields) out.insert(field.name, field.value);
  return out;
}

}  // namespace

void WebSocket::send(WebSocketMessage message, std::move_only_function<void()> gone) const {
  if (const auto session = session_.lock()) session->send(std::move(message), std::move(gone));
}
void WebSocket::close() const {
  if (const auto session = session_.lock()) session->close_soon();
}

void WebSocket::reject(std::string reason) const {
  if (const auto session = session_.lock()) session->close_soon(std::move(reason));
}

struct WebSocketSession::Wire {
  explicit Wire(std::shared_ptr<HttpSocket> own) : socket(std::move(own)), stream(*socket) {}
  const std::shared_ptr<HttpSocket> socket;
  websocket::stream<HttpSocket&, false> stream;  // without compression: it costs more memory than it is worth
  beast::flat_buffer message;                    // as much of it as has come
};

WebSocketSession::WebSocketSession(std::shared_ptr<HttpConnection> connection, HttpShared& shared,
                                   std::shared_ptr<HttpSocket> socket)
    : connection_(std::move(connection)), shared_(shared), wire_(std::make_unique<Wire>(std::move(socket))) {}

WebSocketSession::~WebSocketSession() {
  CHECK(ended_);
  shared_.answer_bytes -= waiting_bytes_;
  shared_.hold_request(message_bytes_, 0);
}

void WebSocketSession::accept(const HttpRequest& request, WebSocketHandler handler) {
  if (request.target == kLengthPrefixedTarget) {
    is_length_prefixed_ = true;
    wire_->message.commit(asio::buffer_copy(wire_->message.prepare(request.body.size()), asio::buffer(request.body)));
    shared_from_this()->open(handler, request.target);  // It may end at once, which releases its owner.
    return;
  }
  const HttpServerConfig& config = shared_.config;
  const auto ms = [](std::uint32_t count) { return std::chrono::milliseconds(count); };
  // Beast's own timer for idle clients sees only what they send, and ends one that is still reading.
  wire_->stream.set_option(
      websocket::stream_base::timeout{ms(config.request_ms_max), websocket::stream_base::none(), false});
  wire_->stream.control_callback([this](websocket::frame_type, beast::string_view) { heard(); });
  wire_->stream.set_option(websocket::stream_base::decorator(
      [](websocket::response_type& response) { response.erase(beast::http::field::server); }));
  wire_->stream.read_message_max(config.limits.body_bytes_max);
  wire_->stream.auto_fragment(false);
  wire_->stream.async_accept(beast_request(request), [self = shared_from_this(), target = request.target,
                                                      handler = std::move(handler)](ErrorCode error) {
    if (error || self->ended_) return self->end();
    self->open(handler, target);
  });
}

void WebSocketSession::open(const WebSocketHandler& handler, const std::string& target) {
  open_ = true;
  heard();
  receiver_ = handler(WebSocket(weak_from_this(), connection_->peer(), target));
  read();
}

bool WebSocketSession::may_read() {
  if (reading_ || ended_ || draining_) return false;
  const std::lock_guard lock(mutex_);
  paused_ = under_way_ >= shared_.config.pipeline_count_max || waiting_bytes_ > shared_.config.answer_bytes_max;
  return !paused_;
}

// The buffer may hold several messages. They wait there while the session is paused.
void WebSocketSession::read_length_prefixed() {
  beast::flat_buffer& buffer = wire_->message;
  while (may_read()) {
    const std::string_view received(static_cast<const char*>(buffer.cdata().data()), buffer.size());
    const auto size = first_message_size(received, shared_.config.limits.body_bytes_max);
    if (!size && shared_.config.turned_away) shared_.config.turned_away(connection_->peer(), size.error());
    if (!size || !shared_.hold_request(message_bytes_, buffer.size())) {
      end();
    } else if (*size != 0) {
      WebSocketMessage message{std::string(received.substr(0, *size)), true};
      buffer.consume(*size);
      if (*size > kReadBytes) buffer.shrink_to_fit();
      deliver(std::move(message));
    } else {
      reading_ = true;
      wire_->socket->async_read_some(buffer.prepare(kReadBytes),
                                     [self = shared_from_this()](ErrorCode error, std::size_t count) {
                                       self->wire_->message.commit(count);
                                       self->on_read(error);
                                     });
    }
  }
}

void WebSocketSession::deliver(WebSocketMessage message) {
  message_since_.reset();
  {
    const std::lock_guard lock(mutex_);
    ++under_way_;
  }
  const RequesterScope scope(connection_->requester());
  receiver_(std::move(message), Answer(weak_from_this()));
}

void WebSocketSession::read() {
  if (is_length_prefixed_) return read_length_prefixed();
  if (!may_read()) return;
  reading_ = true;
  wire_->stream.async_read_some(wire_->message, kReadBytes,
                                [self = shared_from_this()](ErrorCode error, std::size_t) { self->on_read(error); });
}

void WebSocketSession::on_read(ErrorCode error) {
  reading_ = false;
  if (error || ended_) return end();
  heard();
  if (!is_length_prefixed_ && wire_->stream.is_message_done()) {
    WebSocketMessage message{beast::buffers_to_string(wire_->message.data()), wire_->stream.got_binary()};
    wire_->message.clear();
    if (wire_->message.capacity() > kReadBytes) wire_->message.shrink_to_fit();
    deliver(std::move(message));
  }
  if (!shared_.hold_request(message_bytes_, wire_->message.size())) return end();
  read();
}

void WebSocketSession::answered(std::optional<WebSocketMessage> answer) {
  if (answer) put({std::move(*answer), true, {}});
  const std::lock_guard lock(mutex_);
  --under_way_;
  if (std::exchange(paused_, false)) connection_->loop().post([self = shared_from_this()] { self->read(); });
}

void WebSocketSession::send(WebSocketMessage message, std::move_only_function<void()> gone) {
  put({std::move(message), false, std::move(gone)});
}

void WebSocketSession::put(Outgoing outgoing) {
  const std::size_t bytes = outgoing.message.bytes.size();
  {
    const std::lock_guard lock(mutex_);
    if (closing_) return;
    const bool unread = unasked_bytes_ > 0 && unasked_bytes_ + bytes > shared_.config.unasked_bytes_max;
    // Where all together hold too much, those go who hold most of it.
    const bool too_much = (!outgoing.asked && unread) ||
                          (shared_.answer_bytes + bytes > shared_.config.answer_bytes_all_max &&
                           waiting_bytes_ + bytes > shared_.config.answer_bytes_max);
    if (too_much) {
      closing_ = true;
      connection_->loop().post([self = shared_from_this()] { self->end(); });
      return;
    }
    if (!outgoing.asked) unasked_bytes_ += bytes;
    waiting_bytes_ += bytes;
    shared_.answer_bytes += bytes;
    waiting_.push_back(std::move(outgoing));
    if (std::exchange(writes_, true)) return;
  }
  if (connection_->loop().is_current()) return write();
  connection_->loop().post([self = shared_from_this()] { self->write(); });
}

void WebSocketSession::write() {
  if (ended_) return;
  {
    const std::lock_guard lock(mutex_);
    writes_ = !waiting_.empty();
    if (!writes_) return;
    writing_ = std::move(waiting_.front());
    waiting_.pop_front();
  }
  const auto since = std::chrono::steady_clock::now() - written_at_;
  if (!writing_.message.apart || since >= kApart) return write_now();
  connection_->loop().after(kApart - std::chrono::duration_cast<std::chrono::milliseconds>(since),
                            [self = shared_from_this()] { self->write_now(); });
}

void WebSocketSession::write_now() {
  if (ended_ || !open_) return;
  is_writing_ = true;
  auto done = [self = shared_from_this()](ErrorCode error, std::size_t) { self->on_written(error); };
  // One write per message, and so its own TLS record: the FISCO BCOS Go SDK decodes only one message per read.
  if (is_length_prefixed_)
    return asio::async_write(*wire_->socket, asio::buffer(writing_.message.bytes), std::move(done));
  wire_->stream.binary(writing_.message.binary);
  wire_->stream.async_write(asio::buffer(writing_.message.bytes), std::move(done));
}

void WebSocketSession::on_written(ErrorCode error) {
  is_writing_ = false;
  written_at_ = std::chrono::steady_clock::now();
  if (error || ended_) return end();
  bool resumes;
  {
    const std::lock_guard lock(mutex_);
    const std::size_t bytes = writing_.message.bytes.size();
    if (!writing_.asked) unasked_bytes_ -= bytes;
    waiting_bytes_ -= bytes;
    shared_.answer_bytes -= bytes;
    resumes = paused_;
  }
  if (auto gone = std::exchange(writing_, {}).gone) gone();   // and its bytes
  write();
  if (resumes) read();
}

void WebSocketSession::check_deadlines(std::chrono::steady_clock::time_point now) {
  if (wire_->message.size() > 0 && !message_since_ && reading_) message_since_ = now;
  const auto past = [now](auto since, std::uint32_t ms) { return now - since > std::chrono::milliseconds(ms); };
  if ((message_since_ && past(*message_since_, shared_.config.request_ms_max)) ||
      (is_writing_ && past(wire_->socket->write_began(), shared_.config.write_ms_max)))
    return end();
  if (draining_) return drain();
  check_idle(now);
}

void WebSocketSession::heard() {
  alive_since_ = std::chrono::steady_clock::now();
  pinged_at_.reset();
}

// Who takes what we write is there, however long that takes; a ping would wait behind it. And while we do not read, we
// hear nothing of anybody. A ping has half of the time to be answered in, also where this sweep itself comes late.
void WebSocketSession::check_idle(std::chrono::steady_clock::time_point now) {
  const std::size_t untaken = wire_->socket->untaken_bytes();
  if (is_writing_ || !reading_ || std::exchange(untaken_bytes_, untaken) != untaken) alive_since_ = now;
  const std::chrono::milliseconds half(shared_.config.idle_ms_max / 2);
  if (!open_ || now - alive_since_ <= half) return;
  if (!pinged_at_) {
    pinged_at_ = now;
    if (!is_length_prefixed_) wire_->stream.async_ping({}, [self = shared_from_this()](ErrorCode) {});
  } else if (now - alive_since_ > 2 * half && now - *pinged_at_ > half) {
    end();
  }
}

void WebSocketSession::drain() {
  {
    const std::lock_guard lock(mutex_);
    draining_ = open_ && (under_way_ > 0 || waiting_bytes_ > unasked_bytes_);
  }
  if (!draining_) go_away();
}

void WebSocketSession::go_away(std::string_view reason) {
  draining_ = false;
  if (!std::exchange(open_, false) || is_length_prefixed_) return end();
  {
    const std::lock_guard lock(mutex_);
    closing_ = true;
    waiting_.clear();
  }
  websocket::close_reason closing(reason.empty() ? websocket::close_code::going_away
                                                 : websocket::close_code::policy_error);
  // RFC 6455 allows 123 bytes of UTF-8.
  for (reason = reason.substr(0, closing.reason.max_size()); !is_utf8(reason);) reason.remove_suffix(1);
  closing.reason.assign(reason.data(), reason.size());
  wire_->stream.async_close(closing, [self = shared_from_this()](ErrorCode) { self->end(); });
}

void WebSocketSession::close_soon(std::string reason) {
  connection_->loop().post([self = shared_from_this(), reason = std::move(reason)] { self->go_away(reason); });
}

void WebSocketSession::end() {
  if (ended_) return;
  ended_ = true;
  receiver_ = nullptr;
  std::deque<Outgoing> given_up;  // goes after the lock: those who wait for it may say something
  {
    const std::lock_guard lock(mutex_);
    closing_ = true;
    waiting_.swap(given_up);
  }
  wire_->socket->close();  // pending operations return with an error and let go of this
  connection_->close();
}

}  // namespace hanse::net
