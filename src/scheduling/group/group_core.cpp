// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/group_core.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <set>

#include "base/plant.hpp"
#include "base/probe.hpp"
#include "scheduling/group/core_parts.hpp"
#include "scheduling/group/payload.hpp"

namespace hanse::group {
namespace {

constexpr std::uint32_t kBlocksServedMax = 64;     // of one BlockRequest; the host bounds the bytes as well
constexpr TimeMs kHousekeepingMs = 100;            // expiry, gossip again
constexpr TimeMs kBehindPatienceMs = 150;          // votes usually bring the next number sooner than a fetch
constexpr TimeMs kGossipAgainMs = 10'000;          // a backlog explains the waiting, a full pool of some seconds too
constexpr std::size_t kGossipAgainMax = 500;
constexpr TimeMs kDropBodiesMs = 1'000;            // while fetched blocks wait, which list thousands

}  // namespace

GroupCore::GroupCore(Restored restored, GroupLimits limits) : parts_(std::make_unique<Parts>(restored, limits)) {}
GroupCore::~GroupCore() = default;

void GroupCore::start(Effects& effects) {
  parts_->replica->start(parts_->asked);
  parts_->settle(effects);
}

void GroupCore::step(const Event& event, Effects& effects) {
  std::visit([&](const auto& one) { parts_->on(one, effects); }, event);
  parts_->settle(effects);
}

void GroupCore::set_batch_timeout(TimeMs timeout_ms) {
  parts_->batch_timer.set_timeout(std::min(timeout_ms, parts_->limits.pool.expiry_ms / 2));
}

void GroupCore::stop(Effects& effects) {
  parts_->gossip(parts_->gossip_batch.take(), effects);
  parts_->replica->stop(parts_->asked);
  parts_->carry_out(effects);
}

// ------------------------------------------------------------------------------------------------------------- events

void GroupCore::Parts::on(const Tick& tick, Effects& effects) {
  gossip(gossip_batch.take(), effects);  // with the time at which they were accepted
  gossip_batch.on_tick();
  now = std::max(now, tick.now_ms);
  overshoot = tick.overshoot_ms;
  update_time();
  if (tick.misses_peers) startup.listen_again();
  const bool was_starting = startup.is_pending();
  startup.on_tick(*replica, now);
  if (was_starting && !startup.is_pending()) send_status({}, effects);
  if (empty_blocks.recovery.extend(*replica, replica->awaited_block(), now)) send_status({}, effects);
  if (decided_at == 0) decided_at = now;
  batch_timer.on_tick(pool, replica->config(), replica->decided().number + 1, now);
  announce_shutdown_if_drained(effects);
  if (is_held_up()) replica->on_paused_tick(now);
  else
    replica->on_tick(now, waiting_since(), pool.size() / std::max(replica->config().tx_count_limit, 1u),
                     sync.highest_known() > replica->decided().number, asked);
  considering.on_tick(*replica, pool, now, effects);
  spread_status(effects);
  report_own_vote();
  // A batch that waits for its timeout is sent again only at first, in case the leader has missed it.
  if (!batch_timer.is_waiting(pool, now) ||
      now - pool.oldest_includable_since().value_or(now) < limits.view_timeout_ms / 3)
    gossip(idle_gossip.due(*replica, pool, now, decided_at, limits.view_timeout_ms), effects);
  if (now - housekept_at < kHousekeepingMs) return;
  housekept_at = now;
  for (const auto& [hash, code] : pool.expire(now)) effects.push_back(Verdict{hash, code});
  gossip(pool.to_gossip_again(now, kGossipAgainMs, kGossipAgainMax), effects);
}

void GroupCore::Parts::update_time() {
  time = quorum_time(*replica, peer_notes.clocks(), now - overshoot, limits.proposal_ahead_ms_max);
  if (PLANTED(wrong_clock_trusted)) time = {now - overshoot, now, true};
  if (PLANTED(raft_own_clock_stamped)) time.stamp_ms = now - overshoot;
  replica->set_clock_offsets(time.stamp_ms - now, time.check_ms - now);
}

// A sealer that has lost the record of its votes, or whose database may be an old copy, cannot vouch for its head.
void GroupCore::Parts::report_own_vote() {
  if (replica->condition() != ordering::Condition::votes_lost && !startup.is_pending())
    head_check.add_report(self, {highest_voted()}, appended, now);
}

void GroupCore::Parts::gossip(std::vector<Hash> hashes, Effects& effects) const {
  if (hashes.empty()) return;
  auto histories = pool.histories(hashes, now);
  effects.push_back(Gossip{std::move(hashes), now, std::move(histories)});
}

void GroupCore::Parts::gossip_if_due(Effects& effects) {
  if (gossip_batch.empty()) return;
  if (gossip_batch.is_due(replica->config().sealers.size()) || !replica->undecided_in_flight())
    gossip(gossip_batch.take(), effects);
}

// Since when there is something for a leader to propose.
std::optional<TimeMs> GroupCore::Parts::waiting_since() const {
  if (startup.is_pending()) return std::nullopt;
  if (const auto due = batch_timer.due_since(pool, now)) return due;
  const auto recovery = recovery_block_due_since();
  return recovery ? recovery : empty_block_due_since();
}

// Of this epoch nothing longer is kept, or hashed.
bool GroupCore::Parts::may_be_of_a_proposal(const Proposal& proposal) const {
  return proposal.head.epoch != replica->epoch() || is_well_formed(proposal.payload, replica->config());
}

// A block that is decided and not appended lives in memory: no more of them than two windows. A full disk would else fill it
// with what the others decide; sync brings that when the disk takes it.
void GroupCore::Parts::on(const VoteReceived& event, Effects&) {
  if (is_held_up()) return;
  const Proposal* proposal = ordering::proposal_in(event.message);
  if (proposal && !may_be_of_a_proposal(*proposal)) return;
  const GroupConfig& config = replica->config();
  if (EarlyVotes::number_of(event.message) > replica->decided().number + limits.window_max &&
      consensus_of(config) != ConsensusKind::raft && is_sealer(config, event.from))
    early_votes.keep(event);
  const auto* commit = std::get_if<ordering::Commit>(&event.message);
  if (commit && commit->number > replica->decided().number - limits.window_max) on_peer_in_sync(event.from);
  replica->on_vote(event.from, event.message, event.signature, asked);
}

void GroupCore::Parts::on(const Verified& event, Effects&) { replica->on_verified(event.token, event.good, asked); }

void GroupCore::Parts::on(const Executed& event, Effects&) { replica->on_executed(event.summary, asked); }

void GroupCore::Parts::on(const Appended& event, Effects&) {
  if (event.number <= appended) return;
  appended = event.number;
  if (auto it = deciding.find(appended); it != deciding.end()) appended_header = it->second;
  deciding.erase(deciding.begin(), deciding.upper_bound(appended));
  listeners.appended(appended);
}

void GroupCore::Parts::on(const PeerChanged& event, Effects& effects) {
  sync.on_peer(event.peer, event.connected);
  if (!event.connected) {
    replica->on_peer_gone(event.peer);
    peer_notes.forget(event.peer);
    empty_blocks.recovery.forget(event.peer);
    early_votes.forget(event.peer);
    handover.stop_waiting_for(event.peer);
    return listeners.gone(event.peer);
  }
  listeners.connected(event.peer);
  stopped_peers.on_connected(event.peer);
  send_status(event.peer, effects);
  if (handover.is_announced()) effects.push_back(SendPeer{event.peer, StandingRequest{kShutdownNotice}});
  gossip(pool.replacements(kGossipAgainMax), effects);
}

void GroupCore::Parts::on(const TransactionsAdmitted& event, Effects& effects) {
  std::vector<Hash> accepted;
  std::vector<Verdict> refused;
  const bool from_client = !event.from;
  fill.is_saturated = event.saturated;
  const TxHistory fresh{.submitted_ms = event.submitted_ms};
  std::map<Hash, const TxHistory*> histories;
  for (const TxHistory& history : event.histories) histories[history.hash] = &history;
  for (const auto& tx : event.transactions) {
    const auto history = histories.find(tx.hash);
    const auto code =
        pool.add(tx, now, from_client, event.asked, history == histories.end() ? fresh : *history->second);
    if (!code && tx.kind == TransactionKind::native) pacing.note(tx.block_limit, replica->decided().number, now);
    if (!code) accepted.push_back(tx.hash);
    else if (from_client) refused.push_back({tx.hash, *code});
  }
  // The same transaction may stand here several times. Clients are told by its hash: that it was taken comes first.
  if (!accepted.empty()) effects.push_back(Accepted{accepted, from_client});
  std::ranges::move(refused, std::back_inserter(effects));
  if (from_client) gossip_batch.add(accepted);
  else gossip(pool.take_missed_replacements(), effects);
}

void GroupCore::Parts::on(const PeerReceived& event, Effects& effects) {
  std::visit([&](const auto& message) { on_message(event.from, message, effects); }, event.message);
}

void GroupCore::Parts::on_message(const NodeId& from, const SyncStatus& message, Effects& effects) {
  sync.on_status({from, message.number, message.header, message.first_whole, message.supported_features}, now);
  if (message.epoch > replica->epoch() && is_sealer(replica->config(), from))
    sync.hurry(message.number);  // this node may have to vote now
  peer_notes.note(from, message.clock_ms, message.silent, now);
  if (!message.silent && !message.is_starting && now > 0)  // A report cannot be dated before the first tick.
    head_check.add_report(
        from, {std::max({message.number, message.voted, replica->decided().number}), message.clock_ms}, appended, now);
  replica->note_clock(peer_notes.clock_ahead().value_or(0));
  if (!time.is_confirmed) update_time();
  startup.on_status(*replica, from, message);
  if (empty_blocks.recovery.on_status(*replica, from, message, now)) send_status({}, effects);
  replica->on_member_report(from, {message.number, message.epoch, message.view, message.silent});
  replica->on_peer_view(from, message.epoch, message.view, asked);
  if (message.number >= replica->decided().number && !message.silent) on_peer_in_sync(from);
}

void GroupCore::Parts::on_message(const NodeId& from, const BlockRequest& message, Effects& effects) {
  if (message.first < 1 || message.first > appended || message.count == 0) return;
  listeners.asks_for_blocks(from);
  effects.push_back(ServeBlocks{from, message.first, std::min(message.count, kBlocksServedMax)});
  if (message.first + message.count <= appended) send_status(from, effects);  // and go on asking at once
}

void GroupCore::Parts::on_message(const NodeId& from, const BlockReply& message, Effects&) {
  sync.on_blocks(from, message.blocks, now, message.bytes_kept);
}

void GroupCore::Parts::on_message(const NodeId& from, const ProposalRequest& message, Effects& effects) {
  if (const auto* proposal = replica->find(message.proposal))
    effects.push_back(SendPeer{from, ProposalReply{*proposal}});
}

void GroupCore::Parts::on_message(const NodeId&, const ProposalReply& message, Effects&) {
  if (may_be_of_a_proposal(message.proposal)) replica->on_proposal(message.proposal, asked);
}

void GroupCore::Parts::on_message(const NodeId& from, const StandingRequest& message, Effects& effects) {
  if (message.question == kShutdownNotice) on_shutdown_notice(from);
  if (!replica->question())
    effects.push_back(
        SendPeer{from, StandingReply{message.question, replica->epoch(), replica->decided().number, replica->view()}});
}

void GroupCore::Parts::on_message(const NodeId& from, const StandingReply& message, Effects&) {
  if (message.question == kShutdownNotice) handover.stop_waiting_for(from);
  else replica->on_standing(from, message.question, message.epoch, message.decided, message.view);
}

// ---------------------------------------------------------------------------------------------- what consensus asks for

void GroupCore::Parts::carry_out(Effects& effects) {
  while (!asked.empty()) {
    ordering::Effects batch;
    batch.swap(asked);                        // answers may ask for more
    for (auto& effect : batch) std::visit([&](auto& one) { answer(one, effects); }, effect);
  }
}

void GroupCore::Parts::answer(ordering::Consider& effect, Effects&) {
  considering.add(*replica, pool, effect.proposal, now);
}

// One that sync has handed on is still needed: its certificate is being checked.
void GroupCore::Parts::answer(ordering::Forget& effect, Effects&) {
  considering.forget(effect.proposal);
  if (!PLANTED(dropped_stays_listed) && std::ranges::none_of(feeding, [&](const auto& fed) { return fed.second == effect.proposal; }))
    pool.dropped(effect.proposal);
}

void GroupCore::Parts::answer(ordering::FetchProposal& effect, Effects& effects) {
  for (const auto& node : effect.from) effects.push_back(SendPeer{node, ProposalRequest{effect.proposal}});
}

void GroupCore::Parts::answer(ordering::AnswerDecided& effect, Effects& effects) { send_status(effect.to, effects); }

void GroupCore::Parts::answer(ordering::Decide& effect, Effects& effects) {
  const auto& summary = effect.summary;
  const BlockNumber number = effect.proposal.head.number;
  const std::set<Hash> left_out(summary.not_run.begin(), summary.not_run.end());
  txpool::DecidedBlock block{number, {}, summary.nonce_keys};
  for (const auto& hash : hashes_of(effect.proposal.payload))
    if (!left_out.contains(hash) || PLANTED(left_out_forgotten)) block.hashes.push_back(hash);
  const bool ends_epoch = summary.next_config.has_value();
  empty_blocks.decided(number, !block.hashes.empty());
  deciding[number] = summary.header;
  decided_at = now;
  batch_timer.restart();
  idle_gossip.decided();
  update_stopped_peers(effect.proposal.head);
  sync.on_decided(number);
  if (feeding.contains(number)) startup.on_block_fetched();
  considering.forget(summary.proposal);
  if (PLANTED(delivered_twice) && feeding.contains(number))
    effects.push_back(Append{effect.proposal, effect.certificate, false});
  effects.push_back(Append{std::move(effect.proposal), std::move(effect.certificate),
                           ends_epoch && !PLANTED(epoch_end_not_durable)});
  effects.push_back(Decided{number, summary.header, block.hashes});
  for (const auto& [hash, code] : pool.decided(block, summary.proposal, summary.not_run, summary.nonces))
    effects.push_back(Verdict{hash, code});
  for (const auto& [hash, code] : pool.invalidate(summary.invalidations)) effects.push_back(Verdict{hash, code});
  pool.cool_down(summary.heavy);
  if (block.hashes.size() > summary.heavy.size()) light_decided_at = now;
  if (const auto it = feeding.find(number); it != feeding.end() && it->second == summary.proposal) feeding.erase(it);
  if (!ends_epoch) return;
  voted = std::min(voted, number);
  update_time();
  sync.set_sources(sync::sources_of(*summary.next_config, self));
  listeners.set_config(*summary.next_config, self);
  for (const auto& [hash, code] : pool.set_config(pool_config(*summary.next_config, self)))
    effects.push_back(Verdict{hash, code});
}

void GroupCore::Parts::answer(ordering::RefuseCertified& effect, Effects&) {
  if (effect.number > replica->decided().number) {  // else it was decided by votes meanwhile: nothing is missing
    PROBE(certified_refused);
    sync.on_refused(effect.number, now);
    std::erase_if(fetched, [&](const CertifiedBlock& one) { return one.certificate.number >= effect.number; });
  }
  if (const auto it = feeding.find(effect.number); it != feeding.end()) {
    if (!replica->find(it->second)) pool.dropped(it->second);
    feeding.erase(it);
  }
}

// ----------------------------------------------------------------------------------------------------------- settling

// Carries on until nothing moves: what consensus asked, proposals that may now be voted for, fetched blocks, sealing.
void GroupCore::Parts::settle(Effects& effects) {
  do {
    carry_out(effects);
    for (const auto& proposal : considering.passed(*replica, pool, empty_blocks))
      replica->on_considered(proposal, asked);
  } while (!asked.empty() || feed_certified() || feed_early_votes() || seal());
  gossip_if_due(effects);
  fetch(effects);
  for (const auto& [hash, code] : pool.take_outbid()) effects.push_back(Verdict{hash, code});
  release_bodies(effects);
}

bool GroupCore::Parts::feed_certified() {
  if (deciding.size() + feeding.size() >= 2 * limits.window_max) return false;
  while (fetched.size() < limits.window_max) {
    auto next = sync.take_next();
    if (!next) break;
    fetched.push_back(std::move(*next));
  }
  const BlockNumber decided = replica->decided().number;
  while (!fetched.empty() && fetched.front().certificate.number <= decided) fetched.pop_front();
  if (fetched.empty()) return false;
  const auto& block = fetched.front();
  if (!replica->takes_certified(block.certificate)) {
    // The next block must be of this epoch; blocks further up may belong to one that begins in between.
    if (block.certificate.number == decided + 1 && block.certificate.epoch != replica->epoch())
      asked.push_back(ordering::RefuseCertified{block.certificate.number});
    else if (block.certificate.epoch > replica->epoch()) PROBE(certified_of_next_epoch);
    return !asked.empty();
  }
  feeding[block.certificate.number] = block.certificate.proposal;
  pool.proposed(block.certificate.proposal, hashes_of(block.proposal.payload));
  replica->on_certified(block.proposal, block.certificate, asked);
  fetched.pop_front();
  return true;
}

// What was fetched meanwhile needs no votes.
bool GroupCore::Parts::feed_early_votes() {
  if (is_held_up()) return false;
  const BlockNumber decided = replica->decided().number;
  const std::vector<VoteReceived> due = early_votes.take(decided + limits.window_max);
  for (const VoteReceived& vote : due) {
    const BlockNumber number = EarlyVotes::number_of(vote.message).value_or(decided);
    const Proposal* proposal = ordering::proposal_in(vote.message);
    if (number > decided && !feeding.contains(number) && (proposal == nullptr || may_be_of_a_proposal(*proposal)))
      replica->on_vote(vote.from, vote.message, vote.signature, asked);
  }
  return !due.empty();
}

// The pause stays well below the view timeout, or the other sealers would replace this leader.
bool GroupCore::Parts::is_paced() const {
  const TimeMs pause_ms = pacing.pause_ms(replica->decided().number, decided_at);
  return !fill.has_backlog && now - decided_at < std::min(pause_ms, limits.view_timeout_ms / 4);
}

// At once when nothing is in flight; under load only full proposals go beside those in flight.
bool GroupCore::Parts::seal() {
  if (others_pause()) pool.end_cooldowns();
  const auto number = replica->may_propose();
  if (!number || startup.is_pending()) return false;
  const auto& config = replica->config();
  // Under Raft, an entry that followers reject for its time can still be decided after the next election.
  if (!time.is_confirmed && consensus_of(config) == ConsensusKind::raft) return false;
  const bool must_be_full = replica->undecided_in_flight() || fill.waits(now - decided_at, limits.view_timeout_ms) ||
                            is_paced() || (batch_timer.is_waiting(pool, now) && !handover.is_draining());
  if (must_be_full && !pool.can_seal(*number, config.tx_count_limit)) return false;
  auto sealable = pool.seal(*number, config.tx_count_limit, config.block_gas_limit);
  auto ancestors = replica->undecided_ancestors(replica->tip().value_or(replica->decided().proposal));
  std::ranges::reverse(ancestors);  // oldest first
  drop_nonces_of_unheld_ancestors(*replica, pool, ancestors, sealable);
  const auto hashes = pool.that_follow(ancestors, std::move(sealable));
  if (hashes.empty()) return seal_empty_block();
  pool.proposed(replica->propose(payload_of(hashes), asked), hashes);
  batch_timer.restart();
  fill.has_backlog = hashes.size() < config.tx_count_limit && pool.oldest_includable_since();
  return true;
}

// Only senders that sit out have anything to run. Others may need a moment from a receipt to their next transaction.
bool GroupCore::Parts::others_pause() const {
  return !replica->undecided_in_flight() && !pool.oldest_includable_since() &&
         now - light_decided_at >= limits.view_timeout_ms / 2;
}

bool GroupCore::Parts::seal_empty_block() {
  if (recovery_block_due_since()) replica->propose({}, asked);
  else if (empty_block_due_since()) replica->propose({}, asked, empty_block_period(replica->config()));
  else return false;
  return true;
}

std::optional<TimeMs> GroupCore::Parts::recovery_block_due_since() const {
  if (replica->undecided_in_flight()) return std::nullopt;
  return empty_blocks.recovery.due_since(*replica, now, decided_at);
}

std::optional<TimeMs> GroupCore::Parts::empty_block_due_since() const {
  if (replica->undecided_in_flight()) return std::nullopt;
  return empty_blocks.due_since(*replica, now, decided_at, time.stamp_ms - now + limits.proposal_ahead_ms_max);
}

void GroupCore::Parts::fetch(Effects& effects) {
  const BlockNumber ahead = sync.highest_known() - replica->decided().number;
  const bool patient =
      replica->self() && !sync.catching_up() && ahead <= limits.window_max && now - decided_at < kBehindPatienceMs;
  if (ahead <= 0 || patient) return;
  for (const auto& one : sync.fetch(now, replica->self().has_value()))
    effects.push_back(SendPeer{one.to, BlockRequest{one.first, one.count}});
}

// What a fetched block on its way to consensus lists is kept.
void GroupCore::Parts::release_bodies(Effects& effects) {
  std::ranges::move(pool.take_released(), std::back_inserter(released));
  const bool blocks_wait = !fetched.empty() || sync.has_blocks_waiting();
  if (released.empty() || (blocks_wait && now - dropped_at < kDropBodiesMs)) return;
  dropped_at = now;
  boost::unordered_flat_set<Hash, std::hash<Hash>> listed;
  const auto list = [&](const CertifiedBlock& block) {
    for (const Hash& hash : hashes_of(block.proposal.payload)) listed.insert(hash);
  };
  std::ranges::for_each(fetched, list);
  sync.for_each_waiting(list);
  DropBodies drop;
  for (const Hash& hash : std::exchange(released, {})) {
    if (listed.contains(hash)) released.push_back(hash);
    else if (!pool.is_needed(hash)) drop.hashes.push_back(hash);
  }
  if (!drop.hashes.empty()) effects.push_back(std::move(drop));
}

void GroupCore::Parts::spread_status(Effects& effects) {
  const auto audience = listeners.to_tell(now);
  if (audience.all) return send_status({}, effects);
  for (const NodeId& peer : audience.some) send_status(peer, effects);
}

void GroupCore::Parts::send_status(std::optional<NodeId> to, Effects& effects) {
  effects.push_back(SendPeer{to, SyncStatus{appended, appended_header, replica->epoch(), replica->view(),
                                            now - overshoot, is_silent(), first_whole, Features::known().bits,
                                            empty_blocks.recovery.last(), startup.is_pending(), highest_voted()}});
  if (const auto question = replica->question()) effects.push_back(SendPeer{to, StandingRequest{*question}});
}

}  // namespace hanse::group
