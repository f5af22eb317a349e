// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/sync/sync.hpp"

#include <algorithm>
#include <limits>

#include "base/plant.hpp"
#include "base/probe.hpp"

namespace hanse::sync {
namespace {

constexpr BlockNumber kClaimMax = BlockNumber{1} << 62;   // sums with a claim do not overflow

bool is_block(const CertifiedBlock& block, BlockNumber number) {
  return block.proposal.head.number == number && block.certificate.number == number;
}

std::size_t size_of(const CertifiedBlock& block) {
  std::size_t bytes = sizeof(block) + block.proposal.payload.size();
  for (const EncodedTransaction& tx : block.transactions) bytes += sizeof(tx) + tx.bytes.size();
  for (const IndexedSignature& signature : block.certificate.signatures)
    bytes += sizeof(signature) + signature.signature.size();
  return bytes;
}

}  // namespace

Sync::Sync(SyncLimits limits, BlockNumber appended, Sources sources)
    : limits_(limits),
      decided_(appended),
      handed_on_(appended),
      timeout_(limits.request_timeout_ms),
      sources_(std::move(sources)) {}

void Sync::on_status(const PeerHead& head, TimeMs now) {
  now_ = std::max(now_, now);
  const BlockNumber number = std::clamp<BlockNumber>(head.number, 0, kClaimMax);
  PeerState& state = peers_[head.node];
  state.number = number, state.header = head.header, state.first_whole = head.first_whole;
  state.supported_features = head.supported_features;
  // Statuses may overtake one another on the way, so a little less than before is not a lie.
  if (number + limits_.blocks_per_request_max < state.claimed) penalise(head.node, now);
  state.claimed = std::max(state.claimed, number);
}

void Sync::on_peer(const NodeId& peer, bool connected) {
  PeerState& state = peers_[peer];
  state.connected = connected;
  if (connected) return;
  state.claimed = state.number = state.first_whole = 0, state.header = {};
  state.supported_features = 0;
  state.late.reset();
  std::erase_if(flights_, [&peer](const Flight& flight) { return flight.peer == peer; });
}

// Exactly what was asked for, or a beginning of it: the other side bounds its replies by bytes.
bool Sync::answers(const std::vector<CertifiedBlock>& blocks, const Flight& asked) {
  if (blocks.empty() || blocks.size() > asked.count) return false;
  for (std::size_t i = 0; i < blocks.size(); ++i)
    if (!is_block(blocks[i], asked.first + static_cast<BlockNumber>(i))) return false;
  return true;
}

void Sync::on_blocks(const NodeId& peer, std::vector<CertifiedBlock> blocks, TimeMs now,
                     std::size_t bytes_kept) {
  now_ = std::max(now_, now);
  const auto flight = std::ranges::find(flights_, peer, &Flight::peer);
  PeerState& state = peers_[peer];
  const bool in_time = flight != flights_.end() && answers(blocks, *flight);
  if (!in_time && state.late && answers(blocks, *state.late)) return take_late(peer, std::move(blocks), bytes_kept);
  if (flight == flights_.end()) return;   // not asked for
  if (!blocks.empty() && blocks.front().proposal.head.number != flight->first) return;   // a copy of an earlier reply
  if (!in_time) return penalise(peer, now);
  note_answer(*flight);
  flights_.erase(flight);
  state.range = std::min(state.range * 2, limits_.blocks_per_request_max);
  keep(peer, std::move(blocks), bytes_kept, std::numeric_limits<std::size_t>::max());
}

// Somebody else was asked meanwhile, over the same slow line perhaps: the first answer counts.
void Sync::take_late(const NodeId& peer, std::vector<CertifiedBlock> blocks, std::size_t bytes_kept) {
  PeerState& state = peers_[peer];
  note_answer(*state.late);
  state.late.reset();
  if (!keep(peer, std::move(blocks), bytes_kept, limits_.bytes_waiting_max)) return;
  state.excluded_until = now_;
  state.claimed = std::max(state.claimed, state.number);
}

// A peer that answers late on purpose gains little: the quick answers of others undo it.
void Sync::note_answer(const Flight& asked) {
  timeout_ = std::clamp(std::max(2 * (now_ - asked.since), timeout_ / 2), limits_.request_timeout_ms, limits_.request_timeout_ms_max);
}

// True when one of them was missing.
bool Sync::keep(const NodeId& peer, std::vector<CertifiedBlock> blocks, std::size_t bytes_kept, std::size_t bytes_waiting_max) {
  bool any = false;
  for (CertifiedBlock& block : blocks) {
    const BlockNumber number = block.proposal.head.number;
    if (number <= handed_on_ || waiting_.contains(number)) continue;
    if (bytes_waiting_ >= bytes_waiting_max && number != handed_on_ + 1) continue;
    const std::size_t bytes = size_of(block) + bytes_kept / blocks.size();
    bytes_waiting_ += bytes;
    waiting_.emplace(number, Waiting{std::move(block), peer, bytes});
    any = true;
  }
  return any;
}

void Sync::on_decided(BlockNumber number) {
  if (!handed_from_.contains(number)) catching_up_ = false;  // votes do
  decided_ = std::max(decided_, number);
  handed_on_ = std::max(handed_on_, number);
  while (!waiting_.empty() && waiting_.begin()->first <= number) drop_waiting(waiting_.begin());
  while (!handed_from_.empty() && handed_from_.begin()->first <= number) {
    peers_[handed_from_.begin()->second].penalty = 0;
    handed_from_.erase(handed_from_.begin());
  }
  std::erase_if(flights_, [number](const Flight& flight) { return flight.first + flight.count - 1 <= number; });
}

void Sync::on_refused(BlockNumber number, TimeMs now) {
  now_ = std::max(now_, now);
  const auto sender = handed_from_.find(number);
  if (sender == handed_from_.end()) return;   // decided meanwhile, or refused before
  const NodeId peer = sender->second;
  handed_on_ = number - 1;
  handed_from_.erase(sender, handed_from_.end());
  drop_waiting_of(peer);
  penalise(peer, now);
}

void Sync::penalise(const NodeId& peer, TimeMs now) {
  PROBE(peer_left_out);
  PeerState& state = peers_[peer];
  if (state.excluded_until <= now) {  // one mishap may show in many messages
    state.penalty = std::clamp(state.penalty * 2, limits_.penalty_ms_min, limits_.penalty_ms_max);
    state.range = std::max(state.range / 2, 1u);
  }
  state.excluded_until = now + std::max(state.penalty, limits_.penalty_ms_min);
  state.claimed = 0;
  std::erase_if(flights_, [&peer](const Flight& flight) { return flight.peer == peer; });
}

std::map<BlockNumber, Sync::Waiting>::iterator Sync::drop_waiting(std::map<BlockNumber, Waiting>::iterator block) {
  bytes_waiting_ -= block->second.bytes;
  return waiting_.erase(block);
}

void Sync::drop_waiting_of(const NodeId& peer) {
  for (auto block = waiting_.begin(); block != waiting_.end();)
    block = block->second.from == peer ? drop_waiting(block) : std::next(block);
}

bool Sync::is_in_flight(BlockNumber number) const {
  return std::ranges::any_of(flights_, [number](const Flight& flight) {
    return number >= flight.first && number < flight.first + flight.count;
  });
}

Sync::Gap Sync::next_gap(BlockNumber from) const {
  const BlockNumber last = std::min(decided_ + limits_.blocks_waiting_max, highest_known());
  const auto is_missing = [this](BlockNumber number) { return !waiting_.contains(number) && !is_in_flight(number); };
  while (from <= last && !is_missing(from)) ++from;
  Gap gap{from, 0};
  while (from <= last && gap.count < limits_.blocks_per_request_max && is_missing(from)) ++from, ++gap.count;
  return gap;
}

// A source that is cut off or slow itself stays connected, and says nothing wrong: only time tells.
void Sync::note_overdue(TimeMs now) {
  if (now - known_at_ < limits_.overdue_ms) return;
  overdue_ = known_;
  known_ = highest_known();
  known_at_ = now;
}

std::uint32_t Sync::rank_of(const NodeId& peer) const {
  const auto source = sources_.find(peer);
  return source == sources_.end() ? std::numeric_limits<std::uint32_t>::max() : source->second;
}

std::uint32_t Sync::nearest_rank() const {
  std::uint32_t nearest = std::numeric_limits<std::uint32_t>::max();
  for (const auto& [id, peer] : peers_)
    if (in_good_standing(peer) && peer.claimed >= overdue_) nearest = std::min(nearest, rank_of(id));
  return nearest;
}

// The peer that was asked least among those that claim the block and owe nothing. One that says that it does not
// keep the block is asked only if nobody does: its claim to be ahead must fail like any other that is not delivered.
std::map<NodeId, Sync::PeerState>::iterator Sync::peer_for(BlockNumber number) {
  const std::uint32_t rank_max = number <= overdue_ ? std::numeric_limits<std::uint32_t>::max() : nearest_rank();
  const auto claims = [&](const PeerState& peer) { return in_good_standing(peer) && peer.claimed >= number; };
  const bool is_kept = std::ranges::any_of(
      peers_, [&](const auto& peer) { return claims(peer.second) && peer.second.first_whole <= number; });
  auto best = peers_.end();
  for (auto peer = peers_.begin(); peer != peers_.end(); ++peer) {
    if (!claims(peer->second) || rank_of(peer->first) > rank_max) continue;
    if (is_kept && peer->second.first_whole > number) continue;
    if (std::ranges::find(flights_, peer->first, &Flight::peer) != flights_.end()) continue;
    if (best == peers_.end() || peer->second.asked_count < best->second.asked_count) best = peer;
  }
  return best;
}

// True when it is time to fetch: far behind, catching up already, or a small gap that votes did not close.
bool Sync::patience_is_over(TimeMs now, bool votes_come) {
  if (highest_known() <= handed_on_) {
    decided_seen_ = -1;
    return false;
  }
  if (decided_seen_ != decided_) decided_seen_ = decided_, stuck_since_ = now;
  if (!votes_come || behind() || now - stuck_since_ >= limits_.patience_ms) catching_up_ = true;
  return catching_up_;
}

std::vector<FetchBlocks> Sync::fetch(TimeMs now, bool votes_come) {
  now_ = std::max(now_, now);
  std::vector<Flight> late;
  for (const Flight& flight : flights_)
    if (flight.deadline <= now && !PLANTED(sync_waits_for_ever)) late.push_back(flight);
  for (const Flight& flight : late) penalise(flight.peer, now), peers_[flight.peer].late = flight;

  note_overdue(now);
  std::vector<FetchBlocks> requests;
  if (!patience_is_over(now, votes_come)) return requests;
  BlockNumber from = handed_on_ + 1;
  while (flights_.size() < limits_.requests_in_flight_max) {
    Gap gap = next_gap(from);
    if (gap.count == 0) break;
    if (bytes_waiting_ >= limits_.bytes_waiting_max) {
      if (gap.first != handed_on_ + 1) break;
      gap.count = 1;
    }
    const auto peer = peer_for(gap.first);
    if (peer == peers_.end()) break;
    PeerState& state = peer->second;
    if (state.range == 0) state.range = limits_.blocks_per_request_max;
    const auto claimed_count = static_cast<std::uint64_t>(state.claimed - gap.first + 1);
    const auto count = static_cast<std::uint32_t>(std::min<std::uint64_t>({gap.count, state.range, claimed_count}));
    ++state.asked_count;
    const bool others_have_it = !sources_.empty() && gap.first > overdue_;  // and are asked soon
    flights_.push_back({peer->first, gap.first, count, now, now + (others_have_it ? limits_.overdue_ms : timeout_)});
    requests.push_back({peer->first, gap.first, count});
    from = gap.first + count;
  }
  return requests;
}

std::optional<CertifiedBlock> Sync::take_next() {
  const auto next = waiting_.find(handed_on_ + 1);
  if (next == waiting_.end()) return std::nullopt;
  CertifiedBlock block = std::move(next->second.block);
  handed_from_[++handed_on_] = next->second.from;
  drop_waiting(next);
  return block;
}

BlockNumber Sync::highest_known() const {
  BlockNumber highest = decided_;
  for (const auto& [id, peer] : peers_)
    if (in_good_standing(peer)) highest = std::max(highest, peer.claimed);
  return highest;
}

// What comes through other observers is a little older.
bool Sync::behind() const {
  return highest_known() - decided_ > limits_.blocks_per_request_max * (sources_.empty() ? 1 : 4);
}

std::vector<PeerHead> Sync::peers() const {
  std::vector<PeerHead> heads;
  heads.reserve(peers_.size());
  for (const auto& [id, peer] : peers_)
    if (peer.connected) heads.push_back({id, peer.number, peer.header, peer.first_whole, peer.supported_features});
  return heads;
}

}  // namespace hanse::sync
