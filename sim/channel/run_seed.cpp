// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/run_seed.hpp"

#include "fabric/wire/envelopes.hpp"
#include "sim/channel/clients.hpp"
#include "sim/channel/orderer.hpp"
#include "sim/world.hpp"

namespace hanse::channel {
namespace {

// People join their orderers one after the other, or one of them when the channel is in use; clocks are seconds apart.
void draw_joining(sim::Plan& plan) {
  Prng prng(plan.seed ^ 0xc4a22e1);
  const auto end = static_cast<std::uint64_t>(plan.faults.end);
  const std::uint64_t kind = plan.mood == sim::Mood::byzantine ? 0 : prng.below(4);
  const bool clocks_differ = prng.chance(1, 4);
  for (sim::NodePlan& node : plan.nodes) {
    if (kind == 1) node.starts_at = static_cast<sim::TimeUs>(prng.below(end / 4));
    if (clocks_differ) node.clock_skew_ms = static_cast<TimeMs>(prng.below(4'000)) - 2'000;
  }
  if (kind == 2)
    plan.nodes[prng.below(plan.configs.front()->sealers.size())].starts_at = static_cast<sim::TimeUs>(prng.below(end));
}

std::vector<std::uint32_t> members_of(const sim::Plan& plan) {
  const sim::KeyRing keys(plan.seed, plan.nodes.size());
  std::vector<std::uint32_t> members;
  for (const auto& config : plan.configs) {
    members.push_back(0);
    for (const Sealer& sealer : config->sealers) members.back() |= 1u << *keys.number(sealer.node);
  }
  return members;
}

sim::Outcome genesis_of(const fabric::Block& block) {
  const Hash seal = fabric::BlockSeal{.data_hash = Hash::of(as_bytes(block.header.data_hash))}.hash();
  return {0, seal, seal};
}

}  // namespace

std::vector<plant::Plant> plants() {
  using enum plant::Name;
  static constexpr plant::Name kNotOfAChannel[] = {
      // It has no weights and no statements.
      raft_heads_counted, promise_forgotten, claims_left_out,
      // It has no empty blocks, and the simulator does not roll an orderer's disk back.
      idle_group_waits, stale_copy_leads,
      // These are in the model's host, whose place the product's consenter takes.
      bodies_not_durable, restart_forgets_run, append_in_two, reads_see_undecided, told_at_execution, digest_believed,
      commit_signature_unchecked, result_of_own_clock, second_crash_forgets, disk_error_ignored, full_disk_gives_up};
  std::vector<plant::Plant> all;
  for (const plant::Plant& one : plant::kPlants)
    if (std::ranges::count(kNotOfAChannel, one.name) == 0) all.push_back(one);
  all.push_back(*std::ranges::find(plant::kHostPlants, first_sync_frees_all, &plant::Plant::name));
  return all;
}

sim::RunResult run_seed(std::uint64_t seed, const sim::Setup& setup, const sim::TraceSink& sink, sim::Probes* probes) {
  sim::Plan plan = sim::draw_plan(
      seed, {setup.sealers.value_or(kOrganisations), setup.mood, setup.consensus, true, setup.has_handovers});
  draw_joining(plan);
  // Of three under Raft, one that joins a channel in use needs the word of both others (consenter/first_store.hpp).
  if (plan.consensus == ConsensusKind::raft && setup.sealers == 3)
    for (sim::NodePlan& node : plan.nodes) node.comes_back = node.loses_disk;
  if (plan.consensus == ConsensusKind::raft && plan.configs.size() > 1)
    plan.faults.end += 1'000'000;  // for a leader that sleeps through a change (Faults::on_change_proposed)
  plan.execute_gas = 0;            // a block is cut at once
  Channel channel{history_of(plan.consensus, members_of(plan), seed), {plan.consensus, plan.nodes.size()}};
  const Hash genesis = Hash::of(as_bytes(fabric::hash_of(channel.history.genesis.header)));
  plan.configs.clear();
  for (const fabric::ConfigPtr& config : channel.history.configs)
    plan.configs.push_back(std::make_shared<const GroupConfig>(fabric::group_config_of(*config, genesis)));
  const sim::Inhabitants inhabitants{channel.keys, genesis_of(channel.history.genesis),
                                     [&](sim::World& world, NodeNumber node, std::size_t instance) {
                                       return std::make_unique<Orderer>(world, channel, node, instance);
                                     },
                                     [&](sim::World& world, std::uint64_t of_clients) {
                                       return std::make_unique<ChannelClients>(world, channel, of_clients);
                                     }};
  sim::World world(std::move(plan), inhabitants, sink);
  sim::RunResult result = world.run();
  if (probes) probes->add(world.probes());
  return result;
}

}  // namespace hanse::channel
