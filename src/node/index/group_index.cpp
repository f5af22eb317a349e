// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/group_index.hpp"

#include <pthread.h>

#include <filesystem>

#include "access/port/ask.hpp"
#include "node/index/index_batch.hpp"

namespace hanse::node {
namespace {

using Node = port::Caller<port::NodePort>;

constexpr std::chrono::seconds kFollowEvery{1}, kRetryAfter{10};
constexpr std::chrono::milliseconds kBatchWithin{250};  // bounds a query's wait for the thread
constexpr std::chrono::seconds kCatchUpWithin{3};       // bounds its wait for missing blocks
constexpr std::size_t kBatchSizeMax = 100'000, kBalancesPerBatchMax = 20'000, kJobsMax = 1'024;
constexpr BlockNumber kCoinLagAwaitedMax = 1'000;  // Queries do not wait for a longer backfill.
constexpr std::size_t kAnswerBytesMax = 64u << 20;
constexpr kv::StoreMemory kStoreMemory{8u << 20, 16u << 20};

Result<void> add_calls(const Node& node, const port::BlockView& block, const Log& log, index::Batch& batch) {
  constexpr std::uint64_t kPlainGas = 21'000;
  if (block.header.gas_used <= kPlainGas * block.transactions.size() &&
      std::ranges::all_of(block.transactions, [](const Transaction& tx) { return tx.input.empty(); }))
    return {};
  const auto trace =
      port::ask(node, port::TraceBlock{block.hash, {.tracer = port::TracerKind::calls, .timeout_ms = 30'000}});
  if (!trace) {
    const Code code = trace.error().code;
    const bool is_past_limits = code == Code::too_large || code == Code::execution_failed;
    if (is_past_limits) log.warn("indexed block {} without its calls: {}", block.header.number, trace.error().text);
    return is_past_limits || code == Code::not_supported ? Result<void>()
                                                         : pass(trace);  // the latter: its state is not kept
  }
  const auto calls = TRY(rpc::list_calls(*trace));
  for (const rpc::TracedCall& call : calls) batch.add(block.header.number, call);
  return {};
}

Result<bool> reports_decimals(const Node& node, Suite suite, const Address& contract) {
  const Hash hash = hash_of(suite, as_bytes("decimals()"));
  port::CallContract call{.to = contract, .input = to_bytes(BytesView(hash).first(4)), .gas_limit = kTokenInfoGas};
  auto result = port::ask(node, call);
  if (!result && result.error().code == Code::not_current) {  // The index also follows a node that is catching up.
    call.at = TRY(port::ask(node, port::GetHead{})).number;
    result = port::ask(node, call);
  }
  if (!result && result.error().code != Code::execution_failed) return pass(result);
  return result && result->status == 0 && decode_token_decimals(result->output).has_value();
}

Result<void> add_nonstandard_transfers(const Node& node, Suite suite, std::span<const Receipt> receipts,
                                       index::TokenBatch& tokens) {
  const TokenEvents events(suite);
  std::map<Address, bool> is_wrapped_coin;
  for (const Receipt& receipt : receipts) {
    for (const NonstandardTransfer& transfer : events.nonstandard_transfers(receipt)) {
      const Address& contract = receipt.logs[transfer.log].address;
      const bool is_wrap = transfer.form == NonstandardTransfer::Form::wrapped;
      if (is_wrap && !is_wrapped_coin.contains(contract))
        is_wrapped_coin[contract] = TRY(reports_decimals(node, suite, contract));
      if (!is_wrap || is_wrapped_coin[contract]) tokens.add(contract, transfer);
    }
  }
  return {};
}

Result<void> add_block(const Node& node, const port::BlockView& block, const IndexConfig& config, const Log& log,
                       index::Batch& batch, index::TokenBatch* tokens) {
  if (block.transactions.empty()) return {};
  const auto receipts = TRY(port::ask(node, port::GetBlockReceipts{block.hash}));
  for (std::size_t i = 0; i < std::min(block.transactions.size(), receipts.size()); ++i)
    batch.add(block.transactions[i], receipts[i]);
  if (tokens != nullptr) {
    for (const Receipt& receipt : receipts) tokens->add(receipt);
    TRY(add_nonstandard_transfers(node, config.suite, receipts, *tokens));
  }
  return config.depth == IndexDepth::calls ? add_calls(node, block, log, batch) : Result<void>();
}

// Returns the first complete block in (missing, last], or last + 1 if there is none.
Result<BlockNumber> first_whole_above(const Node& node, BlockNumber missing, BlockNumber last) {
  BlockNumber whole = last + 1;
  while (whole - missing > 1) {
    const BlockNumber middle = missing + (whole - missing) / 2;
    const auto receipts = port::ask(node, port::GetBlockReceipts{middle});
    if (!receipts && receipts.error().code != Code::not_supported) return pass(receipts);
    (receipts ? whole : missing) = middle;
  }
  return whole;
}

// Returns the index head that skips the blocks which the node does not keep.
Result<index::Head> before_first_whole(const Node& node, const index::Head& head) {
  const auto chain = TRY(port::ask(node, port::GetHead{}));
  const auto first = TRY(first_whole_above(node, head.number + 1, chain.number));
  if (first > chain.number) return index::Head{head.depth, chain.number, chain.hash};
  const auto block = TRY(port::ask(node, port::GetBlock{first}));
  return index::Head{head.depth, first - 1, block.header.parent_hash};
}

// An empty result is conclusive only if the index covers all blocks from `first` on.
Result<void> check_indexed_from(const Node& node, BlockNumber first) {
  const auto receipts = port::ask(node, port::GetBlockReceipts{first});
  if (receipts || receipts.error().code != Code::not_supported) return {};
  return fail(Code::not_supported, "the index does not cover earlier blocks: {}", receipts.error().text);
}

// Returns the matching positions, and whether there are more.
Result<std::pair<std::vector<index::Position>, bool>> search(const kv::Snapshot& rows,
                                                             const port::SearchTransactions& request,
                                                             BlockNumber head) {
  using namespace index;
  const Position top = position_of(head + 1);
  Position first = request.is_after ? position_of(std::min(request.block, head) + 1) : 0;
  Position end = request.is_after || request.block == 0 ? top : position_of(request.block);
  if (request.is_after) {
    const auto oldest = TRY(oldest_from(rows, request.address, first, end, request.count));
    end = oldest.empty() ? first : position_of(block_of(oldest.front()) + 1);
  } else {
    const auto newest = TRY(newest_before(rows, request.address, kAnyPart, end, request.count));
    first = newest.positions.empty() ? end : position_of(block_of(newest.positions.back()));
  }
  auto found = newest_before(rows, request.address, kAnyPart, end, request.count + kTxCountLimitMax, first);
  const auto beyond = request.is_after ? newest_before(rows, request.address, kAnyPart, top, 1, end)
                                       : newest_before(rows, request.address, kAnyPart, first, 1);
  if (!found || !beyond) return pass(found ? beyond : found);
  return std::pair{std::move(found->positions), !beyond->positions.empty()};
}

Result<Hash> hash_at(const Node& node, index::Position position) {
  Hash hash;
  const auto read = visit_transactions(node, {&position, 1}, [&](const port::TransactionView& view) {
    hash = view.transaction.hash;
    return Result<void>();
  });
  return read ? Result<Hash>(hash) : pass(read);
}

Result<std::vector<port::TransactionView>> transactions_at(const Node& node,
                                                           std::span<const index::Position> positions) {
  std::vector<port::TransactionView> found;
  std::size_t bytes = 0;
  TRY(visit_transactions(node, positions, [&](port::TransactionView& view) -> Result<void> {
    bytes += view.transaction.encoded.size() + view.receipt->output.size();
    for (const LogEntry& log : view.receipt->logs) bytes += sizeof log + log.data.size();
    if (bytes > kAnswerBytesMax)
      return fail(Code::too_large, "the transactions exceed {} MiB; request fewer", kAnswerBytesMax >> 20);
    found.push_back(std::move(view));
    return {};
  }));
  return found;
}

}  // namespace

Result<void> visit_transactions(const Node& node, std::span<const index::Position> positions,
                                const std::function<Result<void>(port::TransactionView&)>& visit) {
  Result<port::BlockView> block;
  for (const index::Position position : positions) {
    const BlockNumber number = index::block_of(position);
    if (block->header.number != number) block = port::ask(node, port::GetBlock{number});
    if (!block) return pass(block);
    const std::vector<Hash>& hashes = block->transaction_hashes;
    auto view = TRY(index::place_of(position) < hashes.size()
                        ? port::ask(node, port::GetTransaction{hashes[index::place_of(position)]})
                        : port::TransactionView());
    if (!view.receipt) return fail(Code::not_found, "block {} was reverted; try again", number);
    TRY(visit(view));
  }
  return {};
}

void GroupIndex::open(IndexConfig config, Node node, Log log) {
  if (config.depth == IndexDepth::off) return;
  config_ = std::move(config);
  node_ = std::move(node);
  log_ = std::move(log);
  const std::lock_guard lock(mutex_);
  progress_ = {.depth = config_.depth};
  is_open_ = true;
  thread_ = std::thread([this] { run(); });
}

void GroupIndex::close() {
  {
    const std::lock_guard lock(mutex_);
    is_open_ = false;
    progress_ = {};
  }
  wakes_.notify_all();
  if (thread_.joinable()) thread_.join();
}

IndexProgress GroupIndex::progress() const {
  const std::lock_guard lock(mutex_);
  return progress_;
}

void GroupIndex::rebuild() {
  const std::lock_guard lock(mutex_);
  must_rebuild_ = is_open_;
  wakes_.notify_all();
}

void GroupIndex::post(Job job) {
  std::unique_lock lock(mutex_);
  if (is_open_ && jobs_.size() < kJobsMax) {
    jobs_.push_back(std::move(job));
    return wakes_.notify_all();
  }
  const bool is_open = is_open_;
  lock.unlock();
  job(is_open ? fail(Code::rate_limited, "too many pending index queries; try again later")
              : fail(Code::not_supported, "the address index is disabled; set [console] index = transactions"));
}

void GroupIndex::run() {
  ::pthread_setname_np(::pthread_self(), "hanse-index");
  Result<bool> is_current = config_.is_on_demand;
  std::unique_lock lock(mutex_);
  for (;;) {
    const auto has_work = [this] { return !is_open_ || must_rebuild_ || !jobs_.empty(); };
    const bool is_idle = !is_current || (*is_current && !needs_backfill() && coin_lag() == 0);
    if (is_idle && config_.is_on_demand) wakes_.wait(lock, has_work);
    else if (is_idle) wakes_.wait_for(lock, is_current ? kFollowEvery : kRetryAfter, has_work);
    if (!is_open_) break;
    std::deque<Job> jobs = std::exchange(jobs_, {});
    if (std::exchange(must_rebuild_, false)) head_.reset();
    lock.unlock();
    const auto until = std::chrono::steady_clock::now() + kCatchUpWithin;
    const auto must_wait = [&] {
      return is_current == false || (is_current && coin_lag() > 0 && coin_lag() <= kCoinLagAwaitedMax);
    };
    do {
      is_current = follow();
      if (is_current) add_coins();
    } while (must_wait() && !jobs.empty() && std::chrono::steady_clock::now() < until);
    lock.lock();
    const std::string stall_reason = is_current ? "" : is_current.error().text;
    if (!stall_reason.empty() && stall_reason != progress_.stall_reason && is_open_)
      log_.warn("indexing has stalled: {}", stall_reason);
    if (is_open_) {
      progress_.number = head_ ? head_->number : 0;
      progress_.token_number = tokens_.complete_last();
      progress_.coin_number = coins_.last;
      progress_.stall_reason = stall_reason;
    }
    lock.unlock();
    serve(std::move(jobs), is_current);
    lock.lock();
  }
  std::deque<Job> left = std::exchange(jobs_, {});
  lock.unlock();
  serve(std::move(left), fail(Code::unreachable, "the group is stopping"));
  if (store_) store_->settle();
  store_.reset();
  head_.reset();
}

void GroupIndex::serve(std::deque<Job> jobs, const Result<bool>& is_current) {
  if (jobs.empty()) return;
  const auto head = is_current ? port::ask(node_, port::GetHead{.must_be_current = true}) : pass(is_current);
  for (Job& job : jobs)
    if (!head) job(pass(head));
    else if (!*is_current)
      job(fail(Code::unreachable, "the index is being built and has reached block {}", head_ ? head_->number : 0));
    else job(store_->snapshot().get());
}

Result<void> GroupIndex::open_store() {
  store_.reset();
  head_.reset();
  store_ = TRY(config_.folder.empty() ? kv::open_memory() : kv::open_rocksdb(config_.folder, kStoreMemory));
  tokens_ = TRY(index::read_token_range(*store_->snapshot()));
  coins_ = TRY(index::read_coin_coverage(*store_->snapshot()));
  head_ = TRY(index::read_head(*store_->snapshot()));
  return {};
}

Result<void> GroupIndex::reset_index() {
  // If block 0 is imported, the node may lack it. add_blocks() then skips to the first block that the node has.
  const auto first = port::ask(node_, port::GetBlock{BlockNumber{0}});
  if (!first && first.error().code != Code::not_supported) return pass(first);
  store_.reset();
  std::error_code failed;
  if (!config_.folder.empty()) std::filesystem::remove_all(config_.folder, failed);
  if (failed) return fail(Code::io, "{}: {}", config_.folder, failed.message());
  TRY(open_store());
  head_ = {config_.depth, 0, first ? first->hash : Hash()};
  return {};
}

Result<bool> GroupIndex::follow() {
  if (const auto broken = store_ ? store_->broken() : std::nullopt; broken && broken->code == Code::corrupt) {
    head_.reset();
  } else if (!store_ || broken) {
    const auto opened = open_store();
    const auto can_replace = [](Code code) {
      return code == Code::corrupt || code == Code::newer_data || code == Code::older_data;
    };
    if (!opened && !can_replace(opened.error().code)) return pass(opened);
  }
  if (tokens_.first > 1) {  // The index lacks old blocks, which the node may have fetched since.
    const auto kept = port::ask(node_, port::GetRetention{});
    if (kept && kept->oldest_body < tokens_.first) head_.reset();
  }
  const auto chain = TRY(port::ask(node_, port::GetHead{}));
  if (head_ && head_->depth == config_.depth && head_->hash == chain.hash && !needs_backfill()) return true;
  const auto known = head_ ? port::ask(node_, port::GetBlock{head_->number}) : port::BlockView();
  if (!known && known.error().code != Code::not_found && known.error().code != Code::not_supported &&
      known.error().code != Code::not_current)
    return pass(known);
  if (!known || head_ != index::Head{config_.depth, known->header.number, known->hash}) TRY(reset_index());
  if (needs_backfill()) TRY(backfill_tokens());
  TRY(add_blocks(chain.number));
  return head_->number >= chain.number;
}

Result<void> GroupIndex::backfill_tokens() {
  const auto until = std::chrono::steady_clock::now() + kBatchWithin;
  index::TokenBatch batch(config_.suite);
  index::TokenRange range = tokens_;
  while (range.complete_last() < head_->number && batch.size() < kBalancesPerBatchMax &&
         std::chrono::steady_clock::now() < until) {
    const BlockNumber number = range.complete_last() + 1;
    const auto receipts = port::ask(node_, port::GetBlockReceipts{number});
    if (!receipts && receipts.error().code == Code::not_supported) {
      range.nonstandard_last = TRY(first_whole_above(node_, number, head_->number)) - 1;
      if (range.nonstandard_last > range.last) range.first = range.nonstandard_last + 1;
      range.last = std::max(range.last, range.nonstandard_last);
      continue;
    }
    if (!receipts) return pass(receipts);
    if (number > range.last)
      for (const Receipt& receipt : *receipts) batch.add(receipt);
    if (number >= range.first) TRY(add_nonstandard_transfers(node_, config_.suite, *receipts, batch));
    range.last = std::max(range.last, number);
    range.nonstandard_last = number;
  }
  const kv::WriteBatch rows = TRY(std::move(batch).rows(*store_->snapshot(), range));
  TRY(store_->write(rows, false));
  tokens_ = range;
  if (!needs_backfill()) log_.info("added token balances to the index, up to block {}", range.last);
  return {};
}

Result<void> GroupIndex::add_blocks(BlockNumber last) {
  const auto until = std::chrono::steady_clock::now() + kBatchWithin;
  index::Batch batch(config_.suite);
  index::TokenBatch tokens(config_.suite);
  index::Head head = *head_;
  index::TokenRange range = tokens_;
  while (head.number < last && batch.size() < kBatchSizeMax && tokens.size() < kBalancesPerBatchMax &&
         std::chrono::steady_clock::now() < until) {
    auto block = port::ask(node_, port::GetBlock{head.number + 1, true});
    if (!block && block.error().code == Code::not_supported) {
      head = TRY(before_first_whole(node_, head));
      range.first = head.number + 1;
      log_.info("the index starts at block {}, the oldest on this node", head.number + 1);
      if (head.number >= last) break;
      block = port::ask(node_, port::GetBlock{head.number + 1, true});
    }
    if (!block) return pass(block);
    if (block->header.parent_hash != head.hash) break;  // the next pass rebuilds the index
    TRY(add_block(node_, *block, config_, log_, batch, needs_backfill() ? nullptr : &tokens));
    head.number = block->header.number;
    head.hash = block->hash;
  }
  if (!needs_backfill()) range = {range.first, head.number, head.number};
  kv::WriteBatch rows = TRY(std::move(tokens).rows(*store_->snapshot(), range));
  rows.append(std::move(batch).rows(head));
  // Not synced: blocks lost in a power cut are indexed again.
  TRY(store_->write(rows, false));
  head_ = head;
  tokens_ = range;
  return {};
}

void GroupIndex::add_coins() {
  if (coins_.last >= head_->number) return;
  index::CoinCoverage coverage = coins_;
  const auto rows = index::index_coins(node_, head_->number, coverage);
  const Result<void> written = rows ? store_->write(*rows, false) : pass(rows);
  if (written) coins_ = std::move(coverage);
  else if (written.error().text != coin_error_) log_.warn("cannot index coin movements: {}", written.error().text);
  coin_error_ = written ? "" : written.error().text;
}

template <class Request, class Answer>
void GroupIndex::answer(port::ReplyTo<Request> reply, Answer answer) {
  post([reply = std::move(reply), answer = std::move(answer)](Result<const kv::Snapshot*> rows) mutable {
    if (rows) reply(answer(**rows));
    else reply(pass(rows));
  });
}

Result<void> GroupIndex::read(const Read& read) {
  std::promise<Result<void>> promise;
  auto future = promise.get_future();
  post([&read, promise = std::move(promise)](Result<const kv::Snapshot*> rows) mutable {
    if (rows) read(**rows);
    promise.set_value(rows ? Result<void>() : pass(rows));
  });
  return future.get();
}

Result<void> GroupIndex::read_tokens(const Read& read) {
  Result<void> is_ready;
  TRY(this->read([&](const kv::Snapshot& rows) {
    if (needs_backfill())
      is_ready = fail(Code::unreachable, "token balances are being indexed and have reached block {} of {}",
                      tokens_.complete_last(), head_->number);
    else read(rows);
  }));
  return is_ready;
}

void GroupIndex::handle(port::SearchTransactions request, port::ReplyTo<port::SearchTransactions> reply) {
  using Page = port::SearchTransactions::Reply;
  answer<port::SearchTransactions>(std::move(reply), [this, request](const kv::Snapshot& rows) -> Result<Page> {
    auto found = TRY(search(rows, request, head_->number));
    const BlockNumber oldest = TRY(port::ask(node_, port::GetRetention{})).oldest_body;
    const auto is_archived = [&](index::Position position) { return index::block_of(position) < oldest; };
    if (std::erase_if(found.first, is_archived) > 0) found.second = false;
    // When paging backwards into missing blocks, the last page reports more results and the next returns the error.
    const auto is_whole = request.is_after ? check_indexed_from(node_, std::min(request.block, head_->number) + 1)
                          : found.second   ? Result<void>()
                                           : check_indexed_from(node_, 1);
    if (!is_whole && (request.is_after || found.first.empty())) return pass(is_whole);
    auto transactions = TRY(transactions_at(node_, found.first));
    return Page{std::move(transactions), found.second || !is_whole};
  });
}

void GroupIndex::handle(port::FindByNonce request, port::ReplyTo<port::FindByNonce> reply) {
  answer<port::FindByNonce>(std::move(reply), [this, request](const kv::Snapshot& rows) -> Result<std::optional<Hash>> {
    const auto position = TRY(index::find_nonce(rows, request.sender, request.nonce));
    if (!position) {
      const auto is_whole = check_indexed_from(node_, 1);
      if (is_whole) return std::nullopt;
      const auto account = port::ask(node_, port::GetAccount{.address = request.sender, .skips_pool = true});
      if (account && request.nonce >= account->nonce) return std::nullopt;
      return pass(is_whole);
    }
    return hash_at(node_, *position);
  });
}

void GroupIndex::handle(port::FindCreator request, port::ReplyTo<port::FindCreator> reply) {
  answer<port::FindCreator>(std::move(reply),
                            [this, request](const kv::Snapshot& rows) -> Result<port::FindCreator::Reply> {
                              const auto creation = TRY(index::find_creation(rows, request.contract));
                              const auto account = TRY(port::ask(node_, port::GetAccount{request.contract}));
                              if (account.code.empty()) return std::nullopt;
                              if (!creation) {
                                TRY(check_indexed_from(node_, 1));
                                return std::nullopt;
                              }
                              const auto hash = TRY(hash_at(node_, creation->position));
                              return port::FindCreator::Creation{hash, creation->creator};
                            });
}

}  // namespace hanse::node
