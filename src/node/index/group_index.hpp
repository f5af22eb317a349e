// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The address index of one group. While it is open, its own thread indexes decided blocks once a second and serves
// queries. A query first indexes the few missing blocks, so its result covers every receipt that a client has seen. If
// the last indexed block differs from the ledger's, as after a revert or a restore, the index is rebuilt.
//
// Token balances record their own last block. If it is behind, because a release without them wrote the index, they
// are backfilled between queries, and the address entries stay available. Coin movements follow in the same way.
#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

#include "access/port/caller.hpp"
#include "base/log.hpp"
#include "node/index/coin_index.hpp"
#include "node/index/index_rows.hpp"
#include "node/index/token_balances.hpp"
#include "protocol/ports/index_port.hpp"

namespace hanse::node {

struct IndexConfig {
  IndexDepth depth = IndexDepth::off;
  Suite suite = Suite::standard;
  std::string folder;         // empty: in memory
  bool is_on_demand = false;  // Index only when queried, because test suites revert the chain too often.
};

struct IndexProgress {
  IndexDepth depth = IndexDepth::off;
  BlockNumber number = 0, token_number = 0, coin_number = -1;
  std::string stall_reason;  // Empty unless indexing has stalled.
};

class GroupIndex {
 public:
  ~GroupIndex() { close(); }

  // Call open() and close() on the thread that owns the process. `node` must respond until close().
  void open(IndexConfig config, port::Caller<port::NodePort> node, Log log);
  void close();

  // The remaining functions are thread-safe.
  IndexProgress progress() const;
  void rebuild();
  void handle(port::SearchTransactions request, port::ReplyTo<port::SearchTransactions> reply);
  void handle(port::FindByNonce request, port::ReplyTo<port::FindByNonce> reply);
  void handle(port::FindCreator request, port::ReplyTo<port::FindCreator> reply);

  // Runs `read` on the index's thread and waits for it. Errors: those of the index port.
  using Read = std::function<void(const kv::Snapshot& rows)>;
  Result<void> read(const Read& read);
  // Like read(), but also fails with unreachable while token balances are being backfilled.
  Result<void> read_tokens(const Read& read);

 private:
  using Job = std::move_only_function<void(Result<const kv::Snapshot*> rows)>;
  void post(Job job);
  template <class Request, class Answer>
  void answer(port::ReplyTo<Request> reply, Answer answer);
  void run();
  void serve(std::deque<Job> jobs, const Result<bool>& is_current);
  Result<bool> follow();  // Indexes one batch. Returns true if it reached the ledger's head.
  Result<void> open_store();
  Result<void> reset_index();
  Result<void> add_blocks(BlockNumber last);
  bool needs_backfill() const { return head_ && tokens_.complete_last() < head_->number; }
  Result<void> backfill_tokens();  // Indexes one batch.
  // Returns how many blocks lack their coin movements, or 0 while adding them fails.
  BlockNumber coin_lag() const { return head_ && coin_error_.empty() ? head_->number - coins_.last : 0; }
  void add_coins();  // Indexes one batch. A failure does not stall the other entries.

  // Used only by the index thread.
  IndexConfig config_;
  port::Caller<port::NodePort> node_;
  Log log_;
  std::unique_ptr<kv::KvStore> store_;
  std::optional<index::Head> head_;
  index::TokenRange tokens_;
  index::CoinCoverage coins_;
  std::string coin_error_;

  mutable std::mutex mutex_;  // Guards the members below.
  std::condition_variable wakes_;
  IndexProgress progress_;
  std::deque<Job> jobs_;
  bool is_open_ = false, must_rebuild_ = false;
  std::thread thread_;
};

// Passes the transaction and receipt at each position to `visit`, in order. Stops at the first error.
Result<void> visit_transactions(const port::Caller<port::NodePort>& node, std::span<const index::Position> positions,
                                const std::function<Result<void>(port::TransactionView&)>& visit);

}  // namespace hanse::node
