// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/execute_block.hpp"

#include <algorithm>

#include "computing/executor/begin_block.hpp"
#include "computing/executor/make_header.hpp"
#include "computing/executor/run_parts.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/precompiled/precompiled.hpp"

namespace hanse::executor {
namespace {

// Runs transactions in order until one would bring the block above a limit; that one is undone and ends the block.
// This function defines the result of a block.
Result<ExecutedBlock> execute_serially(const BlockContext& context, std::span<const Transaction* const> transactions,
                                       const state::StateReader& parent, ParallelExecution* parallel) {
  Workspace workspace(context, parent);
  begin_block(context, workspace.journal);
  read_ahead(workspace.journal, transactions);
  ExecutedBlock block;
  BlockBudget budget(*context.config);
  for (const Transaction* transaction : transactions) {
    workspace.journal.begin_transaction();
    auto receipt = run_told(workspace, *context.config, *transaction, context.tracer);
    if (!receipt) return pass(receipt);
    const bool fits = budget.admits(block.receipts.size(), *receipt);
    workspace.journal.end_transaction(fits);
    if (!fits) break;
    block.receipts.push_back(std::move(*receipt));
  }
  auto diff = workspace.journal.diff();
  if (!diff) return pass(diff);
  if (auto made = make_header(context, transactions, [&] { return std::move(*diff); }, parallel, block); !made)
    return pass(made);
  return block;
}

// Takes the diffs and merges them by halves: with sixteen parts a change is copied four times. Two parts have a key in
// common only with the same value, as when both deployed the same code.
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

// Empty when the block is better run serially.
std::vector<std::vector<std::uint32_t>> predict_parts(const BlockContext& context,
                                                      std::span<const Transaction* const> transactions,
                                                      const state::StateReader& parent, ParallelExecution& parallel) {
  const BlockNumber number = context.head.number;
  if (!parallel.pays_off(transactions.size()) || !parallel.contention.pays_off(number)) return {};
  // Each part has to be worth an EVM and a journal of its own.
  const std::size_t parts_max =
      std::clamp<std::size_t>(transactions.size() / (parallel.few_transactions + 1), 2, parallel.threads);
  const auto declared = [&, suite = context.config->suite](const Transaction& call) {
    if (auto keys = precompiled::conflict_keys(suite, call)) return keys;
    return parallel.conflict_fields.of(suite, call, parent);
  };
  return partition(transactions, parts_max, parallel.contention, parallel.gas_history, number, declared);
}

Result<ExecutedBlock> execute_in_parallel(const BlockContext& context, std::span<const Transaction* const> transactions,
                                          const state::StateReader& parent, ParallelExecution& parallel) {
  auto parts = predict_parts(context, transactions, parent, parallel);
  if (parts.empty()) return execute_serially(context, transactions, parent, &parallel);
  auto outcome = run_parts(context, transactions, parent, std::move(parts), parallel.for_each);
  if (!outcome) return pass(outcome);
  const BlockNumber number = context.head.number;
  for (const Address& account : outcome->contended) parallel.contention.add_conflict(account, number);
  if (outcome->results.empty()) {
    parallel.contention.mispredicted(number);
    return execute_serially(context, transactions, parent, &parallel);
  }
  auto block = join_parts(context, transactions, std::move(outcome->results), &parallel);
  if (!block) return block;
  if (outcome->critical_path_gas > block->header.gas_used) parallel.contention.mispredicted(number);
  else parallel.contention.predicted();
  return block;
}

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
  if (auto made = make_header(context, transactions, [&] { return joined_diff(results); }, parallel, block); !made)
    return pass(made);
  return block;
}

Result<ExecutedBlock> execute_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                                    const state::StateReader& parent, ParallelExecution* parallel) {
  if (parallel == nullptr || parallel->threads < 2 || context.tracer != nullptr)
    return execute_serially(context, transactions, parent, parallel);
  auto block = execute_in_parallel(context, transactions, parent, *parallel);
  if (!block) return block;
  for (std::size_t index = 0; index < block->receipts.size(); ++index)
    parallel->gas_history.record(*transactions[index], block->receipts[index].gas_used);
  return block;
}

}  // namespace hanse::executor
