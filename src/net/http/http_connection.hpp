// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One client's connection to the HTTP server. Callbacks and not a coroutine: reading, the handler and writing go on at
// the same time. Everything happens on the connection's loop, except that a reply may be called from anywhere.
//
// A request takes a slot at the back of a queue; its answer fills the slot; answers leave from the front. So answers
// keep the order of requests whatever the order in which handlers finish, and all that are ready leave in one write.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <deque>
#include <unordered_set>

#include "base/requester.hpp"
#include "net/http/http_server.hpp"
#include "net/http/http_socket.hpp"
#include "net/io_context.hpp"
#include "net/origin_count.hpp"

namespace hanse::net {

class HttpConnection;
class WebSocketSession;

// The connections of one loop; touched on that loop only. The clock is read once a sweep, not once a request.
struct HttpLoopSide {
  IoLoop* loop = nullptr;
  std::unordered_set<std::shared_ptr<HttpConnection>> connections;   // the owner; pending operations hold it besides
  std::chrono::steady_clock::time_point now;
  std::shared_ptr<const TlsContext> tls;  // of connections that begin TLS from here on; none: without TLS only
  bool is_swept = false;                  // sweeps rest while there is no connection
};

// What connections share; each of them owns it together with the server.
struct HttpShared {
  explicit HttpShared(HttpServerConfig settings)
      : config(std::move(settings)), plain(config.plain), origins(config.connection_count_per_address_max) {}

  const HttpServerConfig config;
  HttpHandler handler;
  WebSocketHandler web_socket_handler;  // none: a request for such a session is one like any other
  std::atomic<std::size_t> connection_count = 0;
  std::atomic<std::size_t> answer_bytes = 0;   // not yet written
  std::atomic<std::size_t> request_bytes = 0;  // of requests and messages that have come in part
  std::atomic<bool> stopping = false;
  std::atomic<Plain> plain;
  OriginCount origins;

  // `own` is what a connection holds of request_bytes, from now on `bytes`. False: all hold too much, and this one more than
  // its share.
  static constexpr std::size_t kRequestBytesMax = 128u << 20;
  bool hold_request(std::size_t& own, std::size_t bytes) {
    const std::size_t all = request_bytes += bytes - std::exchange(own, bytes);
    return all <= kRequestBytesMax || bytes <= kRequestBytesMax / connection_count;
  }
};

// Counts a connection for as long as anything of it exists.
class HttpPresence {
 public:
  HttpPresence(std::shared_ptr<HttpShared> shared, OriginCount::Ticket ticket)
      : shared_(std::move(shared)), ticket_(std::move(ticket)) {
    ++shared_->connection_count;
  }
  HttpPresence(const HttpPresence&) = delete;
  ~HttpPresence() {
    ticket_.reset();
    --shared_->connection_count;
    shared_->connection_count.notify_all();
  }
  HttpShared& operator*() const { return *shared_; }

 private:
  std::shared_ptr<HttpShared> shared_;
  OriginCount::Ticket ticket_;
};

class HttpConnection : public std::enable_shared_from_this<HttpConnection> {
 public:
  HttpConnection(std::shared_ptr<HttpShared> shared, OriginCount::Ticket ticket, HttpLoopSide& side, Tcp::socket socket);
  ~HttpConnection();

  void start();
  const std::string& peer() const { return peer_; }
  const RequesterPtr& requester() const { return requester_; }
  void answer(std::uint64_t slot_number, HttpResponse response);   // on the loop
  void check_deadlines();
  void judge_by(const std::shared_ptr<const TlsContext>& tls);  // closes what it does not admit
  void check_plain();  // Closes a connection without TLS that would not be accepted now.
  void drain();                                                   // no new requests; closes when all are answered
  void close();
  IoLoop& loop() { return *side_.loop; }

 private:
  struct Slot {
    bool ready = false;
    bool close_after = false;
    bool http_1_0 = false;
    bool without_body = false;   // the request was HEAD
    std::string head;            // with the body behind it when that is short
    std::string body;
    std::string origin = {};  // of the request
    std::size_t bytes() const { return head.size() + body.size(); }
  };

  void read();
  void on_read(ErrorCode error, std::size_t count);
  bool lets_in();
  Result<void> check_plain_allowed() const;
  void turn_away(const Error& why);
  void parse();
  void go_on();
  void describe_client(HttpRequest& request);
  void dispatch();
  void begin_length_prefixed();
  void check_upgrade(HttpRequest request, Slot slot);
  void upgrade(const HttpRequest& request, WebSocketHandler handler);
  void refuse(HttpStatus status, std::string_view why = {});
  void fill(Slot& slot, HttpResponse response);
  void write();
  void on_written(ErrorCode error);
  void linger();
  std::size_t unanswered() const { return slots_.size() + writing_.size(); }
  bool is_full() const {
    return unanswered() >= shared_.config.pipeline_count_max || answer_bytes_ > shared_.config.answer_bytes_max;
  }
  void count_answer_bytes(std::size_t added, std::size_t gone);

  HttpPresence presence_;   // first, so that it ends after the socket
  HttpShared& shared_;
  HttpLoopSide& side_;
  std::shared_ptr<HttpSocket> socket_;
  std::string peer_;
  RequesterPtr requester_;
  HttpRequestParser parser_;
  std::string buffer_;                 // bytes read and not yet parsed: [begin_, end_)
  std::size_t begin_ = 0, end_ = 0;
  std::deque<Slot> slots_;
  std::uint64_t first_slot_number_ = 0;
  std::size_t request_bytes_ = 0;      // of the request that has come in part
  std::size_t answer_bytes_ = 0;       // of the slots that are ready, and of what is being written
  std::vector<Slot> writing_;
  bool reading_ = false, parsing_ = false, closed_ = false, write_is_posted_ = false;
  bool is_from_loopback_ = false;
  bool was_asked_for_certificate_ = false;
  std::shared_ptr<const TlsPeer> certificate_;  // Read once, at the first request, and shared with the requests.
  bool awaits_upgrade_ = false;                 // Nothing is read until the handshake is accepted or rejected.
  bool is_new_ = true;                 // has said nothing yet
  bool ending_ = false;                // no further request is taken from this connection
  bool lingering_ = false;             // all is said; waits for the client to close
  std::shared_ptr<WebSocketSession>
      web_socket_;  // reads and writes the socket, and knows this connection until it ends
  std::chrono::steady_clock::time_point request_since_, idle_since_, linger_since_;
};

}  // namespace hanse::net
