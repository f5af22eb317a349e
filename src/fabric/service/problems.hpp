// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What is wrong with a running node's channels, and how the log and the metrics are told. On the loop.
#pragma once
#include "fabric/orderer/orderer.hpp"
#include "fabric/peer/peer.hpp"
#include "node/group/health/health.hpp"

namespace hanse::fabric {

struct Roles {
  net::IoLoop& loop;
  const Peer* peer;  // null: the node is none
  const Orderer* orderer;
};

// Of every channel; the empty name has those of no single one.
using ChannelProblems = std::map<std::string, std::vector<port::Problem>>;

ChannelProblems problems_of(const Roles& roles);  // each text begins with the role: "its peer: …"

class ProblemReport {
 public:
  ProblemReport(Registry& metrics, Log log) : metrics_(metrics), log_(std::move(log)) {}

  void publish(const ChannelProblems& problems, TimeMs steady_ms);
  // Sets hanse_channel_quorum_margin for each channel of the orderer.
  void update_quorum_margins(const Orderer& orderer);

 private:
  struct Reported {
    node::HealthLog log;
    std::map<port::ProblemKind, Gauge*> gauges = {};
  };
  Registry& metrics_;
  const Log log_;
  std::map<std::string, Reported> reported_;  // also of channels that have left
  std::map<std::string, Gauge*> quorum_margins_;
};

}  // namespace hanse::fabric
