// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives the picture on the deployment page from the file and the status. It is a pure function. A link is up only if
// a process reported its session; links between two other organisations cannot be observed, and are omitted.
#pragma once

#include "apps/deploy/run/status.hpp"

namespace hanse::deploy::page {

// A group member that this organisation does not run.
struct ForeignNode {
  std::string name;          // ORGANISATION/NODE, or the start of its node ID if its request is not here
  std::string organisation;  // may be empty
  bool is_sealer = false;
};

struct Link {
  enum class State : std::uint8_t {
    up,
    down,
    unknown,  // Neither end could be observed, or the link has no metric.
    planned,  // One end has not been deployed.
  };
  std::string from, to;  // names of processes or foreign nodes
  bool is_p2p = true;    // Otherwise it joins a service to its node.
  State state = State::up;

  bool operator==(const Link&) const = default;
};

struct Topology {
  std::vector<Host> hosts;
  std::vector<ForeignNode> foreign_nodes;
  std::vector<Link> links;
};

Topology make_topology(const Deployment& deployment, const Status& status);

std::string json_of(const Topology& topology);

}  // namespace hanse::deploy::page
