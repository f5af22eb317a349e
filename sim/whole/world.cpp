// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/world.hpp"

#include "base/hex.hpp"
#include "node/group/health/group_metrics.hpp"
#include "protocol/rotation.hpp"
#include "scheduling/ordering/sealer_set.hpp"
#include "sim/whole/claimants.hpp"
#include "sim/whole/rotation_watch.hpp"
#include "sim/wire.hpp"

namespace hanse::whole {
namespace {

constexpr TimeUs kHealingMax = 30'000'000;
constexpr std::uint64_t kStepsMax = 5'000'000;
constexpr TimeUs kLookAtPeersEvery = 100'000;

KeyPair node_key(Suite suite, NodeNumber number) {
  SecretKey secret;
  secret.bytes[31] = static_cast<std::uint8_t>(number + 1);
  return *KeyPair::from_secret(suite, secret);
}

Genesis genesis_of(const Plan& plan, const std::vector<KeyPair>& keys) {
  Genesis genesis;
  genesis.config = plan.config;
  genesis.timestamp_ms = Machine::kEpochMs - 100'000;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (plan.weights[i] == 0) genesis.config.observers.push_back(keys[i].public_key);
    else genesis.config.sealers.push_back({keys[i].public_key, plan.weights[i], plan.nodes[i].term_weight});
  }
  if (genesis.config.rotation) release_surplus(genesis.config);
  return genesis;
}

std::vector<KeyPair> keys_of(const Plan& plan) {
  std::vector<KeyPair> keys;
  for (NodeNumber node = 0; node < plan.nodes.size(); ++node) keys.push_back(node_key(plan.config.suite, node));
  return keys;
}

bool owes_claim(Node& node) {
  const auto view = node.host().view();
  return seat_is_open(view->config(), view->head().number + 1) && view->config().candidates.front().node == node.id() &&
         node.host().status().core.condition != group::Condition::votes_lost;
}

}  // namespace

World::World(Plan plan, sim::TraceSink sink)
    : plan_(std::move(plan)),
      sink_(std::move(sink)),
      keys_(keys_of(plan_)),
      genesis_(genesis_of(plan_, keys_)),
      prng_(plan_.seed ^ 0x5eed),
      chain_(genesis_, violations_, probes_),
      votes_({plan_.config.suite, plan_.config.chain_id, plan_.config.group_id}, violations_),
      links_(plan_.network),
      clients_(*this),
      lost_disks_(*this) {
  for (const Address& address : clients_.addresses()) genesis_.balances[address] = U256(1'000'000'000'000'000);
  genesis_.committee = clients_.first_committee();
  CHECK(check_config(genesis_.config).has_value());
  for (NodeNumber node = 0; node < keys_.size(); ++node) nodes_.push_back(std::make_unique<Node>(*this, node));
  for (const auto& node : nodes_)
    for (const auto& computer : node->computers()) computers_.push_back(computer.get());
}

World::~World() {
  for (Computer* computer : computers_)
    computer->switch_off();  // what they have in hand must not reach the rest, which goes now
}

sim::RunResult World::run() {
  trace("{}", plan_.describe());
  for (NodeNumber node = 0; node < nodes_.size(); ++node) restart_after(node, between(prng_, 0, 20'000));
  start_faults();
  look_at_peers_for_ever();
  clients_.start();
  start_false_claims(*this);
  while (!violations_.first() && !(healed_ && level())) {
    schedule_.happen_next();
    const bool is_late = healed_ && schedule_.now() > healed_at_ + kHealingMax;
    if (is_late && stands_still()) {
      probes_.hit(Probe::stood_still);
      break;
    }
    if (is_late && !set_clocks_right())
      violations_.add("progress", "{} ms after everything healed: {}", kHealingMax / 1'000, where_everybody_is());
    if (schedule_.steps() > kStepsMax) violations_.add("progress", "{} steps", kStepsMax);
  }
  sim::RunResult result{plan_.seed, {}, schedule_.trace_hash(), schedule_.steps()};
  result.healing_time = schedule_.now() - healed_at_;
  if (!violations_.first()) finish();
  result.violation = violations_.first();
  if (!chain_.blocks().empty()) result.blocks = chain_.blocks().rbegin()->first;
  return result;
}

void World::finish() {
  std::vector<ChainWatch::Holder> holders;
  for (const auto& node : nodes_) {
    holders.push_back({node->host().view(), &node->disk().rows()});
    probes_.hit(Probe::write_refused, node->disk().refused());
  }
  probes_.hit(Probe::block_in_parts, node::GroupMetrics(metrics_, genesis_.config.group_id).blocks_in_parts.value());
  chain_.at_end(holders);
}

// ---- nodes come and go ----
void World::restart_after(NodeNumber node, TimeUs delay) {
  for (const auto& computer : nodes_[node]->computers()) computer->restart_after(delay);
}

void World::joins(NodeNumber node) {
  for (NodeNumber other = 0; other < nodes_.size(); ++other)
    if (other != node && nodes_[other]->up()) connect_after(node, other, between(prng_, 500, 20'000));
}

void World::connect_after(NodeNumber a, NodeNumber b, TimeUs delay) {
  schedule_.after(delay, [this, a, b, life_a = nodes_[a]->life(), life_b = nodes_[b]->life()] {
    if (!nodes_[a]->up() || !nodes_[b]->up() || nodes_[a]->life() != life_a || nodes_[b]->life() != life_b) return;
    if (links_.are_connected(a, b)) return;
    if (links_.is_cut(a, b)) return connect_after(a, b, 50'000);
    links_.connect(a, b);
    look_at_peers();
  });
}

bool World::speaks_to(NodeNumber from, NodeNumber to) const { return nodes_[from]->host().is_member(keys_[to].public_key); }

// As the gateway does from time to time: sessions stay, and each group is told of those that belong to it now.
void World::look_at_peers() {
  for (NodeNumber node = 0; node < nodes_.size(); ++node)
    for (NodeNumber peer = 0; peer < nodes_.size() && nodes_[node]->up(); ++peer) {
      const bool is_peer = links_.are_connected(node, peer) && speaks_to(node, peer);
      if (is_peer ? peers_.insert({node, peer}).second : peers_.erase({node, peer}) > 0)
        nodes_[node]->on_peer(peer, is_peer);
    }
}

void World::leaves(NodeNumber node) {
  for (NodeNumber other = 0; other < nodes_.size(); ++other) {
    links_.disconnect(node, other);
    peers_.erase({node, other});         // it is told nothing any more
  }
  look_at_peers();
}

void World::look_at_peers_for_ever() {
  look_at_peers();
  schedule_.after(kLookAtPeersEvery, [this] { look_at_peers_for_ever(); });
}

// ---- messages ----
void World::transmit(Computer& sender, NodeNumber from, NodeNumber to, const node::SharedBytes& message) {
  if (!sender.host().is_member(keys_[to].public_key) || is_withheld(*this, from, *message)) return;
  watch_votes(sender, from, message);
  if (Site* site = nodes_[from]->site()) site->send(to, message);
  else carry(from, to, message);
}

void World::carry(NodeNumber from, NodeNumber to, const node::SharedBytes& message) {
  for (const TimeUs delay : links_.arrivals(prng_, from, to))
    schedule_.after(delay, [this, from, to, message] {
      if (!links_.are_connected(from, to) || !nodes_[to]->up() || !speaks_to(to, from)) return;
      nodes_[to]->on_message(from, *message);
    });
}

void World::watch_votes(Computer& sender, NodeNumber from, const node::SharedBytes& message) {
  if (message == watched_ && from == watched_from_) return;
  watched_ = message, watched_from_ = from;
  schedule_.mix(sim::Checksum(from).add(BytesView(*message)).word());
  const auto envelope = node::decode_envelope(*message);
  if (!envelope) return violations_.add("well formed", "node {} sends what does not decode: {}", from, envelope.error().text);
  if (const auto* vote = std::get_if<node::SignedVote>(&*envelope)) {
    if (sink_) trace("{} sends {}", sender.name(), sim::describe(vote->message));
    votes_.leaves(from, vote->message, sender.disk().durable());
    Node& node = *nodes_[from];
    if (node.pairing()) votes_.remember(from, vote->message);
    if (&sender == &node.active() || !node.up()) return;
    probes_.hit(Probe::deposed_voted);
    votes_.check_successor(from, vote->message, node.disk().durable(), node.host().view()->config().epoch);
  } else if (const auto* peer = std::get_if<group::PeerMessage>(&*envelope)) {
    if (std::holds_alternative<group::BlockReply>(*peer)) probes_.hit(Probe::served_blocks);
  } else if (std::holds_alternative<node::HintedBlocks>(*envelope)) {
    probes_.hit(Probe::served_blocks);
  }
}

void World::visible(NodeNumber node, BlockNumber number, const Hash& header) {
  trace("node {} shows block {} {}", node, number, to_hex(header).substr(0, 8));
  schedule_.mix(static_cast<std::uint64_t>(number));
  chain_.shown(node, number, header);
}

// ---- the end ----
bool World::level() const {
  if (clients_.still_waiting()) return false;
  BlockNumber number = -1;
  for (const auto& node : nodes_) {
    if (!node->up()) return false;
    const BlockNumber head = node->disk().durable().head();
    if (head != (number < 0 ? head : number) || node->host().view()->head().number != head) return false;
    if (node->site() && node->site()->followed_to() != head) return false;
    if (owes_claim(*node)) return false;
    number = head;
  }
  return (chain_.blocks().empty() || chain_.blocks().rbegin()->first == number) &&
         std::ranges::all_of(nodes_,
                             [](const auto& node) { return !node->pairing() || node->pairing()->is_in_sync(); });
}

// The sealers that may vote are no quorum: the others lost their votes, and the committee or the sealers sent away
// those who could have stood in. Such a group waits for `hanse recover`.
bool World::stands_still() const {
  if (!std::ranges::all_of(nodes_, [](const auto& node) { return node->up(); })) return false;
  const auto head = [](const auto& node) { return node->host().view()->head().number; };
  const auto last = (*std::ranges::max_element(nodes_, {}, head))->host().view();
  const ordering::SealerSet sealers(last->config());
  ordering::WeightSum voting = 0;
  for (NodeNumber node = 0; node < nodes_.size(); ++node) {
    if (head(nodes_[node]) < last->head().number && is_member(last->config(), keys_[node].public_key)) return false;
    const auto index = sealers.index_of(keys_[node].public_key);
    if (index && nodes_[node]->host().status().core.condition != group::Condition::votes_lost)
      voting += sealers.weight(*index);
  }
  return voting < sealers.quorum();
}

std::string World::where_everybody_is() const {
  std::string out = clients_.still_waiting().value_or("nobody") + " waits";
  for (const auto& node : nodes_) {
    if (!node->up()) {
      out += fmt::format("; {} is down", node->number());
      continue;
    }
    const auto status = node->host().status();
    out +=
        fmt::format("; {} shows {}, has decided {}, view {}{}, {} in the pool{}{}{}", node->number(),
                    node->host().view()->head().number, status.core.decided, status.core.view,
                    status.core.in_view ? "" : " asked for", status.core.pending, status.core.syncing ? ", syncs" : "",
                    status.core.condition == group::Condition::halted ? ", halted: " + status.core.halt_reason : "",
                    status.disk_trouble);
    const GroupConfig config = node->host().view()->config();
    out += fmt::format(", epoch {} with {} sealers and {} observers, {} peers with up to {}", config.epoch,
                       config.sealers.size(), config.observers.size(), status.core.peers.size(),
                       status.core.highest_known);
    if (node->pairing() && !node->pairing()->is_in_sync()) out += ", its standby is not in step";
    if (owes_claim(*node)) out += ", has to claim a seat";
  }
  return out;
}

}  // namespace hanse::whole
