// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reaches a group through the agents, so that votes can be signed on the operator's machine.
#pragma once

#include "apps/deploy/run/fleet.hpp"
#include "client/requests/rpc_transport.hpp"

namespace hanse::deploy {

// Returns a transport that uses `node`. A vote names its proposal only by number, so one dishonest host could obtain a
// vote for anything. Unless `witness` is null, contract reads therefore fail if that node returns a different result.
client::RpcTransport transport_through_agents(const Fleet& fleet, const Deployment& deployment, const Process& node,
                                              const Process* witness);

// Returns a client that uses that transport.
Result<std::unique_ptr<client::GroupClient>> connect_through_agents(const Fleet& fleet, const Deployment& deployment,
                                                                    const std::string& group, const Process& node,
                                                                    const Process* witness);

}  // namespace hanse::deploy
