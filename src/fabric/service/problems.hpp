// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds problems of running channels and reports them in the log and the metrics. Use it within Roles::run_and_wait().
#pragma once

#include "fabric/orderer/orderer.hpp"
#include "fabric/peer/peer.hpp"
#include "fabric/service/backup.hpp"
#include "fabric/service/credentials.hpp"
#include "fabric/service/quorum_probe.hpp"
#include "node/group/health/health.hpp"

namespace hanse::fabric {

struct Roles {
  // Runs the task while neither loop does anything else, so that it may use both roles. The orderer's loop must not
  // call this.
  void run_and_wait(net::Task task) const {
    peer_loop.run_and_wait([&] { orderer_loop.run_and_wait(std::move(task)); });
  }

  net::IoLoop& peer_loop;
  net::IoLoop& orderer_loop;
  const Peer* peer;  // Each pointer is null if the node lacks that role.
  const Orderer* orderer;
};

// Problems by channel id. The empty id has those that concern the whole node.
using ChannelProblems = std::map<std::string, std::vector<port::Problem>>;

ChannelProblems problems_of(const Roles& roles);  // Each message starts with the role, as in "peer: …".

class ProblemReport {
 public:
  ProblemReport(Registry& metrics, Log log) : metrics_(metrics), log_(std::move(log)) {}

  void publish(const ChannelProblems& problems, TimeMs steady_ms);
  // Sets hanse_channel_quorum_margin and hanse_channel_unavailable_consenters for each channel of the orderer.
  void update_quorum_margins(const Orderer& orderer);
  // Sets hanse_channel_memory_bytes, and logs a warning when the channels outgrow their part of the memory budget.
  void update_memory(const OpenStores& stores, const ChannelMemory& memory);

 private:
  struct Reported {
    node::HealthLog log;
    std::map<port::ProblemKind, Gauge*> gauges = {};
  };
  struct QuorumGauges {
    Gauge *margin = nullptr, *unavailable = nullptr;
  };
  Registry& metrics_;
  const Log log_;
  std::map<std::string, Reported> reported_;  // Also keeps channels that the node has left.
  std::map<std::string, QuorumGauges> quorums_;
  std::size_t channel_count_ = 0;
};

// Decides whether a load balancer may send a channel's clients to this node.
class Readiness {
 public:
  // `certificates` must outlive this object.
  explicit Readiness(std::span<const CertificateValidity> certificates) : certificates_(certificates) {}

  // Returns why each channel is not ready, with one line per reason: an error in `problems`, a role that has not yet
  // connected or caught up, orderers without a quorum, or a certificate of this node outside its validity period.
  std::map<std::string, std::string> evaluate(const Roles& roles, const ChannelProblems& problems, TimeMs steady_ms);

 private:
  std::string probe_orderers(const Roles& roles, const std::string& channel_id, TimeMs steady_ms);

  std::span<const CertificateValidity> certificates_;
  std::map<std::string, QuorumProbe> probes_;  // Never erased, because calls in flight refer to them.
  std::map<std::string, TimeMs> settled_at_ms_;
};

}  // namespace hanse::fabric
