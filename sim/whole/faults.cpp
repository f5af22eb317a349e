// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What goes wrong in a simulated chain until everything heals.
#include "sim/whole/world.hpp"

namespace hanse::whole {

DiskTrouble World::usual_trouble() const { return {0, healed_ ? 0 : plan_.faults.unread_permille}; }

void World::start_faults() {
  for (Computer* computer : computers_) computer->disk().set_trouble(usual_trouble());
  const FaultPlan& faults = plan_.faults;
  every(faults.partition_every, &World::partition);
  every(faults.crash_every, &World::crash);
  every(faults.crash_of_all_every, &World::crash_all);
  every(faults.stop_every, &World::stop_one);
  every(faults.disk_every, &World::trouble_disk);
  every(faults.pause_every, &World::pause_one);
  every(faults.clock_every, &World::jump_clock);
  every(faults.site_link_every, &World::break_site_link);
  every(faults.pair_lines_every, &World::cut_pair_lines);
  if (faults.disks_lost_at > 0) schedule_.after(faults.disks_lost_at, [this] { lost_disks_.happen(); });
  schedule_.after(faults.end, [this] { heal(); });
}

void World::every(TimeUs mean, void (World::*episode)()) {
  if (mean == 0) return;
  schedule_.after(between(prng_, mean / 10, mean * 2), [this, mean, episode] {
    if (healed_) return;
    (this->*episode)();
    every(mean, episode);
  });
}

void World::partition() {
  const bool one_alone = prng_.chance(1, 3), both_ways = prng_.chance(2, 3), noticed = prng_.chance(1, 2);
  const NodeNumber alone = prng_.below(nodes_.size());
  std::vector<bool> inside(nodes_.size());
  for (NodeNumber i = 0; i < nodes_.size(); ++i) inside[i] = one_alone ? i == alone : prng_.chance(1, 2);
  trace("partition{}", both_ways ? "" : ", one way");
  for (NodeNumber a = 0; a < nodes_.size(); ++a)
    for (NodeNumber b = 0; b < nodes_.size(); ++b) {
      if (!inside[a] || inside[b]) continue;
      links_.cut(a, b);
      if (both_ways) links_.cut(b, a);
      if (noticed && links_.disconnect(a, b)) connect_after(a, b, 10'000);
    }
  look_at_peers();
  schedule_.after(between(prng_, 20'000, 800'000), [this] { links_.mend(); });
}

void World::crash() {
  Computer& computer = some_computer();
  if (!computer.is_on()) return;
  if (prng_.chance(1, 5)) {
    computer.power_fails();
    return;
  }
  const auto countdown = prng_.below(30);
  computer.fail_at(static_cast<Boundary>(prng_.below(kBoundaries)), countdown);
}

void World::crash_all() {
  trace("the power fails everywhere");
  probes_.hit(Probe::crash_of_all);
  for (const auto& node : nodes_) node->power_fails();
}

void World::stop_one() {
  probes_.hit(Probe::stopped_in_order);
  if (plan_.faults.has_handovers) some_computer().hand_over_and_stop();
  else some_computer().stop_in_order();
}

void World::trouble_disk() {
  Computer& computer = some_computer();
  DiskTrouble trouble = usual_trouble();
  if (prng_.chance(2, 3)) trouble.refuse_permille = prng_.chance(1, 2) ? 1000 : static_cast<int>(prng_.between(50, 500));
  if (prng_.chance(1, 2)) trouble.read_permille = static_cast<int>(prng_.between(5, 300));
  trace("the disk of {} refuses {}‰ of writes, {}‰ of reads", computer.name(), trouble.refuse_permille,
        trouble.read_permille);
  computer.disk().set_trouble(trouble);
  schedule_.after(between(prng_, 10'000, 500'000), [this, &computer] { computer.disk().set_trouble(usual_trouble()); });
}

void World::pause_one() {
  Computer& computer = some_computer();
  const TimeUs longest = plan_.pair_silence_ms > 0 && prng_.chance(1, 4) ? 5'000'000 : 1'000'000;
  if (computer.is_on()) computer.machine().pause(between(prng_, 20'000, longest));
}

void World::jump_clock() {
  Computer& computer = some_computer();
  if (!computer.is_on()) return;
  constexpr TimeMs kDay = 86'400'000;
  computer.machine().set_wall_clock(prng_.chance(1, 4)
                                        ? between(prng_, 0, 4'000) - 2'000 - kDay * static_cast<TimeMs>(prng_.below(2))
                                        : between(prng_, 0, 4'000) - 2'000);
}

// Healing leaves the clocks as they are. A sealer that is a day behind prepares only what it proposes itself, so a
// group that needs it goes on slowly. It must go on; then people set the clock right, and the time for healing begins
// again.
bool World::set_clocks_right() {
  constexpr TimeMs kHour = 3'600'000;
  if (chain_.blocks().size() == blocks_at_healing_) return false;
  bool was_wrong = false;
  for (Computer* computer : computers_)
    if (computer->is_on() && computer->machine().wall_off_ms() < -kHour) {
      trace("a clock that was {} ms off is set right", computer->machine().wall_off_ms());
      computer->machine().set_wall_clock(0);
      was_wrong = true;
    }
  if (was_wrong) healed_at_ = schedule_.now();
  return was_wrong;
}

void World::break_site_link() {
  std::vector<Site*> sites;
  for (const auto& node : nodes_)
    if (node->site()) sites.push_back(node->site());
  sites[prng_.below(sites.size())]->break_link();
}

void World::cut_pair_lines() {
  if (Pairing* pairing = nodes_[prng_.below(nodes_.size())]->pairing()) pairing->cut_lines();
}

void World::heal() {
  healed_ = true;
  healed_at_ = schedule_.now();
  blocks_at_healing_ = chain_.blocks().size();
  trace("everything heals");
  links_.heal();
  for (Computer* computer : computers_) {
    computer->disk().set_trouble({});
    computer->forget_doom();
    if (computer->is_on()) computer->machine().heal();
  }
  if (plan_.faults.crash_of_all_at_the_end) crash_all();
  for (NodeNumber node = 0; node < nodes_.size(); ++node) {
    restart_after(node, 5'000);
    if (nodes_[node]->up()) joins(node);
  }
  schedule_.after(100'000, [this] { clients_.send_last(); });
}

}  // namespace hanse::whole
