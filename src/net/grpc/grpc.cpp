// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/grpc/grpc.hpp"

#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>

#include "base/check.hpp"
#include "net/connect.hpp"
#include "net/grpc/grpc_connection.hpp"
#include "net/origin_count.hpp"

namespace hanse::net {
namespace {

constexpr unsigned char kHttp2[] = {2, 'h', '2'};
constexpr std::chrono::milliseconds kAcceptPause{50};  // after an error such as "too many open files"
constexpr std::chrono::milliseconds kSweepInterval{1000};

int choose_http2(SSL*, const unsigned char** chosen, unsigned char* size, const unsigned char* offered,
                 unsigned offered_size, void*) {
  const int result =
      SSL_select_next_proto(const_cast<unsigned char**>(chosen), size, kHttp2, sizeof kHttp2, offered, offered_size);
  return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

// Proxies that pass TLS through choose the server by this name.
void set_server_name(const SSL* ssl, int moment, int) {
  if ((moment & SSL_CB_HANDSHAKE_START) == 0) return;
  SSL* const session = const_cast<SSL*>(ssl);
  if (const char* host = X509_VERIFY_PARAM_get0_host(SSL_get0_param(session), 0))
    SSL_set_tlsext_host_name(session, host);
}

}  // namespace

GrpcHandler with_request(std::function<void(const GrpcStreamPtr&, std::string)> handler) {
  return [handler = std::move(handler)](const GrpcStreamPtr& stream) {
    stream->on_half_close = [stream] { stream->finish({GrpcCode::internal, "the call has no request"}); };
    stream->on_message = [stream, &handler](std::string request) {
      if (std::exchange(stream->on_half_close, {})) handler(stream, std::move(request));
    };
  };
}

void answer(GrpcStream& stream, GrpcAnswer answer) {
  if (answer) stream.send(*answer);
  stream.finish(answer ? GrpcStatus() : std::move(answer.error()));
}

Result<std::shared_ptr<const TlsContext>> grpc_server_tls(const PemFile& certificate, const PemFile& key) {
  auto context =
      TRY(TlsContext::from({.certificate = certificate, .key = key, .protocols = {{"tls"}}}, TlsPeers::browsers));
  SSL_CTX_set_verify(context->native(), SSL_VERIFY_PEER, [](int, X509_STORE_CTX*) { return 1; });
  SSL_CTX_set_alpn_select_cb(context->native(), choose_http2, nullptr);
  return context;
}

Result<std::shared_ptr<const TlsContext>> grpc_mutual_tls(const PemFile& client_cas, const PemFile& certificate,
                                                          const PemFile& key) {
  auto context = TRY(TlsContext::from(
      {.authorities = client_cas, .certificate = certificate, .key = key, .protocols = {{"tls"}}}, TlsPeers::clients));
  // TLS 1.2 needs the curves of both certificates among the groups.
  CHECK(SSL_CTX_set1_groups_list(context->native(), "X25519:P-256:P-384") == 1);
  SSL_CTX_set_alpn_select_cb(context->native(), choose_http2, nullptr);
  return context;
}

Result<std::shared_ptr<const TlsContext>> grpc_client_tls(const PemFile& authorities, const std::string& host,
                                                          const PemFile& certificate, const PemFile& key) {
  auto context = TRY(TlsContext::from(
      {.authorities = authorities, .certificate = certificate, .key = key, .protocols = {{"tls"}}}, TlsPeers::clients));
  SSL_CTX* const native = context->native();
  CHECK(SSL_CTX_set_alpn_protos(native, kHttp2, sizeof kHttp2) == 0);
  SSL_CTX_set_info_callback(native, set_server_name);
  X509_VERIFY_PARAM* const rules = SSL_CTX_get0_param(native);
  // As in Go, an intermediate CA can be a trust anchor.
  CHECK(X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_PARTIAL_CHAIN) == 1);
  if (!host.empty() && X509_VERIFY_PARAM_set1_ip_asc(rules, host.c_str()) != 1 &&
      X509_VERIFY_PARAM_set1_host(rules, host.data(), host.size()) != 1)
    return fail(Code::bad_config, "invalid host name {}", host);
  return context;
}

struct GrpcServer::Impl : std::enable_shared_from_this<Impl> {
  Impl(IoLoop& loop, Tcp::acceptor listening) : loop(loop), acceptor(std::move(listening)) {}

  void accept() {
    acceptor.async_accept([self = shared_from_this()](ErrorCode error, Tcp::socket socket) {
      if (self->shared->has_stopped) return;
      if (error) return self->loop.after(kAcceptPause, [self] { self->accept(); });
      const auto connection = std::make_shared<GrpcConnection>(self->loop, TlsRole::accepted, self->shared);
      if (self->shared->slots.admit(self->shared->config, *connection, OriginCount::origin_of(socket))) {
        connection->begin(std::move(socket));
        connection->watch();
      }
      self->accept();
    });
  }

  void sweep() {
    if (shared->has_stopped) return;
    shared->slots.expire_reserve(shared->config);
    const auto now = GrpcConnection::Clock::now();
    // A connection leaves the set when it closes, and an idle one has no handlers that could close another.
    for (auto next = shared->connections.begin(); next != shared->connections.end();) (*next++)->end_if_idle(now);
    loop.after(std::min(kSweepInterval, shared->config.limits.idle_timeout), [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->sweep();
    });
  }

  IoLoop& loop;
  Tcp::acceptor acceptor;
  std::shared_ptr<GrpcShared> shared;
};

Result<std::unique_ptr<GrpcServer>> GrpcServer::start(IoLoop& loop, GrpcServerConfig config, GrpcMethods methods) {
  auto acceptor = listen_on(loop, config.address.host, config.address.port);
  if (!acceptor) return pass(acceptor);
  auto impl = std::make_shared<Impl>(loop, std::move(*acceptor));
  impl->shared = std::make_shared<GrpcShared>(GrpcShared{std::move(config), std::move(methods)});
  impl->sweep();
  impl->accept();
  return std::unique_ptr<GrpcServer>(new GrpcServer(std::move(impl)));
}

GrpcServer::~GrpcServer() {
  ErrorCode ignored;
  impl_->shared->has_stopped = true;
  std::ignore = impl_->acceptor.close(ignored);
}

std::uint16_t GrpcServer::port() const {
  ErrorCode ignored;
  return impl_->acceptor.local_endpoint(ignored).port();
}

void GrpcServer::set_tls(std::shared_ptr<const TlsContext> tls) { impl_->shared->config.tls = std::move(tls); }

GrpcClient::~GrpcClient() {
  if (connection_)
    loop_.post([connection = std::move(connection_)] { connection->close("the connection was closed"); });
}

GrpcStreamPtr GrpcClient::open(const std::string& path, std::optional<std::chrono::milliseconds> time_max) {
  if (!connection_ || !connection_->takes_calls()) {
    auto shared = std::make_shared<GrpcShared>(GrpcShared{.config = {address_, tls_}, .keepalive = keepalive_});
    connection_ = std::make_shared<GrpcConnection>(loop_, TlsRole::dialed, std::move(shared));
    connection_->watch();
    loop_.post([&loop = loop_, address = address_, connection = connection_] {
      connect_to(loop, address.host, address.port, [connection](Result<Tcp::socket> socket) {
        if (socket) connection->begin(std::move(*socket));
        else connection->close(socket.error().text);
      });
    });
  }
  return connection_->open(path, time_max);
}

void GrpcClient::call(const std::string& path, std::string_view request, std::chrono::milliseconds time_max,
                      GrpcReply reply) {
  const GrpcStreamPtr stream = open(path, time_max);
  const auto waiting = std::make_shared<GrpcReply>(std::move(reply));  // both handlers hold it
  stream->on_message = [waiting](std::string message) {
    if (auto once = std::exchange(*waiting, {})) once(std::move(message));
  };
  stream->on_end = [waiting](const GrpcStatus& status) {
    if (auto once = std::exchange(*waiting, {}))
      once(std::unexpected(status.code == GrpcCode::ok ? GrpcStatus{GrpcCode::internal, "the server sent no response"}
                                                       : status));
  };
  stream->send(request);
  stream->finish();
}

}  // namespace hanse::net
