// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/bench_line.hpp"

#include <charconv>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

#include "access/rpc/fisco/wire_message.hpp"
#include "access/sdk/transport.hpp"
#include "net/websocket/web_socket_client.hpp"

namespace hanse::bench {
namespace {

constexpr std::size_t kInFlightMax = 256;  // per WebSocket; nodes also limit this
constexpr std::chrono::milliseconds kAnswerPause{1};
constexpr std::string_view kId = "\"id\":";

class HttpLine : public Line {
 public:
  HttpLine(net::IoPool& io, const net::HttpClientConfig& config)
      : target_(config.endpoint->url().target), client_(io, config) {}
  void post(std::string text, Callback callback) override { client_.post(target_, text, std::move(callback)); }

 private:
  const std::string target_;
  net::HttpClient client_;
};

// One WebSocket, with a thread that alternates between sending queued requests and reading responses.
class SocketLine {
 public:
  SocketLine(net::WebSocketClient socket, bool wraps)
      : socket_(std::move(socket)), wraps_(wraps), thread_([this](const std::stop_token& stop) { run(stop); }) {}

  void post(std::string text, Line::Callback callback) {
    const std::lock_guard lock(mutex_);
    waiting_.push_back({std::move(text), std::move(callback)});
    arrived_.notify_one();
  }

 private:
  struct Request {
    std::string text;
    Line::Callback callback;
  };

  void run(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      Result<void> good;
      for (Request& request : dequeue(stop)) {
        in_flight_.emplace(++last_, std::move(request.callback));
        if (good) good = socket_.send(with_request_id(request.text, last_), std::chrono::seconds(30), wraps_);
      }
      if (good && !in_flight_.empty()) good = read_responses();
      if (good) continue;
      for (auto& [number, callback] : std::exchange(in_flight_, {})) callback(std::unexpected(good.error()));
      return;
    }
  }

  std::deque<Request> dequeue(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    if (in_flight_.empty()) arrived_.wait(lock, stop, [this] { return !waiting_.empty(); });
    std::deque<Request> some;
    while (!waiting_.empty() && in_flight_.size() + some.size() < kInFlightMax) {
      some.push_back(std::move(waiting_.front()));
      waiting_.pop_front();
    }
    return some;
  }

  // Responses can arrive out of order, so each request gets a unique ID.
  std::string with_request_id(std::string& text, std::uint64_t number) const {
    if (wraps_)
      return rpc::fisco::encode(
          {.type = rpc::fisco::WireType::rpc_request, .sequence = std::to_string(number), .payload = text});
    return text.replace(text.find(kId) + kId.size(), 1, std::to_string(number));
  }

  Result<void> read_responses() {
    for (auto pause = kAnswerPause;; pause = {}) {
      auto message = TRY(socket_.receive(pause));
      if (!message) return {};
      const std::string_view text = *message;
      if (wraps_) {
        const auto wire = TRY(rpc::fisco::decode_wire(text));
        answer(number_in(wire.sequence), wire.payload);
      } else if (const auto at = text.find(kId); at != text.npos) {
        answer(number_in(text.substr(at + kId.size())), text);
      }
    }
  }
  static std::uint64_t number_in(std::string_view text) {
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
  }
  void answer(std::uint64_t number, std::string_view text) {
    if (auto asked = in_flight_.extract(number)) asked.mapped()(net::HttpResponse{.body = std::string(text)});
  }

  net::WebSocketClient socket_;
  const bool wraps_;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, Line::Callback> in_flight_;  // used only by thread_
  std::mutex mutex_;
  std::condition_variable_any arrived_;
  std::deque<Request> waiting_;
  std::jthread thread_;  // declared last because it uses the other members
};

class SocketLines : public Line {
 public:
  explicit SocketLines(std::vector<std::unique_ptr<SocketLine>> lines) : lines_(std::move(lines)) {}
  void post(std::string text, Callback callback) override {
    lines_[next_++ % lines_.size()]->post(std::move(text), std::move(callback));
  }

 private:
  std::vector<std::unique_ptr<SocketLine>> lines_;
  std::atomic<std::size_t> next_ = 0;
};

}  // namespace

Result<std::unique_ptr<Line>> connect_line(net::IoPool& io, Way way, const net::HttpClientConfig& config) {
  if (way == Way::http) return std::make_unique<HttpLine>(io, config);
  std::vector<std::unique_ptr<SocketLine>> lines;
  for (std::size_t i = 0; i < config.connection_count; ++i) {
    auto socket = TRY(sdk::connect_web_socket(*config.endpoint, std::chrono::milliseconds(config.timeout_ms)));
    lines.push_back(std::make_unique<SocketLine>(std::move(socket), way == Way::wire_messages));
  }
  return std::make_unique<SocketLines>(std::move(lines));
}

}  // namespace hanse::bench
