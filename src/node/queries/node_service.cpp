// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/node_service.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "node/queries/current_head.hpp"
#include "node/queries/run_anywhere.hpp"
#include "node/queries/state_point.hpp"
#include "node/queries/traces.hpp"
#include "protocol/ethereum/ethereum_header.hpp"

namespace hanse::node {
namespace {

using ledger::LedgerView;

constexpr std::size_t kHashesMax = 1'000;  // of blocks, at once
constexpr std::chrono::seconds kLogsWithin{10};  // of a range: one that many blocks seem to answer and none does

Result<Transaction> decoded(Suite suite, ledger::StoredTransaction stored) {
  return decode_stored_transaction(suite, {stored.kind, std::move(stored.encoded)}, stored.sender);
}

Result<port::BlockView> block_view(const LedgerView& view, const port::GetBlock& request) {
  const auto number = TRY(resolve(view, request.block));
  auto header = TRY(view.header(number));
  auto certificate = TRY(view.certificate(number));
  auto signatures = TRY(view.header_signatures(number));
  auto hashes = TRY(view.run_hashes(number));
  port::BlockView block{std::move(header.header),
                        header.hash,
                        std::move(certificate),
                        std::move(signatures),
                        std::move(hashes),
                        {},
                        header.size};
  block.size += block.transaction_hashes.size() * Hash::kSize;
  block.prevrandao = TRY(chosen_prevrandao(view, view.config(), number));
  if (!request.with_transactions) return block;
  block.transactions = TRY(transactions_that_ran(view, block.header));
  for (const Transaction& tx : block.transactions) block.size += tx.encoded.size();
  return block;
}

Result<std::vector<Hash>> hashes_above(const LedgerView& view, BlockNumber above) {
  std::vector<Hash> hashes;
  for (BlockNumber number = above + 1; number <= view.head().number && hashes.size() < kHashesMax; ++number)
    hashes.push_back(TRY(view.web3_hash(number)));
  return hashes;
}

constexpr std::size_t kPoolBytesMax = 48u << 20;  // of the transactions in one answer, which is more than twice as long
constexpr std::size_t kTransactionSize = 500;     // of what stands around its bytes

// Those whose bodies are still there.
Result<std::vector<Transaction>> bodies_of(const BodyStore& bodies, std::span<const Hash> hashes, std::size_t& bytes) {
  std::vector<Transaction> out;
  for (const Hash& hash : hashes) {
    const Body body = bodies.find(hash);
    if (!body) continue;
    bytes += kTransactionSize + body->encoded.size();
    if (bytes > kPoolBytesMax) return fail(Code::too_large, "the pool is too large to list; query a single sender");
    out.push_back(*body);
  }
  return out;
}

// Of all transactions of a block.
Result<PointedQuery> trace_of(const ViewPtr& view, BlockNumber number, port::TraceOptions options) {
  const auto header = TRY(view->header(number));
  auto ran = TRY(transactions_that_ran(*view, header.header));
  auto before = TRY(StatePoint::before(view, number));
  return PointedQuery{std::move(before),
                      {.kind = executors::Query::Kind::trace,
                       .options = std::move(options),
                       .block = web3_hash_of(header.header, header.hash),
                       .ran = std::move(ran)}};
}

Result<PointedQuery> trace_of(const ViewPtr& view, port::TraceBlock request) {
  const auto number = TRY(resolve(*view, request.block));
  return trace_of(view, number, std::move(request.options));
}

Result<PointedQuery> trace_of(const ViewPtr& view, port::TraceTransaction request) {
  const auto place = TRY(view->place_of(request.hash));
  if (!place) return unknown_hash(*view, {Code::not_found, "transaction not found"});
  auto found = TRY(trace_of(view, place->number, std::move(request.options)));
  const std::size_t index = place->index;
  std::vector<Transaction>& ran = found.query.ran;
  if (index >= ran.size() || ran[index].hash != request.hash) return fail(Code::not_found, "transaction not found");
  ran.resize(index + 1);
  found.query.index = index;
  return found;
}

// With `remote`, if there is one; else in one of `jobs`.
void trace_block(port::OneReply<std::string> reply, executors::RemoteQueries* remote, Jobs& jobs,
                 std::shared_ptr<trace_process::Processes> processes, FindQuery find) {
  if (remote != nullptr) return run_anywhere(*remote, std::move(find), std::move(reply), json_of);
  jobs.post_query([processes = std::move(processes), find = std::move(find), reply = std::move(reply)]() mutable {
    const auto found = find();
    if (!found) return reply(pass(found));
    const auto& [before, query] = *found;
    reply(trace(*before, before->state(), {before->context(), query.options, query.block, query.ran, query.index},
                *processes));
  });
}

std::shared_ptr<executors::RemoteQueries> remote_queries_of(GroupHost& host) {
  if (host.config().executors == nullptr) return nullptr;
  return std::make_shared<executors::RemoteQueries>(
      *host.config().executors, [&host](std::move_only_function<void()> job) {
        const RequesterPtr& requester = RequesterScope::current();
        host.client_jobs().post_in_turn(requester ? requester->client() : "", std::move(job));
      });
}

}  // namespace

NodeService::NodeService(GroupHost& host, std::string node_name, RunWatcher watcher, PoolReader read_pool)
    : host_(host),
      node_name_(std::move(node_name)),
      watcher_(std::move(watcher)),
      read_pool_(std::move(read_pool)),
      remote_(remote_queries_of(host)) {}

bool NodeService::has_executors() const { return remote_ && remote_->has_executors(); }

Error stale_head_error(BlockNumber head) {
  return {
      Code::not_current,
      fmt::format("this node cannot confirm that its block {} is the latest: it is behind, cut off from the sealers "
                  "or not a member of the group. Use another node, or query a block by its number",
                  head)};
}

Result<std::vector<ledger::StoredTransaction>> stored_that_ran(const LedgerView& view, const BlockHeader& header) {
  std::vector<ledger::StoredTransaction> out;
  if (header.number == 0 || header.number == view.genesis_number()) return out;
  auto stored = TRY(view.transactions(header.number));
  const auto extra = tars::decode<HeaderExtra>(header.extra_data);
  if (!extra) return fail(Code::corrupt, "ledger: cannot decode the extra data of block {}", header.number);
  std::vector<bool> left_out(stored.size());
  for (const std::uint32_t place : extra->not_run)
    if (place < left_out.size()) left_out[place] = true;
  for (std::size_t place = 0; place < stored.size(); ++place)
    if (!left_out[place]) out.push_back(std::move(stored[place]));
  return out;
}

Result<std::vector<Transaction>> transactions_that_ran(const LedgerView& view, const BlockHeader& header) {
  auto stored = TRY(stored_that_ran(view, header));
  const Suite suite = view.config().suite;
  std::vector<Transaction> out;
  out.reserve(stored.size());
  if (header.number < view.genesis_number()) {  // These may have forms that parse_transaction() rejects.
    for (ledger::StoredTransaction& one : stored) out.push_back(TRY(decoded(suite, std::move(one))));
    return out;
  }
  std::vector<UnverifiedTransaction> parsed;
  parsed.reserve(stored.size());
  for (ledger::StoredTransaction& one : stored)
    parsed.push_back(TRY(parse_transaction(suite, {one.kind, std::move(one.encoded)})));
  put_hashes(suite, parsed);  // Hashing many transactions together is several times faster.
  for (std::size_t i = 0; i < parsed.size(); ++i) {
    put_sender(suite, parsed[i].tx, stored[i].sender);
    out.push_back(std::move(parsed[i].tx));
  }
  return out;
}

port::BlockView pending_block(const LedgerView& view, const BodyStore& bodies, const txpool::Waiting& waiting,
                              TimeMs now_ms) {
  port::BlockView block;
  block.header.number = view.head().number + 1;
  block.header.parent_hash = view.head().ethereum_hash.value_or(view.head().header);
  block.header.timestamp_ms = std::max(view.head().time_ms + 1, now_ms);
  std::uint64_t gas_left = view.config().block_gas_limit;
  for (const Body& body : pending_transactions(view, bodies, waiting)) {
    const std::uint64_t gas = std::min(body->gas_limit, view.config().tx_gas_limit);
    if (gas > gas_left) break;
    gas_left -= gas;
    block.size += body->encoded.size();
    block.transactions.push_back(*body);
  }
  for (const Transaction& tx : block.transactions) block.transaction_hashes.push_back(tx.hash);
  block.header.transactions_root = merkle_root(view.config().suite, block.transaction_hashes);
  return block;
}

Result<port::GetPool::Reply> pool_view(const BodyStore& bodies, const txpool::Waiting& waiting,
                                       bool with_transactions) {
  port::GetPool::Reply out{waiting.pending.size(), waiting.queued.size(), {}, {}};
  if (!with_transactions) return out;
  std::size_t bytes = 0;
  out.pending = TRY(bodies_of(bodies, waiting.pending, bytes));
  out.queued = TRY(bodies_of(bodies, waiting.queued, bytes));
  return out;
}

void NodeService::handle(port::SubmitTransaction request, port::ReplyTo<port::SubmitTransaction> reply) {
  host_.submit(std::move(request.transaction), std::move(reply));
}

void NodeService::handle(port::WaitReceipt request, port::ReplyTo<port::WaitReceipt> reply) {
  if (auto found = decided(request.hash, *host_.view()); found || found.error().code != Code::not_found)
    return reply(std::move(found));
  // It may be decided between the look above and the wait: whoever of the two below comes first answers.
  auto shared = std::make_shared<std::pair<std::atomic<bool>, port::ReplyTo<port::WaitReceipt>>>(false, std::move(reply));
  const auto once = [shared](Result<port::TransactionView> view) {
    if (!shared->first.exchange(true)) shared->second(std::move(view));
  };
  host_.wait_receipt(request.hash, request.timeout_ms, once);
  if (auto found = decided(request.hash, *host_.view())) once(std::move(found));
}

Result<port::TransactionView> NodeService::decided(const Hash& hash, const LedgerView& view) const {
  const auto place = TRY(view.place_of(hash));
  if (!place) return fail(Code::not_found, "no transaction has this hash");
  port::TransactionView out;
  // By identity: of two native transactions with one hash only one ran, and it need not be the one that is at hand.
  if (const Body body = host_.bodies().find(hash)) {
    out.transaction = *body;
  } else {
    auto stored = TRY(view.transaction(*place));
    out.transaction = TRY(decoded(view.config().suite, std::move(stored)));
  }
  // A place is found by the first bytes of a hash.
  if (out.transaction.hash != hash) return fail(Code::not_found, "no transaction has this hash");
  out.receipt = TRY(view.receipt(place->number, place->index));
  const auto header = TRY(view.header(place->number));
  out.block_hash = header.hash;
  if (const auto head = ethereum_head_of(header.header)) out.ethereum_block_hash = head->hash;
  out.block_time_ms = header.header.timestamp_ms;
  return out;
}

// A body is released only after its block is written, so the bodies must be searched before the ledger.
void NodeService::handle(port::GetTransaction request, port::ReplyTo<port::GetTransaction> reply) {
  const Body body = host_.bodies().find_by_hash(request.hash);
  const auto view = host_.view();
  auto found = decided(request.hash, *view);
  if (body && !found && found.error().code == Code::not_found) found = port::TransactionView{*body, {}, {}, 0};
  if (!found) found = unknown_hash(*view, found.error());
  reply(std::move(found));
}

void NodeService::read_pool(const std::optional<Address>& sender, GroupHost::WaitingReply use) {
  constexpr std::uint32_t kWriteTimeoutMs = 10'000;
  host_.waiting(sender, [&host = host_, use = std::move(use)](auto waiting) mutable {
    if (!waiting) return use(pass(waiting));
    const BlockNumber decided = (*waiting)->decided;
    port::ReplyTo<port::WaitBlocks> resume = [&host, decided, waiting = std::move(waiting),
                                              use = std::move(use)](const Result<std::vector<Hash>>& blocks) mutable {
      if (!blocks) use(pass(blocks));
      else if (host.view()->head().number >= decided) use(std::move(waiting));
      else use(fail(Code::timeout, "this node has not yet written block {}: try again, or use another node", decided));
    };
    const port::WaitBlocks written{.above = decided - 1, .timeout_ms = kWriteTimeoutMs};
    if (host.view()->head().number >= decided || !host.wait_blocks(written, resume)) resume(std::vector<Hash>());
  });
}

void NodeService::handle(port::GetPool request, port::ReplyTo<port::GetPool> reply) {
  read_pool(request.sender, [this, request, reply = std::move(reply)](auto waiting) mutable {
    if (!waiting) return reply(pass(waiting));
    host_.client_jobs().post([this, request, waiting = std::move(*waiting), reply = std::move(reply)]() mutable {
      reply(pool_view(host_.bodies(), *waiting, request.with_transactions));
    });
  });
}

void NodeService::handle(port::GetPendingBlock, port::ReplyTo<port::GetPendingBlock> reply) {
  read_pool({}, [this, reply = std::move(reply)](auto waiting) mutable {
    if (!waiting) return reply(pass(waiting));
    host_.client_jobs().post([this, waiting = std::move(*waiting), reply = std::move(reply)]() mutable {
      reply(pending_block(*host_.view(), host_.bodies(), *waiting, host_.wall_ms()));
    });
  });
}

void NodeService::handle(port::GetBlock request, port::ReplyTo<port::GetBlock> reply) {
  if (!request.with_transactions) return reply(block_view(*host_.view(), request));
  host_.client_jobs().post_query(
      [view = host_.view(), request, reply = std::move(reply)]() mutable { reply(block_view(*view, request)); });
}

// Who follows the chain asks for them with every block, and they are read in no time beside a call.
void NodeService::handle(port::GetBlockReceipts request, port::ReplyTo<port::GetBlockReceipts> reply) {
  host_.news_jobs().post([view = host_.view(), request, reply = std::move(reply)]() mutable {
    const auto number = resolve(*view, request.block);
    if (!number) return reply(pass(number));
    reply(view->receipts(*number));
  });
}

void NodeService::handle(port::GetHead, port::ReplyTo<port::GetHead> reply) {
  const auto view = host_.view();
  reply(
      port::GetHead::Reply{view->head().number, view->head().header, view->head().time_ms, view->head().ethereum_hash});
}

void NodeService::handle(port::GetLogs request, port::ReplyTo<port::GetLogs> reply) {
  const bool is_news = request.first == request.last;
  Jobs& jobs = is_news ? host_.news_jobs() : host_.client_jobs();
  jobs.post_query([view = host_.view(), request = std::move(request), reply = std::move(reply)]() mutable {
    const auto end = std::chrono::steady_clock::now() + kLogsWithin;
    reply(view->logs(request, [end] { return std::chrono::steady_clock::now() < end && !RequesterScope::has_left(); }));
  });
}

void NodeService::handle(port::GetGroupInfo, port::ReplyTo<port::GetGroupInfo> reply) {
  const auto view = host_.view();
  auto genesis = view->genesis_text();
  if (!genesis) return reply(pass(genesis));
  reply(port::GetGroupInfo::Reply{.config = view->config(),
                                  .genesis = std::move(*genesis),
                                  .self = host_.config().key.public_key,
                                  .node_name = node_name_,
                                  .genesis_number = view->genesis_number(),
                                  .view_timeout_ms = host_.config().limits.view_timeout_ms});
}

void NodeService::handle(port::GetStatus, port::ReplyTo<port::GetStatus> reply) {
  const auto view = host_.view();
  const auto header = view->header(view->head().number);
  if (!header) return reply(pass(header));
  GroupHost::Status status = host_.status();
  port::GetStatus::Reply out;
  out.number = view->head().number;
  out.block_hash = view->head().header;
  out.state_root = header->header.state_root;
  out.epoch = status.core.epoch;
  out.view = status.core.view;
  out.leader = status.core.leader;
  out.self = status.core.self;
  out.pending = status.core.pending;
  out.syncing = status.core.syncing;
  out.is_stale = !host_.head_age().is_current();
  out.first_whole = view->first_whole();
  out.highest_known = std::max(status.core.highest_known, out.number);
  out.halted = status.core.condition == group::Condition::halted || !status.disk_trouble.empty();
  out.halt_reason = status.core.condition == group::Condition::halted ? status.core.halt_reason : status.disk_trouble;
  out.transaction_count = view->head().transaction_count;
  out.failed_transaction_count = view->head().failed_transaction_count;
  out.peers = std::move(status.core.peers);
  out.non_voting = std::move(status.core.silent);
  if (out.halted || ordering::is_silent(status.core.condition)) out.non_voting.push_back(host_.config().key.public_key);
  reply(std::move(out));
}

void NodeService::handle(port::TraceTransaction request, port::ReplyTo<port::TraceTransaction> reply) {
  if (!port::has_script(request.options) && !has_executors()) {
    host_.client_jobs().post_query([traces = traces_, view = host_.view(), request = std::move(request),
                                    reply = std::move(reply)]() mutable { reply(traces->trace(view, request)); });
    return;
  }
  trace_block(std::move(reply), !port::has_script(request.options) && has_executors() ? remote_.get() : nullptr,
              host_.client_jobs(), trace_processes_,
              [view = host_.view(), request]() mutable { return trace_of(view, std::move(request)); });
}

void NodeService::handle(port::TraceBlock request, port::ReplyTo<port::TraceBlock> reply) {
  const auto view = host_.view();
  // Nothing ran in the genesis, where indexers begin.
  if (const auto number = resolve(*view, request.block); number && *number == view->genesis_number()) {
    reply("[]");
    return;
  }
  trace_block(std::move(reply), !port::has_script(request.options) && has_executors() ? remote_.get() : nullptr,
              host_.client_jobs(), trace_processes_,
              [view, request]() mutable { return trace_of(view, std::move(request)); });
}

void NodeService::handle(port::WaitBlocks request, port::ReplyTo<port::WaitBlocks> reply) {
  do {
    const auto view = host_.view();
    if (view->head().number > request.above || request.timeout_ms == 0)
      return reply(hashes_above(*view, request.above));
  } while (!host_.wait_blocks(request, reply));  // a block was written meanwhile
}

void NodeService::handle(port::WaitTransactions request, port::ReplyTo<port::WaitTransactions> reply) {
  host_.wait_transactions(request, std::move(reply));
}

}  // namespace hanse::node
