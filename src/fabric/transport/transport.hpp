// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a peer and an orderer work with. Both live on one loop, so nothing of theirs needs a lock; what takes long goes
// to strands and jobs, and comes back through the loop.
#pragma once
#include "access/net/grpc/grpc.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "fabric/config/channel_config.hpp"
#include "fabric/wire/services.hpp"

namespace hanse::fabric {

using net::GrpcCode;
using net::GrpcStatus;
using net::GrpcStreamPtr;

std::int64_t wall_ms();

// Nodes announce this number to each other. A node that announces none has version 0. Version 1 accepts configurations
// in which a consenter's TLS key is not P-256.
inline constexpr std::uint32_t kProtocolVersion = 1;

// Signatures that arrive in one turn of the loop are checked together. Answers come in the order of the questions.
class SignatureQueue {
 public:
  SignatureQueue(net::IoLoop& loop, SignatureCache& cache) : loop_(loop), cache_(cache) {}

  // Calls `then` with the signer, or with null if it is unknown or the signature does not hold.
  void check(const MspSet& msps, const std::string& signer, MessageParts message, std::string_view signature,
             std::move_only_function<void(IdentityPtr)> then);
  SignatureCache& cache() { return cache_; }

 private:
  void flush();

  net::IoLoop& loop_;
  SignatureCache& cache_;
  std::vector<SignatureCheck> checks_;
  std::vector<std::pair<IdentityPtr, std::move_only_function<void(IdentityPtr)>>> waiting_;
};

struct TlsIdentity {
  net::PemFile certificate, key;  // without paths there is no TLS
};

using ClientPtr = std::shared_ptr<net::GrpcClient>;  // shared by all who call that address

class Dialer {
 public:
  // `reached_at`: where to connect instead of an address; the server's certificate must still name the address.
  Dialer(net::IoLoop& loop, TlsIdentity own, std::map<std::string, std::string> reached_at);

  // Errors: bad_config (the address, or no authority).
  Result<ClientPtr> client(const std::string& address, const std::string& authorities);
  const std::string& certificate_hash() const { return certificate_hash_; }  // empty without TLS
  const TlsIdentity& own() const { return own_; }

 private:
  net::IoLoop& loop_;
  const TlsIdentity own_;
  const std::map<std::string, std::string> reached_at_;
  std::string certificate_hash_;
  std::map<std::pair<std::string, std::string>, ClientPtr> clients_;
};

// Of a node. All of it outlives its peer and its orderer.
struct ServiceContext {
  net::IoLoop& loop;
  SignatureQueue& signatures;
  Registry& metrics;
  Log log;
  std::int64_t time_window_ms = 900'000;  // how far the time of a request may be from this machine's

  bool is_timely(const ChannelHeader& header) const;
};

inline std::unexpected<GrpcStatus> grpc_failure(GrpcCode code, std::string message) {
  return std::unexpected(GrpcStatus{code, std::move(message)});
}

// Sends an envelope to an orderer. A failure of the call is service_unavailable.
void broadcast_to(net::GrpcClient& orderer, const Envelope& envelope,
                  std::move_only_function<void(BroadcastResponse)> then);

}  // namespace hanse::fabric
