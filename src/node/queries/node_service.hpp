// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node port of one group: what clients ask, answered from the ledger and from the last status of the core. Cheap
// reads are answered on the caller's thread; calls, estimates, log queries and whole blocks in jobs of clients. Every
// answer is made from one view of the ledger, so that it belongs to one block. The group thread is asked for one thing
// only: what waits in its pool.
#pragma once

#include <string>

#include "access/port/caller.hpp"
#include "computing/trace_process/process.hpp"
#include "node/group/group_host.hpp"
#include "node/queries/pending_state.hpp"
#include "node/queries/proofs.hpp"
#include "node/queries/run_report.hpp"

namespace hanse::node {

namespace executors {
class RemoteQueries;
}

// What waits, with the transactions whose bodies are still there. Errors: too_large.
Result<port::GetPool::Reply> pool_view(const BodyStore& bodies, const txpool::Waiting& waiting, bool with_transactions);
port::BlockView pending_block(const ledger::LedgerView& view, const BodyStore& bodies, const txpool::Waiting& waiting,
                              TimeMs now_ms);

// Without those that the block's gas left out: one for each receipt.
Result<std::vector<ledger::StoredTransaction>> stored_that_ran(const ledger::LedgerView& view,
                                                               const BlockHeader& header);
Result<std::vector<Transaction>> transactions_that_ran(const ledger::LedgerView& view, const BlockHeader& header);

struct PoolSnapshot {
  std::shared_ptr<const txpool::Waiting> waiting;  // may be shared with the host's cache
  TimeMs next_block_ms = 0;
};
// Reads a pool that is kept outside the host. It is called on the thread that hands over a request for pending state.
using PoolReader = std::function<PoolSnapshot()>;

class NodeService {
 public:
  // `watcher` is told of calls; none: nobody is.
  NodeService(GroupHost& host, std::string node_name, RunWatcher watcher = {}, PoolReader read_pool = {});

  void handle(port::SubmitTransaction request, port::ReplyTo<port::SubmitTransaction> reply);
  void handle(port::WaitReceipt request, port::ReplyTo<port::WaitReceipt> reply);
  void handle(port::GetTransaction request, port::ReplyTo<port::GetTransaction> reply);
  void handle(port::GetBlock request, port::ReplyTo<port::GetBlock> reply);
  void handle(port::GetBlockReceipts request, port::ReplyTo<port::GetBlockReceipts> reply);
  void handle(port::GetHead request, port::ReplyTo<port::GetHead> reply);
  void handle(port::CallContract request, port::ReplyTo<port::CallContract> reply);
  void handle(port::EstimateGas request, port::ReplyTo<port::EstimateGas> reply);
  void handle(port::GetAccount request, port::ReplyTo<port::GetAccount> reply);
  void handle(port::GetStorage request, port::ReplyTo<port::GetStorage> reply);
  void handle(port::GetLogs request, port::ReplyTo<port::GetLogs> reply);
  void handle(port::GetGroupInfo request, port::ReplyTo<port::GetGroupInfo> reply);
  void handle(port::GetStatus request, port::ReplyTo<port::GetStatus> reply);
  void handle(port::TraceTransaction request, port::ReplyTo<port::TraceTransaction> reply);
  void handle(port::TraceBlock request, port::ReplyTo<port::TraceBlock> reply);
  void handle(port::TraceCall request, port::ReplyTo<port::TraceCall> reply);
  void handle(port::CreateAccessList request, port::ReplyTo<port::CreateAccessList> reply);
  void handle(port::WaitBlocks request, port::ReplyTo<port::WaitBlocks> reply);
  void handle(port::WaitTransactions request, port::ReplyTo<port::WaitTransactions> reply);
  void handle(port::GetPool request, port::ReplyTo<port::GetPool> reply);
  void handle(port::Simulate request, port::ReplyTo<port::Simulate> reply);
  void handle(port::GetPendingBlock request, port::ReplyTo<port::GetPendingBlock> reply);
  void handle(port::GetUsage request, port::ReplyTo<port::GetUsage> reply);
  void handle(port::GetProof request, port::ReplyTo<port::GetProof> reply);
  void handle(port::GetStorageValues request, port::ReplyTo<port::GetStorageValues> reply);
  void handle(port::GetRetention request, port::ReplyTo<port::GetRetention> reply);
  void handle(port::GetProblems, port::ReplyTo<port::GetProblems> reply) {
    reply(host_.problems());
  }  // the health port

  void expire() { prover_->expire(); }  // now and then

 private:
  // The transaction of `hash` in the ledger; not_found.
  Result<port::TransactionView> decided(const Hash& hash, const ledger::LedgerView& view) const;
  bool has_executors() const;
  // Calls `use` in a client job with the state after block `at`, or with the pending state; or with an error.
  using PointUser = std::move_only_function<void(Result<std::unique_ptr<StatePoint>>)>;
  void with_point(const port::BlockRef& at, bool pending, PointUser use);
  // Replies with `query`(point, request), which runs in a client job at the point that the request names.
  template <class Request, class Value, class Query>
  void query_in_job(Request request, port::OneReply<Value> reply, Query query);

  GroupHost& host_;  // outlives the service
  const std::string node_name_;
  const RunWatcher watcher_;
  const PoolReader read_pool_;
  const std::shared_ptr<PendingState> pending_ = std::make_shared<PendingState>();  // shared with client jobs
  const std::shared_ptr<Prover> prover_ = std::make_shared<Prover>();               // shared with the jobs that prove
  const std::shared_ptr<trace_process::Processes> trace_processes_ =
      std::make_shared<trace_process::Processes>();         // shared with the jobs that trace
  const std::shared_ptr<executors::RemoteQueries> remote_;  // shared with copies of this; null without executors
};

}  // namespace hanse::node
