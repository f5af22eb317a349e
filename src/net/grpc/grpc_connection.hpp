// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One HTTP/2 connection that carries gRPC calls, of a server or of a client. For the sources of this module.
#pragma once
#include <nghttp2/nghttp2.h>

#include <unordered_map>
#include <unordered_set>

#include "net/grpc/grpc.hpp"
#include "net/grpc/grpc_slots.hpp"
#include "net/io_context.hpp"

namespace hanse::net {

// What the connections of a server share. A client's connection has one of its own, without methods.
struct GrpcShared {
  GrpcServerConfig config;
  GrpcMethods methods;
  std::unordered_set<GrpcConnection*> connections;  // that are not closed
  std::size_t incoming_bytes = 0;
  bool has_stopped = false;
  GrpcSlots slots = {};
  GrpcKeepalive keepalive = {};  // Only clients use it.
};

class GrpcConnection : public std::enable_shared_from_this<GrpcConnection> {
 public:
  using Clock = std::chrono::steady_clock;

  GrpcConnection(IoLoop& loop, TlsRole role, std::shared_ptr<GrpcShared> shared);
  GrpcConnection(const GrpcConnection&) = delete;
  ~GrpcConnection();

  void watch();  // Starts enforcing deadlines. A server checks only while there are any.
  void begin(Tcp::socket socket);
  void close(const std::string& why);
  void end_if_idle(Clock::time_point now);  // Takes a server's connection one step through a graceful shutdown.
  void promote_to_link() { shared_->slots.promote_to_link(*this); }
  Clock::time_point idle_since() const { return streams_.empty() ? idle_since_ : Clock::time_point::max(); }
  // Returns when the server last worked on a request of this connection, or the maximum if it still does. A call that
  // lacks its first message or is finished does not count, because a client needs no credentials to keep that open.
  Clock::time_point unserved_since() const { return served_.empty() ? served_at_ : Clock::time_point::max(); }
  bool takes_calls() const { return !is_closed_ && nghttp2_session_check_request_allowed(session_) != 0; }
  GrpcStreamPtr open(const std::string& path, std::optional<std::chrono::milliseconds> time_max);

  bool count_unread(std::size_t bytes);  // Returns false if the client already has too much unread data.
  void queue(GrpcStream& stream);        // Schedules the stream's pending output.
  void reset(GrpcStream& stream, GrpcStatus why);
  std::size_t status_bytes_max() const;

 private:
  enum class Shutdown : std::uint8_t { none, announced, final };

  void check_keepalive(Clock::time_point now);
  void read();
  Result<void> take(BytesView received);
  Result<void> take_plain(BytesView bytes);
  void flush_soon();
  void flush();
  void end(GrpcStream& stream, const GrpcStatus& otherwise);
  void end_service(const GrpcStream& stream);
  std::string take_incoming(GrpcStream& stream);
  GrpcStreamPtr find(std::int32_t id) const;
  GrpcStreamPtr add(std::int32_t id);

  static nghttp2_session_callbacks* callbacks();
  static nghttp2_data_provider provider();
  void on_header(GrpcStream& stream, std::string_view name, std::string_view value) const;
  void on_frame(const nghttp2_frame& frame);
  void on_data(GrpcStream& stream, std::string_view data);
  ssize_t give_data(GrpcStream& stream, std::span<std::uint8_t> into, std::uint32_t& flags);

  IoLoop& loop_;
  const bool is_server_;
  const std::shared_ptr<GrpcShared> shared_;
  const Clock::time_point made_at_ = Clock::now();
  Clock::time_point idle_since_ = made_at_;
  Clock::time_point served_at_ = made_at_;
  Clock::time_point received_at_ = made_at_;
  std::optional<Clock::time_point> pinged_at_;  // Set until something is received.
  std::unordered_set<std::int32_t> served_;     // The open streams that have received a message.
  Shutdown shutdown_ = Shutdown::none;
  Clock::time_point shutdown_step_at_;
  Tcp::socket socket_;
  std::optional<TlsEngine> tls_;
  std::shared_ptr<const TlsPeer> peer_ = std::make_shared<TlsPeer>();
  nghttp2_session* session_ = nullptr;
  std::unordered_map<std::int32_t, GrpcStreamPtr> streams_;
  std::vector<GrpcStreamPtr> drained_;
  Bytes received_, plain_, sending_;
  std::size_t incoming_bytes_ = 0, unread_bytes_ = 0;  // of all its streams
  bool is_ready_ = false;                              // for HTTP/2: connected, and TLS is established
  bool has_heard_ = false, is_watching_ = false, is_flush_due_ = false, is_writing_ = false, is_closed_ = false;
};

}  // namespace hanse::net
