// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/run_seed.hpp"

#include "sim/channel/world.hpp"

namespace hanse::channel {
namespace {

// A group's plan without what a channel lacks: weights, observers, and a way back from a lost disk.
sim::Plan draw_channel_plan(std::uint64_t seed, sim::Setup setup) {
  setup.sealers = kOrganisations;
  sim::Plan plan = sim::draw_plan(seed, setup);
  plan.nodes.resize(kOrganisations);
  bool has_byzantine = false;
  for (sim::NodePlan& node : plan.nodes) {
    if (node.byzantine && std::exchange(has_byzantine, true)) node = {};
    node.loses_disk = node.comes_back = node.recovers = node.joins_late = false;
  }
  return plan;
}

}  // namespace

sim::RunResult run_seed(std::uint64_t seed, const sim::Setup& setup, const sim::TraceSink& sink, sim::Probes* probes) {
  World world(draw_channel_plan(seed, setup), sink);
  sim::RunResult result = world.run();
  if (probes) probes->add(world.probes());
  return result;
}

}  // namespace hanse::channel
