// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/http_connection.hpp"

#include <boost/asio/write.hpp>

#include "base/check.hpp"
#include "net/address.hpp"
#include "net/websocket/length_prefix.hpp"
#include "net/websocket/web_socket_session.hpp"

namespace hanse::net {
namespace {

constexpr std::size_t kReadBytes = 16u << 10;        // A longer head enlarges the buffer, up to the limit.
constexpr std::size_t kJoinBodyBytesMax = 4u << 10;  // a shorter body is copied behind its head: one buffer to write
constexpr std::chrono::seconds kLingerMax{1};
// A client that has closed only its sending side looks like one that has gone. Its queries get this long to end.
constexpr std::chrono::seconds kHalfClosedTime{1};

bool requires_certificate(const TlsContext& tls) { return !tls.files().authorities.text.empty(); }

// The reply that a handler holds. It knows the connection weakly: a client that has gone leaves nothing behind.
class Answer {
 public:
  Answer(std::weak_ptr<HttpConnection> connection, std::uint64_t slot_number)
      : connection_(std::move(connection)), slot_number_(slot_number) {}
  Answer(Answer&&) = default;
  ~Answer() {
    if (!connection_.expired())
      (*this)({.status = 500, .content_type = "text/plain", .body = "the request was dropped\n"});
  }
  void operator()(HttpResponse response) {
    const auto connection = std::exchange(connection_, {}).lock();
    if (!connection) return;
    if (connection->loop().is_current()) return connection->answer(slot_number_, std::move(response));
    connection->loop().post([connection, number = slot_number_, response = std::move(response)]() mutable {
      connection->answer(number, std::move(response));
    });
  }

 private:
  std::weak_ptr<HttpConnection> connection_;
  std::uint64_t slot_number_;
};

}  // namespace

HttpConnection::HttpConnection(std::shared_ptr<HttpShared> shared, OriginCount::Ticket ticket, HttpLoopSide& side,
                               Tcp::socket socket)
    : presence_(std::move(shared), std::move(ticket)),
      shared_(*presence_),
      side_(side),
      socket_(std::make_shared<HttpSocket>(std::move(socket))),
      parser_(shared_.config.limits),
      buffer_(kReadBytes, '\0') {}

HttpConnection::~HttpConnection() {
  CHECK(closed_);
  count_answer_bytes(0, answer_bytes_);
  shared_.hold_request(request_bytes_, 0);
}

void HttpConnection::count_answer_bytes(std::size_t added, std::size_t gone) {
  answer_bytes_ += added - gone;
  shared_.answer_bytes += added - gone;
}

void HttpConnection::start() {
  if (const auto remote = socket_->remote()) peer_ = to_text({remote->address().to_string(), remote->port()});
  requester_ = std::make_shared<Requester>(peer_.substr(0, peer_.rfind(':')));
  is_from_loopback_ = socket_->is_from_here();
  idle_since_ = side_.now = std::chrono::steady_clock::now();
  side_.connections.insert(shared_from_this());
  if (shared_.stopping) return close();
  read();
}

void HttpConnection::close() {
  if (closed_) return;
  closed_ = true;
  if (requester_) requester_->leave();
  side_.connections.erase(shared_from_this());
  if (const auto session = std::exchange(web_socket_, {})) return session->end();
  socket_->close();  // pending operations return with an error and let go of this
}

void HttpConnection::read() {
  if (reading_ || closed_ || web_socket_ || awaits_upgrade_ || (is_full() && !lingering_)) return;
  if (begin_ > 0) {
    std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
    end_ -= std::exchange(begin_, 0);
  }
  reading_ = true;
  socket_->async_read_some(
      asio::buffer(buffer_.data() + end_, buffer_.size() - end_),
      [self = shared_from_this()](ErrorCode error, std::size_t count) { self->on_read(error, count); });
}

void HttpConnection::on_read(ErrorCode error, std::size_t count) {
  reading_ = false;
  if (closed_) return;
  if (error && socket_->tls_problem()) turn_away(*socket_->tls_problem());
  if (error) {   // a client may close its sending side and still wait for answers
    ending_ = true;
    requester_->leave_after(kHalfClosedTime);
    if (error != asio::error::eof || lingering_ || unanswered() == 0) close();
    return;
  }
  if (ending_) {
    begin_ = end_ = 0;   // what follows the last request we take is thrown away
  } else {
    end_ += count;
    if (!std::exchange(is_new_, false) || lets_in()) parse();
  }
  read();
}

// The first byte of a TLS session is that of a handshake record (RFC 8446, 5.1), with which no HTTP request begins.
bool HttpConnection::lets_in() {
  if (side_.tls && buffer_[begin_] == '\x16') {
    was_asked_for_certificate_ = requires_certificate(*side_.tls);
    const auto& allows_fisco2 = shared_.config.allows_fisco2_tls;
    socket_->begin_tls(side_.tls, {buffer_.data() + begin_, end_ - begin_}, allows_fisco2 && allows_fisco2());
    begin_ = end_ = 0;
    request_since_ = side_.now;
    return false;
  }
  const auto allowed = check_plain_allowed();
  if (allowed) return true;
  turn_away(allowed.error());
  refuse(403, allowed.error().text);
  write();
  return false;
}

Result<void> HttpConnection::check_plain_allowed() const {
  const Plain plain = shared_.plain;
  if (plain == Plain::all || (plain == Plain::loopback && is_from_loopback_)) return {};
  return fail(Code::bad_certificate, "TLS is required{}",
              plain == Plain::none ? "" : " for connections from other machines");
}

void HttpConnection::check_plain() {
  if (is_new_ || socket_->has_tls()) return;
  const auto allowed = check_plain_allowed();
  if (allowed) return;
  turn_away(allowed.error());
  close();
}

void HttpConnection::turn_away(const Error& why) {
  if (shared_.config.turned_away) shared_.config.turned_away(peer_, why);
}

void HttpConnection::judge_by(const std::shared_ptr<const TlsContext>& tls) {
  auto admitted = socket_->judge_by(tls);
  if (socket_->has_tls() && !was_asked_for_certificate_ && requires_certificate(*tls))
    admitted = fail(Code::bad_certificate, "the port now requires a client certificate");
  if (admitted) return;
  turn_away(admitted.error());
  close();
}

void HttpConnection::parse() {
  parsing_ = true;
  while (begin_ < end_ && !ending_ && !is_full()) {
    if (!parser_.started()) {
      request_since_ = side_.now;
      const bool is_first = first_slot_number_ == 0 && slots_.empty();
      if (is_first && shared_.config.upgrade_check && starts_length_prefix(buffer_[begin_])) {
        begin_length_prefixed();
        break;
      }
    }
    const auto used = parser_.put({buffer_.data() + begin_, end_ - begin_});
    if (!used) {
      refuse(used.error());
      break;
    }
    begin_ += *used;
    if (parser_.done()) {
      dispatch();
      continue;
    }
    if (!shared_.hold_request(request_bytes_, request_bytes_ + *used)) {
      refuse(503, "too many partially received requests; retry later");
      break;
    }
    if (parser_.take_expects_continue()) go_on();
    if (begin_ == 0 && end_ == buffer_.size()) {  // One line fills the buffer, so no read is in progress.
      if (buffer_.size() < shared_.config.limits.header_bytes_max)
        buffer_.resize(shared_.config.limits.header_bytes_max);
      else refuse(431);
    }
    break;
  }
  parsing_ = false;
  write();
}

void HttpConnection::go_on() {
  slots_.push_back({.ready = true, .head = "HTTP/1.1 100 Continue\r\n\r\n"});
  count_answer_bytes(slots_.back().bytes(), 0);
}

void HttpConnection::describe_client(HttpRequest& request) {
  request.peer = peer_;
  request.is_from_loopback = is_from_loopback_;
  request.has_tls = socket_->has_tls();
  if (request.has_tls && !certificate_) certificate_ = std::make_shared<const TlsPeer>(socket_->tls_peer());
  if (certificate_ && !certificate_->subject.empty()) request.certificate = certificate_;
}

// The origin policy does not apply, because a web page cannot choose the first bytes of a connection.
void HttpConnection::begin_length_prefixed() {
  HttpRequest request{.method = "GET", .target = std::string(kLengthPrefixedTarget)};
  describe_client(request);
  request.body = buffer_.substr(begin_, end_ - begin_);
  begin_ = end_ = 0;
  check_upgrade(std::move(request), {});
}

void HttpConnection::dispatch() {
  Slot slot{.close_after = !parser_.keep_alive(), .http_1_0 = parser_.is_http_1_0()};
  HttpRequest request = parser_.take();
  shared_.hold_request(request_bytes_, 0);
  describe_client(request);
  if (socket_->uses_fisco2_tls()) {
    refuse(403, "secp256k1 and the SM TLS of FISCO BCOS 2.x are accepted only for its Channel protocol");
    return;
  }
  if (const auto& policy = shared_.config.origin_policy) {
    if (const auto allowed = check_request(*policy, request); !allowed) {
      turn_away(allowed.error());
      refuse(403, allowed.error().text);
      return;
    }
    slot.origin = request.field("Origin");
  }
  if ((shared_.web_socket_handler || shared_.config.upgrade_check) && request.method == "GET" &&
      equal_ignoring_case(request.field("Upgrade"), "websocket")) {
    check_upgrade(std::move(request), std::move(slot));
    return;
  }
  slot.without_body = request.method == "HEAD";
  if (slot.close_after) ending_ = true;
  slots_.push_back(std::move(slot));
  const std::uint64_t number = first_slot_number_ + slots_.size() - 1;
  const RequesterScope scope(requester_);
  shared_.handler(std::move(request), Answer(weak_from_this(), number));
}

// The handshake holds the only slot while it is checked, so that a rejection is sent like any other response.
void HttpConnection::check_upgrade(HttpRequest request, Slot slot) {
  if (unanswered() != 0 || begin_ < end_) return refuse(400);  // who asks for it waits for the answer (RFC 6455, 4.1)
  ending_ = true;
  if (!shared_.config.upgrade_check) {
    upgrade(request, shared_.web_socket_handler);
    return;
  }
  awaits_upgrade_ = true;
  slot.close_after = true;
  slots_.push_back(std::move(slot));
  auto resume = [request](HttpConnection& self, std::expected<WebSocketHandler, HttpResponse> decision) {
    self.awaits_upgrade_ = false;
    if (self.closed_) return;
    if (!decision) {
      self.answer(self.first_slot_number_, std::move(decision.error()));
    } else if (self.shared_.stopping) {
      self.close();
    } else {
      self.slots_.clear();
      self.upgrade(request, std::move(*decision));
    }
  };
  shared_.config.upgrade_check(request, [weak = weak_from_this(), resume = std::move(resume)](auto decision) {
    if (const auto self = weak.lock())
      self->loop().post([self, resume, decision = std::move(decision)] { resume(*self, decision); });
  });
}

void HttpConnection::upgrade(const HttpRequest& request, WebSocketHandler handler) {
  std::string().swap(buffer_);
  begin_ = end_ = 0;
  web_socket_ = std::make_shared<WebSocketSession>(shared_from_this(), shared_, socket_);
  web_socket_->accept(request, std::move(handler));
}

void HttpConnection::refuse(HttpStatus status, std::string_view why) {
  ending_ = true;
  slots_.push_back({.close_after = true});
  fill(slots_.back(), {.status = status,
                       .content_type = "text/plain",
                       .fields = shared_.config.refusal_fields,
                       .body = fmt::format("{}\n", why.empty() ? reason_phrase(status) : why)});
}

void HttpConnection::answer(std::uint64_t slot_number, HttpResponse response) {
  if (closed_) return;
  CHECK(slot_number >= first_slot_number_ && slot_number - first_slot_number_ < slots_.size());
  if (shared_.answer_bytes + response.body.size() > shared_.config.answer_bytes_all_max)
    response = {.status = 503,
                .content_type = "text/plain",
                .fields = shared_.config.refusal_fields,
                .body = "too many responses are queued for slow clients\n"};
  fill(slots_[slot_number - first_slot_number_], std::move(response));
  if (parsing_ || write_is_posted_) return;
  if (slots_.back().ready) return write();
  // Answers to the other requests mostly stand right behind this one in the loop's queue.
  write_is_posted_ = true;
  loop().post([self = shared_from_this()] {
    self->write_is_posted_ = false;
    self->write();
  });
}

void HttpConnection::fill(Slot& slot, HttpResponse response) {
  slot.ready = true;
  slot.close_after |= ending_ && &slot == &slots_.back();
  std::string& head = slot.head;
  head.reserve(256 + (response.body.size() <= kJoinBodyBytesMax ? response.body.size() : 0));
  fmt::format_to(std::back_inserter(head), "HTTP/1.1 {} {}\r\n", response.status, reason_phrase(response.status));
  if (response.status != 204) fmt::format_to(std::back_inserter(head), "Content-Length: {}\r\n", response.body.size());
  if (!response.content_type.empty()) head.append("Content-Type: ").append(response.content_type).append("\r\n");
  if (slot.close_after)
    head.append("Connection: close\r\n");
  else if (slot.http_1_0)
    head.append("Connection: keep-alive\r\n");
  if (const auto& policy = shared_.config.origin_policy)
    for (HttpField& field : cors_fields(*policy, slot.origin)) response.fields.push_back(std::move(field));
  for (const HttpField& field : response.fields)
    head.append(field.name).append(": ").append(field.value).append("\r\n");
  head.append("\r\n");
  if (!slot.without_body) {
    if (response.body.size() <= kJoinBodyBytesMax)
      head.append(response.body);
    else
      slot.body = std::move(response.body);
  }
  count_answer_bytes(slot.bytes(), 0);
}

void HttpConnection::write() {
  if (closed_ || !writing_.empty()) return;
  std::vector<asio::const_buffer> buffers;
  while (!slots_.empty() && slots_.front().ready) {
    writing_.push_back(std::move(slots_.front()));
    slots_.pop_front();
    ++first_slot_number_;
  }
  if (writing_.empty()) return;
  for (auto slot = writing_.begin(); slot != writing_.end();) {
    Slot& first = *slot++;  // takes the short answers behind it along: Asio writes 16 buffers at a time
    for (; first.body.empty() && slot != writing_.end() && slot->body.empty(); ++slot)
      first.head += std::exchange(slot->head, {});
    buffers.push_back(asio::buffer(first.head));
    if (!first.body.empty()) buffers.push_back(asio::buffer(first.body));
  }
  asio::async_write(*socket_, buffers,
                    [self = shared_from_this()](ErrorCode error, std::size_t) { self->on_written(error); });
}

void HttpConnection::on_written(ErrorCode error) {
  if (closed_) return;
  if (error) return close();
  const bool last = writing_.back().close_after || (ending_ && slots_.empty());
  for (const Slot& slot : writing_) count_answer_bytes(0, slot.bytes());
  writing_.clear();
  if (last) return linger();
  idle_since_ = side_.now;
  if (begin_ < end_) {
    if (parser_.started()) request_since_ = side_.now;   // it waited for us, not for the client
    parse();
  }
  write();
  read();
}

// Closing at once would reset the connection while the client still sends, and the answer could be lost on its way.
void HttpConnection::linger() {
  ending_ = lingering_ = true;
  linger_since_ = side_.now;
  socket_->finish();
  if (!reading_) read();
}

void HttpConnection::drain() {
  if (web_socket_) return web_socket_->drain();
  ending_ = true;
  if (unanswered() == 0) close();
}

void HttpConnection::check_deadlines() {
  if (web_socket_) return web_socket_->check_deadlines(side_.now);
  const auto past = [now = side_.now](auto since, auto limit) { return now - since > limit; };
  const HttpServerConfig& config = shared_.config;
  const auto ms = [](std::uint32_t count) { return std::chrono::milliseconds(count); };
  bool overdue;
  if (lingering_)
    overdue = past(linger_since_, kLingerMax);
  else if (!writing_.empty())
    overdue = past(socket_->write_began(), ms(config.write_ms_max));
  else if ((parser_.started() || socket_->is_shaking_hands()) && !is_full())
    overdue = past(request_since_, ms(config.request_ms_max));
  else
    overdue = slots_.empty() && past(idle_since_, ms(config.idle_ms_max));
  if (overdue) close();
}

}  // namespace hanse::net
