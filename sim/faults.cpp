// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/faults.hpp"

#include <algorithm>

#include "base/plant.hpp"
#include "sim/model_host.hpp"
#include "sim/world.hpp"

namespace hanse::sim {

namespace {

constexpr std::uint64_t kLostWithin = 100'000;  // of disks, more than the group tolerates

}  // namespace

void Faults::start() {
  const FaultPlan& plan = world_.plan().faults;
  if (plan.partition_every > 0) world_.fault_after(somewhen(plan.partition_every), PartitionDue{});
  if (plan.crash_every > 0) world_.fault_after(somewhen(plan.crash_every), CrashDue{});
  if (plan.pause_every > 0) world_.fault_after(somewhen(plan.pause_every), PauseDue{});
  if (plan.clock_jump_every > 0) world_.fault_after(somewhen(plan.clock_jump_every), ClockJumpDue{});
  if (plan.disk_lost_at > 0) world_.fault_after(plan.disk_lost_at, DiskLostDue{});
  if (plan.disk_lost_at > 0 && std::ranges::any_of(world_.plan().nodes, &NodePlan::recovers))
    world_.fault_after(plan.disk_lost_at + static_cast<TimeUs>(kLostWithin + prng_.between(1, 300'000)),
                       StatementsDue{});
  if (plan.rollback_at > 0) world_.fault_after(somewhen(plan.rollback_at / 2), CopyDue{});
  world_.fault_after(plan.end, HealDue{});
}

void Faults::happen(const Fault& fault) {
  const bool always = std::holds_alternative<HealDue>(fault) || std::holds_alternative<RestartDue>(fault) ||
                      fault.index() >= Fault(OneDiskLostDue{}).index();  // what people do to get a group going again
  if (healed_ && !always) return;
  std::visit([this](const auto& one) { on(one); }, fault);
}

void Faults::cut(NodeNumber a, NodeNumber b, bool both_ways) {
  world_.network().cut(a, b);
  if (both_ways) world_.network().cut(b, a);
}

// One alone, or two sides; in both directions, or in one; with somebody who still hears both sides, or without.
void Faults::on(const PartitionDue&) {
  const auto nodes = static_cast<NodeNumber>(world_.keys().size());
  const bool one_alone = prng_.chance(1, 3), both_ways = prng_.chance(2, 3);
  const auto alone = prng_.below(nodes);
  const auto bridge = prng_.chance(1, 4) ? prng_.below(nodes) : nodes;
  std::vector<bool> inside(nodes);
  for (NodeNumber i = 0; i < nodes; ++i) inside[i] = one_alone ? i == alone : prng_.chance(1, 2);
  for (NodeNumber a = 0; a < nodes; ++a)
    for (NodeNumber b = 0; b < nodes; ++b)
      if (inside[a] && !inside[b] && a != bridge && b != bridge) cut(a, b, both_ways);
  world_.probes().hit(Probe::partition);
  if (!both_ways) world_.probes().hit(Probe::partition_one_way);
  if (bridge < nodes) world_.probes().hit(Probe::partition_bridged);
  if (world_.tracing()) world_.trace(both_ways ? "partition" : "partition, one way");
  world_.fault_after(static_cast<TimeUs>(prng_.between(20, world_.plan().faults.episode_max / 1'000)) * 1'000,
                     PartitionOver{});
  world_.fault_after(somewhen(world_.plan().faults.partition_every), PartitionDue{});
}

// Envelopes take no time to execute, so a change of a channel is under way too briefly to meet a fault by chance. Its
// leader reaches one other at most, and sleeps through what follows.
void Faults::on_change_proposed(std::size_t instance) {
  const bool is_wanted = world_.plan().faults.partition_every > 0 || world_.plan().consensus == ConsensusKind::raft;
  if (healed_ || !is_wanted || !prng_.chance(1, 4)) return;
  const NodeNumber leader = world_.hosts()[instance]->node();
  const auto reached = prng_.below(world_.keys().size());
  for (NodeNumber other = 0; other < world_.keys().size(); ++other) cut(other, leader, other != reached);
  const auto time = static_cast<TimeUs>(prng_.between(100, 1'000)) * 1'000;
  world_.pause(instance, time);
  world_.fault_after(time, PartitionOver{});
}

void Faults::on(const PartitionOver&) {
  if (world_.tracing()) world_.trace("partition over");
  world_.network().mend();
}

void Faults::on(const CrashDue&) {
  world_.fault_after(somewhen(world_.plan().faults.crash_every), CrashDue{});
  const auto& hosts = world_.hosts();
  const TimeUs down_max = prng_.chance(1, 2) ? 20'000 : world_.plan().faults.episode_max * 7 / 10;
  if (prng_.below(100) < static_cast<std::uint64_t>(world_.plan().faults.crash_all_percent)) {
    world_.probes().hit(Probe::crash_of_all);
    restarted_views_.clear();
    restarted_ = 0;
    for (std::size_t i = 0; i < hosts.size(); ++i) stop_or_crash(i, down_max);
    return;
  }
  for (std::uint64_t many = prng_.between(1, 2); many > 0; --many) stop_or_crash(prng_.below(hosts.size()), down_max);
}

void Faults::crash(std::size_t instance, TimeUs restart_in_max) {
  if (!world_.hosts()[instance]->up()) return;
  world_.crash(instance);
  world_.fault_after(static_cast<TimeUs>(prng_.between(100, static_cast<std::uint64_t>(restart_in_max))),
                     RestartDue{instance});
}

// The process ends at a random time, so a handover may be complete or cut short at any stage.
void Faults::stop_or_crash(std::size_t instance, TimeUs restart_in_max) {
  Host& host = *world_.hosts()[instance];
  if (!world_.plan().has_handovers || !host.up() || prng_.chance(1, 5)) {
    crash(instance, restart_in_max);
    return;
  }
  if (world_.tracing()) world_.trace(fmt::format("n{} begins its handover", host.node()));
  host.begin_handover();
  const std::uint64_t delay_max = prng_.chance(3, 4) ? 50'000 : group::kHandoverMsMax * 1'000;
  world_.fault_after(static_cast<TimeUs>(prng_.between(1, delay_max)),
                     HandoverOver{instance, host.life(), restart_in_max});
}

void Faults::on(const HandoverOver& due) {
  if (world_.hosts()[due.instance]->life() == due.life) crash(due.instance, healed_ ? 1'000 : due.restart_in_max);
}

void Faults::on(const RestartDue& due) {
  const Host& host = *world_.hosts()[due.instance];
  if (host.up() || (host.disk_is_lost() && !PLANTED(lost_disk_votes))) return;
  world_.boot(due.instance);
  if (world_.stopped() || !world_.hosts()[due.instance]->up()) return;
  restarted_views_.insert(world_.hosts()[due.instance]->status().view);
  if (++restarted_ == world_.hosts().size() && restarted_views_.size() > 1)
    world_.probes().hit(Probe::restarted_at_different_views);
  if (!healed_ && (world_.plan().faults.storms ? prng_.chance(9, 10) : prng_.chance(1, 4)))
    world_.fault_after(static_cast<TimeUs>(prng_.between(1, 30'000)), CrashAgainDue{due.instance});
}

void Faults::on(const CrashAgainDue& due) {
  if (!world_.hosts()[due.instance]->up()) return;
  world_.probes().hit(Probe::crash_twice_in_a_row);
  crash(due.instance, 50'000);
}

void Faults::on(const PauseDue&) {
  world_.probes().hit(Probe::paused);
  const TimeUs duration = static_cast<TimeUs>(prng_.between(20, 1'500)) * 1'000;
  world_.pause(prng_.below(world_.hosts().size()), duration);
  world_.fault_after(somewhen(world_.plan().faults.pause_every), PauseDue{});
}

void Faults::on(const ClockJumpDue&) {
  static constexpr TimeMs kJumps[] = {-86'400'000, -3'600'000, -40'000, 3'000, 40'000, 3'600'000, 86'400'000};
  const auto node = static_cast<NodeNumber>(prng_.below(world_.keys().size()));
  const TimeMs by = kJumps[prng_.below(std::size(kJumps))];
  const bool set_right = prng_.chance(1, 3);
  // A group may be so small that a quorum's clocks jump by chance. Four orderers need a time server that they share.
  const bool takes_all = world_.plan().is_channel && prng_.chance(1, 2);
  for (NodeNumber one = 0; one < world_.keys().size(); ++one) {
    if (one != node && !takes_all) continue;
    if (set_right) world_.clock(one).set_right();
    else world_.clock(one).jump(by);
  }
  if (!set_right && by == 86'400'000) world_.probes().hit(Probe::clock_jumped_ahead);
  if (!set_right && by == -86'400'000) world_.probes().hit(Probe::clock_jumped_back);
  if (world_.tracing())
    world_.trace(fmt::format("the clock of n{}{} {}", node, takes_all ? " and of all others" : "",
                             set_right ? "is set right" : fmt::format("jumps by {} ms", by)));
  world_.fault_after(somewhen(world_.plan().faults.clock_jump_every), ClockJumpDue{});
  if (takes_all && prng_.chance(2, 3)) world_.fault_after(somewhen(150'000), TimeServerMendedDue{});
}

// A process never lets its time go back, so people start them all again.
void Faults::on(const TimeServerMendedDue&) {
  for (NodeNumber node = 0; node < world_.keys().size(); ++node) world_.clock(node).set_right();
  for (std::size_t i = 0; i < world_.hosts().size(); ++i) crash(i, 50'000);
}

// The node that comes in its place was never here before.
void Faults::on(const DiskLostDue&) {
  for (const auto& host : world_.hosts()) {
    if (!world_.plan().nodes[host->node()].away() || world_.stopped()) continue;
    if (world_.plan().nodes[host->node()].recovers) {
      world_.fault_after(static_cast<TimeUs>(prng_.between(1, kLostWithin)), OneDiskLostDue{host->instance()});
      continue;
    }
    if (world_.plan().nodes[host->node()].loses_disk) world_.lose_disk(host->instance());
    else world_.boot(host->instance());
    if (!host->disk_is_lost() || PLANTED(lost_disk_votes))
      world_.fault_after(static_cast<TimeUs>(prng_.between(1, 200'000)), RestartDue{host->instance()});
  }
}

void Faults::on(const OneDiskLostDue& due) {
  world_.lose_disk(due.instance);
  world_.fault_after(static_cast<TimeUs>(prng_.between(1, 200'000)), RestartDue{due.instance});
}

void Faults::on(const CopyDue&) {
  copied_instance_ = prng_.below(world_.hosts().size());
  copy_ = world_.hosts()[copied_instance_]->disk();
  copy_->crash(prng_);
  world_.fault_after(world_.plan().faults.rollback_at - world_.now(), RollbackDue{});
}

// Nothing can save a block that only the rolled-back disk had, so a sole sealer waits for an observer to catch up.
void Faults::on(const RollbackDue&) {
  ModelHost& host = model_host(*world_.hosts()[copied_instance_]);
  const bool is_sole_sealer = host.status().self && world_.plan().configs.front()->sealers.size() == 1;
  const auto has_all_blocks = [&](const auto& other) {
    return other.get() != &host && other->disk().head() >= host.decided();
  };
  const auto is_vote = [](const LogEntry& entry) { return ordering::proposal_in(entry.record) != nullptr; };
  if (is_sole_sealer &&
      (std::ranges::none_of(world_.hosts(), has_all_blocks) || std::ranges::any_of(host.disk().log(), is_vote))) {
    world_.fault_after(1'000, RollbackDue{});
    return;
  }
  crash(copied_instance_, 50'000);
  if (world_.tracing()) world_.trace(fmt::format("n{} is rolled back to n{}", host.node(), copy_->head()));
  host.stopped_disk() = std::move(*copy_);
  world_.checkers().on_rolled_back(host.node());
}

void Faults::on(const HealDue&) {
  healed_ = true;
  healed_at_ = world_.now();
  if (world_.tracing()) world_.trace("everything heals");
  world_.network().heal();
  for (NodeNumber node = 0; node < world_.keys().size(); ++node) world_.clock(node).set_right();
  for (std::size_t i = 0; i < world_.hosts().size(); ++i) {
    if (world_.hosts()[i]->disk_refuses()) world_.crash(i);
    if (!world_.hosts()[i]->up() && !world_.stopped()) on(RestartDue{i});
  }
}

}  // namespace hanse::sim
