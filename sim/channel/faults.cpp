// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The episodes of a plan's FaultPlan and DiskPlan, with the odds of sim/faults.cpp, until everything heals.
#include "sim/channel/world.hpp"

namespace hanse::channel {

void World::begin_faults() {
  repeat(plan_.faults.partition_every, &World::partition);
  repeat(plan_.faults.crash_every, &World::crash_some);
  repeat(plan_.faults.pause_every, &World::pause);
  repeat(plan_.faults.clock_jump_every, &World::jump_clock);
  schedule_.after(plan_.faults.end, [this] { heal(); });
}

void World::repeat(TimeUs mean, void (World::*fault)()) {
  if (mean == 0) return;
  schedule_.after(between(1, 2 * mean), [this, mean, fault] {
    if (!is_healed_) (this->*fault)(), repeat(mean, fault);
  });
}

// The bits of `inside` are one side; a bridge still hears both.
void World::partition() {
  const std::uint64_t inside = percent(33) ? 1u << prng_.below(kOrganisations) : prng_.next();
  const std::uint64_t bridge = percent(25) ? prng_.below(kOrganisations) : kOrganisations;
  const bool both_ways = percent(67);
  for (NodeNumber a = 0; a < kOrganisations; ++a)
    for (NodeNumber b = 0; b < kOrganisations; ++b) {
      if (!(inside >> a & 1) || (inside >> b & 1) || a == bridge || b == bridge) continue;
      network_.cut(a, b);
      if (both_ways) network_.cut(b, a);
    }
  probes_.hit(sim::Probe::partition);
  trace("partition");
  schedule_.after(between(20'000, plan_.faults.episode_max), [this] { network_.mend(), trace("partition over"); });
}

void World::crash_some() {
  const TimeUs down_max = percent(50) ? 20'000 : plan_.faults.episode_max * 7 / 10;
  if (percent(plan_.faults.crash_all_percent)) {
    probes_.hit(sim::Probe::crash_of_all);
    for (const auto& orderer : orderers_) crash(*orderer, down_max);
    return;
  }
  for (TimeUs many = between(1, 2); many > 0; --many) crash(any(), down_max);
}

void World::crash(Orderer& orderer, TimeUs down_max) {
  if (!orderer.process) return;
  if (percent(10) && !orderer.process->consenter->failure()) orderer.process->consenter->stop();
  end(orderer);
  restart_after(orderer, between(100, down_max));
}

void World::restart_after(Orderer& orderer, TimeUs delay) {
  schedule_.after(delay, [this, &orderer] {
    if (!orderer.process) start(orderer);
    if (!percent(plan_.faults.storms ? 90 : 25)) return;
    schedule_.after(between(1, 30'000), [this, &orderer] {
      if (!is_healed_) probes_.hit(sim::Probe::crash_twice_in_a_row), crash(orderer, 50'000);
    });
  });
}

void World::pause() {
  probes_.hit(sim::Probe::paused);
  const TimeUs until = schedule_.now() + between(20'000, 1'500'000);
  any().paused_until = until;
}

void World::jump_clock() {
  static constexpr TimeMs kJumps[] = {-86'400'000, -3'600'000, -40'000, 3'000, 40'000, 3'600'000, 86'400'000};
  Orderer& orderer = any();
  if (percent(33)) return orderer.clock.set_right();
  const TimeMs by = kJumps[prng_.below(std::size(kJumps))];
  orderer.clock.jump(by);
  trace(fmt::format("the clock of n{} jumps by {} ms", orderer.node, by));
}

// Before each sync. A consenter ends at the first write that is refused, and its next start finds the disk well.
void World::trouble_disk(Orderer& orderer) {
  const sim::NodePlan& own = plan_.nodes[orderer.node];
  ++orderer.syncs;
  if (is_healed_) return;
  const bool is_full = orderer.syncs == own.full_at_sync || orderer.syncs == own.refuses_at_sync;
  if (is_full) probes_.hit(sim::Probe::disk_refuses);
  orderer.disk.set_trouble({is_full ? 1000 : plan_.disk.fail_permille});
}

void World::heal() {
  is_healed_ = true;
  trace("everything heals");
  network_.heal();
  for (const auto& orderer : orderers_) orderer->clock.set_right(), orderer->disk.set_trouble({});
  blocks_.submitted(transaction_of(prng_.next(), Flaw::none));
  insist();
}

}  // namespace hanse::channel
