// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/link/link.hpp"

#include <boost/asio/write.hpp>
#include <future>

#include "net/address.hpp"
#include "net/connect.hpp"
#include "net/link/link_socket.hpp"
#include "net/origin_count.hpp"

namespace hanse::net {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::milliseconds kTick{100};
constexpr std::size_t kRecordBytes = 16u << 10;        // TLS's own bound
constexpr std::size_t kOutBytesMax = 256u << 10;       // ciphertext ahead of the socket
constexpr std::size_t kStrangerBodyBytesMax = 64u << 10;
constexpr std::size_t kOvertakenMax = 256u << 10;      // then a part of a long frame has its turn
constexpr std::chrono::milliseconds kLastWordsMax{500};
constexpr std::string_view kSessionKeyLabel = "EXPORTER-hanse-session";

Error lost(ErrorCode error) {
  return {Code::unreachable, error == asio::error::eof ? "the peer closed the connection" : error.message()};
}

}  // namespace

Link::Link(IoLoop& loop, std::unique_ptr<Socket> socket, TlsRole role, std::string remote, LinkConfig config)
    : loop_(loop), socket_(std::move(socket)), role_(role), config_(std::move(config)), engine_(config_.tls, role),
      remote_(std::move(remote)), reader_(kStrangerBodyBytesMax) {}

Link::~Link() = default;

void Link::open(IoLoop& loop, std::unique_ptr<Socket> socket, TlsRole role, std::string remote, LinkConfig config,
                LinkCallback callback) {
  const std::shared_ptr<Link> link(new Link(loop, std::move(socket), role, std::move(remote), std::move(config)));
  link->callback_ = std::move(callback);
  link->socket_->bucket = TokenBucket(link->config_.bytes_per_second_max, Clock::now());
  link->tick();
  link->continue_handshake();
}

void Link::dial(IoLoop& loop, const std::string& host, std::uint16_t port, LinkConfig config, LinkCallback callback) {
  struct Attempt {   // ends by whichever comes first: connected, failed, too late
    LinkConfig config;
    LinkCallback callback;
  };
  const auto attempt = std::make_shared<Attempt>(Attempt{std::move(config), std::move(callback)});
  const auto patience = std::chrono::milliseconds(attempt->config.handshake_ms_max);
  const std::string address = to_text({host, port});
  connect_to(loop, host, port, [&loop, attempt, address](Result<Tcp::socket> socket) {
    if (!attempt->callback) return;
    auto callback = std::exchange(attempt->callback, nullptr);
    if (!socket) return callback(pass(socket));
    open(loop, std::make_unique<Socket>(std::move(*socket)), TlsRole::dialed, address, attempt->config,
         std::move(callback));
  });
  loop.after(patience, [attempt, patience] {
    if (auto callback = std::exchange(attempt->callback, nullptr))
      callback(fail(Code::timeout, "connection timed out after {} ms", patience.count()));
  });
}

void Link::continue_handshake() {
  auto established = engine_.handshake();
  if (!established) return close_now(established.error());
  established_ = *established;
  if (established_) {
    peer_ = engine_.peer();
    suite_ = engine_.suite();
    session_key_ = engine_.export_key(kSessionKeyLabel);
  }
  flush();
  if (!established_) return read();
  if (!closed_) std::exchange(callback_, nullptr)(shared_from_this());
}

void Link::start(LinkHandler handler) {
  handler_ = std::move(handler);
  if (closed_) {   // lost between TLS and now
    if (const auto on_closed = std::exchange(handler_, {}).on_closed) on_closed(closed_because_);
    return;
  }
  resume();
}

void Link::set_body_bytes_max(std::size_t bytes) {
  reader_.set_body_bytes_max(std::min(bytes, config_.body_bytes_max));
  place_.reset();
}
void Link::pause() { paused_ = true; }
void Link::resume() {
  if (closing_because_) return;
  paused_ = false;
  hand_over();
}

// Silence is judged here. If this process itself was stopped for a while, the peer is not to blame.
void Link::tick() {
  if (closed_) return;
  const auto now = Clock::now();
  Socket& socket = *socket_;
  const bool late_ourselves = now - std::exchange(socket.ticked, now) > 5 * kTick;
  if (late_ourselves || throttled_ || (established_ && paused_)) socket.heard = now;
  const auto ms = [](std::uint32_t count) { return std::chrono::milliseconds(count); };
  if (!established_ && now - socket.opened > ms(config_.handshake_ms_max))
    return close_now({Code::timeout, fmt::format("TLS handshake timed out after {} ms", config_.handshake_ms_max)});
  if (established_ && now - socket.heard > ms(config_.silence_ms_max))
    return close_now({Code::timeout, fmt::format("no heartbeat for {} ms", config_.silence_ms_max)});
  if (handler_.on_frame && now - socket.said > ms(config_.keepalive_ms)) {
    static const auto kNothing = std::make_shared<const FrameBody>(std::make_shared<const Bytes>());   // shared by all
    send({}, kNothing);
  }
  socket.ticker.expires_at(now + kTick - now.time_since_epoch() % kTick);  // one wake-up serves all links of a loop
  socket.ticker.async_wait([weak = weak_from_this()](ErrorCode) {
    if (const auto self = weak.lock()) self->tick();
  });
}

void Link::read() {
  if (reading_ || closed_ || throttled_) return;
  reading_ = true;
  socket_->tcp.async_read_some(asio::buffer(socket_->ciphertext),
                               [self = shared_from_this()](ErrorCode error, std::size_t count) {
                                 self->reading_ = false;
                                 if (self->closed_) return;
                                 if (error) return self->close_now(lost(error));
                                 self->on_read(count);
                               });
}

void Link::on_read(std::size_t count) {
  const auto now = Clock::now();
  socket_->heard = now;
  config_.counters->bytes_in.fetch_add(count, std::memory_order_relaxed);
  engine_.feed(BytesView(socket_->ciphertext).first(count));
  if (const auto wait = socket_->bucket.take(count, now); wait.count() > 0) {
    throttled_ = true;
    loop_.after(wait, [weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->throttled_ = false;
        if (!self->established_) self->read();
        else if (!self->paused_) self->hand_over();
      }
    });
  }
  if (!established_) return continue_handshake();
  hand_over();
}

// Decrypts what has been read and hands it over frame by frame, until there is no more, or the handler paused or closed.
void Link::hand_over() {
  const auto self = shared_from_this();   // the handler may let go of the last other owner
  std::vector<Frame> frames;
  while (!closed_) {
    while (!arrived_.empty() && !paused_ && !closed_) {
      Frame frame = std::move(arrived_.front());
      arrived_.pop_front();
      config_.counters->frames_in.fetch_add(1, std::memory_order_relaxed);
      if (!frame.head.empty()) handler_.on_frame(std::move(frame));
    }
    if (paused_ || closed_) return;
    const std::span<std::uint8_t> gap = reader_.gap();
    const auto count = engine_.read(gap.empty() ? std::span<std::uint8_t>(socket_->plaintext) : gap);
    if (!count) return close_now(count.error());
    if (*count == 0) break;
    const auto taken = gap.empty() ? reader_.put(BytesView(socket_->plaintext).first(*count), frames)
                                   : reader_.fill(*count, frames);
    if (!taken) return close_now(taken.error());
    std::ranges::move(frames, std::back_inserter(arrived_));
    frames.clear();
  }
  if (!closed_) read();
}

bool Link::send(BytesView head, std::shared_ptr<const FrameBody> body, bool can_wait) {
  const Urgency urgency = can_wait ? kCanWait : body->size() > kShortBytesMax ? kLong : kShort;
  Outgoing outgoing{to_bytes(head), std::move(body)};
  {
    std::lock_guard lock(queue_mutex_);
    if (refuses_ || !make_room(outgoing.bytes(), urgency)) return false;
    queued_bytes_ += outgoing.bytes();
    queues_[urgency].push_back(std::move(outgoing));
    if (std::exchange(flush_due_, true)) return true;
  }
  loop_.post([self = shared_from_this()] { self->flush(); });
  return true;
}

std::size_t Link::queued_bytes() {
  const std::lock_guard lock(queue_mutex_);
  return queued_bytes_;
}

// Under the lock. Drops the newest of what is less urgent as far as that helps.
bool Link::make_room(std::size_t bytes, Urgency urgency) {
  const auto drop = [this] { config_.counters->queue_full_drops.fetch_add(1, std::memory_order_relaxed); };
  for (std::size_t other = kUrgencyCount; --other > urgency && bytes <= config_.queue_bytes_max;)
    for (auto& queue = queues_[other]; !queue.empty() && queued_bytes_ + bytes > config_.queue_bytes_max; drop()) {
      queued_bytes_ -= queue.back().bytes();
      queue.pop_back();
    }
  if (queued_bytes_ + bytes <= config_.queue_bytes_max) return true;
  drop();
  return false;
}

// Of the frame that has its turn, which is then in sending_. None: nothing waits, and the next send() posts again.
std::optional<Link::Urgency> Link::next_urgency() {
  std::lock_guard lock(queue_mutex_);
  queued_bytes_ -= std::exchange(sent_bytes_, 0);
  const auto waits = [this](Urgency urgency) { return sending_[urgency] || !queues_[urgency].empty(); };
  const bool long_is_due = waits(kLong) && overtaken_by_ >= kOvertakenMax;
  for (const Urgency urgency : {long_is_due ? kLong : kShort, kLong, kCanWait}) {
    if (!waits(urgency)) continue;
    if (!sending_[urgency]) {
      sending_[urgency] = std::move(queues_[urgency].front());
      queues_[urgency].pop_front();
    }
    overtaken_by_ = urgency == kShort && waits(kLong) ? overtaken_by_ + sending_[urgency]->bytes() : 0;
    return urgency;
  }
  flush_due_ = false;
  return {};
}

void Link::encrypt_queue() {
  while (engine_.out().size() < kOutBytesMax) {
    const auto urgency = next_urgency();
    if (!urgency) break;
    encrypt_part(*urgency);
  }
  engine_.write(stage_);
  stage_.clear();
}

// The next part of a frame, or all of it where it is short.
void Link::encrypt_part(Urgency urgency) {
  Outgoing& frame = *sending_[urgency];
  const FrameBody::OnWire body = config_.compresses ? frame.body->on_wire() : frame.body->uncompressed();
  Bytes start;
  if (frame.body_sent == 0) append_frame_start(start, frame.head, body);
  const BytesView rest = body.bytes.subspan(frame.body_sent);
  const BytesView part = rest.first(std::min(rest.size(), kPartBytesMax - start.size()));
  if (part.size() < body.bytes.size()) {
    Bytes part_start;
    append_part_start(part_start, urgency == kCanWait ? Parted::second : Parted::first, start.size() + part.size());
    encrypt(part_start);
  }
  encrypt(start);
  encrypt(part);
  frame.body_sent += part.size();
  if (part.size() < rest.size()) return;
  sent_bytes_ = frame.bytes();
  sending_[urgency].reset();
  config_.counters->frames_out.fetch_add(1, std::memory_order_relaxed);
}

void Link::encrypt(BytesView bytes) {
  while (!bytes.empty()) {
    const BytesView record = bytes.first(std::min(bytes.size(), kRecordBytes - stage_.size()));
    bytes = bytes.subspan(record.size());
    if (record.size() == kRecordBytes) {
      engine_.write(record);   // a whole record: no need to copy it
      continue;
    }
    append(stage_, record);
    if (stage_.size() < kRecordBytes) continue;
    engine_.write(stage_);
    stage_.clear();
  }
}

void Link::flush() {
  if (closed_ || writing_) return;
  if (established_) encrypt_queue();
  if (engine_.out().empty()) return;
  const bool is_all = engine_.out().size() < kOutBytesMax;  // encrypt_queue() emptied the queues
  socket_->outgoing.clear();
  socket_->outgoing.swap(engine_.out());
  socket_->said = Clock::now();
  config_.counters->bytes_out.fetch_add(socket_->outgoing.size(), std::memory_order_relaxed);
  const std::size_t sent = is_all ? socket_->try_send() : 0;
  if (sent == socket_->outgoing.size()) return;
  writing_ = true;
  asio::async_write(socket_->tcp, asio::buffer(socket_->outgoing) + sent,
                    [self = shared_from_this()](ErrorCode error, std::size_t) {
                      self->writing_ = false;
                      if (self->closed_) return;
                      if (self->closing_because_) return self->close_now(*self->closing_because_);
                      if (error) return self->close_now(lost(error));
                      self->flush();
                    });
}

void Link::close(Error why) {
  if (loop_.is_current()) close_soon(why);   // at once: whatever else has come changes the reason no more
  loop_.post([self = shared_from_this(), why = std::move(why)] {
    self->close_soon(why);
    if (!self->writing_) return self->close_now(why);
    self->loop_.after(kLastWordsMax, [self, why] { self->close_now(why); });   // what is being written goes first
  });
}

void Link::close_soon(const Error& why) {
  if (!closing_because_) closing_because_ = why;
  paused_ = true;
}

void Link::close_now(const Error& cause) {
  if (closed_) return;
  const auto self = shared_from_this();
  const Error why = closing_because_.value_or(cause);
  if (!writing_) {   // the last words: a frame that says why, or the alert that does
    if (established_ && !engine_.is_broken()) encrypt_queue();
    engine_.close();
    ErrorCode ignored;
    socket_->tcp.non_blocking(true, ignored);
    socket_->tcp.write_some(asio::buffer(engine_.out()), ignored);
  }
  closed_ = true;
  closed_because_ = why;
  place_.reset();
  {
    std::lock_guard lock(queue_mutex_);
    refuses_ = true;
    for (auto& queue : queues_) queue.clear();
  }
  ErrorCode ignored;
  socket_->tcp.close(ignored);   // pending operations return with an error and let go of this
  if (auto callback = std::exchange(callback_, nullptr)) callback(std::unexpected(why));
  if (const auto on_closed = std::exchange(handler_, {}).on_closed) on_closed(why);
}

struct LinkListener::Parts : std::enable_shared_from_this<Parts> {
  Parts(IoPool& pool, LinkConfig settings, std::function<void(Result<std::shared_ptr<Link>>)> callback, Tcp::acceptor listening)
      : io(pool), config(std::move(settings)), on_link(std::move(callback)), acceptor(std::move(listening)) {}

  void accept() {
    IoLoop& loop = io.next();
    acceptor->async_accept(loop.context().io, [self = shared_from_this(), &loop](ErrorCode error, Tcp::socket socket) {
      if (self->stopping) return;
      if (error)
        return self->io.at(0).after(kTick, [self] {
          if (!self->stopping) self->accept();
        });
      if (self->stranger_count < kStrangersMax)
        if (auto ticket = self->origins.take(socket)) self->open(loop, std::move(socket), std::move(ticket));
      self->accept();
    });
  }
  void open(IoLoop& loop, Tcp::socket tcp, OriginCount::Ticket ticket) {
    std::shared_ptr<void> place(nullptr, [self = shared_from_this(), ticket = std::move(ticket)](void*) mutable {
      ticket.reset();   // it stands in `self`
      --self->stranger_count;
    });
    ++stranger_count;
    ErrorCode ignored;
    tcp.set_option(Tcp::no_delay(true), ignored);
    auto socket = std::make_unique<Link::Socket>(std::move(tcp));
    loop.post([self = shared_from_this(), &loop, socket = std::move(socket), place = std::move(place),
               settings = config]() mutable {
      const std::string remote = socket->remote();
      Link::open(loop, std::move(socket), TlsRole::accepted, remote, std::move(settings),
                 [self, remote, place = std::move(place)](Result<std::shared_ptr<Link>> link) mutable {
                   if (link) (*link)->place_ = std::move(place);
                   else link = fail(link.error(), "{}: {}", remote, link.error().text);
                   self->on_link(std::move(link));
                 });
    });
  }

  static constexpr std::size_t kStrangersMax = 64, kStrangersPerAddressMax = 16;
  IoPool& io;
  LinkConfig config;  // of loop 0
  std::function<void(Result<std::shared_ptr<Link>>)> on_link;
  std::optional<Tcp::acceptor> acceptor;  // lives on loop 0
  std::uint16_t port = 0;
  std::atomic<bool> stopping = false;
  std::atomic<std::size_t> stranger_count = 0;
  OriginCount origins{kStrangersPerAddressMax};
};

Result<std::unique_ptr<LinkListener>> LinkListener::start(IoPool& io, const std::string& host, std::uint16_t port,
                                                          LinkConfig config,
                                                          std::function<void(Result<std::shared_ptr<Link>>)> on_link) {
  auto acceptor = TRY(listen_on(io.at(0), host, port));
  auto parts = std::make_shared<Parts>(io, std::move(config), std::move(on_link), std::move(acceptor));
  ErrorCode ignored;
  parts->port = parts->acceptor->local_endpoint(ignored).port();
  io.at(0).post([parts] { parts->accept(); });
  return std::unique_ptr<LinkListener>(new LinkListener(std::move(parts)));
}

LinkListener::~LinkListener() {
  parts_->stopping = true;
  const auto closed = std::make_shared<std::promise<void>>();  // shared with the loop
  parts_->io.at(0).post([parts = parts_, closed] {
    parts->acceptor.reset();
    closed->set_value();
  });
  closed->get_future().wait();  // a handshake on another loop may keep the parts until the acceptor's loop has gone
}

void LinkListener::set_tls(std::shared_ptr<const TlsContext> tls) {
  parts_->io.at(0).post([parts = parts_, tls = std::move(tls)] { parts->config.tls = tls; });
}

std::uint16_t LinkListener::port() const { return parts_->port; }

}  // namespace hanse::net
