// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// gRPC over HTTP/2, by nghttp2: every call is a stream of messages each way and a status at the end. A server, a client
// and their streams live on one loop, and are used from its thread alone. No handler is called from within a call to
// this interface. They may be destroyed on the loop, or after it has stopped.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "base/requester.hpp"
#include "net/address.hpp"
#include "net/grpc/grpc_code.hpp"
#include "net/io.hpp"
#include "net/tls/tls.hpp"

namespace hanse::net {

struct GrpcStatus {
  GrpcCode code = GrpcCode::ok;
  std::string message;
  std::string details;  // a google.rpc.Status
};

// Returns the bytes that the message and the details of a status take in HTTP/2 trailers.
std::size_t encoded_size(const GrpcStatus& status);

using GrpcAnswer = std::expected<std::string, GrpcStatus>;
using GrpcReply = std::move_only_function<void(GrpcAnswer)>;

inline constexpr std::size_t kGrpcMessageBytesMax = 100u << 20;

class GrpcConnection;

// One call. It is shared by its handler and, until the call ends, by its connection.
class GrpcStream {
 public:
  // Set these before returning to the loop. They are cleared when the stream ends, so they may capture it.
  std::function<void(std::string)> on_message;
  std::function<void()> on_half_close;            // the client has sent all
  std::function<void()> on_drained;               // nothing is queued
  std::function<void(const GrpcStatus&)> on_end;  // once, for any reason

  // Returns a requester that leaves when the stream ends.
  const RequesterPtr& requester() const { return requester_; }

  // Each does nothing once the stream has been finished or has ended.
  void send(std::string_view message);
  void finish(GrpcStatus status = {});  // Ends the stream after the queued messages. A client sends no status.
  void cancel(GrpcStatus why = {GrpcCode::cancelled, "the call was cancelled"});

  // A server calls this once the caller has proved to be another node. Its connection then ceases to count towards the
  // limits for clients.
  void mark_as_link();

  bool is_open() const { return connection_ != nullptr && !last_status_; }
  std::size_t queued_bytes() const { return out_.size() - out_sent_; }
  const TlsPeer& peer() const { return *peer_; }  // on a server; empty without a client's certificate
  // Returns the largest encoded_size() of a status that the client accepts. A larger status is truncated.
  std::size_t status_bytes_max() const;
  // Returns the time that the client allows for the call, if it has sent one. The server does not enforce it.
  std::optional<std::chrono::milliseconds> client_timeout() const { return client_timeout_; }

 private:
  friend class GrpcConnection;

  GrpcConnection* connection_ = nullptr;  // null: it has ended
  std::shared_ptr<const TlsPeer> peer_;   // shared with the connection
  RequesterPtr requester_ = std::make_shared<Requester>("");
  std::int32_t id_ = 0;
  std::string path_, in_, out_;
  std::size_t out_sent_ = 0;
  bool has_begun_answer_ = false, is_cancelled_ = false;
  std::optional<GrpcStatus> last_status_;   // to send
  std::optional<GrpcStatus> final_status_;  // for on_end
  std::optional<std::chrono::steady_clock::time_point> deadline_;
  std::optional<std::chrono::milliseconds> client_timeout_;
};

using GrpcStreamPtr = std::shared_ptr<GrpcStream>;
using GrpcHandler = std::function<void(const GrpcStreamPtr&)>;
using GrpcMethods = std::map<std::string, GrpcHandler, std::less<>>;  // by path: "/package.Service/Method"

// Adapts the handler of a method that takes a single request message.
GrpcHandler with_request(std::function<void(const GrpcStreamPtr&, std::string request)> handler);
// Sends a unary call's response or error.
void answer(GrpcStream& stream, GrpcAnswer answer);

// Creates a server context that requests a client certificate but accepts any or none. The handler must check it.
Result<std::shared_ptr<const TlsContext>> grpc_server_tls(const PemFile& certificate, const PemFile& key);
// Creates a server context whose handshake fails unless the client has a certificate from one of `client_cas`.
Result<std::shared_ptr<const TlsContext>> grpc_mutual_tls(const PemFile& client_cas, const PemFile& certificate,
                                                          const PemFile& key);
// Creates a client context that verifies the server against the CAs and, unless it is empty, against `host`.
Result<std::shared_ptr<const TlsContext>> grpc_client_tls(const PemFile& authorities, const std::string& host,
                                                          const PemFile& certificate, const PemFile& key);

// At either connection limit, a new connection evicts an idle one if it can. grpc_slots.hpp has the details.
struct GrpcLimits {
  std::size_t connections_max = 4096;
  std::size_t connections_per_address_max = 1024;
  std::chrono::milliseconds handshake_timeout = std::chrono::seconds(10);  // For TLS and the first HTTP/2 frame.
  // A connection that has had no open call for this long gets GOAWAY. A quiet stream is an open call; a ping is not.
  std::chrono::milliseconds idle_timeout = std::chrono::minutes(15);
};

enum class GrpcRejection : std::uint8_t { port_limit, address_limit, handshake_timeout, evicted };

struct GrpcServerConfig {
  HostPort address;
  std::shared_ptr<const TlsContext> tls;  // Null means plaintext.
  GrpcLimits limits = {};
  std::size_t incoming_bytes_max = 512u << 20;  // Limits the partly received messages of all connections.
  // The time allowed to receive a started message, plus one second per 128 KiB.
  std::chrono::seconds arrival_time{60};
  // The paths whose handlers may call mark_as_link(). They remain reachable at the connection limits.
  std::set<std::string, std::less<>> link_methods = {};
  std::function<void(GrpcRejection)> on_rejected = {};  // Called on the loop.
};

class GrpcServer {
 public:
  // Errors: bad_config (host), io (the port is taken).
  static Result<std::unique_ptr<GrpcServer>> start(IoLoop& loop, GrpcServerConfig config, GrpcMethods methods);
  ~GrpcServer();
  std::uint16_t port() const;
  // Uses `tls` for new connections. Open connections are not affected.
  void set_tls(std::shared_ptr<const TlsContext> tls);

 private:
  struct Impl;
  explicit GrpcServer(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}
  std::shared_ptr<Impl> impl_;  // second owner: the accept that waits
};

// A client with open calls pings a silent server, and disconnects if that stays silent. Unlike TCP keepalive, this
// detects a frozen process. The defaults are Fabric's, whose servers disconnect a client that pings more often.
struct GrpcKeepalive {
  std::chrono::milliseconds interval = std::chrono::seconds(60);
  std::chrono::milliseconds timeout = std::chrono::seconds(20);
};

// Connects at its first call, and again after the connection was lost.
class GrpcClient {
 public:
  GrpcClient(IoLoop& loop, HostPort address, std::shared_ptr<const TlsContext> tls, GrpcKeepalive keepalive = {})
      : loop_(loop), address_(std::move(address)), tls_(std::move(tls)), keepalive_(keepalive) {}
  GrpcClient(const GrpcClient&) = delete;
  ~GrpcClient();  // Its streams end asynchronously.

  GrpcStreamPtr open(const std::string& path, std::optional<std::chrono::milliseconds> time_max = {});
  // Replies with the first message that comes back.
  void call(const std::string& path, std::string_view request, std::chrono::milliseconds time_max, GrpcReply reply);
  const HostPort& address() const { return address_; }

 private:
  IoLoop& loop_;
  const HostPort address_;
  const std::shared_ptr<const TlsContext> tls_;
  const GrpcKeepalive keepalive_;
  std::shared_ptr<GrpcConnection> connection_;  // second owners: its reads and writes
};

}  // namespace hanse::net
