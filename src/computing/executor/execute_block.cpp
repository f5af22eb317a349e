// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/execute_block.hpp"

#include <algorithm>
#include <numeric>
#include <ranges>

#include "codec/tars.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/make_header.hpp"
#include "computing/executor/parallel_proofs.hpp"
#include "computing/executor/prefetch.hpp"
#include "computing/executor/run_parts.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/executor/slot_prefetch.hpp"
#include "computing/precompiled/precompiled.hpp"

namespace hanse::executor {
namespace {

// Runs transactions in order until one would bring the block above a limit; that one is undone and ends the block.
// This function defines the result of a block. It sets only the receipts and the diff.
Result<PartResult> run_serially(const BlockContext& context, std::span<const Transaction* const> transactions,
                                const state::StateReader& parent) {
  SlotPrefetch slots(context.config->suite, parent, transactions);
  Workspace workspace(context, slots);
  begin_block(context, workspace.journal);
  read_ahead(workspace.journal, transactions);
  PartResult block;
  block.receipts.reserve(transactions.size());
  BlockBudget budget(*context.config);
  for (const Transaction* transaction : transactions) {
    if (!prepare_proofs(*transaction, block.receipts)) break;
    prefetch_after(transactions, block.receipts.size());
    workspace.journal.begin_transaction();
    auto receipt = run_told(workspace, *context.config, *transaction, context.tracer);
    if (!receipt) return pass(receipt);
    const bool fits = budget.admits(block.receipts.size(), *receipt);
    workspace.journal.end_transaction(fits);
    if (!fits) break;
    slots.after_transaction(block.receipts.size());
    block.receipts.push_back(std::move(*receipt));
  }
  block.diff = TRY(workspace.journal.diff());
  return block;
}

Result<ExecutedBlock> execute_serially(const BlockContext& context, std::span<const Transaction* const> transactions,
                                       const state::StateReader& parent, ParallelExecution* parallel) {
  // A tracer must not see a run that is discarded.
  const bool has_threads = parallel != nullptr && parallel->threads >= 2 && context.tracer == nullptr;
  auto result = TRY(run_with_parallel_proofs(context, has_threads ? &parallel->for_each : nullptr,
                                             [&] { return run_serially(context, transactions, parent); }));
  ExecutedBlock block;
  block.receipts = std::move(result.receipts);
  TRY(make_header(context, transactions, [&] { return std::move(result.diff); }, parallel, block));
  return block;
}

// Returns the recipient's account with the fees of all parts, or an empty diff if at most one part changed it. Parts
// without conflicts can have changed it only by paying fees. The arithmetic wraps, because a remote part may be wrong.
state::StateDiff summed_fees(const Address& recipient, std::span<const PartResult> results) {
  const auto decode = [](const std::optional<BytesView>& row) {
    return row ? tars::decode<state::Account>(*row).value_or(state::Account()) : state::Account();
  };
  const auto key = state::account_key(recipient);
  state::StateDiff::Before before;
  U256 fees;
  std::size_t count = 0;
  for (const PartResult& result : results) {
    const auto places = std::views::iota(std::size_t{0}, result.diff.size());
    const auto at =
        std::ranges::lower_bound(places, as_text(key), {}, [&](std::size_t i) { return as_text(result.diff[i].key); });
    if (at == places.end() || !equal(result.diff[*at].key, key)) continue;
    ++count;
    before = result.diff.before(*at);
    std::ignore = add_to(fees, decode(result.diff[*at].value).balance);
    std::ignore = subtract_from(fees, decode(before).balance);
  }
  state::StateDiff sum;
  if (count < 2 || fees.is_zero()) return sum;
  state::Account account = decode(before);
  std::ignore = add_to(account.balance, fees);
  sum.put(key, tars::encode(account), before);
  return sum;
}

// Takes the diffs and merges them by halves: with sixteen parts a change is copied four times. Apart from the fees, two
// parts have a key in common only with the same value, as when both deployed the same code.
state::StateDiff joined_diff(std::span<PartResult> results) {
  if (results.size() == 1) return std::move(results.front().diff);
  const std::size_t half = results.size() / 2;
  return state::StateDiff::merged(joined_diff(results.first(half)), joined_diff(results.subspan(half)));
}

// Takes the receipts, `count` in all, and puts them in the order of the block.
std::vector<Receipt> joined_receipts(std::span<PartResult> results, std::size_t count) {
  std::vector<Receipt> receipts(count);
  for (PartResult& result : results)
    for (std::size_t i = 0; i < result.indices.size(); ++i) {
      CHECK(result.indices[i] < count);
      receipts[result.indices[i]] = std::move(result.receipts[i]);
    }
  return receipts;
}

// One block on its way through the threads that it may use.
struct ParallelRun {
  const BlockContext& context;
  std::span<const Transaction* const> transactions;
  const state::StateReader& parent;
  ParallelExecution& parallel;
  const RemoteExecution* remote = nullptr;

  Result<ExecutedBlock> run() const {
    auto block = in_parts();
    if (!block) return block;
    for (std::size_t index = 0; index < block->receipts.size(); ++index) {
      prefetch_after(transactions, block->run[index]);
      parallel.gas_history.record(*transactions[block->run[index]], block->receipts[index].gas_used);
    }
    return block;
  }

  Result<ExecutedBlock> in_parts() const {
    const BlockNumber number = context.head.number;
    if (remote != nullptr && remote->threads < 2) return in_order(SerialReason::one_thread);
    if (remote != nullptr ? transactions.size() < 2 : !parallel.pays_off(transactions.size()))
      return in_order(SerialReason::few);
    if (!parallel.contention.pays_off(number)) return in_order(SerialReason::backing_off);
    auto parts = predict_parts();
    if (parts.empty()) return in_order(SerialReason::one_party);
    auto outcome =
        TRY(remote != nullptr ? run_rounds(*context.config, transactions.size(), std::move(parts), remote->run)
                              : run_parts(context, transactions, parent, std::move(parts), parallel.for_each));
    for (const Address& account : outcome.contended) parallel.contention.add_conflict(account, number);
    if (outcome.results.empty()) {
      parallel.contention.mispredicted(number);
      return in_order(SerialReason::conflicts);
    }
    auto block = join_parts(context, transactions, std::move(outcome.results), &parallel);
    if (!block) return block;
    if (outcome.critical_path_gas > block->header.gas_used) parallel.contention.mispredicted(number);
    else parallel.contention.predicted();
    return block;
  }

  // Empty when the block is better run serially.
  std::vector<std::vector<std::uint32_t>> predict_parts() const {
    // Each part has to be worth an EVM and a journal of its own.
    const std::size_t parts_max =
        remote != nullptr
            ? std::min(remote->threads, transactions.size())
            : std::clamp<std::size_t>(transactions.size() / (parallel.few_transactions + 1), 2, parallel.threads);
    const auto declared = [this, suite = context.config->suite](const Transaction& call) {
      if (auto keys = precompiled::conflict_keys(suite, call)) return keys;
      return parallel.conflict_fields.of(suite, call, parent);
    };
    return partition(transactions, parts_max, parallel.contention, parallel.gas_history, context.head.number, declared);
  }

  Result<ExecutedBlock> in_order(SerialReason reason) const {
    auto block = remote != nullptr && remote->takes_whole_block
                     ? as_one_part()
                     : execute_serially(context, transactions, parent, &parallel);
    if (block) block->serial_reason = reason;
    return block;
  }

  Result<ExecutedBlock> as_one_part() const {
    Part whole{.indices = std::vector<std::uint32_t>(transactions.size()), .begins_block = true, .is_whole = true};
    std::iota(whole.indices.begin(), whole.indices.end(), 0u);
    const Part* const parts[] = {&whole};
    auto results = TRY(remote->run(parts, nullptr));
    return join_parts(context, transactions, std::move(results), &parallel);
  }
};

}  // namespace

void complete_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                    state::StateDiff diff, ExecutedBlock& block) {
  const auto made = make_header(context, transactions, [&] { return std::move(diff); }, nullptr, block);
  CHECK(made.has_value());  // only tries are read
}

Result<ExecutedBlock> join_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                                 std::vector<PartResult> results, ParallelExecution* parallel) {
  ExecutedBlock block{.parts = 0};
  std::size_t count = 0;
  for (const PartResult& result : results) {
    count += result.indices.size();
    if (!result.indices.empty()) ++block.parts;
  }
  CHECK(!results.empty() && count <= transactions.size());
  block.receipts = joined_receipts(results, count);
  const auto take_diff = [&] {
    const state::StateDiff fees = summed_fees(fee_recipient(context), results);
    return fees.empty() ? joined_diff(results) : state::StateDiff::merged(fees, joined_diff(results));
  };
  TRY(make_header(context, transactions, take_diff, parallel, block));
  return block;
}

Result<ExecutedBlock> execute_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                                    const state::StateReader& parent, ParallelExecution* parallel) {
  if (parallel != nullptr && parallel->threads >= 2 && context.tracer == nullptr)
    return ParallelRun{context, transactions, parent, *parallel}.run();
  auto block = execute_serially(context, transactions, parent, parallel);
  if (block) block->serial_reason = SerialReason::one_thread;
  return block;
}

Result<ExecutedBlock> execute_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                                    const state::StateReader& parent, ParallelExecution& parallel,
                                    const RemoteExecution& remote) {
  CHECK(context.tracer == nullptr);
  return ParallelRun{context, transactions, parent, parallel, &remote}.run();
}

}  // namespace hanse::executor
