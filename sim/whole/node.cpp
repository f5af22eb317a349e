// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/node.hpp"

#include "sim/whole/world.hpp"

namespace hanse::whole {

Node::Node(World& world, NodeNumber number) : world_(world), number_(number) {
  const NodePlan& plan = world.plan().nodes[number];
  for (std::size_t place = 0; place < (plan.has_standby ? 2 : 1); ++place)
    computers_.push_back(std::make_unique<Computer>(world, *this, place));
  active_ = computers_.front().get();
  if (plan.has_services) site_ = std::make_unique<Site>(world, *this);
  if (plan.has_standby) pairing_ = std::make_unique<Pairing>(world, *this);
}

Node::~Node() = default;

const NodeId& Node::id() const { return world_.keys()[number_].public_key; }

void Node::power_fails() {
  for (const auto& computer : computers_) computer->power_fails();
}

bool Node::host_opens(Computer& computer) {
  if (pairing_ && !pairing_->names_primary(computer)) return false;
  if (active_ != &computer) {
    world_.probes().hit(Probe::standby_took_over);
    world_.probes().hit(Probe::two_hosts, active_->has_host());
    host_ends(*active_);
  }
  active_ = &computer;
  ++life_;
  if (pairing_) world_.votes().check_successor(number_, disk().durable(), host().view()->config().epoch);
  if (site_) site_->node_starts();
  return true;
}

void Node::host_ends(Computer& computer) {
  if (active_ != &computer) return;
  world_.leaves(number_);
  if (site_) site_->node_ends();
  life_ += life_ % 2;
}

void Node::loses_power() {
  if (site_) site_->node_loses_power();
  if (pairing_) pairing_->cut_links();
}

void Node::on_message(NodeNumber from, const Bytes& message) {
  if (site_) return site_->receive(from, message);
  for (const auto& computer : computers_)
    if (computer->has_host()) computer->host().on_message(world_.keys()[from].public_key, message);
}

void Node::on_peer(NodeNumber peer, bool connected) {
  if (site_) site_->set_reachable(peer, connected);
  else host().on_peer(world_.keys()[peer].public_key, connected);
}

}  // namespace hanse::whole
