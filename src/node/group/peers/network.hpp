// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a group host reaches the other members: through the gateway of its process, or through those of its site.
// No function blocks, and a message may be lost.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "protocol/ports/health_port.hpp"

namespace hanse::node {

using SharedBytes = std::shared_ptr<const Bytes>;  // one encoding for all receivers, each sent in its own time

// What an operator is told of the way to the other members.
struct NetworkFacts {
  struct Certificate {
    enum class Kind : std::uint8_t { own, authority, revocation_list };
    std::string file;
    TimeMs until_ms = 0;
    Kind kind = Kind::own;
    std::string name;    // of the node or authority
    std::string folder;  // the node's
    TimeMs from_ms = 0;
    bool revoked = false;
  };
  std::map<NodeId, std::string> names;          // of members that were connected since the start: "node2"
  std::map<NodeId, std::string> two_processes;  // members whose node key two processes use, and where these are
  std::vector<Certificate> certificates;        // what the sessions of this process rest on
  std::string certificates_refused;           // why the files that the operator wants in force are not; empty: they are
  std::vector<std::string> missing_services;  // roles of which the node expects a service and has none: "gateway"
  std::map<NodeId, std::string> other_genesis;  // members that began from another genesis, and how theirs differs
  std::vector<port::Problem> of_site;           // with its executors and its standby
  bool rejects_peers = false;                   // as in gateway::Outlook
};

struct Network {
  std::function<void(std::span<const NodeId> to, SharedBytes message)> send;
  std::function<void(SharedBytes message)> broadcast;  // to every connected member
  std::function<NetworkFacts()> facts = [] { return NetworkFacts(); };
};

}  // namespace hanse::node
