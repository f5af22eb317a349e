// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One seed's run of a channel: four real Consenters, each behind the edge that fabric/orderer gives it (ticks, links to
// those whom the configuration names, one sync at a time, a new start after a refused write), under a group's plan.
#pragma once

#include "node/runtime/node_clock.hpp"
#include "sim/channel/block_watch.hpp"
#include "sim/channel/byzantine.hpp"
#include "sim/channel/vote_order.hpp"
#include "sim/clock.hpp"
#include "sim/network.hpp"
#include "sim/probes.hpp"
#include "sim/whole/schedule.hpp"
#include "sim/whole/vote_watch.hpp"

namespace hanse::channel {

using sim::TimeUs;

// A machine and its process. A twin is a second one under the same keys.
struct Orderer {
  NodeNumber node = 0;
  bool is_twin = false;
  whole::Disk disk;
  sim::Clock clock;
  VoteOrder votes;
  std::optional<Byzantine> byzantine;
  std::uint64_t life = 0, syncs = 0;
  TimeUs paused_until = 0;

  struct Process {
    node::NodeClock clock;
    std::unique_ptr<kv::KvStore> store;
    std::unique_ptr<fabric::Consenter> consenter;
    std::optional<fabric::SyncPoint> sync_asked;
    bool is_syncing = false;
    std::uint64_t checked_height = 1;
    std::array<std::uint64_t, kOrganisations> links{};  // the life of each peer that is connected; 0: it is not
  };
  std::optional<Process> process;
};

class World {
 public:
  World(sim::Plan plan, sim::TraceSink sink);
  sim::RunResult run();
  const sim::Probes& probes() const { return probes_; }

 private:
  // world.cpp: the edge of a consenter
  void start(Orderer& orderer);
  void end(Orderer& orderer);
  void at(Orderer& orderer, TimeUs delay, whole::Schedule::What what);  // if the same process still runs
  void check_after_step(Orderer& orderer);
  void tick(Orderer& orderer);
  void sync(Orderer& orderer);
  void send(Orderer& from, const std::optional<NodeId>& to, BytesView bytes);
  void transmit(Orderer& from, NodeNumber to, const Bytes& bytes);
  bool hears(const Orderer& orderer, NodeNumber other) const;
  bool names(const fabric::ChannelConfig& config, NodeNumber node) const;

  // clients.cpp
  void act_as_client(int left);
  void submit(Orderer& orderer, const std::string& envelope);
  void insist();
  std::string where_everybody_is() const;

  // faults.cpp
  void begin_faults();
  void repeat(TimeUs mean, void (World::*fault)());
  void partition();
  void crash_some();
  void crash(Orderer& orderer, TimeUs down_max);
  void restart_after(Orderer& orderer, TimeUs delay);
  void pause();
  void jump_clock();
  void trouble_disk(Orderer& orderer);
  void heal();

  Orderer& any() { return *orderers_[prng_.below(orderers_.size())]; }
  TimeUs between(TimeUs low, TimeUs high) { return whole::between(prng_, low, high); }
  bool percent(int chance) { return prng_.chance(static_cast<std::uint64_t>(chance), 100); }
  void trace(const std::string& text) const;

  const sim::Plan plan_;
  const sim::TraceSink sink_;
  Prng prng_;
  const ChannelHistory& history_;
  const ordering::GroupName name_;
  whole::Schedule schedule_;
  sim::Network network_;
  sim::Probes probes_;
  whole::Violations violations_;
  whole::VoteWatch votes_;
  BlockWatch blocks_;
  std::vector<NodeId> ids_;
  std::vector<std::unique_ptr<Orderer>> orderers_;
  std::vector<std::string> sent_;  // by clients
  bool is_healed_ = false, is_level_ = false;
};

}  // namespace hanse::channel
