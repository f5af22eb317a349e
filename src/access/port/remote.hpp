// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Carries a group's node and health interfaces between processes. Callers encode requests, and the node decodes and
// validates them.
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

// Handles a request. It rejects requests that no client API would make, so an RPC service has only its clients' rights.
void serve(const GroupPorts& group, bool runs_scripts, const Head& head, BytesView body, RawReply reply);

GroupPorts encoded(GroupPorts group);  // both sides of the codec in one process, for tests

std::string_view request_name(const Head& head);  // "GetBlock"

}  // namespace hanse::port
