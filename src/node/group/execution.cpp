// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/execution.hpp"

#include <algorithm>
#include <iterator>
#include <mutex>
#include <ranges>

#include "base/check.hpp"
#include "base/plant.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/permissions/sender_rules.hpp"
#include "node/executors/remote_blocks.hpp"
#include "node/runtime/serial_time.hpp"
#include "storage/ledger/rows.hpp"
#include "storage/ledger/trie_rows.hpp"
#include "storage/state/overlay_stack.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kJobsMax = 1024;                       // the core keeps a window of a few in flight
constexpr auto kTryAgain = std::chrono::milliseconds(500);   // after this node's own trouble (disk)

// The first error of several threads.
class Unread {
 public:
  void note(const Error& error) {
    const std::lock_guard lock(mutex_);
    if (!error_) error_ = error;
  }
  const std::optional<Error>& error() const { return error_; }   // when they are done

 private:
  std::mutex mutex_;
  std::optional<Error> error_;
};

// A hash that cannot be read is `unread`: the result would be this node's alone.
executor::BlockContext context_of(const ExecutionJob& job, const executor::ParallelExecution& parallel,
                                  Unread& unread) {
  executor::BlockContext context;
  context.config = job.config.get();
  context.head = job.proposal.head;
  context.proposal = job.hash;
  context.parent_header = job.ancestors.empty() ? job.view->head().header : job.ancestors.front()->block.header_hash;
  context.block_hash = [&job, &unread](BlockNumber number) {
    const BlockNumber newest = job.proposal.head.number - 1;
    if (number > newest || number < 0 || newest - number >= 256) return Hash{};
    const auto back = static_cast<std::size_t>(newest - number);
    if (back < job.ancestors.size()) return job.ancestors[back]->block.web3_hash();
    const auto hash = job.view->web3_hash(number);
    if (!hash) unread.note(hash.error());
    return hash.value_or(Hash{});
  };
  context.discarded = job.discarded.get();
  if (!job.config->features.has(Feature::state_trie)) return context;
  context.commit = [&job, &parallel](const state::StateDiff& diff) {
    std::vector<ledger::Undecided> ancestors;
    for (const ExecutedPtr& one : job.ancestors | std::views::reverse)
      ancestors.push_back({one->block.diff.get(), one->block.tries});
    return ledger::commit_after(*job.view, ancestors, diff, {parallel.threads, parallel.for_each});
  };
  return context;
}

state::OverlayStack parent_state(const ExecutionJob& job) {
  if (PLANTED(ancestors_left_out)) return {*job.view, {}};
  std::vector<const state::StateDiff*> diffs;
  diffs.reserve(job.ancestors.size());
  for (const ExecutedPtr& ancestor : job.ancestors) diffs.push_back(ancestor->block.diff.get());
  return {*job.view, std::move(diffs)};
}

// Not of senders alone: an account that delegated to a contract (EIP-7702) creates others when anybody calls it.
void add_account_changes(const executor::ExecutedBlock& block, ExecutionSummary& summary) {
  const state::StateDiff& diff = *block.diff;
  const auto decode = [](const std::optional<BytesView>& row) {
    return row ? tars::decode<state::Account>(*row).value() : state::Account();  // execution wrote it
  };
  for (std::size_t i = 0; i < diff.size(); ++i) {
    const auto address = state::account_in(diff[i].key);
    if (!address) break;
    const state::Account before = decode(diff.before(i));
    const state::Account after = decode(diff[i].value);
    if (after.nonce > before.nonce) summary.nonces.emplace_back(*address, after.nonce);
    if (after.balance != before.balance) summary.invalidations.balances.emplace_back(*address, after.balance);
  }
  summary.invalidations.blocked =
      precompiled::blocked_accounts(diff, {block.header.number + 1, block.header.timestamp_ms / 1000});
}

}  // namespace

ExecutionSummary summary_of(const ExecutedProposal& executed) {
  const executor::ExecutedBlock& block = executed.block;
  ExecutionSummary summary;
  summary.proposal = executed.hash;
  summary.header = block.header_hash;
  summary.gas_used = block.header.gas_used;
  summary.next_config = block.next_config;
  std::vector<bool> ran(executed.bodies.size());
  for (std::size_t i = 0; i < block.run.size(); ++i) {
    const std::uint32_t place = block.run[i];
    ran[place] = true;
    const Transaction& tx = *executed.bodies[place];
    if (const std::uint64_t gas = block.receipts[i].gas_used; gas >= kHeavyGas)
      summary.heavy.emplace_back(tx.sender, gas);
    if (tx.kind == TransactionKind::native)
      summary.nonce_keys.push_back(ledger::nonce_key_of(executed.config->suite, tx.nonce_text));
    if (tx.has_identity_v2) summary.nonce_keys.push_back(tx.hash);
  }
  for (std::size_t place = 0; place < ran.size(); ++place)
    if (!ran[place]) summary.not_run.push_back(executed.bodies[place]->identity);
  for (const auto& [place, code] : block.skipped)
    if (code != Code::nonce_too_high)  // it keeps waiting for the missing nonce
      summary.invalidations.invalid.emplace_back(executed.bodies[place]->identity, code);
  add_account_changes(block, summary);
  return summary;
}

Result<ExecutedProposal> execute_serially(ExecutionJob job) {
  const executor::ParallelExecution serial;
  Unread unread;
  auto block = TRY(executor::execute_block(context_of(job, serial, unread), plain(job.bodies), parent_state(job)));
  if (unread.error()) return std::unexpected(*unread.error());
  return ExecutedProposal{std::move(job.proposal), job.hash, std::move(job.config), std::move(job.bodies),
                          std::move(block)};
}

Execution::Execution(Runtime& runtime, std::function<void(ExecutedPtr)> done, Log log, Executors* executors)
    : done_(std::move(done)), log_(std::move(log)), rows_jobs_(runtime.jobs()), jobs_(kJobsMax) {
  const auto [threads, few] = runtime.worker_limits();
  parallel_ = {.threads = threads, .few_transactions = few};
  parallel_.for_each = [&runtime](std::size_t count, const Job& each) {
    run_divisible([&] { runtime.at_once(count, each); });
  };
  parallel_.for_each_job = [&runtime](std::size_t count, const Job& job) {
    run_fixed_jobs(job, [&](const Job& timed) { runtime.at_once(count, timed); });
  };
  if (executors != nullptr) remote_ = std::make_unique<executors::RemoteBlocks>(*executors, stopping_);
  jobs_.start(runtime, StrandKind::execution, [this] { return turn(); });
}

Execution::~Execution() {
  stopping_ = true;
  jobs_.stop();
}

void Execution::start(ExecutionJob job) { CHECK(jobs_.push(std::move(job)) || stopping_); }

std::chrono::milliseconds Execution::turn() {
  std::vector<ExecutionJob> jobs;
  jobs_.take_all(jobs);
  std::ranges::move(jobs, std::back_inserter(in_hand_));
  if (in_hand_.empty() || stopping_) return kUntilWoken;
  if (ExecutionJob& job = in_hand_.front(); !*job.discarded && !execute(job)) return kTryAgain;
  in_hand_.pop_front();
  return kAtOnce;
}

bool Execution::execute(ExecutionJob& job) {
  const auto start = serial_time();
  const auto transactions = plain(job.bodies);
  const auto state = parent_state(job);
  Unread unread;
  const executor::BlockContext context = context_of(job, parallel_, unread);
  auto block = remote_ ? remote_->execute(context, transactions, state, parallel_)
                       : executor::execute_block(context, transactions, state, &parallel_);
  if (*job.discarded || (!block && stopping_)) return true;
  if (unread.error() && !PLANTED(unread_is_zero)) block = std::unexpected(*unread.error());
  if (!block) {
    log_.error("cannot execute block {}, retrying: {}", job.proposal.head.number, block.error().text);
    return false;
  }
  const auto executed = std::make_shared<const ExecutedProposal>(ExecutedProposal{
      std::move(job.proposal), job.hash, std::move(job.config), std::move(job.bodies), std::move(*block)});
  serial_ns_ += (serial_time() - start).count();
  done_(executed);
  if (executed->block.run.size() >= parallel_.few_transactions)
    rows_jobs_->post([executed] { executed->rows->make(*executed); });
  return true;
}

}  // namespace hanse::node
