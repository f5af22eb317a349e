// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/transport/transport.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kClientsMax = 1024;  // At this limit, unused clients are evicted.

}  // namespace

std::int64_t wall_ms() {
  return std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now()).time_since_epoch().count();
}

Dialer::Dialer(net::IoLoop& loop, TlsIdentity own, std::map<std::string, std::string> reached_at)
    : loop_(loop), own_(std::move(own)), reached_at_(std::move(reached_at)) {
  if (const auto certificates = x509::read_certificates(own_.certificate.text))
    certificate_hash_ = digest_of(der_of(certificates->front().get()));
}

Result<ClientPtr> Dialer::client(const std::string& address, const std::string& authorities) {
  if (const auto known = clients_.find({address, authorities}); known != clients_.end()) return known->second;
  const auto other = reached_at_.find(address);
  const auto named = net::parse_host_port(address);
  const auto dialled = other == reached_at_.end() ? named : net::parse_host_port(other->second);
  if (!named || !dialled) return pass(named ? dialled : named);
  Result<std::shared_ptr<const net::TlsContext>> tls;
  if (!own_.certificate.path.empty())
    tls = net::grpc_client_tls({"the channel's TLS CAs", authorities}, named->host, own_.certificate, own_.key);
  if (!tls) return pass(tls);
  if (clients_.size() >= kClientsMax)
    std::erase_if(clients_, [](const auto& one) { return one.second.use_count() == 1; });
  return clients_[{address, authorities}] = std::make_shared<net::GrpcClient>(loop_, *dialled, *tls);
}

bool ServiceContext::is_timely(const ChannelHeader& header) const {
  const std::int64_t now_s = wall_ms() / 1000, window_s = time_window_ms / 1000;
  return header.timestamp && header.timestamp->seconds >= now_s - window_s &&
         header.timestamp->seconds <= now_s + window_s;
}

bool ServiceContext::is_current(const IdentityPtr& identity) const {
  return identity && !identity->has_expired(wall_ms()) && !signatures.revoked().contains(*identity);
}

void broadcast_to(net::GrpcClient& orderer, const Envelope& envelope,
                  std::move_only_function<void(BroadcastResponse)> then) {
  orderer.call(kBroadcast, encode(envelope), std::chrono::seconds(10),
               [then = std::move(then)](const net::GrpcAnswer& answer) mutable {
                 if (!answer) return then({Status::service_unavailable, answer.error().message});
                 then(decode<BroadcastResponse>(*answer).value_or(BroadcastResponse()));
               });
}

}  // namespace hanse::fabric
