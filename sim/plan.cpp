// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/plan.hpp"

#include <algorithm>
#include <utility>

#include "scheduling/ordering/sealer_set.hpp"

namespace hanse::sim {

namespace {

constexpr std::size_t kObserved = 12;  // nodes; with one in place of a lost one 13, and model.hpp has accounts for 14

Weight faulty_max(ConsensusKind kind, const std::vector<Weight>& weights) {
  Weight total = 0;
  for (const Weight weight : weights) total += weight;
  return total == 0 ? 0 : (total - 1) / (kind == ConsensusKind::raft ? 2 : 3);
}

bool tolerable(const std::vector<Weight>& weights, const Plan& plan) {
  const std::vector<NodePlan>& nodes = plan.nodes;
  Weight missing = 0, recovering = 0, there = 0;
  for (std::size_t i = 0; i < weights.size(); ++i)
    (nodes[i].recovers ? recovering : nodes[i].byzantine || nodes[i].away() ? missing : there) += weights[i];
  const Weight most = faulty_max(plan.consensus, weights);
  return there > (recovering > 0 ? most : 0) && missing <= most;  // more than f: the rest is no quorum
}

void misbehave(Prng& prng, NodePlan& node) {
  node.byzantine = true;
  node.twin = prng.chance(1, 5);
  for (int trait = 0; trait < kTraits; ++trait) node.traits |= static_cast<std::uint32_t>(prng.chance(1, 3)) << trait;
}

void draw_byzantine(Prng& prng, Plan& plan, const std::vector<Weight>& weights, std::size_t tries) {
  for (; tries > 0; --tries) {
    NodePlan& node = plan.nodes[prng.below(plan.nodes.size())];
    if (node.byzantine || node.away()) continue;
    const NodePlan good = node;
    misbehave(prng, node);
    if (!tolerable(weights, plan)) node = good;
  }
}

// Whoever loses its disk comes back under its key and knows that it does not know what it voted for; or never again, and the
// first change of the configuration puts another node in its place.
void draw_lost_disk(Prng& prng, Plan& plan, std::vector<Weight>& weights) {
  NodePlan& loser = plan.nodes[prng.below(plan.nodes.size())];
  loser.loses_disk = true;
  if (!tolerable(weights, plan)) {
    loser.loses_disk = false;
    return;
  }
  loser.comes_back = prng.chance(1, 2);
  if (loser.comes_back) return;
  plan.nodes.emplace_back().joins_late = true;
  weights.push_back(0);
}

// Of as many as people can get going again.
void draw_lost_quorum(Prng& prng, Plan& plan, const std::vector<Weight>& weights) {
  for (std::uint64_t tries = prng.between(weights.size() / 2, 2 * weights.size()); tries > 0; --tries) {
    NodePlan& loser = plan.nodes[prng.below(plan.nodes.size())];
    if (weights[static_cast<std::size_t>(&loser - plan.nodes.data())] == 0) continue;
    loser.loses_disk = loser.comes_back = loser.recovers = true;
    if (!tolerable(weights, plan)) loser = NodePlan{};
  }
}

GroupConfig config_of(const KeyRing& keys, const std::vector<Weight>& weights, GroupConfig config) {
  config.sealers.clear(), config.observers.clear();
  for (NodeNumber i = 0; i < weights.size(); ++i) {
    if (weights[i] > 0) config.sealers.push_back({keys.id(i), weights[i]});
    else config.observers.push_back(keys.id(i));
  }
  return config;
}

// To the cores a rotation is an epoch in which a member that followed by sync has the seat of a sealer. Who that is,
// execution decides, which runs in whole chains.
void rotate_seat(Prng& prng, std::vector<Weight>& weights) {
  std::vector<std::size_t> working, waiting;
  for (std::size_t node = 0; node < weights.size(); ++node) (weights[node] > 0 ? working : waiting).push_back(node);
  const std::size_t leaves = working[prng.below(working.size())];
  std::swap(weights[leaves], weights[waiting[prng.below(waiting.size())]]);
}

void draw_configs(Prng& prng, Plan& plan, std::vector<Weight> weights, int changes) {
  const KeyRing keys(plan.seed, plan.nodes.size());
  GroupConfig config;
  config.group_id = "sim";
  if (plan.consensus == ConsensusKind::raft) choose_consensus(config.features, plan.consensus);
  config.tx_count_limit = static_cast<std::uint32_t>(prng.between(1, 6));
  config.block_gas_limit = prng.chance(1, 2) ? 1'000'000 : prng.between(150, 600);
  config.tx_gas_limit = config.block_gas_limit;
  config.leader_period = prng.chance(1, 3) ? static_cast<std::uint32_t>(prng.between(2, 4)) : 1;
  config.block_limit_span = static_cast<std::uint32_t>(prng.chance(1, 2) ? prng.between(8, 30) : 600);
  if (prng.chance(1, 3)) config.empty_blocks = static_cast<std::uint32_t>(prng.between(1, 6));
  config.empty_block_period_ms = static_cast<std::uint32_t>(prng.between(20, 200));
  plan.configs.push_back(std::make_shared<GroupConfig>(config_of(keys, weights, config)));
  bool replaces = plan.nodes.back().joins_late;
  while (changes-- > 0) {
    auto next = weights;
    if (std::exchange(replaces, false)) {
      const auto loser = std::ranges::find_if(plan.nodes, &NodePlan::loses_disk) - plan.nodes.begin();
      std::swap(next[static_cast<std::size_t>(loser)], next.back());
    } else if (plan.consensus == ConsensusKind::rpbft) {
      rotate_seat(prng, next);
    } else if (prng.chance(1, 6)) {
      config.leader_period = static_cast<std::uint32_t>(prng.between(1, 3));
    } else {
      next[prng.below(next.size())] = prng.chance(1, 3) ? 0 : prng.between(1, plan.is_channel ? 1 : 3);
    }
    if (!tolerable(next, plan)) continue;
    weights = next;
    ++config.epoch;
    plan.configs.push_back(std::make_shared<GroupConfig>(config_of(keys, weights, config)));
  }
}

NetworkPlan draw_network(Prng& prng) {
  NetworkPlan network;
  switch (prng.below(4)) {
    case 0:
      network.delay_max = 3'000;
      break;
    case 1:
      network.delay_min = 1'000, network.delay_max = 20'000;
      break;
    case 2:
      network.delay_min = 500, network.delay_max = 60'000;
      break;
    case 3:
      network.tail_permille = static_cast<int>(prng.between(5, 100)), network.tail_max = 1'500'000;
      break;
  }
  if (prng.chance(1, 2))
    network.loss_permille = static_cast<int>(prng.chance(1, 3) ? prng.between(50, 300) : prng.between(1, 50));
  if (prng.chance(1, 2)) network.duplicate_permille = static_cast<int>(prng.between(5, 150));
  return network;
}

FaultPlan draw_faults(Prng& prng, bool is_long) {
  FaultPlan faults;
  faults.end = static_cast<TimeUs>(is_long ? prng.between(1'500, 3'000) : prng.between(300, 1'000)) * 1'000;
  const auto often = [&] { return static_cast<TimeUs>(prng.between(100, 1'500)) * 1'000; };
  if (prng.chance(1, 2)) faults.partition_every = often();
  if (prng.chance(1, 2)) faults.crash_every = often();
  if (prng.chance(1, 2)) faults.crash_all_percent = static_cast<int>(prng.between(5, 60));
  if (prng.chance(1, 4)) faults.pause_every = often();
  if (prng.chance(1, 8)) faults.clock_jump_every = often();
  faults.storms = prng.chance(1, 6);
  return faults;
}

group::GroupLimits draw_limits(Prng& prng) {
  group::GroupLimits limits;
  limits.view_timeout_ms = static_cast<TimeMs>(prng.between(60, 500));
  limits.view_timeout_ms_max = limits.view_timeout_ms * static_cast<TimeMs>(prng.between(6, 12));
  limits.leave_out_timeout_ms = static_cast<TimeMs>(prng.between(500, 3'000));
  limits.resend_ms = static_cast<TimeMs>(prng.between(50, 300));
  limits.window_max = static_cast<std::uint32_t>(prng.between(1, 8));
  if (prng.chance(1, 5)) limits.pool.count_max = prng.between(12, 40);  // may be full of what cannot run: it expires
  // In the others what could run must run: within the time that healing may take nothing expires.
  if (limits.pool.count_max <= 40 || prng.chance(1, 2)) limits.pool.expiry_ms = static_cast<TimeMs>(prng.between(1'000, 8'000));
  return limits;
}

std::size_t draw_count(Prng& prng) {
  static constexpr std::size_t kCounts[] = {1, 2, 3, 4, 4, 4, 4, 4, 4, 5, 5, 6, 7, 7, 8, 0};
  const std::size_t count = kCounts[prng.below(std::size(kCounts))];
  return count > 0 ? count : prng.between(9, 10);
}

void draw_machines(Prng& prng, Plan& plan) {
  plan.disk.sync_max = prng.chance(1, 4) ? 40'000 : static_cast<TimeUs>(prng.between(200, 4'000));
  if (prng.chance(1, 6)) plan.disk.fail_permille = 30;
  if (prng.chance(1, 4)) plan.execute_max = 60'000;
  const bool bad_disks = prng.chance(1, 4);
  for (NodePlan& node : plan.nodes) {
    if (prng.chance(1, 8)) node.slowness = static_cast<int>(prng.between(2, 10));
    if (prng.chance(1, 8)) node.disk_slowness = static_cast<int>(prng.between(2, 20));
    if (prng.chance(1, 8)) node.clock_skew_ms = static_cast<TimeMs>(prng.between(0, 2'000)) - 1'000;
    if (prng.chance(1, 8)) node.clock_drift_ppm = static_cast<int>(prng.between(0, 100'000)) - 50'000;
    if (bad_disks && prng.chance(1, 3)) {
      node.full_at_sync = prng.between(1, 60);
      node.full_for = static_cast<TimeUs>(prng.between(10, 800)) * 1'000;
    }
    if (bad_disks && prng.chance(1, 4)) node.refuses_at_sync = prng.between(1, 60);
  }
}

// Returns how many rotations to plan.
int add_candidates(Prng& prng, std::vector<Weight>& weights) {
  weights.resize(std::min<std::size_t>(weights.size() + prng.between(1, 3), kObserved), 0);
  return static_cast<int>(prng.between(3, 10));
}

void draw_everything(Prng& prng, Plan& plan, std::vector<Weight>& weights, bool loses_quorum) {
  int changes = prng.chance(1, 2) ? static_cast<int>(prng.between(1, 4)) : 0;
  if (!plan.is_channel && prng.chance(1, 3))
    for (Weight& weight : weights) weight = prng.between(1, 3);
  if (changes > 0 && prng.chance(1, 2)) weights.push_back(0);  // an observer that may become a sealer
  if (!plan.is_channel && Prng(plan.seed).chance(1, 24))
    weights.resize(std::max(weights.size(), kObserved), 0);  // some take blocks from observers
  if (plan.consensus == ConsensusKind::rpbft) changes = add_candidates(prng, weights);
  plan.nodes.resize(weights.size());
  if (loses_quorum) draw_lost_quorum(prng, plan, weights);
  else if (changes > 0 ? prng.chance(1, 4) : prng.chance(1, 12)) draw_lost_disk(prng, plan, weights);
  if (plan.consensus != ConsensusKind::raft && prng.chance(2, 3)) draw_byzantine(prng, plan, weights, prng.below(3));
  draw_configs(prng, plan, weights, changes);
  const bool is_long = prng.chance(1, 8);  // many short runs find more than a few long ones
  if (prng.chance(9, 10)) plan.network = draw_network(prng), plan.faults = draw_faults(prng, is_long);
  else plan.faults.end = 500'000;
  if (std::ranges::any_of(plan.nodes, &NodePlan::loses_disk))
    plan.faults.disk_lost_at = static_cast<TimeUs>(prng.below(static_cast<std::uint64_t>(plan.faults.end)));
  draw_machines(prng, plan);
  plan.load.transactions = static_cast<int>(is_long ? prng.between(50, 110) : prng.between(10, 32));
}

// Whom the weights allow misbehaves; the rest of the world is at its best, so that a seed is done soon.
void draw_misbehaviour(Prng& prng, Plan& plan, std::vector<Weight>& weights) {
  const bool tolerates_two = weights.size() >= 7;
  const int rotations = plan.consensus == ConsensusKind::rpbft ? add_candidates(prng, weights) : 0;
  plan.nodes.resize(weights.size());
  if (tolerates_two && prng.chance(1, 2)) plan.nodes.front().loses_disk = plan.nodes.front().comes_back = true;
  while (std::ranges::none_of(plan.nodes, &NodePlan::byzantine)) draw_byzantine(prng, plan, weights, 3);
  for (NodePlan& node : plan.nodes)
    if (node.byzantine) {
      node.twin = prng.chance(1, 2);
      if (!node.twin || prng.chance(1, 2)) node.traits |= 1u << static_cast<int>(Trait::mutates);
    }
  draw_configs(prng, plan, weights, rotations + (prng.chance(1, 4) ? 1 : 0));
  plan.network.delay_max = 5'000;
  if (prng.chance(1, 4)) plan.network = draw_network(prng);
  plan.faults.end = static_cast<TimeUs>(prng.between(150, 500)) * 1'000;
  if (plan.nodes.front().loses_disk) plan.faults.disk_lost_at = plan.faults.end / 4;
  plan.load.transactions = static_cast<int>(prng.between(6, 20));
}

// A sole sealer is the hardest case, because only observers can tell it that it is out of date.
void draw_rollback(Prng& prng, Plan& plan, std::vector<Weight>& weights, bool keeps_count) {
  if (!keeps_count && prng.chance(1, 3)) weights.resize(1);
  weights.resize(weights.size() + prng.between(1, 2), 0);
  plan.nodes.resize(weights.size());
  draw_configs(prng, plan, weights, 0);
  plan.faults.end = 1'000'000;
  plan.faults.rollback_at = static_cast<TimeUs>(prng.between(100'000, 800'000));
  plan.load.transactions = static_cast<int>(prng.between(10, 32));
}

// After a reboot, a false report of newer blocks stops a group that tolerates no Byzantine sealer. The startup check
// also takes longer than the simulated operators wait before they repeat a recovery and restart all sealers.
bool survives_reboots(const Plan& plan) {
  const auto tolerates_lies = [](const auto& config) { return ordering::SealerSet(*config).faulty_max() > 0; };
  return std::ranges::none_of(plan.nodes, &NodePlan::recovers) &&
         (std::ranges::none_of(plan.nodes, &NodePlan::byzantine) || std::ranges::all_of(plan.configs, tolerates_lies));
}

// One leader mostly outlasts a short run. Raft goes wrong when several follow each other with entries in flight.
void unsettle_leaders(Prng& prng, Plan& plan) {
  plan.limits.view_timeout_ms = static_cast<TimeMs>(prng.between(60, 150));
  plan.faults.partition_every = static_cast<TimeUs>(prng.between(40, 300)) * 1'000;
  plan.faults.crash_every = static_cast<TimeUs>(prng.between(20, 300)) * 1'000;
  plan.faults.episode_max = 200'000;
}

}  // namespace

Plan draw_plan(std::uint64_t seed, const Setup& setup) {
  const auto [sealers, mood, consensus, is_channel, has_handovers] = setup;
  Prng prng(seed);
  Plan plan;
  plan.seed = seed, plan.mood = mood, plan.consensus = consensus, plan.is_channel = is_channel;
  plan.has_handovers = has_handovers;
  std::size_t count = draw_count(prng);
  if (consensus == ConsensusKind::raft && count >= 4 && prng.chance(2, 3)) count = count == 4 ? 3 : 5;
  if (sealers) count = static_cast<std::size_t>(*sealers);
  if (mood == Mood::byzantine) count = std::clamp<std::size_t>(count, 4, sealers ? 10 : 7);   // fewer tolerate nobody
  std::vector<Weight> weights(count, 1);
  const bool rolls_back = mood == Mood::everything && !is_channel && !has_handovers &&
                          consensus != ConsensusKind::rpbft && Prng(seed ^ 0xbac).chance(1, 24);
  if (mood == Mood::byzantine) draw_misbehaviour(prng, plan, weights);
  else if (rolls_back) draw_rollback(prng, plan, weights, sealers.has_value());
  else
    draw_everything(
        prng, plan, weights,
        mood == Mood::lost_quorum || (consensus != ConsensusKind::raft && !is_channel && Prng(~seed).chance(1, 12)));
  plan.limits = draw_limits(prng);
  if (mood != Mood::byzantine && !rolls_back && prng.chance(1, 6)) {
    // Messages take about as long as the patience with a leader: many views for one number.
    plan.network.delay_min = 2'000;
    plan.network.delay_max = plan.limits.view_timeout_ms * static_cast<TimeUs>(prng.between(200, 700));
  }
  if (consensus == ConsensusKind::raft && !rolls_back && prng.chance(1, 2)) unsettle_leaders(prng, plan);
  plan.faults.reboots = rolls_back || (survives_reboots(plan) && Prng(seed ^ 0xb007).chance(1, 16));
  if (!is_channel && !rolls_back && seed % 128 == 77) {  // long enough for a head to go stale
    plan.network.isolated = static_cast<NodeNumber>(seed / 128 % plan.nodes.size());
    plan.faults.end = kIsolatedFrom + (group::HeadAge::kCurrentMsMax + 2'000) * 1'000;
  }
  plan.load.interval = plan.faults.end / plan.load.transactions;
  if (plan.configs.size() > 1) plan.load.reconfigure_every = static_cast<int>(prng.between(3, 12));
  if (consensus == ConsensusKind::rpbft) plan.load.reconfigure_every /= 3;
  if (prng.chance(1, 2)) plan.load.invalid_percent = 10;
  if (prng.chance(1, 2)) plan.load.repeat_percent = static_cast<int>(prng.between(5, 40));
  if (prng.chance(1, 6)) plan.execute_gas = static_cast<TimeUs>(prng.between(500, 5'000));
  if (has_handovers && plan.faults.crash_every == 0) plan.faults.crash_every = plan.faults.end / 4;
  plan.omits_histories = seed % 4 == 1;
  return plan;
}

std::string Plan::describe(const KeyRing& keys) const {
  std::string text = fmt::format("{} sealers", configs.front()->sealers.size());
  for (const auto& config : configs) {
    text += fmt::format("{}epoch {}:", config->epoch == 0 ? ", " : "; ", config->epoch);
    for (const Sealer& sealer : config->sealers)
      text += fmt::format(" n{}x{}", *keys.number(sealer.node), sealer.weight);
  }
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (nodes[i].byzantine)
      text += fmt::format("; n{} byzantine (traits {:#x}{})", i, nodes[i].traits, nodes[i].twin ? ", twin" : "");
    else if (nodes[i].away())
      text += fmt::format("; n{} {} its disk", i,
                          nodes[i].recovers     ? "recovers with the others after losing"
                          : nodes[i].comes_back ? "loses and comes back without"
                          : nodes[i].loses_disk ? "loses"
                                                : "comes for who loses");
  return text + fmt::format("; loss {}, duplicates {}, window {}, view timeout {} ms, faults until {} ms",
                            network.loss_permille, network.duplicate_permille, limits.window_max,
                            limits.view_timeout_ms, faults.end / 1'000);
}

}  // namespace hanse::sim
