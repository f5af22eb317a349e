// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the pool notes beside a transaction, and the web3 transactions of one sender by nonce.
#pragma once

#include <boost/intrusive/set.hpp>
#include <optional>

#include "protocol/scheduling.hpp"
#include "scheduling/txpool/nonce_slots.hpp"

namespace hanse::txpool {

// Both offers at least a tenth higher, as geth asks and wallets reckon: rounded down. So below ten the same again is
// enough for one that `is_later`: where gas is free, "speed up" and "cancel" raise an offer of zero to zero.
inline bool outbids(const TxSummary& tx, const TxSummary& other, bool is_later) {
  const auto enough = [](std::uint64_t offer, std::uint64_t before) {
    return offer >= before && offer - before >= before / 10;
  };
  return enough(tx.fee_cap, other.fee_cap) && enough(tx.tip, other.tip) &&
         (is_later || tx.fee_cap > other.fee_cap || tx.tip > other.tip);
}

struct Sender;
using OrderLink = boost::intrusive::set_member_hook<boost::intrusive::optimize_size<true>,
                                                    boost::intrusive::link_mode<boost::intrusive::normal_link>>;

struct Entry {
  TxSummary tx;
  Sender* sender = nullptr;                // web3; there as long as this one waits or is listed
  TimeMs since = 0;                        // arrival
  std::uint64_t age = 0;                   // counts arrivals; unique, so every order below is total
  bool waiting = false;                    // false: held only because a live proposal lists it
  bool from_client = false;
  bool listed = false;                     // by a live proposal
  bool ready = false;                      // in Parts::ready
  bool queued = false;                     // waits behind a nonce that is missing
  std::optional<TimeMs> includable_since;  // first became ready; never moves while it waits, but for a cooldown
  std::uint64_t gas = 0;                   // that it may use, as its sender's last heavy ones did; zero: nobody knows
  TimeMs gossiped_at = 0;
  std::optional<U256> reserved;  // of the sender's balance, while it waits
  TimeMs submitted_ms = 0;       // as in TxHistory
  std::vector<Hash> replaced;    // as in TxHistory
  TimeMs repeat_after_ms = 0;    // limits how often it is gossiped in response to a transaction that it replaced
  OrderLink in_by_age, in_ready, in_ready_since, in_to_gossip, in_by_block_limit;
};

// Entries by a key that ends with their age. The links stand in the entries, so that none is searched for to leave.
template <OrderLink Entry::* kLink, auto kKeyOf>
class Order {
 public:
  auto begin() { return entries_.begin(); }
  auto end() { return entries_.end(); }
  bool empty() const { return entries_.empty(); }
  std::size_t size() const { return entries_.size(); }
  void insert(Entry& entry) { entries_.insert(entries_.end(), entry); }
  void erase(Entry& entry) { entries_.erase(entries_.iterator_to(entry)); }

 private:
  struct Less {
    bool operator()(const Entry& a, const Entry& b) const { return kKeyOf(a) < kKeyOf(b); }
  };
  boost::intrusive::multiset<Entry, boost::intrusive::member_hook<Entry, OrderLink, kLink>,
                             boost::intrusive::compare<Less>>
      entries_;
};
inline auto age_key(const Entry& entry) { return entry.age; }
inline auto includable_key(const Entry& entry) { return std::pair(*entry.includable_since, entry.age); }
inline auto block_limit_key(const Entry& entry) { return std::pair(entry.tx.block_limit, entry.age); }
inline auto gossip_key(const Entry& entry) { return std::pair(entry.gossiped_at, entry.age); }

// The nonces of one web3 sender. `first_free` is the lowest nonce from the account nonce on that no live proposal takes;
// it is what may be sealed next, and is kept step by step because a proposal may list thousands of one sender. `missing` is
// the lowest nonce from the account nonce on that nothing held uses.
struct Sender {
  std::uint64_t account_nonce = 0;
  std::uint64_t first_free = 0;
  std::uint64_t missing = 0;
  NonceSlots slots;
  std::size_t waiting_count = 0;
  Entry* ready = nullptr;

  void raise(std::uint64_t nonce) {
    if (nonce <= account_nonce) return;
    account_nonce = nonce;
    if (first_free < nonce) first_free = nonce, skip_taken();
  }
  void take(std::uint64_t nonce) {
    ++slots[nonce].listed;
    if (nonce == first_free) skip_taken();
  }
  void give_back(std::uint64_t nonce) {
    --slots[nonce].listed;
    if (!slots[nonce].taken() && nonce >= account_nonce && nonce < first_free) first_free = nonce;
  }
  // What may be sealed once everything below `nonce` is: the next nonce that is not taken, if it waits.
  Entry* next_from(std::uint64_t nonce) const {
    auto slot = slots.find(nonce);
    while (slot != slots.end() && slot->first == nonce && slot->second.taken()) ++slot, ++nonce;
    return slot != slots.end() && slot->first == nonce ? slot->second.waiting : nullptr;
  }

 private:
  void skip_taken() {
    for (auto slot = slots.find(first_free); slot != slots.end() && slot->first == first_free && slot->second.taken();)
      ++slot, ++first_free;
  }
};

}  // namespace hanse::txpool
