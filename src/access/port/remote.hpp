// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node port and the health port of a group, from one process to another: callers that encode, and the node's side,
// which decodes and checks.
#pragma once

#include "access/port/caller.hpp"
#include "access/port/wire.hpp"
#include "protocol/ports/health_port.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::port {

using NodeWire = Wire<PortId::node, NodePort>;
using HealthWire = Wire<PortId::health, HealthPort>;

struct GroupPorts {
  Caller<NodePort> node;
  Caller<HealthPort> health;
};

struct EncodedCall {
  Head head;
  SharedBytes body;
  TimeMs timeout_ms = 0;
};
using Transport = std::function<void(EncodedCall call, RawReply reply)>;
GroupPorts remote(const Transport& transport);

// A request that no façade would make is refused: an RPC service may ask what its clients may, and no more.
void serve(const GroupPorts& group, bool runs_scripts, const Head& head, BytesView body, RawReply reply);

GroupPorts encoded(GroupPorts group);  // both sides of the codec in one process, for tests

std::string_view request_name(const Head& head);  // "GetBlock"

}  // namespace hanse::port
