// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/lost_disks.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "sim/whole/world.hpp"

namespace hanse::whole {

void LostDisks::happen() {
  for (const auto& node : world_.nodes()) {
    node->power_fails();
    node->keep_off(true);
  }
  world_.schedule().after(1'000, [this] { go_on(); });
}

void LostDisks::go_on() {
  for (const auto& node : world_.nodes()) node->disk().set_trouble({});
  for (NodeNumber node = 0; node < world_.nodes().size(); ++node)  // who was silent already has lost its votes as well
    if (const auto silent = open(node)->lost_log()) lost_.push_back(*silent);
  for (const NodeNumber node : choose()) begin_again(node);
  const GroupConfig& config = world_.genesis().config;
  if (ordering::loss_of(config, lost_) == ordering::Loss::recoverable) {
    Statements all = ask_others(std::nullopt);
    if (world_.violations().first()) return;
    const View highest = std::ranges::max(all, {}, [](const auto& one) { return one.statement.view; }).statement.view;
    if (std::ranges::any_of(all, [&](const auto& one) { return one.statement.view != highest; }))
      all = ask_others(highest);
    for (NodeNumber node = 0; node < world_.nodes().size(); ++node) {
      if (!is_lost(node)) continue;
      const auto taken = open(node)->take_statements(all);
      if (!taken) return world_.violations().add("recovery", "node {}: {}", node, taken.error().text);
      world_.probes().hit(Probe::quorum_recovered);
    }
  }
  for (const auto& node : world_.nodes()) {
    node->keep_off(false);
    world_.restart_after(node->number(), between(world_.prng(), 100, 300'000));
  }
}

bool LostDisks::is_lost(NodeNumber node) const {
  return std::ranges::find(lost_, world_.keys()[node].public_key, &ordering::LostLog::node) != lost_.end();
}

// Fewer than a quorum: else decided blocks would be gone.
std::vector<NodeNumber> LostDisks::choose() {
  std::vector<NodeNumber> chosen;
  std::vector<ordering::LostLog> lost = lost_;
  for (std::size_t tries = world_.nodes().size(); tries > 0; --tries) {
    const NodeNumber node = world_.prng().below(world_.nodes().size());
    if (is_lost(node) || std::ranges::find(chosen, node) != chosen.end()) continue;
    lost.push_back({world_.keys()[node].public_key, 0});
    if (ordering::loss_of(world_.genesis().config, lost) == ordering::Loss::of_blocks) lost.pop_back();
    else chosen.push_back(node);
  }
  return chosen;
}

void LostDisks::begin_again(NodeNumber node) {
  world_.trace("the disk of node {} is lost", node);
  world_.probes().hit(Probe::disk_lost);
  world_.nodes()[node]->disk().is_replaced();
  const auto ledger = ledger::Ledger::open(world_.nodes()[node]->disk().open(), world_.genesis());
  CHECK(ledger.has_value());
  const std::uint64_t question = world_.prng().next() | 1;
  kv::WriteBatch batch;
  (*ledger)->log().add(batch, {(*ledger)->log().next_position(), std::nullopt,
                               tars::encode(ordering::Record(ordering::VotesLostRecord{question}))});
  CHECK((*ledger)->write(batch, true).has_value());
  lost_.push_back({world_.keys()[node].public_key, question});
}

std::unique_ptr<node::StoppedGroup> LostDisks::open(NodeNumber node) {
  auto ledger = ledger::Ledger::open(world_.nodes()[node]->disk().open(), world_.genesis());
  CHECK(ledger.has_value());
  auto stopped = node::StoppedGroup::open(std::move(*ledger), world_.keys()[node]);
  CHECK(stopped.has_value());
  return std::move(*stopped);
}

LostDisks::Statements LostDisks::ask_others(std::optional<View> view) {
  Statements all;
  for (NodeNumber node = 0; node < world_.nodes().size(); ++node) {
    if (is_lost(node)) continue;
    auto statement = open(node)->make_statement(fmt::format("node{}", node), lost_, view);
    if (statement) all.push_back(std::move(*statement));
    else world_.violations().add("recovery", "node {} makes no statement: {}", node, statement.error().text);
  }
  return all;
}

}  // namespace hanse::whole
