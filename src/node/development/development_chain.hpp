// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The chain of a developer: one node that agrees with itself. Test frameworks expect a transaction to be in a block
// when its hash is answered, blocks without transactions, a clock that can be set, and a way back (after which the same
// transactions, with the same hashes, run once more). No agreement between nodes can give them that, so there is none
// here: blocks are made by this class, from the pool, the executor and the ledger of a real node. What clients read is
// read as everywhere.
//
// The state is written into the latest block, not by transactions: block numbers stay those that tests count. A
// snapshot is a view of the memory store; going back is a new ledger from it.
//
// All of it belongs to one thread but read(), which any may call.
#pragma once

#include <atomic>
#include <map>
#include <set>
#include <shared_mutex>

#include "node/development/development_plan.hpp"
#include "node/queries/node_service.hpp"
#include "node/runtime/threads.hpp"
#include "protocol/ports/development_port.hpp"
#include "scheduling/group/block_pacing.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::tracing {
class ConsoleTracer;
}

namespace hanse::node {

class DevelopmentChain {
 public:
  // In memory.
  static Result<std::unique_ptr<DevelopmentChain>> open(GroupHostConfig config, std::string node_name,
                                                        DevelopmentPlan plan, Threads& threads, Registry& metrics,
                                                        Log log);

  // What the ledger alone answers. Nothing of the service is used after `use` has returned.
  void read(const std::function<void(NodeService&)>& use) const {
    const std::shared_lock lock(life_mutex_);
    use(life_->service);
  }

  // Blocks are made as they are due. Errors: the codes of admission.
  Result<Hash> submit(EncodedTransaction transaction);
  Result<Hash> submit(const port::UnsignedTransaction& transaction);
  Result<Bytes> sign(const port::UnsignedTransaction& transaction) const;
  Result<Bytes> sign(const Address& signer, const Hash& digest) const;  // refused: the node has no such key
  std::vector<Address> accounts() const;
  void impersonate(const std::optional<Address>& address, bool on);
  std::uint64_t pending_nonce(const Address& sender, std::uint64_t account_nonce) const;
  std::size_t pending_count() const { return waiting_.size(); }
  Result<port::GetPool::Reply> pool(const port::GetPool& request) const;
  port::BlockView pending_block() const;
  void put_chosen_time(port::CallContract& call) const;  // of the next block, where the developer chose one
  bool drop(const Hash& transaction);
  void drop_all(const std::optional<Address>& sender);  // none: of everybody
  void set_reports(bool on) { reports_ = on; }

  Result<void> change(std::span<const port::AccountOverride> accounts, std::span<const TableRow> rows = {});
  Result<void> change(const port::AccountOverride& account) { return change({&account, 1}); }
  // Accounts as they were saved; the others stay. The clock goes on from the time of the state where that is later.
  Result<void> load(SavedState state);
  Result<std::string> dump() const { return state_text(*view()); }
  Result<BlockNumber> mine(const port::MineBlocks& request);
  bool automatic() const { return automatic_; }
  Result<void> set_automatic(bool automatic);
  Result<std::int64_t> set_time(const port::SetTime& request);
  Result<void> set_next_block(const port::SetNextBlock& request);

  // Answers subscribers for whom nothing came in time, and when to do so again.
  TimeMs expire_subscribers() { return life_->host->expire_subscribers(); }

  std::uint64_t take_snapshot();
  Result<bool> revert(std::optional<std::uint64_t> snapshot);

 private:
  // From one way back to the next.
  struct Life {
    std::unique_ptr<GroupHost> host;  // stopped: it reads, keeps and tells
    NodeService service;
  };
  struct Snapshot {
    std::shared_ptr<const ledger::LedgerView> view;
    TimeMs time_ms = 0;
  };

  DevelopmentChain(GroupHostConfig config, std::string node_name, DevelopmentPlan plan, Threads& threads,
                   Registry& metrics, Log log);
  Result<void> begin(std::unique_ptr<kv::KvStore> store);
  std::shared_ptr<const ledger::LedgerView> view() const { return life_->host->view(); }

  const KeyPair* key_of(const Address& address) const;
  Result<Transaction> completed(const port::UnsignedTransaction& transaction) const;
  Result<Hash> admit(Transaction transaction);
  void fill_pool();  // anew, with what waits
  void forget_those_that_left();
  Result<void> make_due_blocks();
  Result<void> make_block(std::size_t tx_count_max);
  void tell(const ExecutedProposal& block, const tracing::ConsoleTracer& console) const;
  std::optional<TimeMs> chosen_time() const;
  TimeMs next_time();
  void set_clock(TimeMs now_ms);

  const GroupHostConfig config_;
  const std::string node_name_;
  std::atomic<bool> reports_{true};
  const DevelopmentPlan plan_;
  Threads& threads_;
  Registry& metrics_;
  const Log log_;

  mutable std::shared_mutex life_mutex_;  // life_, for readers; this thread alone replaces it
  std::unique_ptr<Life> life_;

  group::BlockPacing pacing_;
  std::unique_ptr<txpool::TxPool> pool_;
  std::vector<Body> waiting_;                 // in the pool, by age
  std::vector<txpool::DecidedBlock> recent_;  // as far back as the pool looks
  std::set<Address> impersonated_;
  bool impersonates_all_ = false;
  bool automatic_;
  std::optional<TimeMs> next_block_ms_;
  TimeMs spacing_ms_ = 0;  // of blocks; 0: by the clock
  std::map<std::uint64_t, Snapshot> snapshots_;
  std::uint64_t snapshot_count_ = 0;
};

}  // namespace hanse::node
