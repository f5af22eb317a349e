// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The transaction pool, a core: knows transactions by their summaries (bodies are in the host), refuses what must not
// wait, and chooses what is sealed next. Order of sealing: arrival, and for web3 senders rising nonces without a gap.
// "Held" is wider than "pending": bodies asked for by a proposal are held even when the pool is full.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "protocol/scheduling.hpp"
#include "scheduling/txpool/pool_limits.hpp"

namespace hanse::txpool {

// A block must fit one message to a node that catches up (node/group/peers/envelope.hpp), with what stands beside each
// transaction in it. Who proposes stays well below what others refuse: parts of a transaction that nobody signed may be
// longer elsewhere.
inline constexpr std::size_t kBesideBytes = 100;
inline constexpr std::uint64_t kGasPerBlockSatOut = 75'000'000;
inline constexpr std::size_t kProposedBytesMax = 16u << 20, kAcceptedBytesMax = 24u << 20;

// Blocks decided so far, as far as admission looks back.
struct DecidedBlock {
  BlockNumber number = 0;
  std::vector<Hash> hashes;                    // run
  std::vector<Hash> nonce_keys;                // native ones of them
};

struct Waiting {
  std::vector<Hash> pending, queued;  // could be sealed now, in time; behind a nonce that is missing
  BlockNumber decided = 0;            // the last block whose transactions have left the pool
  std::uint64_t next_nonce = 0;       // of one sender: after its pending transactions; 0 if the pool has none
};

class TxPool {
 public:
  TxPool(const GroupConfig& config, PoolLimits limits, BlockNumber head, std::span<const DecidedBlock> recent);
  ~TxPool();
  TxPool(TxPool&&) noexcept;

  // Admission in the order of the FISCO BCOS reference (chain, group and signature were checked before): known hash in
  // pool or chain, pool nonce, ledger nonce and block limit, balance, pool full. nullopt: it waits now. A web3
  // transaction takes the place of one that waits with its sender and nonce if it outbids it (entry.hpp) and no live
  // proposal lists the other; else already_accepted. Whoever hears of both ends with the dearer one, in either order;
  // where none is dearer, with the one that was submitted later. A replaced one cannot displace its replacement.
  // The sender's balance must also cover its waiting transactions with lower nonces.
  // `asked`: it is held even if it may not wait, as long as a live proposal (proposed() comes first) lists it.
  std::optional<Code> add(const TxSummary& tx, TimeMs now, bool from_client, bool asked);
  // The same for a transaction whose history a peer has sent. `history.hash` is not read.
  std::optional<Code> add(const TxSummary& tx, TimeMs now, bool from_client, bool asked, const TxHistory& history);

  bool holds(const Hash& hash) const;          // its body is at hand
  bool waits(const Hash& hash) const;          // held, and may be sealed here in time
  bool is_needed(const Hash& hash) const;      // held, or listed by a live proposal
  const TxSummary* find(const Hash& hash) const;
  std::vector<Hash> missing(std::span<const Hash> hashes) const;   // not held

  // Up to `count_max` transactions with at most `gas_max` and `bytes_max` in sum (the first always fits) for a proposal of block
  // `number` whose undecided ancestors are known through proposed(). Native ones count as an even share of `gas_max`:
  // execution ends a block that uses more. Nothing is marked.
  std::vector<Hash> seal(BlockNumber number, std::size_t count_max, std::uint64_t gas_max,
                         std::size_t bytes_max = kProposedBytesMax) const;
  // What of `sealed` can follow `ancestors`, the undecided proposals that it extends, oldest first. A live proposal that is
  // none of them takes nonces, too, but what would follow there has a gap here and would be spent on a failure.
  std::vector<Hash> that_follow(std::span<const Hash> ancestors, std::vector<Hash> sealed) const;
  bool can_seal(BlockNumber number, std::size_t count) const;   // that many, gas aside; cheap to ask when too few wait

  // The stateless rule "nothing that was run in an ancestor": true when none of `hashes` is in a decided block, is twice
  // in the list, has no block limit that allows `number`, or uses a native nonce of a decided block or of the list. Of
  // hashes that are not held only the first two are known. Undecided ancestors are the caller's affair.
  bool may_run(BlockNumber number, std::span<const Hash> hashes) const;

  // Life of proposals. Listed transactions are not sealed again until their proposal is dropped or decided.
  void proposed(const Hash& proposal, std::span<const Hash> hashes);
  void dropped(const Hash& proposal);          // cut by a view change or an epoch's end: they wait again, keeping age
  // `not_run` wait again, keeping their age. Answers client transactions that can no longer run (nonce used, passed
  // block limit): they left the pool.
  std::vector<std::pair<Hash, Code>> decided(const DecidedBlock& block, const Hash& proposal,
                                             std::span<const Hash> not_run,
                                             std::span<const std::pair<Address, std::uint64_t>> nonces);

  // Call after decided(). Removes the transactions that the block made invalid, and returns those of clients.
  std::vector<std::pair<Hash, Code>> invalidate(const Invalidations& changes);

  // After decided(), with ExecutionSummary::heavy: who used much gas sits out the next blocks, one for each
  // kGasPerBlockSatOut, so that others do not wait behind all that it sends.
  void cool_down(std::span<const std::pair<Address, std::uint64_t>> heavy);
  void end_cooldowns();  // nobody else has anything to run

  std::vector<std::pair<Hash, Code>> expire(TimeMs now);   // client ones, pool_timeout; also how time goes on in here
  // Client transactions that add() replaced or left without funds, with the reason. Since the last call.
  std::vector<std::pair<Hash, Code>> take_outbid();
  // Transactions that are held no more, or were refused, and were not decided: their bodies can go. Since the last call.
  std::vector<Hash> take_released();
  // A new epoch. Answers client transactions that it does not admit any more: nobody else would hold them, and a proposal
  // that lists them would find no votes.
  std::vector<std::pair<Hash, Code>> set_config(const GroupConfig& config);

  // When the oldest transaction that could be included now arrived (never moves while it waits); none if there is none.
  std::optional<TimeMs> oldest_includable_since() const;
  // Client transactions of this node that wait longer than `age`: to be gossiped again (bounded).
  std::vector<Hash> to_gossip_again(TimeMs now, TimeMs age, std::size_t count_max);
  // Returns true if a transaction from this node's clients is undecided and does not wait for a missing nonce.
  bool has_pending_from_clients() const;
  // Returns the histories to gossip with these transactions, in their order. Omits those that replaced nothing and were
  // submitted at `submitted_ms`.
  std::vector<TxHistory> histories(std::span<const Hash> hashes, TimeMs submitted_ms) const;
  // Returns waiting transactions that replaced another one. A peer that was disconnected may have missed them.
  std::vector<Hash> replacements(std::size_t count_max) const;
  // Returns the replacements of transactions that peers have gossiped since the last call.
  std::vector<Hash> take_missed_replacements();

  std::size_t size() const;                    // waiting, proposed ones included
  std::size_t bytes() const;
  std::size_t queued() const;                  // of them, behind a missing nonce; waiting() names them
  Waiting waiting(const std::optional<Address>& sender) const;  // of one, or of everybody in order of arrival
  std::uint64_t pending_nonce(const Address& sender, std::uint64_t account_nonce) const;   // after the waiting ones

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace hanse::txpool
