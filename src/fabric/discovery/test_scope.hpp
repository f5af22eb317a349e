// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a channel of the organisations A, B and C, with these chaincodes.
// - `assets` needs two organisations. Its collection `ab` belongs to A and B. So does `by-b`, which only B endorses.
// - `audit` needs C, and only the peer C runs it.
#pragma once
#include "fabric/config/test_network.hpp"
#include "fabric/discovery/queries.hpp"

namespace hanse::fabric {

// `peers` names the running peers by their keys in TestNetwork::signers. The peer `x` has the address "x:7051".
inline DiscoveryScope test_scope(std::string_view peers = "AaBC") {
  const auto policy = [](std::string_view text) {
    return std::make_shared<const Policy>(Policy::from(parse_policy(text).value()).value());
  };
  auto definitions = std::make_shared<Definitions>();
  Definition& assets = definitions->chaincodes["assets"];
  assets.committed.sequence = 3;
  assets.endorsement = policy("OutOf(2, 'A.member', 'B.member', 'C.member')");
  assets.collections["ab"].members = policy("OR('A.member', 'B.member')");
  assets.collections["by-b"] = assets.collections["ab"];
  assets.collections["by-b"].endorsement = policy("'B.member'");
  definitions->chaincodes["audit"].endorsement = policy("'C.member'");
  definitions->lifecycle.endorsement = policy("AND('A.member', 'B.member')");

  const TestNetwork network;
  ChannelView channel{network.config(), definitions};
  for (const char name : peers) {
    const IdentityPtr identity = channel.config->msps->identify(network.signers.at(name).identity().serialized).value();
    channel.peers.push_back({identity, fmt::format("{}:7051", name), 7, {"assets"}});
    if (name == 'C') channel.peers.back().chaincodes.emplace_back("audit");
  }
  return {.channels = {{"channel", channel}}};
}

}  // namespace hanse::fabric
