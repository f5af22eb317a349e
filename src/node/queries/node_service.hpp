// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Implements NodePort for one group, from the ledger and the core's latest status. Cheap reads run on the caller's
// thread; calls, estimates, log queries and full blocks run as client jobs. Each response uses one ledger view, so it
// is consistent with one block. Only queries of the transaction pool involve the group strand.
#pragma once

#include <string>

#include "access/port/caller.hpp"
#include "computing/trace_process/process.hpp"
#include "node/group/group_host.hpp"
#include "node/queries/pending_state.hpp"
#include "node/queries/proofs.hpp"
#include "node/queries/run_report.hpp"
#include "node/queries/transaction_traces.hpp"

namespace hanse::node {

namespace executors {
class RemoteQueries;
}

class ExportCache;
std::shared_ptr<ExportCache> make_export_cache();

// Returns the pool's contents, with the transactions whose bodies are still available. Errors: too_large.
Result<port::GetPool::Reply> pool_view(const BodyStore& bodies, const txpool::Waiting& waiting, bool with_transactions);
port::BlockView pending_block(const ledger::LedgerView& view, const BodyStore& bodies, const txpool::Waiting& waiting,
                              TimeMs now_ms);

// Returns the block's executed transactions, one per receipt. Those in HeaderExtra::not_run are omitted.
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
  // `watcher`, if set, receives reports of calls.
  NodeService(GroupHost& host, std::string node_name, RunWatcher watcher = {}, PoolReader read_pool = {});

  // Calls handle(), but fails with not_current if the answer depends on a head that the node cannot confirm. A node
  // that has just started waits for its peers first. Every request of a real group must come through here.
  template <class Request>
  void serve(Request request, port::ReplyTo<Request> reply);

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
  void handle(port::GetContractPaths request, port::ReplyTo<port::GetContractPaths> reply);
  void handle(port::ReadExport request, port::ReplyTo<port::ReadExport> reply);
  void handle(const port::GetPayment& request, port::ReplyTo<port::GetPayment> reply);
  void handle(port::GetProblems, port::ReplyTo<port::GetProblems> reply) {
    reply(host_.problems());
  }  // the health port

  void expire();  // Call it periodically.

 private:
  // Looks up a transaction in the ledger. Fails with not_found if it is absent.
  Result<port::TransactionView> decided(const Hash& hash, const ledger::LedgerView& view) const;
  bool has_executors() const;
  template <class Request>
  void reject_or_retry(Request request, port::ReplyTo<Request> reply);
  // Calls `use` with a list of the pool, once the ledger has every block that was decided when the list was made. A
  // transaction leaves the pool before its block is written, so only then is it in the list or in the latest view.
  // `use` may run on the group strand. Errors: rate_limited, timeout.
  void read_pool(const std::optional<Address>& sender, GroupHost::WaitingReply use);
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
  const std::shared_ptr<ExportCache> export_cache_ = make_export_cache();           // shared with client jobs
  const std::shared_ptr<TransactionTraces> traces_ = std::make_shared<TransactionTraces>();  // shared with client jobs
  const std::shared_ptr<trace_process::Processes> trace_processes_ =
      std::make_shared<trace_process::Processes>();         // shared with the jobs that trace
  const std::shared_ptr<executors::RemoteQueries> remote_;  // shared with copies of this; null without executors
};

}  // namespace hanse::node
