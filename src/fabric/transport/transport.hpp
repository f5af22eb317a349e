// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The infrastructure that a peer and an orderer share. Each has one event loop, so its state needs no locks. Slow
// work runs on strands and jobs, which post their results back to the loop.
#pragma once
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "fabric/config/channel_config.hpp"
#include "fabric/transport/signature_queue.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/services.hpp"
#include "net/grpc/grpc.hpp"

namespace hanse::fabric {

using net::GrpcCode;
using net::GrpcStatus;
using net::GrpcStreamPtr;

std::int64_t wall_ms();

// Nodes announce this number. Release 0.4.0 rejects some configuration updates while a node announces a lower one.
inline constexpr std::uint32_t kProtocolVersion = 4;

struct TlsIdentity {
  net::PemFile certificate, key;  // Empty paths disable TLS.
};

using ClientPtr = std::shared_ptr<net::GrpcClient>;  // All callers of an address share one client.

class Dialer {
 public:
  // `reached_at` maps an address to the one to connect to. The server's certificate must still name the original.
  Dialer(net::IoLoop& loop, TlsIdentity own, std::map<std::string, std::string> reached_at);

  // Returns a cached client that trusts the PEM CAs in `authorities`. Errors: bad_config (an invalid address, or no
  // CA).
  Result<ClientPtr> client(const std::string& address, const std::string& authorities);
  const std::string& certificate_hash() const { return certificate_hash_; }  // Returns "" without TLS.

 private:
  net::IoLoop& loop_;
  const TlsIdentity own_;
  const std::map<std::string, std::string> reached_at_;
  std::string certificate_hash_;
  std::map<std::pair<std::string, std::string>, ClientPtr> clients_;
};

// The dependencies of a peer or an orderer. All of them must outlive it.
struct ServiceContext {
  net::IoLoop& loop;
  SignatureQueue& signatures;
  ChannelDatabases& databases;
  Registry& metrics;
  Log log;
  std::int64_t time_window_ms = 900'000;  // The largest accepted difference between a request's time and the clock.

  bool is_timely(const ChannelHeader& header) const;
  // Returns false for null, and for a certificate that has expired or that this node knows to be revoked. Call it for
  // a signer that `signatures` has not just checked, such as that of an open stream.
  bool is_current(const IdentityPtr& identity) const;
};

inline std::unexpected<GrpcStatus> grpc_failure(GrpcCode code, std::string message) {
  return std::unexpected(GrpcStatus{code, std::move(message)});
}

// Returns a handler that decodes the request of a call. A malformed request ends the call, as in grpc-go.
template <class Request>
net::GrpcHandler with_decoded(std::function<void(const GrpcStreamPtr&, Request)> handle) {
  return net::with_request([handle = std::move(handle)](const GrpcStreamPtr& stream, const std::string& bytes) {
    auto request = decode<Request>(bytes);
    if (request) handle(stream, std::move(*request));
    else stream->finish({GrpcCode::internal, "grpc: error unmarshalling request: " + request.error().text});
  });
}

// Sends an envelope to an orderer. A failure of the call is service_unavailable.
void broadcast_to(net::GrpcClient& orderer, const Envelope& envelope,
                  std::move_only_function<void(BroadcastResponse)> then);

}  // namespace hanse::fabric
