// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/node.hpp"

#include "sim/whole/world.hpp"

namespace hanse::whole {

Node::Node(World& world, NodeNumber number)
    : world_(world), number_(number), disk_(world.prng(), [this](Boundary boundary) { return passes(boundary); }) {
  if (world.plan().nodes[number].has_services) site_ = std::make_unique<Site>(world, *this);
}
Node::~Node() = default;

const NodeId& Node::id() const { return world_.keys()[number_].public_key; }

void Node::boot() {
  CHECK(!life_);
  ++lives_;
  world_.trace("node {} starts", number_);
  life_ = std::make_unique<Life>(world_.schedule(), world_.prng(), world_.plan().nodes[number_],
                                 [this] { look_at_view(); });
  if (world_.healed()) life_->machine.heal();
  node::GroupHostConfig config{world_.keys()[number_], world_.genesis(), world_.plan().limits};
  config.trie_bytes_max = world_.plan().nodes[number_].trie_bytes;
  auto host = node::GroupHost::open(std::move(config), disk_.open(), life_->machine, world_.metrics(), Log());
  if (!life_->machine.on()) return;          // the power failed: somebody buries it
  if (!host) {
    if (host.error().code != Code::io) world_.violations().add("restart", "node {}: {}", number_, host.error().text);
    life_.reset();
    return world_.restart_after(number_, 50'000);
  }
  life_->host = std::move(*host);
  life_->service = std::make_unique<node::NodeService>(*life_->host, "node");
  if (site_) site_->node_starts();
  life_->host->start(network());
  look_at_view();
  world_.joins(number_);
}

void Node::power_fails() {
  if (!life_ || !life_->machine.on()) return;
  world_.trace("node {} loses power", number_);
  doom_.reset();
  life_->machine.power_fails();
  disk_.power_fails();
  if (site_) site_->node_loses_power();
  world_.schedule().after(0, [this] { bury(); });   // it may be in the middle of a turn
}

void Node::bury() {
  world_.leaves(number_);
  if (site_) site_->node_ends();
  const BlockNumber seen = life_->seen;
  life_.reset();
  world_.probes().hit(Probe::lost_writes, disk_.lose_unsynced() > 0);
  world_.probes().hit(Probe::lost_visible_block, disk_.durable().head() < seen);
  world_.restart_after(number_, world_.healed() ? 1'000 : between(world_.prng(), 100, world_.prng().chance(1, 2) ? 20'000 : 600'000));
}

void Node::stop_in_order() {
  if (!up()) return;
  world_.trace("node {} is stopped", number_);
  world_.leaves(number_);
  if (site_) site_->node_ends();
  life_->host->stop();
  if (!life_->machine.on()) return;          // the power failed meanwhile
  look_at_view();
  life_.reset();
  world_.restart_after(number_, between(world_.prng(), 1'000, 300'000));
}

void Node::switch_off() {
  if (life_) life_->machine.power_fails();
  if (site_) site_->switch_off();
  life_.reset();
}

void Node::on_message(NodeNumber from, const Bytes& message) {
  if (site_) site_->receive(from, message);
  else host().on_message(world_.keys()[from].public_key, message);
}

void Node::on_peer(NodeNumber peer, bool connected) {
  if (site_) site_->set_reachable(peer, connected);
  else host().on_peer(world_.keys()[peer].public_key, connected);
}

bool Node::passes(Boundary boundary) {
  if (kept_off_ && !life_) return true;
  if (!life_ || !life_->machine.on()) return false;
  if (!doom_ || doom_->boundary != boundary || doom_->countdown-- > 0) return true;
  world_.probes().hit(static_cast<Probe>(static_cast<int>(Probe::crash_before_write) + static_cast<int>(boundary)));
  power_fails();
  return false;
}

void Node::send(NodeNumber to, const node::SharedBytes& message) {
  if (!passes(Boundary::before_send)) return;
  world_.transmit(number_, to, message);
  passes(Boundary::sent);
}

node::Network Node::network() {
  return {[this](std::span<const NodeId> to, const node::SharedBytes& message) {
            for (const NodeId& one : to)
              for (NodeNumber peer = 0; peer < world_.keys().size(); ++peer)
                if (world_.keys()[peer].public_key == one) send(peer, message);
          },
          [this](node::SharedBytes message) {
            for (NodeNumber peer = 0; peer < world_.keys().size(); ++peer)
              if (peer != number_) send(peer, message);
          }};
}

void Node::look_at_view() {
  if (!life_->host || !life_->machine.on()) return;
  const auto view = life_->host->view();
  for (BlockNumber number = life_->seen + 1; number <= view->head().number; ++number) {
    const auto hash = view->header_hash(number);
    if (!hash && hash.error().code == Code::io) return;   // a sector that cannot be read: later
    if (!hash) return world_.violations().add("readable", "node {}, block {}: {}", number_, number, hash.error().text);
    world_.visible(number_, number, *hash);
    if (const auto known_as = view->web3_hash(number)) world_.chain().shown_to_web3(number_, number, *known_as);
    life_->seen = number;
  }
}

}  // namespace hanse::whole
