// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/world.hpp"

#include "fabric/wire/envelopes.hpp"
#include "sim/channel/store.hpp"
#include "sim/wire.hpp"

namespace hanse::channel {
namespace {

constexpr TimeUs kTwinsSplitFor = 300'000;

ordering::GroupName group_name_of(const ChannelHistory& history) {
  const GroupConfig config =
      fabric::group_config_of(*history.configs.front(), Hash::of(as_bytes(fabric::hash_of(history.genesis.header))));
  return {config.suite, config.chain_id, config.group_id};
}

std::string describe_bytes(BytesView bytes) {
  const auto message = fabric::decode_message(bytes);
  if (!message) return "bytes that are no message";
  if (std::holds_alternative<fabric::Introduction>(*message)) return "Introduction";
  const auto* vote = std::get_if<fabric::SignedVote>(&*message);
  return vote ? sim::describe(vote->message) : sim::describe(std::get<group::PeerMessage>(*message));
}

}  // namespace

// Three consenters tolerate no Byzantine one, so only seeds without it remove one.
World::World(sim::Plan plan, sim::TraceSink sink)
    : plan_(std::move(plan)),
      sink_(std::move(sink)),
      prng_(plan_.seed ^ 0xc4a22e1),
      history_(history_of(plan_.consensus, std::ranges::none_of(plan_.nodes, &sim::NodePlan::byzantine), plan_.seed)),
      name_(group_name_of(history_)),
      network_(plan_),
      votes_(name_, violations_),
      blocks_(history_, violations_) {
  for (const fabric::ConsenterEntry& one : history_.configs.front()->consenters) ids_.push_back(one.vote_key);
  for (NodeNumber node = 0; node < kOrganisations; ++node) {
    const sim::NodePlan& own = plan_.nodes[node];
    for (int twin = 0; twin <= int{own.twin}; ++twin) {
      Orderer& orderer = *orderers_.emplace_back(new Orderer{
          node, twin == 1, {prng_, [](whole::Boundary) { return true; }}, sim::Clock(own), {node, violations_}});

      CHECK(fabric::OrderedBlocks::begin(*open_store(orderer.disk), history_.genesis, orderer.clock.wall(0)));
      if (!own.byzantine) continue;
      trace(fmt::format("n{} is byzantine (traits {:#x}){}", node, own.traits, twin == 1 ? ", twice" : ""));
      orderer.byzantine.emplace(plan_, node, name_, probes_, prng_.next(),
                                [this, &orderer](NodeNumber to, const Bytes& bytes) { transmit(orderer, to, bytes); });
    }
  }
}

sim::RunResult World::run() {
  probe::counts = probes_.counts.data();
  for (const auto& orderer : orderers_) start(*orderer);
  begin_faults();
  act_as_client(plan_.load.transactions);
  while (!violations_.first() && !is_level_) schedule_.happen_next();
  probe::counts = nullptr;
  schedule_.mix(sim::Checksum(0).add(as_bytes(blocks_.head_hash())).word());
  return {plan_.seed,
          violations_.first(),
          schedule_.trace_hash(),
          schedule_.steps(),
          static_cast<BlockNumber>(blocks_.height() - 1),
          blocks_.sequence(),
          std::max<TimeUs>(schedule_.now() - plan_.faults.end, 0)};
}

void World::start(Orderer& orderer) {
  orderer.disk.set_trouble({});
  const TimeUs now = schedule_.now();
  auto& process = orderer.process.emplace(node::NodeClock(orderer.clock.steady(now), orderer.clock.wall(now)),
                                          open_store(orderer.disk));
  ++orderer.life;
  const fabric::ConsenterRoutes routes{
      [this, &orderer](const std::optional<NodeId>& to, BytesView bytes) { send(orderer, to, bytes); },
      [this, &orderer](fabric::SyncPoint point) { orderer.process->sync_asked = point, sync(orderer); }, [] {}};
  auto opened =
      fabric::Consenter::open(*process.store, keys_of(orderer.node), signature_cache(), plan_.limits, routes, {});
  if (!opened) {
    orderer.process.reset();
    return violations_.add("restarts", "n{} does not start: {}", orderer.node, opened.error().text);
  }
  process.consenter = std::move(*opened);
  trace(fmt::format("n{} starts with {} block(s)", orderer.node, process.consenter->height()));
  process.consenter->start();
  tick(orderer);
}

void World::end(Orderer& orderer) {
  orderer.process.reset();
  const std::size_t lost = orderer.disk.lose_unsynced();
  if (lost > 0) probes_.hit(sim::Probe::writes_lost);
  trace(fmt::format("n{} ends and loses {} write(s)", orderer.node, lost));
}

void World::at(Orderer& orderer, TimeUs delay, whole::Schedule::What what) {
  schedule_.after(delay, [this, &orderer, life = orderer.life, what = std::move(what)]() mutable {
    if (!orderer.process || orderer.life != life) return;
    if (!is_healed_ && orderer.paused_until > schedule_.now())
      return at(orderer, orderer.paused_until - schedule_.now(), std::move(what));
    what();
    if (orderer.process) check_after_step(orderer);
  });
}

void World::check_after_step(Orderer& orderer) {
  const fabric::Consenter& consenter = *orderer.process->consenter;
  for (auto& number = orderer.process->checked_height; number < consenter.height() && !violations_.first(); ++number) {
    trace(fmt::format("n{} has block {}", orderer.node, number));
    if (orderer.byzantine) continue;
    blocks_.check(orderer.node, number, consenter.blocks().block(number));
    const auto certified = consenter.blocks().certified(static_cast<BlockNumber>(number));
    if (certified && payload_hash_of(name_.suite, certified->proposal.payload) != certified->proposal.head.payload_hash)
      violations_.add("proposal-hash", "n{} has block {} with a payload that its head does not name", orderer.node,
                      number);
  }
  if (consenter.failure()) crash(orderer, 300'000);
}

void World::tick(Orderer& orderer) {
  Orderer::Process& process = *orderer.process;
  fabric::Consenter& consenter = *process.consenter;
  std::array<std::uint64_t, kOrganisations> links{};
  for (const auto& other : orderers_)
    if (other->node != orderer.node && other->process && names(*consenter.config(), other->node) &&
        names(*other->process->consenter->config(), orderer.node))
      links[other->node] += other->life;
  for (NodeNumber peer = 0; peer < kOrganisations; ++peer) {
    const std::uint64_t before = std::exchange(process.links[peer], links[peer]);
    if (before != links[peer] && before != 0) consenter.on_peer(ids_[peer], false);
    if (before != links[peer] && links[peer] != 0) consenter.on_peer(ids_[peer], true);
  }
  const TimeMs now_ms = process.clock.now(orderer.clock.steady(schedule_.now()), orderer.clock.wall(schedule_.now()));
  consenter.on_tick(now_ms, process.clock.overshoot());
  at(orderer, between(plan_.tick / 2, plan_.tick), [this, &orderer] { tick(orderer); });
  if (orderer.byzantine) return orderer.byzantine->on_tick(consenter.status());
  const group::GroupStatus status = consenter.status();
  if (!status.halt_reason.empty() || !status.misconduct.empty())
    violations_.add("no-halt", "n{} says: {}{}", orderer.node, status.halt_reason, status.misconduct);
  const std::size_t window = plan_.limits.window_max;  // the bounds are those of sim/checkers
  if (status.kept > 32 + 38 * window ||
      status.view > static_cast<View>(32 + schedule_.now() / 250 / plan_.limits.view_timeout_ms))
    violations_.add("bounded", "n{} keeps {} messages in view {}", orderer.node, status.kept, status.view);
}

// What is written between the sync and its report is not durable.
void World::sync(Orderer& orderer) {
  Orderer::Process& process = *orderer.process;
  if (!process.sync_asked || std::exchange(process.is_syncing, true)) return;
  const sim::NodePlan& own = plan_.nodes[orderer.node];
  const TimeUs time = between(plan_.disk.sync_min, plan_.disk.sync_max) * (is_healed_ ? 1 : own.disk_slowness);
  at(orderer, time / 2, [this, &orderer, &process, time, point = *std::exchange(process.sync_asked, {})] {
    trouble_disk(orderer);
    if (!process.store->write({}, true)) return crash(orderer, 300'000);
    at(orderer, time / 2, [this, &orderer, &process, point] {
      process.is_syncing = false;
      process.consenter->on_synced(point);
      sync(orderer);
    });
  });
}

void World::send(Orderer& from, const std::optional<NodeId>& to, BytesView bytes) {
  const fabric::ConsenterMessage message = fabric::decode_message(bytes).value();
  if (const auto* vote = std::get_if<fabric::SignedVote>(&message); vote && !from.byzantine) {
    votes_.leaves(from.node, vote->message, from.disk.durable());
    from.votes.leaves(vote->message, to, static_cast<BlockNumber>(from.process->consenter->height() - 1),
                      from.disk.durable());
  }
  for (NodeNumber peer = 0; peer < kOrganisations; ++peer) {
    if (from.process->links[peer] == 0 || (to && *to != ids_[peer])) continue;
    if (from.byzantine && !std::holds_alternative<fabric::Introduction>(message)) from.byzantine->send(peer, message);
    else transmit(from, peer, to_bytes(bytes));
  }
}

void World::transmit(Orderer& from, NodeNumber to, const Bytes& bytes) {
  for (const auto& receiver : orderers_) {
    if (receiver->node != to || !hears(from, to) || !hears(*receiver, from.node)) continue;
    for (const TimeUs delay : network_.arrivals(prng_, from.node, to, 0))
      at(*receiver, delay, [this, &orderer = *receiver, sender = from.node, bytes] {
        fabric::Consenter& consenter = *orderer.process->consenter;
        if (!names(*consenter.config(), sender)) return;
        if (sink_) trace(fmt::format("n{} <- n{} {}", orderer.node, sender, describe_bytes(bytes)));
        if (orderer.byzantine) orderer.byzantine->on_receive(sender, bytes);
        consenter.on_message(ids_[sender], bytes);
      });
  }
}

// Everybody else is, for a while, in the part of the network of one twin, of the other, or of both.
bool World::hears(const Orderer& orderer, NodeNumber other) const {
  if (!plan_.nodes[orderer.node].twin) return true;
  const auto period = static_cast<std::uint64_t>(schedule_.now() / kTwinsSplitFor);
  const std::uint64_t part = sim::Checksum(plan_.seed).add(period).add(other).word() % 5;
  return part == 4 || (part % 2 == 1) == orderer.is_twin;
}

bool World::names(const fabric::ChannelConfig& config, NodeNumber node) const {
  return std::ranges::count(config.consenters, ids_[node], &fabric::ConsenterEntry::vote_key) > 0;
}

void World::trace(const std::string& text) const {
  if (sink_) sink_(fmt::format("{:>9.3f} ms  {}", static_cast<double>(schedule_.now()) / 1'000, text));
}

}  // namespace hanse::channel
