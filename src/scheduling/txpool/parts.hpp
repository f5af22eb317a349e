// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The inside of the pool: what is held, the orders that are kept over it, and the steps that keep them true together.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>

#include "scheduling/txpool/entry.hpp"
#include "scheduling/txpool/funds.hpp"
#include "scheduling/txpool/recent_blocks.hpp"
#include "scheduling/txpool/recent_nonces.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::txpool {

using Refusals = std::vector<std::pair<Hash, Code>>;
template <class Value>
using ByHash = boost::unordered_flat_map<Hash, Value, std::hash<Hash>>;
using Hashes = boost::unordered_flat_set<Hash, std::hash<Hash>>;

// Hash maps are looked up, never walked: every order comes from an ordered index by age, time or block number.
struct TxPool::Parts {
  PoolLimits limits;
  std::uint32_t span = 0;                                 // block_limit_span
  std::uint64_t gas_limit = 0;                            // of a transaction
  std::uint64_t web3_chain_id = 0;
  BlockNumber chain_id_since = 0;                         // the block that brought it
  std::optional<BlockNumber> identity_v2_limit;           // see first_identity_v2_limit()
  BlockNumber head;
  TimeMs now = 0;
  std::uint64_t next_age = 0;

  RecentBlocks recent;
  RecentNonces recent_nonces;
  ByHash<std::unique_ptr<Entry>> entries;                 // held
  std::unordered_map<Hash, std::vector<Hash>> proposals;  // live ones
  ByHash<std::uint32_t> listed;                           // by how many live proposals; also of hashes not held
  boost::unordered_flat_map<Address, std::unique_ptr<Sender>, std::hash<Address>> senders;  // of held web3 transactions
  ByHash<NonceSlot> native_nonces;                        // of held native transactions

  Order<&Entry::in_by_age, age_key> by_age;  // waiting
  Order<&Entry::in_ready, age_key> ready;    // sealable now, by age; of a web3 sender the first one only
  Order<&Entry::in_ready_since, includable_key> ready_since;
  std::map<Address, BlockNumber> cooling;  // senders of whom nothing is ready up to that block
  Order<&Entry::in_by_block_limit, block_limit_key> by_block_limit;  // waiting native ones
  Order<&Entry::in_to_gossip, gossip_key> to_gossip;      // waiting client ones, by when they were last gossiped
  std::size_t bytes = 0;                                  // of waiting ones
  std::size_t waiting_listed = 0;                         // waiting ones that a live proposal lists
  std::size_t queued = 0, queued_bytes = 0;               // waiting ones behind a missing nonce
  std::vector<Hash> released;
  Refusals outbid;
  Funds funds;
  std::vector<Hash> missed_replacements;

  // A backlog must not cost the entrant of a rotating committee its turn. One of its transactions at a time is taken by
  // a full pool, and sealed first.
  std::optional<Address> entrant;
  std::optional<Hash> seat_claim;  // waiting
  bool takes_as_claim(const TxSummary& tx) const {
    constexpr std::uint32_t kClaimSizeMax = 2048;
    return tx.sender == entrant && tx.kind == TransactionKind::native && tx.size <= kClaimSizeMax && !seat_claim;
  }

  bool limit_allows(const TxSummary& tx, BlockNumber number) const {
    if (tx.kind == TransactionKind::web3) return true;
    // Admission read an older configuration, under which this limit was too high, and assigned the wrong identity.
    if (identity_v2_limit && tx.block_limit >= *identity_v2_limit && !tx.hash_key) return false;
    return tx.block_limit >= number && tx.block_limit - number < span;
  }
  std::optional<Code> config_refusal(const TxSummary& tx) const;   // it was admitted under another one
  bool in_chain(const TxSummary& tx) const { return tx.in_ledger || recent.ran(tx.hash); }

  // What a web3 transaction finds of its sender.
  struct Place {
    Sender* sender = nullptr;                             // none: nothing of it is held
    std::uint64_t account_nonce = 0;                      // the highest that the summary, a decided block or another one told
    Entry* rival = nullptr;                               // waits with the same nonce
  };
  Place place_of(const TxSummary& tx);
  void take_config(const GroupConfig& config);
  std::optional<Code> refusal(const TxSummary& tx, const Place& place, bool from_client, bool is_later) const;
  bool full(const TxSummary& tx, const Place& place, bool from_client) const;
  bool queue_full(const TxSummary& tx, const Place& place) const;

  Entry* held(const Hash& hash) const {                   // none: null
    const auto found = entries.find(hash);
    return found == entries.end() ? nullptr : found->second.get();
  }
  Entry& hold(const TxSummary& tx, const Place& place);
  void start_waiting(Entry& entry, bool from_client);
  void stop_waiting(Entry& entry);
  void list(Entry& entry);                                // a live proposal takes its nonce
  void unlist(Entry& entry);
  void settle(const Entry& entry);                        // afterwards its sender may be gone, if nothing uses it
  void settle_native(const Hash& nonce_key);
  void settle_sender(const Address& address, Sender& sender, std::uint64_t nonce);
  void settle_queued(Sender& sender, std::uint64_t nonce);
  void set_ready(Entry& entry, bool is_ready);
  void end_cooldowns(BlockNumber up_to);
  void set_queued(Entry* entry, bool is_queued);
  void forget(Entry& entry, bool decided);                // decided: its body still has to be appended

  void unlist_all(const Hash& proposal);
  void refuse(Entry& entry, Code code, Refusals& refusals);
  void refuse_used_nonces(const DecidedBlock& block, std::span<const std::pair<Address, std::uint64_t>> nonces,
                          Refusals& refusals);

  // A peer gossiped `tx`, which lost against `rival`. The peer may not know `rival` yet.
  void note_outdated_gossip(const TxSummary& tx, Entry& rival);
  void evict_blocked(const std::map<Address, Code>& blocked, Refusals& refusals);
  void evict_overdrafts(const std::set<Address>& overdrawn, Refusals& refusals);
  // `added` filled a nonce gap or replaced a cheaper transaction, and needs funds that later nonces had reserved.
  void evict_overdrafts_after(const Entry& added);
  // Updates all reservations after a change of the gas price.
  void reprice(Refusals& refusals);
};

}  // namespace hanse::txpool
