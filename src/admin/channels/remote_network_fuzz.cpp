// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every node of an accepted file can be dialled.
#include "admin/channels/remote_network.hpp"
#include "base/fuzz_target.hpp"

FUZZ_TARGET(remote_network, .per_byte = 512) {
  const auto network = hanse::fabric::parse_remote_network(hanse::as_text(input), "network.ini");
  if (!network) return;
  CHECK(!network->nodes.empty());
  for (const hanse::fabric::RemoteNode& node : network->nodes)
    CHECK(!node.host.empty() && (node.peer_port != 0 || node.orderer_port != 0));
}
