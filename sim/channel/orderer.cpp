// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/orderer.hpp"

#include "fabric/wire/envelopes.hpp"
#include "sim/world.hpp"

namespace hanse::channel {

// ---- its life ----
void Orderer::join() {
  store_ = std::make_unique<Store>(Store::Routes{[this] { return disk_refuses_; },
                                                 std::bind_front(&Orderer::record_written, this),
                                                 std::bind_front(&Orderer::block_written, this)});
  CHECK(fabric::OrderedBlocks::begin(*store_, channel_.history.genesis, world_.clock(node_).wall(now())));
}

void Orderer::boot() {
  count_boot();
  if (!store_) join();
  const fabric::ConsenterRoutes routes{std::bind_front(&Orderer::send, this),
                                       [this](fabric::SyncPoint point) {
                                         process_->sync_asked = point;
                                         begin_sync();
                                       },
                                       [] {}};
  const bool may_be_copy = world_.plan().faults.reboots && life() > 1;
  auto opened = fabric::Consenter::open(*store_, keys_of(node_), signature_cache(), world_.plan().limits, routes, {},
                                        may_be_copy);
  CHECK(opened.has_value());
  const sim::Clock& clock = world_.clock(node_);
  process_.emplace(node::NodeClock(clock.steady(now()), clock.wall(now())), std::move(*opened));
  process_->consenter->start();
  tick();
}

void Orderer::begin_handover() { process_->consenter->begin_handover(); }

// Some end in good order. Where only the process dies, what it wrote may reach the disk without a sync.
void Orderer::crash() {
  const bool is_orderly = world_.prng().chance(1, 10) && !disk_refuses_;
  if (is_orderly) process_->consenter->stop();
  process_.reset();
  if (is_orderly || world_.prng().chance(1, 2)) disk_.begin_sync();
  if (is_orderly) {
    disk_.finish_sync();
    store_->make_durable(store_->unsynced_count());
  }
  store_->crash(crash_disk(), world_.prng());
}

// Nothing tells the new store of the old one.
void Orderer::lose_disk(bool comes_back) {
  replace_disk(comes_back);
  store_.reset();
}

// Whoever is no consenter gets no blocks. Only a lost disk is a reason to stay silent.
bool Orderer::is_level(BlockNumber head) const {
  if (!channel_.is_consenter(node_)) return true;
  if (!up() || disk_.head() != head) return false;
  const group::GroupStatus now = status();
  return now.pending == 0 && (now.condition == group::Condition::voting || has_lost_votes());
}

// ---- what reaches it ----
void Orderer::happen(const sim::Happening& what) {
  if (std::holds_alternative<sim::TickDue>(what)) tick();
  if (std::holds_alternative<sim::SyncDone>(what)) finish_sync();
  if (const auto* arrived = std::get_if<sim::Arrived>(&what)) receive(arrived->wire);
  if (const auto* submitted = std::get_if<sim::EnvelopeSubmitted>(&what)) {
    if (!honest_) envelopes_.insert(fabric::sha256_of({submitted->envelope}));
    std::vector<fabric::Consenter::Submission> one;
    one.push_back({submitted->envelope, [](const Result<void>&) {}});
    process_->consenter->submit(std::move(one));
  }
}

void Orderer::tick() {
  keep_links();
  const sim::Clock& clock = world_.clock(node_);
  world_.checkers().on_clock_read(node_, clock.wall(now()));
  const TimeMs now_ms = process_->clock.now(clock.steady(now()), clock.wall(now()));
  process_->consenter->on_tick(now_ms, process_->clock.overshoot());
  if (!honest_) return;
  sim::Checkers& checkers = world_.checkers();
  checkers.after_tick(*this);
  const group::GroupStatus is = status();
  if (!is.halt_reason.empty()) checkers.violate("no-halt", "n{} halted: {}", node_, is.halt_reason);
  if (const auto& failure = process_->consenter->failure(); failure && !disk_refuses_)
    checkers.violate("no-halt", "n{} failed: {}", node_, failure->text);
  checkers.bounded(*this, "views", is.view,
                   32 + static_cast<std::size_t>(now() / 250 / world_.plan().limits.view_timeout_ms));
}

// People join an orderer that was added, or has lost its disk, with the newest configuration.
void Orderer::keep_links() {
  fabric::Consenter& consenter = *process_->consenter;
  const fabric::ChannelConfig& own = *consenter.config();
  if (channel_.is_consenter(node_) && (has_lost_votes() || !channel_.names(own, node_)))
    joined_with_ = channel_.history.configs[channel_.blocks.sequence()];
  if (joined_with_ && joined_with_->tree.sequence <= own.tree.sequence) joined_with_.reset();
  std::array<std::uint64_t, kOrderers> links{};
  for (const auto& other : world_.hosts())
    if (other->up() && links_to(other->node()) && static_cast<const Orderer&>(*other).links_to(node_))
      links[other->node()] += other->life();
  for (NodeNumber peer = 0; peer < kOrderers; ++peer) {
    const std::uint64_t before = std::exchange(process_->links[peer], links[peer]);
    if (before != links[peer] && before != 0) consenter.on_peer(channel_.keys.id(peer), false);
    if (before != links[peer] && links[peer] != 0) consenter.on_peer(channel_.keys.id(peer), true);
  }
}

bool Orderer::links_to(NodeNumber node) const {
  return node != node_ && (channel_.names(*process_->consenter->config(), node) ||
                           (joined_with_ && channel_.names(*joined_with_, node)));
}

// An orderer that joins has links to consenters of two configurations, so one that misbehaves is heard in any.
void Orderer::receive(const sim::WirePtr& wire) {
  if (!links_to(wire->from) && !world_.plan().nodes[wire->from].byzantine) return;
  if (sim::Byzantine* actor = world_.byzantine(instance_)) actor->on_receive(wire);
  const NodeId& from = channel_.keys.id(wire->from);
  fabric::Consenter& consenter = *process_->consenter;
  if (const auto* vote = std::get_if<sim::SignedVote>(&wire->content)) {
    if (const Proposal* proposal = ordering::proposal_in(vote->message())) note_held(*proposal);
    if (honest_) world_.checkers().on_vote_arrives(*this, *vote);
    consenter.on_message(from, fabric::encode_message(fabric::SignedVote{vote->message(), vote->signature()}));
    return;
  }
  const auto* peer = std::get_if<sim::PeerWire>(&wire->content);
  if (!peer) {
    consenter.on_message(from, std::get<Bytes>(wire->content));
    return;
  }
  if (const auto* reply = std::get_if<group::ProposalReply>(&peer->message())) note_held(reply->proposal);
  if (const auto* reply = std::get_if<group::BlockReply>(&peer->message()))
    for (const CertifiedBlock& block : reply->blocks) note_held(block.proposal);
  if (const auto* bodies = std::get_if<group::Bodies>(&peer->message()); bodies && !honest_)
    for (const EncodedTransaction& one : bodies->transactions)
      envelopes_.insert(fabric::sha256_of({as_text(one.bytes)}));
  consenter.on_message(from, fabric::encode_message(peer->message()));
}

bool Orderer::note_held(const Proposal& proposal) {
  world_.checkers().learn(proposal.head);
  return payload_hash_of(world_.group_name().suite, proposal.payload) == proposal.head.payload_hash &&
         held_.insert(world_.checkers().known().hash_of(proposal.head)).second;
}

bool Orderer::is_change(const Proposal& proposal) const {
  const std::vector<std::string>& changes = channel_.history.changes;
  return proposal.head.epoch < changes.size() &&
         proposal.payload == to_bytes(fabric::sha256_of({changes[proposal.head.epoch]}));
}

// ---- what leaves it ----
void Orderer::send(const std::optional<NodeId>& to, BytesView bytes) {
  const sim::WirePtr wire = wire_of(to, bytes);
  for (NodeNumber peer = 0; peer < channel_.keys.size() && !world_.stopped(); ++peer)
    if (process_->links[peer] != 0 && (!to || *to == channel_.keys.id(peer))) world_.transmit(*this, peer, wire);
}

// When a Prepare was asked for is not seen from here, and its parent may have been cut only since.
sim::WirePtr Orderer::wire_of(const std::optional<NodeId>& to, BytesView bytes) {
  fabric::ConsenterMessage message = fabric::decode_message(bytes).value();
  if (auto* peer = std::get_if<group::PeerMessage>(&message)) {
    if (honest_) world_.checkers().on_peer_message_leaves(*this, *peer);
    return sim::peer_wire(channel_.keys, node_, std::move(*peer));
  }
  auto* vote = std::get_if<fabric::SignedVote>(&message);
  if (!vote) return std::make_shared<sim::Wire>(node_, to_bytes(bytes));
  const Hash digest =
      ordering::is_signed(vote->message) ? ordering::digest_of(world_.group_name(), vote->message) : Hash();
  sim::SignedVote sent(channel_.keys.id(node_), std::move(vote->message), std::move(vote->signature), digest, digest);
  if (const Proposal* proposal = ordering::proposal_in(sent.message());
      proposal && note_held(*proposal) && is_change(*proposal))
    world_.faults().on_change_proposed(instance_);
  if (const auto* prepare = std::get_if<pbft::Prepare>(&sent.message());
      prepare && honest_ && !held_.contains(prepare->proposal))
    world_.checkers().violate("proposal-hash", "n{} prepares n{} without the payload that its head names", node_,
                              prepare->number);
  if (honest_ && std::holds_alternative<ordering::Commit>(sent.message()))
    world_.checkers().on_vote_asked(*this, sent.message());
  if (honest_) world_.checkers().check_time(node_, sent.message());
  if (honest_) world_.checkers().on_vote_leaves(*this, sent, to);
  return std::make_shared<sim::Wire>(node_, std::move(sent));
}

// ---- its disk ----
// A consenter ends at the first write that is refused, and its next start finds the disk well.
void Orderer::begin_sync() {
  if (!process_->sync_asked || process_->syncing || disk_refuses_) return;
  const sim::NodePlan& own = world_.plan().nodes[node_];
  const sim::DiskPlan& disk = world_.plan().disk;
  ++syncs_;
  disk_.begin_sync();
  disk_refuses_ = !world_.healed() && (syncs_ == own.full_at_sync || syncs_ == own.refuses_at_sync ||
                                       world_.prng().chance(static_cast<std::uint64_t>(disk.fail_permille), 1000));
  if (disk_refuses_) {
    world_.probes().hit(sim::Probe::disk_refuses);
    return world_.fault_after(world_.between(1'000, 200'000), sim::CrashAgainDue{instance_});
  }
  process_->syncing = Sync{*std::exchange(process_->sync_asked, {}), store_->unsynced_count()};
  world_.after(*this, world_.between(disk.sync_min, disk.sync_max) * world_.disk_slowness(node_), sim::SyncDone{});
}

void Orderer::finish_sync() {
  const Sync done = *std::exchange(process_->syncing, {});
  disk_.finish_sync();
  store_->make_durable(done.batch_count);
  process_->consenter->on_synced(done.point);
  begin_sync();
}

sim::Outcome Orderer::note_executed(const Proposal& proposal, const fabric::BlockSeal& seal) {
  const ProposalHead& head = proposal.head;
  sim::Outcome outcome{head.number, world_.checkers().known().hash_of(head), seal.hash()};
  outcome.ends_epoch = seal.last_config == seal.number;
  outcome.state.epoch = head.epoch + outcome.ends_epoch;
  executed_[outcome.proposal] = std::make_shared<const sim::Outcome>(outcome);
  channel_.keys.note(seal);
  world_.checkers().learn(head);
  if (honest_) world_.checkers().on_executes(*this, proposal);
  return outcome;
}

void Orderer::record_written(sim::LogEntry entry, const fabric::BlockSeal& seal) {
  if (const Proposal* proposal = ordering::proposal_in(entry.record)) note_executed(*proposal, seal);
  disk_.queue(std::move(entry));
}

void Orderer::block_written(const fabric::OrderedBlock& block, std::vector<sim::ModelTransaction> bodies) {
  sim::Outcome outcome = note_executed(block.proposal, block.seal);
  outcome.run = block.settled();
  decided_ = outcome.number;
  const auto written = std::make_shared<const sim::LedgerBlock>(
      block.proposal, block.certificate, std::make_shared<const sim::Outcome>(std::move(outcome)), std::move(bodies));
  disk_.queue(written);
  if (world_.tracing()) world_.trace(fmt::format("n{} has block {}", node_, decided_));
  if (honest_) world_.checkers().on_append(*this, *written);
  if (!honest_ || world_.stopped()) return;
  channel_.blocks.check(node_, block.seal.number, fabric::OrderedBlocks(*store_).block(block.seal.number));
  if (const auto& found = channel_.blocks.violation()) world_.checkers().violate(found->invariant, "{}", found->text);
}

std::shared_ptr<const sim::Outcome> Orderer::executed(const Hash& proposal) const {
  const auto found = executed_.find(proposal);
  return found == executed_.end() ? nullptr : found->second;
}

std::vector<Hash> Orderer::held_bodies() const {
  std::vector<Hash> held;
  std::ranges::copy_if(envelopes_, std::back_inserter(held), [this](const Hash& one) { return !disk_.was_run(one); });
  return held;
}

}  // namespace hanse::channel
