// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/quorum_probe.hpp"

#include "fabric/orderer/voters.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr TimeMs kProbeEveryMs = 2'000, kProbeFabricEveryMs = 60'000;
constexpr auto kProbeTimeout = std::chrono::seconds(3);

}  // namespace

void QuorumProbe::tick(const PeerContext& peer, const ChannelConfig& config, TimeMs steady_ms) {
  if (is_waiting_ || steady_ms < due_ms_) return;
  std::vector<std::string> addresses;
  for (const Organisation& one : config.orderers)
    addresses.insert(addresses.end(), one.addresses.begin(), one.addresses.end());
  if (addresses.empty()) return;
  sent_ms_ = steady_ms;
  is_waiting_ = true;
  auto reply = [this, quorum = quorum_weight(config.consensus, config.consenters.size()),
                count = addresses.size()](const net::GrpcAnswer& answer) { on_response(answer, quorum, count); };
  const auto client =
      peer.dialer.client(addresses[rotation_ % addresses.size()], config.tls_authorities(config.orderers));
  if (!client) {
    reply(grpc_failure(GrpcCode::unavailable, client.error().text));
    return;
  }
  const Envelope request = peer.signer.envelope({.timestamp = timestamp_at(wall_ms()), .channel_id = config.id}, "");
  (*client)->call(kGetVoters, encode(request), kProbeTimeout, reply);
}

void QuorumProbe::on_response(const net::GrpcAnswer& answer, std::uint64_t quorum, std::size_t orderer_count) {
  is_waiting_ = false;
  const bool is_of_fabric = !answer && answer.error().code == GrpcCode::unimplemented;
  const bool has_quorum =
      is_of_fabric || (answer && decode<VotersResponse>(*answer).value_or(VotersResponse()).vote_keys.size() >= quorum);
  has_response_ = has_response_ || answer.has_value();
  if (!has_quorum) {
    ++rotation_;
    if (++failure_count_ < orderer_count) return;
  }
  lacks_quorum_ = !has_quorum && has_response_;
  has_response_ = false;
  failure_count_ = 0;
  due_ms_ = sent_ms_ + (is_of_fabric ? kProbeFabricEveryMs : kProbeEveryMs);
}

}  // namespace hanse::fabric
