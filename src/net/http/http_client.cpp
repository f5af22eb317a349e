// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/http_client.hpp"

#include <boost/asio/write.hpp>
#include <deque>
#include <future>

#include "net/client/endpoint.hpp"
#include "net/connect.hpp"
#include "net/http/http_socket.hpp"

namespace hanse::net {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::milliseconds kClientSweepInterval{20};
constexpr std::size_t kClientReadBytes = 64u << 10;

struct Call {
  std::string request;
  HttpClient::Callback callback;
  Clock::time_point deadline;
};

std::string authorization_field(std::string_view value) {
  return value.empty() ? "" : fmt::format("Authorization: {}\r\n", value);
}

}  // namespace

struct HttpClient::Shared {
  HttpClientConfig config;
  std::string authority;                      // "host:port"
  std::atomic<std::size_t> pending_count = 0;

  std::string authorization() const {
    if (!config.bearer_token.empty()) return "Bearer " + config.bearer_token;
    return config.endpoint ? config.endpoint->authorization() : "";
  }
  std::string post_request(std::string_view target, std::string_view fields, std::string_view body) const {
    return fmt::format(
        "POST {} HTTP/1.1\r\nHost: {}\r\n{}Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{}", target,
        authority, fields, body.size(), body);
  }
  std::shared_ptr<const TlsContext> tls() const {
    if (config.endpoint) return config.endpoint->tls();
    return config.tls ? config.tls() : nullptr;
  }
};

// Lives on one loop. Calls move from waiting_ to sent_ when they are written, and end from the front of sent_.
class HttpClient::Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(std::shared_ptr<Shared> shared, IoLoop& loop)
      : loop_(loop), shared_(std::move(shared)), parser_(shared_->config.limits), buffer_(kClientReadBytes, '\0') {}

  IoLoop& loop() { return loop_; }
  std::size_t pending_count() const { return pending_count_; }
  void expect_call() { ++pending_count_; }   // any thread; add() follows

  void add(Call call);
  void close(Error reason);   // ends every call with it

 private:
  void connect();
  void on_connected(Result<Tcp::socket> socket);
  void on_opened(ErrorCode error);
  void write();
  void read();
  void on_read(ErrorCode error, std::size_t count);
  void end(Call call, Result<HttpResponse> result);
  void sweep();
  Error lost(std::string_view why) const {
    return {Code::unreachable, fmt::format("{}: {}", shared_->authority, why)};
  }
  Error socket_error(ErrorCode error) const;
  Error invalid_response() const;

  IoLoop& loop_;
  std::shared_ptr<Shared> shared_;
  std::atomic<std::size_t> pending_count_ = 0;
  std::shared_ptr<HttpSocket> socket_;  // Its pending operations share it.
  std::uint64_t incarnation_ = 0;   // operations of an earlier socket are recognised by it
  enum class State { closed, connecting, open } state_ = State::closed;
  bool sweeping_ = false;
  bool has_received_ = false;  // on the current socket
  std::deque<Call> waiting_, sent_;
  std::string writing_;
  HttpResponseParser parser_;
  std::string buffer_;
  std::size_t end_ = 0;
};

void HttpClient::Connection::add(Call call) {
  waiting_.push_back(std::move(call));
  if (!std::exchange(sweeping_, true)) sweep();
  if (state_ == State::closed) return connect();
  if (state_ == State::open) write();
}

void HttpClient::Connection::connect() {
  state_ = State::connecting;
  connect_to(loop_, shared_->config.host, shared_->config.port,
             [self = shared_from_this(), incarnation = incarnation_](Result<Tcp::socket> socket) {
               if (incarnation == self->incarnation_) self->on_connected(std::move(socket));
             });
}

void HttpClient::Connection::on_connected(Result<Tcp::socket> socket) {
  if (!socket) return close(lost(socket.error().text));
  socket_ = std::make_shared<HttpSocket>(std::move(*socket));
  has_received_ = false;
  auto tls = shared_->tls();
  if (!tls) {
    on_opened({});
    return;
  }
  socket_->dial_tls(std::move(tls), [self = shared_from_this(), incarnation = incarnation_](ErrorCode error) {
    if (incarnation == self->incarnation_) self->on_opened(error);
  });
}

Error HttpClient::Connection::socket_error(ErrorCode error) const {
  if (const auto& problem = socket_->tls_problem())
    return problem->with_text(fmt::format("{}: {}", shared_->authority, problem->text));
  if (state_ == State::connecting)
    return lost("the server closed the connection during the TLS handshake; check that this port uses TLS");
  const std::string why = error ? error.message() : "the server closed the connection";
  return lost(socket_->has_tls() || has_received_ ? why : why + shared_->config.plain_closed_hint);
}

Error HttpClient::Connection::invalid_response() const {
  constexpr char kTlsAlert = 21;
  const bool is_tls = !socket_->has_tls() && buffer_.front() == kTlsAlert;
  return {Code::bad_frame, fmt::format("{}: {}", shared_->authority,
                                       is_tls ? "this port requires TLS; use an https:// URL"
                                              : "the response is not valid HTTP or is too large")};
}

void HttpClient::Connection::on_opened(ErrorCode error) {
  if (error) {
    close(socket_error(error));
    return;
  }
  state_ = State::open;
  read();
  write();
}

void HttpClient::Connection::write() {
  if (!writing_.empty()) return;
  while (!waiting_.empty() && sent_.size() < shared_->config.pipeline_count_max) {
    writing_ += waiting_.front().request;
    waiting_.front().request = {};
    sent_.push_back(std::move(waiting_.front()));
    waiting_.pop_front();
  }
  if (writing_.empty()) return;
  asio::async_write(
      *socket_, asio::buffer(writing_),
      [self = shared_from_this(), socket = socket_, incarnation = incarnation_](ErrorCode error, std::size_t) {
        if (incarnation != self->incarnation_) return;
        if (error) return self->close(self->socket_error(error));
        self->writing_.clear();
        self->write();
      });
}

void HttpClient::Connection::read() {
  socket_->async_read_some(asio::buffer(buffer_.data() + end_, buffer_.size() - end_),
                           [self = shared_from_this(), incarnation = incarnation_](ErrorCode error, std::size_t count) {
                             if (incarnation == self->incarnation_) self->on_read(error, count);
                           });
}

void HttpClient::Connection::on_read(ErrorCode error, std::size_t count) {
  end_ += count;
  has_received_ |= count > 0;
  std::size_t begin = 0;
  bool stays = !error;
  while (stays && begin < end_ && !sent_.empty()) {
    const auto used = parser_.put({buffer_.data() + begin, end_ - begin});
    if (!used) return close(invalid_response());
    begin += *used;
    if (!parser_.done()) break;
    stays = parser_.keep_alive();
    Call call = std::move(sent_.front());
    sent_.pop_front();
    const std::uint64_t incarnation = incarnation_;
    end(std::move(call), parser_.take());
    if (incarnation != incarnation_) return;
  }
  if (error == asio::error::eof && !socket_->tls_problem() &&
      !sent_.empty()) {  // a body may last until the connection's end
    parser_.put_end();
    if (parser_.done()) {
      Call call = std::move(sent_.front());
      sent_.pop_front();
      end(std::move(call), parser_.take());
    }
  }
  if (!stays || (begin < end_ && sent_.empty())) return close(socket_error(error));
  if (begin == 0 && end_ == buffer_.size()) return close(lost("the response headers are too large"));
  std::memmove(buffer_.data(), buffer_.data() + begin, end_ - begin);
  end_ -= begin;
  read();
  write();
}

void HttpClient::Connection::close(Error reason) {
  ++incarnation_;
  state_ = State::closed;
  if (const auto socket = std::exchange(socket_, nullptr)) {
    if (socket->has_tls()) socket->finish();
    socket->close();
  }
  end_ = 0;
  writing_.clear();
  parser_ = HttpResponseParser(shared_->config.limits);
  for (std::deque<Call>* calls : {&sent_, &waiting_})
    for (Call& call : std::exchange(*calls, {})) end(std::move(call), std::unexpected(reason));
}

void HttpClient::Connection::end(Call call, Result<HttpResponse> result) {
  --pending_count_;
  --shared_->pending_count;
  call.callback(std::move(result));
}

void HttpClient::Connection::sweep() {
  const auto now = Clock::now();
  const auto overdue = [now](const std::deque<Call>& calls) { return !calls.empty() && calls.front().deadline < now; };
  if (overdue(sent_) || (sent_.empty() && overdue(waiting_))) {
    Call late = std::move(sent_.empty() ? waiting_.front() : sent_.front());
    (sent_.empty() ? waiting_ : sent_).pop_front();
    end(std::move(late),
        fail(Code::timeout, "{} did not respond within {} ms", shared_->authority, shared_->config.timeout_ms));
    close(lost("connection closed because an earlier request timed out"));
  }
  if (waiting_.empty() && sent_.empty()) {
    sweeping_ = false;
    return;
  }
  loop_.after(kClientSweepInterval, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->sweep();
  });
}

HttpClient::HttpClient(IoPool& io, HttpClientConfig config) : shared_(std::make_shared<Shared>()) {
  if (config.endpoint) {
    config.host = config.endpoint->url().host;
    config.port = config.endpoint->url().port;
  }
  shared_->authority = to_text({config.host, config.port});
  shared_->config = std::move(config);
  for (std::size_t i = 0; i < std::max<std::size_t>(1, shared_->config.connection_count); ++i)
    connections_.push_back(std::make_shared<Connection>(shared_, io.next()));
}

HttpClient::~HttpClient() {
  for (const auto& connection : connections_) {
    std::promise<void> closed;
    connection->loop().post([&] {
      connection->close({Code::unreachable, "the client was closed"});
      closed.set_value();
    });
    closed.get_future().wait();
  }
}

// Before a request is written: a client that sends more than is taken should lose no time with it.
bool HttpClient::has_room(Callback& callback) {
  if (shared_->pending_count.fetch_add(1) < shared_->config.queue_count_max) return true;
  --shared_->pending_count;
  callback(fail(Code::rate_limited, "{} requests to {} are already pending", shared_->config.queue_count_max,
                shared_->authority));
  return false;
}

void HttpClient::send(std::string request, Callback callback) {
  const auto& connection = *std::ranges::min_element(connections_, {}, [](const auto& c) { return c->pending_count(); });
  connection->expect_call();
  Call call{std::move(request), std::move(callback), Clock::now() + std::chrono::milliseconds(shared_->config.timeout_ms)};
  connection->loop().post([connection, call = std::move(call)]() mutable { connection->add(std::move(call)); });
}

void HttpClient::post(std::string_view target, std::string_view body, Callback callback) {
  if (!has_room(callback)) return;
  send(shared_->post_request(target, authorization_field(shared_->authorization()), body), std::move(callback));
}

// etcd recognises requests from its JSON gateway by their Accept field. It treats the others as coming from the user
// named in its own server certificate, and then does not ask for a login.
void HttpClient::post_as(std::string_view authorization, std::string_view target, std::string_view body,
                         Callback callback) {
  if (!has_room(callback)) return;
  const std::string fields = authorization_field(authorization) + "Accept: application/json\r\n";
  send(shared_->post_request(target, fields, body), std::move(callback));
}

void HttpClient::get(std::string_view target, Callback callback) {
  if (!has_room(callback)) return;
  send(fmt::format("GET {} HTTP/1.1\r\nHost: {}\r\n\r\n", target, shared_->authority), std::move(callback));
}

Result<HttpResponse> HttpClient::post_and_wait(std::string_view target, std::string_view body) {
  std::promise<Result<HttpResponse>> answer;
  post(target, body, [&answer](Result<HttpResponse> result) { answer.set_value(std::move(result)); });
  return answer.get_future().get();
}

Result<HttpResponse> HttpClient::get_and_wait(std::string_view target) {
  std::promise<Result<HttpResponse>> answer;
  get(target, [&answer](Result<HttpResponse> result) { answer.set_value(std::move(result)); });
  return answer.get_future().get();
}

}  // namespace hanse::net
