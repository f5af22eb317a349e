// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/txpool.hpp"

#include <algorithm>
#include <limits>
#include <queue>
#include <unordered_map>
#include <utility>

#include "base/check.hpp"
#include "base/plant.hpp"
#include "base/probe.hpp"
#include "scheduling/txpool/nonce_keys.hpp"
#include "scheduling/txpool/parts.hpp"
#include "scheduling/txpool/replacement.hpp"

namespace hanse::txpool {

TxPool::TxPool(const GroupConfig& config, PoolLimits limits, BlockNumber head, std::span<const DecidedBlock> recent)
    : parts_(std::make_unique<Parts>()) {
  parts_->limits = limits;
  parts_->take_config(config);
  parts_->head = head;
  for (const DecidedBlock& block : recent) parts_->recent.add(block, config.block_limit_span);
}

TxPool::~TxPool() = default;
TxPool::TxPool(TxPool&&) noexcept = default;

std::optional<Code> TxPool::add(const TxSummary& tx, TimeMs now, bool from_client, bool asked) {
  return add(tx, now, from_client, asked, {});
}

std::optional<Code> TxPool::add(const TxSummary& tx, TimeMs now, bool from_client, bool asked,
                                const TxHistory& history) {
  Parts& parts = *parts_;
  parts.now = std::max(parts.now, now);
  Entry* known = parts.held(tx.hash);
  if (known && known->waiting) {
    if (known->sender) {                      // its account nonce may have been read later than the first time
      known->sender->raise(tx.account_nonce);
      parts.settle(*known);
      merge_history(*known, history);
    }
    return Code::already_in_pool;
  }
  const Parts::Place place = parts.place_of(tx);
  const bool is_later = !asked && place.rival != nullptr && is_later_than(*place.rival, tx.hash, history);
  const std::optional<Code> refused = parts.refusal(tx, place, from_client, is_later);
  if (!refused) {
    Entry& entry = known ? *known : parts.hold(tx, place);
    if (known) entry.tx = tx;  // with the sender's current state
    start_history(entry, history, place.rival, parts.now);
    parts.start_waiting(entry, from_client);
    return std::nullopt;
  }
  if (place.rival != nullptr && !is_later && !from_client && !asked) parts.note_outdated_gossip(tx, *place.rival);
  if (known) return refused;
  if (parts.listed.contains(tx.hash)) {   // a live proposal may need the body: never released here
    if (asked) {
      PROBE(held_though_refused);
      parts.hold(tx, place);
    }
  } else if (tx.in_ledger || !parts.recent.ran(tx.hash)) {
    parts.released.push_back(tx.hash);    // else: until it is appended
  }
  return refused;
}

void TxPool::proposed(const Hash& proposal, std::span<const Hash> hashes) {
  if (PLANTED(run_twice)) return;
  Parts& parts = *parts_;
  const auto [found, added] = parts.proposals.try_emplace(proposal);
  if (!added) return;
  found->second.reserve(hashes.size());
  Hashes seen(hashes.size());   // a dishonest list may name one twice
  for (const Hash& hash : hashes) {
    if (!seen.insert(hash).second) continue;
    found->second.push_back(hash);
    ++parts.listed[hash];
    if (Entry* entry = parts.held(hash)) parts.list(*entry);
  }
}

void TxPool::dropped(const Hash& proposal) { parts_->unlist_all(proposal); }

Refusals TxPool::decided(const DecidedBlock& block, const Hash& proposal, std::span<const Hash> not_run,
                         std::span<const std::pair<Address, std::uint64_t>> nonces) {
  Parts& parts = *parts_;
  CHECK(block.number > parts.head);
  parts.head = block.number;
  parts.recent.add(block, parts.span);
  parts.recent_nonces.add(nonces);
  for (const auto& [address, nonce] : nonces)
    if (const auto sender = parts.senders.find(address); sender != parts.senders.end()) {
      sender->second->raise(nonce);
      parts.settle_sender(address, *sender->second, nonce);
    }
  for (const Hash& hash : block.hashes)
    if (Entry* entry = parts.held(hash)) parts.forget(*entry, true);
  for (const Hash& hash : not_run) {   // one that was held for this proposal alone waits from now on
    Entry* entry = parts.held(hash);
    if (entry && !entry->waiting && !parts.refusal(entry->tx, parts.place_of(entry->tx), false, false))
      parts.start_waiting(*entry, false);
  }
  parts.unlist_all(proposal);
  Refusals refusals;
  parts.refuse_used_nonces(block, nonces, refusals);
  parts.end_cooldowns(parts.head);
  return refusals;
}

// Native transactions name the last block that may run them: a sender sits out so few blocks that all of its own can.
void TxPool::cool_down(std::span<const std::pair<Address, std::uint64_t>> heavy) {
  Parts& parts = *parts_;
  struct Use {
    std::uint64_t gas = 0, count = 0;
    BlockNumber waiting = 0;
  };
  std::map<Address, Use> uses;
  for (const auto& [sender, gas] : heavy) uses[sender].gas += gas, ++uses[sender].count;
  std::erase_if(uses, [](const auto& one) { return one.second.gas < kGasPerBlockSatOut; });
  if (uses.empty()) return;
  for (const auto& [sender, use] : uses)
    parts.cooling[sender] = parts.head + static_cast<BlockNumber>(use.gas / kGasPerBlockSatOut);
  for (Entry& entry : parts.by_age) {
    const auto use = uses.find(entry.tx.sender);
    if (use == uses.end()) continue;
    parts.settle(entry);
    entry.includable_since.reset();
    entry.gas = use->second.gas / use->second.count;
    if (entry.tx.kind == TransactionKind::web3) continue;
    const BlockNumber apart = (entry.tx.block_limit - parts.head) / ++use->second.waiting;
    BlockNumber& until = parts.cooling.at(use->first);
    until = std::min(until, parts.head + std::max<BlockNumber>(apart - 1, 1));
  }
}

void TxPool::end_cooldowns() { parts_->end_cooldowns(std::numeric_limits<BlockNumber>::max()); }

Refusals TxPool::expire(TimeMs now) {
  Parts& parts = *parts_;
  parts.now = std::max(parts.now, now);
  std::vector<Entry*> expired;
  for (Entry& entry : parts.by_age) {
    if (entry.since + parts.limits.expiry_ms > now) break;
    if (!entry.listed) expired.push_back(&entry);
  }
  Refusals refusals;
  for (Entry* entry : expired) parts.refuse(*entry, Code::pool_timeout, refusals);
  return refusals;
}

Refusals TxPool::take_outbid() { return std::exchange(parts_->outbid, {}); }

std::vector<Hash> TxPool::take_released() { return std::exchange(parts_->released, {}); }

Refusals TxPool::set_config(const GroupConfig& config) {
  Parts& parts = *parts_;
  const bool is_repriced = config.gas_price != parts.funds.price();
  parts.take_config(config);
  std::vector<std::pair<Entry*, Code>> unfit;
  for (Entry& entry : parts.by_age)
    if (const auto code = parts.config_refusal(entry.tx)) unfit.emplace_back(&entry, *code);
  Refusals refusals;
  for (const auto& [entry, code] : unfit) parts.refuse(*entry, code, refusals);
  if (is_repriced) parts.reprice(refusals);
  return refusals;
}

// ---- questions ----

bool TxPool::holds(const Hash& hash) const { return parts_->entries.contains(hash); }

bool TxPool::waits(const Hash& hash) const {
  const Entry* entry = parts_->held(hash);
  return entry && entry->waiting;
}

bool TxPool::is_needed(const Hash& hash) const { return holds(hash) || parts_->listed.contains(hash); }

const TxSummary* TxPool::find(const Hash& hash) const {
  const Entry* entry = parts_->held(hash);
  return entry ? &entry->tx : nullptr;
}

std::vector<Hash> TxPool::missing(std::span<const Hash> hashes) const {
  std::vector<Hash> missing;
  std::ranges::copy_if(hashes, std::back_inserter(missing), [this](const Hash& hash) { return !holds(hash); });
  return missing;
}

// Merges the ready ones with those that become sealable by sealing their sender's previous nonce, by age. Costs what it
// seals, not what waits.
std::vector<Hash> TxPool::seal(BlockNumber number, std::size_t count_max, std::uint64_t gas_max, std::size_t bytes_max) const {
  using Candidate = std::pair<std::uint64_t, const Entry*>;   // ages are unique: addresses never decide
  std::priority_queue<Candidate, std::vector<Candidate>, std::greater<>> followers;
  const Entry* claim = parts_->seat_claim ? parts_->held(*parts_->seat_claim) : nullptr;
  if (claim && claim->ready) followers.emplace(0, claim);
  auto ready = parts_->ready.begin();
  std::vector<Hash> sealed;
  std::uint64_t gas_left = gas_max;
  std::size_t bytes = 0;
  while (sealed.size() < count_max) {
    if (ready != parts_->ready.end() && &*ready == claim) ++ready;
    const bool any_ready = ready != parts_->ready.end();
    if (!any_ready && followers.empty()) break;
    const Entry* entry = nullptr;
    if (any_ready && (followers.empty() || ready->age < followers.top().first)) entry = &*ready++;
    else entry = followers.top().second, followers.pop();
    if (!parts_->limit_allows(entry->tx, number)) continue;
    // Native clients name no limit, or one far above what they use.
    const bool is_native = entry->tx.kind == TransactionKind::native;
    const std::uint64_t gas = is_native ? std::max(gas_max / count_max, entry->gas) : entry->tx.gas_limit;
    bytes += entry->tx.size + kBesideBytes;
    if ((gas > gas_left || bytes > bytes_max) && !sealed.empty()) break;
    gas_left -= std::min(gas_left, gas);
    sealed.push_back(entry->tx.hash);
    if (is_native) continue;
    if (const Entry* next = entry->sender->next_from(entry->tx.nonce + 1)) followers.emplace(next->age, next);
  }
  return sealed;
}

std::vector<Hash> TxPool::that_follow(std::span<const Hash> ancestors, std::vector<Hash> sealed) const {
  const auto is_ancestor = [&](const auto& live) { return std::ranges::find(ancestors, live.first) != ancestors.end(); };
  if (std::ranges::all_of(parts_->proposals, is_ancestor)) return sealed;   // nearly always
  std::unordered_map<Address, std::uint64_t> next;   // web3 nonces used by the ancestors, then by what is kept
  for (const Hash& ancestor : ancestors) {
    const auto listed = parts_->proposals.find(ancestor);
    if (listed == parts_->proposals.end()) continue;
    for (const Hash& hash : listed->second)
      if (const TxSummary* tx = find(hash); tx && tx->kind == TransactionKind::web3)
        next[tx->sender] = std::max(next[tx->sender], tx->nonce + 1);
  }
  std::erase_if(sealed, [&](const Hash& hash) {
    const TxSummary& tx = *find(hash);
    if (tx.kind == TransactionKind::native) return false;
    std::uint64_t& nonce = next[tx.sender];
    nonce = std::max(nonce, parts_->held(hash)->sender->account_nonce);
    if (tx.nonce != nonce) return true;
    ++nonce;
    return false;
  });
  return sealed;
}

bool TxPool::can_seal(BlockNumber number, std::size_t count) const {
  if (parts_->by_age.size() - parts_->waiting_listed < count) return false;
  return seal(number, count, std::numeric_limits<std::uint64_t>::max()).size() == count;
}

bool TxPool::may_run(BlockNumber number, std::span<const Hash> hashes) const {
  if (PLANTED(run_twice)) return true;
  Hashes seen(hashes.size()), nonces;
  for (const Hash& hash : hashes) {
    if (parts_->recent.ran(hash) || !seen.insert(hash).second) return false;
    const TxSummary* tx = find(hash);
    if (tx == nullptr) continue;
    if (tx->in_ledger || !parts_->limit_allows(*tx, number)) return false;
    for (const Hash& key : nonce_keys_of(*tx))
      if (parts_->recent.nonce_used(key, number, parts_->span) || !nonces.insert(key).second) return false;
  }
  return true;
}

std::optional<TimeMs> TxPool::oldest_includable_since() const {
  if (parts_->ready_since.empty()) return std::nullopt;
  return parts_->ready_since.begin()->includable_since;
}

std::vector<Hash> TxPool::to_gossip_again(TimeMs now, TimeMs age, std::size_t count_max) {
  Parts& parts = *parts_;
  std::vector<Hash> hashes;
  for (std::size_t looked_at = 0; looked_at < count_max && !parts.to_gossip.empty(); ++looked_at) {
    Entry& entry = *parts.to_gossip.begin();
    if (entry.gossiped_at + age > now) break;
    parts.to_gossip.erase(entry);
    entry.gossiped_at = now;
    parts.to_gossip.insert(entry);
    hashes.push_back(entry.tx.hash);   // one that a proposal lists too: perhaps nobody else saw that proposal
  }
  return hashes;
}

bool TxPool::has_pending_from_clients() const {
  return std::any_of(parts_->to_gossip.begin(), parts_->to_gossip.end(),
                     [](const Entry& entry) { return !entry.queued; });
}

std::size_t TxPool::size() const { return parts_->by_age.size(); }
std::size_t TxPool::bytes() const { return parts_->bytes; }
std::size_t TxPool::queued() const { return parts_->queued; }

Waiting TxPool::waiting(const std::optional<Address>& sender) const {
  Waiting out;
  out.decided = parts_->head;
  std::unordered_map<Address, std::uint64_t> gaps;  // the first nonce that is missing
  const auto add = [&](const TxSummary& tx) {
    bool follows = true;
    if (tx.kind == TransactionKind::web3) {
      const auto [gap, is_new] = gaps.try_emplace(tx.sender);
      if (is_new) gap->second = pending_nonce(tx.sender, 0);
      follows = tx.nonce < gap->second;
    }
    (follows ? out.pending : out.queued).push_back(tx.hash);
  };
  if (!sender) {
    for (Entry& entry : parts_->by_age) add(entry.tx);
  } else if (const auto found = parts_->senders.find(*sender); found != parts_->senders.end()) {
    for (const auto& [nonce, slot] : found->second->slots)
      if (slot.waiting) add(slot.waiting->tx);
    out.next_nonce = pending_nonce(*sender, 0);
  }
  return out;
}

std::uint64_t TxPool::pending_nonce(const Address& sender, std::uint64_t account_nonce) const {
  const auto found = parts_->senders.find(sender);
  if (found == parts_->senders.end()) return account_nonce;
  std::uint64_t nonce = std::max(account_nonce, found->second->account_nonce);
  for (auto slot = found->second->slots.find(nonce); slot != found->second->slots.end() && slot->first == nonce; ++slot)
    ++nonce;
  return nonce;
}

}  // namespace hanse::txpool
