// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/host.hpp"

#include "sim/world.hpp"

namespace hanse::sim {

namespace {

constexpr TimeUs kSoon = 100'000;  // a restart that follows another

}  // namespace

Host::Host(World& world, NodeNumber node, std::size_t instance)
    : world_(world),
      node_(node),
      instance_(instance),
      honest_(!world.plan().nodes[node].byzantine),
      disk_(world.genesis()) {}

TimeUs Host::now() const { return world_.now(); }

void Host::count_boot() {
  ++life_;
  restarts_in_a_row_ = life_ > 1 && world_.now() - booted_at_ < kSoon ? restarts_in_a_row_ + 1 : 0;
  booted_at_ = world_.now();
  if (restarts_in_a_row_ == 5) world_.probes().hit(Probe::restart_storm);
  decided_ = disk_.head();
}

std::size_t Host::crash_disk() {
  disk_refuses_ = false;
  const Disk::Loss loss = disk_.crash(world_.prng());
  if (loss.lost > 0) world_.probes().hit(Probe::writes_lost);
  if (loss.lost > 0 && loss.kept > 0) world_.probes().hit(Probe::writes_landed);
  if (loss.reordered) world_.probes().hit(Probe::writes_reordered);
  return loss.kept;
}

void Host::replace_disk(bool comes_back) {
  CHECK(!up());
  disk_ = Disk(world_.genesis());
  disk_is_lost_ = !comes_back;
  has_lost_votes_ = comes_back;
}

}  // namespace hanse::sim
