// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: the membership of A's peer, which is connected to a second peer of A and to peers of B and C.
#pragma once
#include "fabric/config/test_network.hpp"
#include "fabric/gossip/membership.hpp"

namespace hanse::fabric {

struct TestMembers {
  explicit TestMembers(const TestNetwork& network) : TestMembers(network, network.config()) {}
  TestMembers(const TestNetwork& network, ConfigPtr parsed) : network(network), config(std::move(parsed)) {
    membership.update({{config, {1}}}, 0);
    for (const char name : {'A', 'b', 'c'}) membership.add(membership.authenticate(handshake(name), "tls").value());
  }

  const std::string& identity(char name) const { return network.signers.at(name).identity().serialized; }
  std::string id(char name) const { return pki_id_of(identity(name)); }
  GossipEnvelope sign(char name, const GossipMessage& message) const {
    return {encode(message), network.signers.at(name).sign({encode(message)})};
  }
  GossipEnvelope handshake(char name) const {
    return sign(name, {.conn = ConnEstablish{id(name), identity(name), "tls"}});
  }
  Membership::Output receive(char from, const GossipEnvelope& envelope) {
    return membership.handle(id(from), envelope, decode<GossipMessage>(envelope.payload).value_or(GossipMessage()));
  }

  const TestNetwork& network;
  const ConfigPtr config;
  SignatureCache cache;
  Membership membership{network.signers.at('a'), "a:1", 0, cache, "inside:1"};
};

}  // namespace hanse::fabric
