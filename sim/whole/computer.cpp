// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/computer.hpp"

#include "sim/whole/world.hpp"

namespace hanse::whole {
namespace {

constexpr TimeMs kHandoverPollMs = 2;

}  // namespace

Computer::Computer(World& world, Node& node, std::size_t place)
    : world_(world),
      node_(node),
      place_(place),
      name_(fmt::format("node {}{}", node.number(), std::string(place, '\''))),
      disk_(world.prng(), [this](Boundary boundary) { return passes(boundary); }) {}

void Computer::restart_after(TimeUs delay) {
  world_.schedule().after(delay, [this] {
    if (!life_ && !node_.is_kept_off()) boot();
  });
}

void Computer::boot() {
  ++lives_;
  world_.trace("{} starts", name_);
  life_ = std::make_unique<Life>(world_.schedule(), world_.prng(), world_.plan().nodes[node_.number()],
                                 [this] { observe_view(); });
  if (world_.healed()) life_->machine.heal();
  if (node_.pairing()) open_pair();
  else open_host(disk_.open());
}

void Computer::open_pair() {
  failover::PairConfig config{.name = name_,
                              .founds = place_ == 0,
                              .silence_ms = world_.plan().pair_silence_ms,
                              .seed = world_.prng().next(),
                              .range_bytes = world_.prng().chance(1, 2) ? 2'000u : 50'000u,
                              .trie_bytes = {{"group", world_.plan().nodes[node_.number()].trie_bytes}},
                              .log_bytes = world_.prng().chance(1, 2) ? world_.prng().below(50'000) : 4'000'000};
  auto pair = failover::Pair::open(std::move(config), {{"group", disk_.open()}}, node_.pairing()->etcd_for(*this),
                                   life_->machine, world_.metrics(), Log());
  if (!is_on()) return;  // the power failed: somebody buries it
  if (!pair) return fails_to_start(pair.error());
  life_->pair = std::move(*pair);
  follow_role();
}

// As the main thread of a process does.
void Computer::follow_role() {
  using Role = failover::Pair::Role;
  world_.schedule().after(between(world_.prng(), 1'000, life_->host ? 50'000 : 8'000), [this, life = lives_] {
    if (life != lives_ || !is_on()) return;
    const Role role = life_->machine.is_paused() ? Role::standby : life_->pair->role();
    if (role == Role::resigned) {
      world_.probes().hit(Probe::primary_resigned);
      return stop_in_order();
    }
    if (role == Role::primary && !life_->host) open_host(life_->pair->store("group"));
    if (is_on()) follow_role();
  });
}

void Computer::open_host(std::unique_ptr<kv::KvStore> store) {
  node::GroupHostConfig config{world_.keys()[node_.number()], world_.genesis(), world_.plan().limits};
  config.trie_bytes_max = world_.plan().nodes[node_.number()].trie_bytes;
  failover::Pair* const pair = life_->pair.get();
  if (pair) config.has_warm_standby = [pair] { return pair->has_warm_standby(); };
  auto host = node::GroupHost::open(std::move(config), std::move(store), life_->machine, world_.metrics(), Log(),
                                    pair ? pair->take_tries("group") : nullptr);
  if (!is_on()) return;
  if (!host) return fails_to_start(host.error());
  life_->host = std::move(*host);
  life_->service = std::make_unique<node::NodeService>(*life_->host, "node");
  const bool stands_for_node = node_.host_opens(*this);
  life_->host->start(network());
  observe_view();
  if (stands_for_node) world_.joins(node_.number());
}

void Computer::fails_to_start(const Error& error) {
  if (error.code != Code::io) world_.violations().add("restart", "{}: {}", name_, error.text);
  end_life();
  restart_after(50'000);
}

void Computer::end_life() {
  if (node_.pairing()) node_.pairing()->process_ends(*this);
  life_.reset();
}

void Computer::power_fails() {
  if (!is_on()) return;
  world_.trace("{} loses power", name_);
  doom_.reset();
  life_->machine.power_fails();
  disk_.power_fails();
  node_.loses_power();
  world_.schedule().after(0, [this] { bury(); });  // it may be in the middle of a turn
}

void Computer::bury() {
  node_.host_ends(*this);
  const BlockNumber seen = life_->seen;
  end_life();
  world_.probes().hit(Probe::lost_writes, disk_.lose_unsynced() > 0);
  world_.probes().hit(Probe::lost_visible_block, disk_.durable().head() < seen);
  restart_after(world_.healed() ? 1'000 : between(world_.prng(), 100, world_.prng().chance(1, 2) ? 20'000 : 600'000));
}

void Computer::stop_in_order() {
  if (!is_on()) return;
  world_.trace("{} is stopped", name_);
  node_.host_ends(*this);
  if (life_->host) life_->host->stop();
  if (is_on() && life_->pair) {
    life_->pair->stop();
    std::ignore = life_->pair->save_log();
  }
  if (!is_on()) return;  // the power failed meanwhile
  observe_view();
  end_life();
  restart_after(between(world_.prng(), 1'000, 300'000));
}

void Computer::hand_over_and_stop() {
  if (!has_host()) return;
  world_.trace("{} begins its handover", name_);
  host().begin_handover();
  stop_after_handover(group::kHandoverMsMax / kHandoverPollMs);
}

// Polls the host as the main thread of a process does.
void Computer::stop_after_handover(int polls_left) {
  world_.schedule().after(kHandoverPollMs * 1'000, [this, polls_left, life = lives_] {
    if (life != lives_ || !has_host()) return;
    if (polls_left == 0 || host().status().core.has_handed_over) stop_in_order();
    else stop_after_handover(polls_left - 1);
  });
}

void Computer::switch_off() {
  if (life_) life_->machine.power_fails();
  if (Site* site = node_.site()) site->switch_off();
  end_life();
}

bool Computer::passes(Boundary boundary) {
  if (node_.is_kept_off() && !life_) return true;
  if (!life_ || !life_->machine.on()) return false;
  if (!doom_ || doom_->boundary != boundary || doom_->countdown-- > 0) return true;
  world_.probes().hit(static_cast<Probe>(static_cast<int>(Probe::crash_before_write) + static_cast<int>(boundary)));
  power_fails();
  return false;
}

void Computer::send(NodeNumber to, const node::SharedBytes& message) {
  if (!passes(Boundary::before_send)) return;
  world_.transmit(*this, node_.number(), to, message);
  passes(Boundary::sent);
}

node::Network Computer::network() {
  return {[this](std::span<const NodeId> to, const node::SharedBytes& message) {
            for (const NodeId& one : to)
              for (NodeNumber peer = 0; peer < world_.keys().size(); ++peer)
                if (world_.keys()[peer].public_key == one) send(peer, message);
          },
          [this](const node::SharedBytes& message) {
            for (NodeNumber peer = 0; peer < world_.keys().size(); ++peer)
              if (peer != node_.number()) send(peer, message);
          }};
}

void Computer::observe_view() {
  if (!life_->host || !life_->machine.on()) return;
  const auto view = life_->host->view();
  for (BlockNumber number = life_->seen + 1; number <= view->head().number; ++number) {
    const auto hash = view->header_hash(number);
    if (!hash && hash.error().code == Code::io) return;  // a sector that cannot be read: later
    if (!hash)
      return world_.violations().add("readable", "node {}, block {}: {}", node_.number(), number, hash.error().text);
    world_.visible(node_.number(), number, *hash);
    if (const auto known_as = view->web3_hash(number)) world_.chain().shown_to_web3(node_.number(), number, *known_as);
    life_->seen = number;
  }
}

}  // namespace hanse::whole
