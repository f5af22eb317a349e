// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The input is a GossipMessage from a member, who signs it. It must not authenticate a connection, or add another
// member to the channel.
#include "base/fuzz_target.hpp"
#include "fabric/gossip/test_members.hpp"

FUZZ_TARGET(fabric_gossip, .per_byte = 4096, .fixed = 16U << 20) {
  using namespace hanse::fabric;
  static const TestNetwork network;
  static const ConfigPtr config = network.config();
  TestMembers peers(network, config);
  const std::string payload(hanse::as_text(input));
  const GossipEnvelope envelope{payload, network.signers.at('b').sign({payload})};
  CHECK(!peers.membership.authenticate(envelope, "tls"));
  for (const GossipMessage& reply : peers.receive('b', envelope).replies) CHECK(decode<GossipMessage>(encode(reply)));
  for (const GossipPeer& peer : peers.membership.peers_of(*peers.config)) CHECK(peer.pki_id == peers.id('b'));
}
