// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/planner/conflict_queue.hpp"

#include <algorithm>
#include <limits>
#include <tuple>

namespace hanse::fabric {
namespace {

// A lease grows by a tenth of the time that passes. A client that never submits can thus hold a key for a sixth of it.
constexpr ConflictQueue::Ms kRecoveryDivisor = 10;
// A refused foreign proposal keeps its place for this long, which is longer than its gateway's backoff.
constexpr ConflictQueue::Ms kReservationMs = 200;
constexpr std::size_t kComparisonsMax = 1'000;  // Bounds the time of one search. Conflicts beyond it are missed.

}  // namespace

bool ConflictQueue::Precedes::operator()(const Entry* left, const Entry* right) const {
  const auto rank = [](const Entry* one) {
    return std::tuple<bool, std::uint64_t, const std::string&>(one->state == State::waiting, one->contender.ticket,
                                                               one->contender.tx_id);
  };
  return rank(left) < rank(right);
}

std::optional<std::string> ConflictQueue::admit(const Contender& contender, Footprint footprint, Ms now_ms) {
  expire(now_ms);
  Entry& entry = entries_.try_emplace(contender.tx_id, Entry{contender}).first->second;
  if (entry.state == State::submitted) return std::nullopt;
  const bool is_foreign = !contender.gateway.empty();
  if (entry.state == State::endorsed && !is_foreign) adapt_lease(entry, false, now_ms);
  const auto dependents = std::exchange(entry.dependents, {});
  const bool was_blocked = entry.is_blocked;  // The client has sent the same proposal twice.
  set_state(entry, State::lapsed, now_ms);
  entry.contender = contender;
  entry.since_ms = now_ms;
  entry.footprint = std::move(footprint);
  std::ranges::sort(entry.footprint.writes);

  Entry rank{contender};
  auto key = find_conflict(entry, rank);
  if (!key) set_state(entry, is_foreign ? State::endorsed : State::endorsing, now_ms);
  else set_state(entry, State::waiting, now_ms);
  if (was_blocked && !entry.is_blocked) turns_.push_back(contender.tx_id);
  wake(dependents, now_ms);
  return key;
}

std::optional<std::string> ConflictQueue::confirm(const std::string& tx_id, Ms now_ms) {
  const auto found = entries_.find(tx_id);
  if (found == entries_.end() || found->second.state != State::endorsing) return std::nullopt;
  Entry& entry = found->second;
  Entry after_claims;
  auto key = find_conflict(entry, after_claims);
  set_state(entry, key ? State::waiting : State::endorsed, now_ms);
  if (key) wake(std::exchange(entry.dependents, {}), now_ms);
  return key;
}

void ConflictQueue::cancel(const std::string& tx_id, Ms now_ms) {
  const auto found = entries_.find(tx_id);
  if (found != entries_.end() && found->second.state <= State::endorsing) remove(found->second, now_ms);
}

void ConflictQueue::on_submitted(const std::string& tx_id, Ms now_ms) {
  const auto found = entries_.find(tx_id);
  if (found == entries_.end()) return;
  Entry& entry = found->second;
  if (entry.state != State::endorsed && entry.state != State::lapsed) return;
  adapt_lease(entry, true, now_ms);
  set_state(entry, State::submitted, now_ms);
}

void ConflictQueue::on_finished(const std::string& tx_id, Ms now_ms) {
  const auto found = entries_.find(tx_id);
  if (found == entries_.end()) return;
  Entry& entry = found->second;
  if (entry.state == State::endorsed || entry.state == State::lapsed) adapt_lease(entry, true, now_ms);
  remove(entry, now_ms);
}

void ConflictQueue::expire(Ms now_ms) {
  while (!deadlines_.empty() && deadlines_.begin()->first <= now_ms) {
    Entry& entry = entries_.at(deadlines_.begin()->second);
    if (entry.state != State::endorsed) {
      remove(entry, now_ms);
      continue;
    }
    adapt_lease(entry, false, now_ms);
    set_state(entry, State::lapsed, now_ms);
    wake(std::exchange(entry.dependents, {}), now_ms);
  }
  std::erase_if(leases_, [&](const auto& one) { return lease_ms(one.first, now_ms) == kLeaseMsMax; });
}

std::optional<std::string> ConflictQueue::find_conflict(const Entry& entry, Entry& rank) {
  const Contender& own = entry.contender;
  const auto yields = [&](const Entry& other) {
    if (&other == &entry) return true;
    if (own.gateway.empty()) return false;
    // A gateway has already ordered its own proposals.
    return other.contender.gateway == own.gateway ||
           (other.state == State::endorsing && other.contender.ticket > own.ticket);
  };
  // Depending on the last entry makes a chain of a long queue, so that each change wakes one proposal.
  const auto depend_on_last = [&](const Entries& users, const auto& conflicts) {
    auto at = std::reverse_iterator(users.lower_bound(&rank));
    for (std::size_t count = 0; at != users.rend() && count < kComparisonsMax; ++at, ++count) {
      if (yields(**at) || !conflicts(**at)) continue;
      (*at)->dependents.insert(own.tx_id);
      return true;
    }
    return false;
  };
  const auto always = [](const Entry&) { return true; };
  const auto& [reads, writes, ranges] = entry.footprint;
  for (const auto& [keys, users] : {std::pair(&reads, &writers_), std::pair(&writes, &readers_)})
    for (const std::string& key : *keys)
      if (const auto found = users->find(key); found != users->end() && depend_on_last(found->second, always))
        return key;
  for (const auto& [first, end] : ranges)
    for (auto at = writers_.lower_bound(first); at != writers_.end() && at->first < end; ++at)
      if (depend_on_last(at->second, always)) return at->first;
  if (writes.empty()) return std::nullopt;
  std::optional<std::string> written;
  depend_on_last(range_readers_, [&](const Entry& other) {
    for (const auto& [first, end] : other.footprint.ranges)
      if (const auto at = std::ranges::lower_bound(writes, first); at != writes.end() && *at < end) written = *at;
    return written.has_value();
  });
  return written;
}

void ConflictQueue::set_state(Entry& entry, State state, Ms now_ms) {
  const bool moves = (entry.state == State::waiting) != (state == State::waiting) || entry.state == State::lapsed ||
                     state == State::lapsed;
  if (moves && entry.state != State::lapsed) index(entry, false);
  entry.state = state;
  if (moves && state != State::lapsed) index(entry, true);
  entry.is_blocked = state == State::waiting && entry.contender.gateway.empty();
  if (state == State::endorsed) entry.since_ms = now_ms;
  const Ms length_ms = state == State::waiting    ? kReservationMs
                       : state == State::endorsed ? lease_ms(entry.contender.client, now_ms)
                       : state == State::lapsed   ? kLeaseMsMax
                                                  : kStepMsMax;
  set_deadline(entry, entry.is_blocked ? std::numeric_limits<Ms>::max() : now_ms + length_ms);
}

void ConflictQueue::set_deadline(Entry& entry, Ms deadline_ms) {
  deadlines_.erase({std::exchange(entry.deadline_ms, deadline_ms), entry.contender.tx_id});
  deadlines_.emplace(deadline_ms, entry.contender.tx_id);
}

void ConflictQueue::index(Entry& entry, bool is_added) {
  const auto update = [&](Entries& users) {
    if (is_added) users.insert(&entry);
    else users.erase(&entry);
  };
  for (const auto& [keys, users] :
       {std::pair(&entry.footprint.reads, &readers_), std::pair(&entry.footprint.writes, &writers_)})
    for (const std::string& key : *keys) {
      const auto at = users->try_emplace(key).first;
      update(at->second);
      if (at->second.empty()) users->erase(at);
    }
  if (!entry.footprint.ranges.empty()) update(range_readers_);
}

void ConflictQueue::wake(const std::set<std::string>& dependents, Ms now_ms) {
  for (const std::string& tx_id : dependents) {
    const auto found = entries_.find(tx_id);
    if (found == entries_.end() || !found->second.is_blocked || find_conflict(found->second, found->second)) continue;
    found->second.is_blocked = false;
    set_deadline(found->second, now_ms + kStepMsMax);
    turns_.push_back(tx_id);
  }
}

void ConflictQueue::remove(Entry& entry, Ms now_ms) {
  const std::string tx_id = entry.contender.tx_id;
  const auto dependents = std::move(entry.dependents);
  if (entry.is_blocked) turns_.push_back(tx_id);
  if (entry.state != State::lapsed) index(entry, false);
  deadlines_.erase({entry.deadline_ms, tx_id});
  entries_.erase(tx_id);
  wake(dependents, now_ms);
}

// Leases that expire together halve the client's lease only once. A submission shows how long the client needs.
void ConflictQueue::adapt_lease(const Entry& entry, bool was_used, Ms now_ms) {
  constexpr Ms kDelayFactor = 8, kMarginMs = 50;
  const std::uint64_t client = entry.contender.client;
  const Ms current_ms = lease_ms(client, now_ms);
  const Ms next_ms = was_used ? std::max(current_ms, kDelayFactor * (now_ms - entry.since_ms) + kMarginMs)
                              : std::min(current_ms, (entry.deadline_ms - entry.since_ms) / 2);
  if (next_ms != current_ms && (was_used ? current_ms < kLeaseMsMax : !entry.dependents.empty()))
    leases_[client] = {next_ms, now_ms};
}

ConflictQueue::Ms ConflictQueue::lease_ms(std::uint64_t client, Ms now_ms) const {
  const auto found = leases_.find(client);
  if (found == leases_.end()) return kLeaseMsMax;
  return std::min(kLeaseMsMax, found->second.length_ms + (now_ms - found->second.set_at_ms) / kRecoveryDivisor);
}

}  // namespace hanse::fabric
