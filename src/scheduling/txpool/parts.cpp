// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/parts.hpp"

#include <algorithm>

#include "protocol/rotation.hpp"
#include "protocol/transactions/identity.hpp"
#include "scheduling/txpool/nonce_keys.hpp"
#include "scheduling/txpool/replacement.hpp"

namespace hanse::txpool {

// ---- admission ----

TxPool::Parts::Place TxPool::Parts::place_of(const TxSummary& tx) {
  if (tx.kind == TransactionKind::native) return {};
  Place place{nullptr, std::max(tx.account_nonce, recent_nonces.after(tx.sender)), nullptr};
  const auto found = senders.find(tx.sender);
  if (found == senders.end()) return place;
  place.sender = found->second.get();
  place.account_nonce = std::max(place.account_nonce, place.sender->account_nonce);
  const auto slot = place.sender->slots.find(tx.nonce);
  if (slot != place.sender->slots.end()) place.rival = slot->second.waiting;
  return place;
}

void TxPool::Parts::take_config(const GroupConfig& config) {
  span = config.block_limit_span;
  identity_v2_limit = first_identity_v2_limit(config);
  gas_limit = config.tx_gas_limit;
  funds.set_price(config.gas_price);
  if (const auto next = entrant_account(config); std::exchange(entrant, next) != next) seat_claim.reset();
  if (std::exchange(web3_chain_id, config.web3_chain_id) != config.web3_chain_id) chain_id_since = head;
}

// No group has a limit of 0 (check_config): GroupCore gives it to the pool of a node that is no member.
std::optional<Code> TxPool::Parts::config_refusal(const TxSummary& tx) const {
  if (gas_limit == 0) return Code::wrong_group;
  if (tx.gas_limit > gas_limit) return Code::gas_limit_too_high;
  if (tx.kind == TransactionKind::web3 && tx.read_at < chain_id_since) return Code::wrong_chain_id;
  if (funds.is_underpriced(tx)) return Code::underpriced;
  return std::nullopt;
}

// `is_later`: than what waits with its nonce, as far as one can know. One that a proposal lists may be the earlier one.
std::optional<Code> TxPool::Parts::refusal(const TxSummary& tx, const Place& place, bool from_client,
                                           bool is_later) const {
  if (in_chain(tx)) return Code::already_in_chain;
  if (const auto code = config_refusal(tx)) return code;
  if (tx.kind == TransactionKind::web3) {
    if (tx.nonce < place.account_nonce) return Code::nonce_used;
    if (place.rival && (place.rival->listed || !outbids(tx, place.rival->tx, is_later)))
      return has_replaced(*place.rival, tx.hash) ? Code::replaced : Code::already_accepted;
    if (place.rival && !may_replace(tx, place.rival->tx)) return Code::already_accepted;
    if (tx.nonce - place.account_nonce > limits.nonce_gap_max)  // behind a full backlog, trying again later helps
      return place.sender != nullptr && place.sender->waiting_count >= limits.per_sender_max ? Code::pool_full
                                                                                             : Code::nonce_too_high;
  } else {
    const auto is_used = [this](const Hash& key) {
      const auto slot = native_nonces.find(key);
      return (slot != native_nonces.end() && slot->second.waiting) || recent.nonce_used(key, head + 1, span);
    };
    if (tx.nonce_in_ledger || std::ranges::any_of(nonce_keys_of(tx), is_used)) return Code::nonce_used;
    if (!limit_allows(tx, head + 1)) return Code::block_limit_failed;
  }
  if (tx.rejection) return tx.rejection;
  if (tx.balance_too_low || !funds.can_afford(tx, place.sender)) return Code::insufficient_funds;
  if (tx.sender_is_contract) return Code::sender_is_contract;
  return full(tx, place, from_client) ? std::optional(Code::pool_full) : std::nullopt;
}

// What a peer has taken from its clients it will propose: refused here, it would only be asked for and checked again then.
bool TxPool::Parts::full(const TxSummary& tx, const Place& place, bool from_client) const {
  if (takes_as_claim(tx)) return false;
  if (queue_full(tx, place)) return true;
  if (place.rival) return bytes - place.rival->tx.size + tx.size > limits.bytes_max;
  if (by_age.size() >= limits.count_max * (from_client ? 1 : 2) || bytes + tx.size > limits.bytes_max) return true;
  // A transaction that fills a nonce gap is always accepted: the others wait for it.
  return place.sender != nullptr && place.sender->waiting_count >= limits.per_sender_max &&
         place.sender->slots.lower_bound(tx.nonce) == place.sender->slots.end();
}

// What waits for a missing nonce may wait until it expires. It costs its sender nothing, so it takes no more than a quarter.
bool TxPool::Parts::queue_full(const TxSummary& tx, const Place& place) const {
  const std::uint64_t missing = std::max(place.account_nonce, place.sender ? place.sender->missing : 0);
  if (tx.kind == TransactionKind::native || tx.nonce <= missing) return false;
  const Entry* leaves = place.rival && place.rival->queued ? place.rival : nullptr;
  return queued + (leaves ? 0 : 1) > limits.count_max / 4 ||
         queued_bytes - (leaves ? leaves->tx.size : 0) + tx.size > limits.bytes_max / 4;
}

Entry& TxPool::Parts::hold(const TxSummary& tx, const Place& place) {
  Entry& entry = *entries.emplace(tx.hash, std::make_unique<Entry>()).first->second;
  entry.tx = tx;
  entry.since = now;
  entry.age = next_age++;
  if (tx.kind == TransactionKind::web3) {
    entry.sender =
        place.sender ? place.sender : senders.emplace(tx.sender, std::make_unique<Sender>()).first->second.get();
    entry.sender->raise(place.account_nonce);
  }
  if (listed.contains(tx.hash)) list(entry);
  return entry;
}

void TxPool::Parts::start_waiting(Entry& entry, bool from_client) {
  Entry* outbid_one = nullptr;
  entry.waiting = true;
  if (takes_as_claim(entry.tx)) seat_claim = entry.tx.hash;
  entry.from_client = from_client;
  by_age.insert(entry);
  bytes += entry.tx.size;
  waiting_listed += entry.listed;
  if (from_client) entry.gossiped_at = now, to_gossip.insert(entry);
  if (entry.sender) {
    outbid_one = std::exchange(entry.sender->slots[entry.tx.nonce].waiting, &entry);
    ++entry.sender->waiting_count;
  } else {
    for (const Hash& key : nonce_keys_of(entry.tx)) native_nonces[key].waiting = &entry;
    by_block_limit.insert(entry);
  }
  if (outbid_one) refuse(*outbid_one, Code::nonce_used, outbid);  // its place is taken: the sender is never without one
  settle(entry);
  if (!funds.reserve(entry)) evict_overdrafts_after(entry);
}

void TxPool::Parts::stop_waiting(Entry& entry) {
  if (!entry.waiting) return;
  set_ready(entry, false);
  set_queued(&entry, false);
  entry.waiting = false;
  funds.release(entry);
  if (seat_claim == entry.tx.hash) seat_claim.reset();
  by_age.erase(entry);
  bytes -= entry.tx.size;
  waiting_listed -= entry.listed;
  if (entry.from_client) to_gossip.erase(entry);
  if (entry.sender) {
    if (Entry*& waiting = entry.sender->slots[entry.tx.nonce].waiting; waiting == &entry) waiting = nullptr;
    --entry.sender->waiting_count;
  } else {
    for (const Hash& key : nonce_keys_of(entry.tx)) native_nonces[key].waiting = nullptr;
    by_block_limit.erase(entry);
  }
}

// ---- what is listed, and what is ready because nothing is ----

void TxPool::Parts::list(Entry& entry) {
  if (entry.listed) return;
  entry.listed = true;
  waiting_listed += entry.waiting;
  if (entry.sender) entry.sender->take(entry.tx.nonce);
  for (const Hash& key : nonce_keys_of(entry.tx)) ++native_nonces[key].listed;
  settle(entry);
}

void TxPool::Parts::unlist(Entry& entry) {
  if (!entry.listed) return;
  entry.listed = false;
  waiting_listed -= entry.waiting;
  if (entry.sender) entry.sender->give_back(entry.tx.nonce);
  for (const Hash& key : nonce_keys_of(entry.tx)) --native_nonces[key].listed;
  settle(entry);
}

// Makes ready what can be sealed with this sender or nonce now, and forgets sender and nonce when nothing uses them.
void TxPool::Parts::settle(const Entry& entry) {
  if (entry.sender) settle_sender(entry.tx.sender, *entry.sender, entry.tx.nonce);
  for (const Hash& key : nonce_keys_of(entry.tx)) settle_native(key);
}

void TxPool::Parts::settle_native(const Hash& nonce_key) {
  const auto slot = native_nonces.find(nonce_key);
  if (slot == native_nonces.end()) return;
  const auto is_taken = [this](const Hash& key) {
    const auto found = native_nonces.find(key);
    return found != native_nonces.end() && found->second.taken();
  };
  if (Entry* entry = slot->second.waiting)
    set_ready(*entry, std::ranges::none_of(nonce_keys_of(entry->tx), is_taken) && !cooling.contains(entry->tx.sender));
  if (slot->second.empty()) native_nonces.erase(slot);
}

void TxPool::Parts::settle_sender(const Address& address, Sender& sender, std::uint64_t nonce) {
  if (const auto slot = sender.slots.find(nonce); slot != sender.slots.end() && slot->second.empty())
    sender.slots.erase(slot);
  settle_queued(sender, nonce);
  Entry* next = cooling.contains(address) ? nullptr : sender.next_from(sender.first_free);
  if (next != sender.ready) {
    if (sender.ready) set_ready(*sender.ready, false);
    if (next) set_ready(*next, true);
    sender.ready = next;
  }
  if (sender.slots.empty()) senders.erase(address);
}

// After a change at `nonce` or of the account nonce: moves `missing`, and marks what it passes.
void TxPool::Parts::settle_queued(Sender& sender, std::uint64_t nonce) {
  auto slot = sender.slots.find(nonce);
  if (slot != sender.slots.end()) {
    set_queued(slot->second.waiting, nonce > sender.missing);
  } else if (nonce >= sender.account_nonce && nonce < sender.missing) {
    for (slot = sender.slots.lower_bound(nonce); slot != sender.slots.end() && slot->first < sender.missing; ++slot)
      set_queued(slot->second.waiting, true);
    sender.missing = nonce;
  }
  slot = sender.slots.lower_bound(sender.missing);
  for (; slot != sender.slots.end() && slot->first < sender.account_nonce; ++slot) set_queued(slot->second.waiting, false);
  sender.missing = std::max(sender.missing, sender.account_nonce);
  for (; slot != sender.slots.end() && slot->first == sender.missing; ++slot, ++sender.missing)
    set_queued(slot->second.waiting, false);
}

void TxPool::Parts::set_queued(Entry* entry, bool is_queued) {
  if (!entry || entry->queued == is_queued) return;
  entry->queued = is_queued;
  is_queued ? ++queued : --queued;
  is_queued ? queued_bytes += entry->tx.size : queued_bytes -= entry->tx.size;
}

void TxPool::Parts::set_ready(Entry& entry, bool is_ready) {
  if (entry.ready == is_ready) return;
  entry.ready = is_ready;
  if (!is_ready) {
    ready.erase(entry);
    ready_since.erase(entry);
    if (entry.sender) entry.sender->ready = nullptr;
    return;
  }
  if (!entry.includable_since) entry.includable_since = now;
  ready.insert(entry);
  ready_since.insert(entry);
}

void TxPool::Parts::end_cooldowns(BlockNumber up_to) {
  if (std::erase_if(cooling, [&](const auto& one) { return one.second <= up_to; }) == 0) return;
  for (const Entry& entry : by_age) settle(entry);
}

void TxPool::Parts::forget(Entry& entry, bool decided) {
  stop_waiting(entry);
  if (entry.listed) unlist(entry);
  else settle(entry);
  const Hash hash = entry.tx.hash;
  if (!decided) released.push_back(hash);
  entries.erase(hash);
}

// ---- life of proposals and blocks ----

void TxPool::Parts::unlist_all(const Hash& proposal) {
  const auto found = proposals.find(proposal);
  if (found == proposals.end()) return;
  const std::vector<Hash> hashes = std::move(found->second);
  proposals.erase(found);
  for (const Hash& hash : hashes) {
    const auto count = listed.find(hash);
    if (--count->second > 0) continue;
    listed.erase(count);
    Entry* entry = held(hash);
    if (!entry) continue;
    if (entry->waiting) unlist(*entry);
    else forget(*entry, recent.ran(hash));
  }
}

void TxPool::Parts::refuse(Entry& entry, Code code, Refusals& refusals) {
  if (entry.from_client) refusals.emplace_back(entry.tx.hash, code);
  if (!entry.listed) return forget(entry, false);
  stop_waiting(entry);   // a live proposal of another branch may still need the body
  settle(entry);
}

void TxPool::Parts::refuse_used_nonces(const DecidedBlock& block,
                                       std::span<const std::pair<Address, std::uint64_t>> nonces,
                                       Refusals& refusals) {
  for (const auto& [address, nonce] : nonces) {
    const auto sender = senders.find(address);
    if (sender == senders.end()) continue;
    std::vector<Entry*> used;
    for (const auto& [slot_nonce, slot] : sender->second->slots) {
      if (slot_nonce >= sender->second->account_nonce) break;
      if (slot.waiting) used.push_back(slot.waiting);
    }
    for (Entry* entry : used) refuse(*entry, Code::nonce_used, refusals);
  }
  for (const Hash& key : block.nonce_keys) {
    const auto slot = native_nonces.find(key);
    if (slot != native_nonces.end() && slot->second.waiting) refuse(*slot->second.waiting, Code::nonce_used, refusals);
  }
  while (!by_block_limit.empty() && by_block_limit.begin()->tx.block_limit <= head)
    refuse(*by_block_limit.begin(), Code::block_limit_failed, refusals);
}

}  // namespace hanse::txpool
