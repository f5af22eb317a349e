// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/execute_block.hpp"

#include <algorithm>
#include <initializer_list>
#include <numeric>

#include "codec/tars.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/run_parts.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/precompiled/precompiled.hpp"

namespace hanse::executor {
namespace {

// Receipts of what ran take their places in the block.
void place_receipts(BlockNumber number, ExecutedBlock& block) {
  std::uint32_t log_count = 0;
  block.header.gas_used = 0;
  for (std::uint32_t index = 0; index < block.receipts.size(); ++index) {
    Receipt& receipt = block.receipts[index];
    block.header.gas_used += receipt.gas_used;
    receipt.block_number = number;
    receipt.transaction_index = index;
    receipt.cumulative_gas_used = block.header.gas_used;
    receipt.first_log_index = log_count;
    log_count += static_cast<std::uint32_t>(receipt.logs.size());
  }
}

Hash root_of_transactions(Suite suite, std::span<const Transaction* const> run) {
  std::vector<Hash> leaves;
  for (const Transaction* transaction : run) leaves.push_back(transaction->hash);
  return merkle_root(suite, std::move(leaves));
}

Hash root_of_receipts(Suite suite, std::span<const Receipt> receipts) {
  std::vector<Hash> leaves(receipts.size());
  receipt_hashes(suite, receipts, leaves);
  return merkle_root(suite, std::move(leaves));
}

// The jobs, at once where there are threads for `count` transactions.
void do_all(ParallelExecution* parallel, std::size_t count, std::initializer_list<std::function<void()>> jobs) {
  const auto do_one = [&](std::size_t i) { jobs.begin()[i](); };
  if (parallel != nullptr && parallel->pays_off(count)) return parallel->for_each(jobs.size(), do_one);
  for (std::size_t i = 0; i < jobs.size(); ++i) do_one(i);
}

void add_roots(const BlockContext& context, std::span<const Transaction* const> run, state::StateDiff diff,
               ParallelExecution* parallel, ExecutedBlock& block) {
  block.diff = std::make_shared<const state::StateDiff>(std::move(diff));
  place_receipts(context.head.number, block);
  const Suite suite = context.config->suite;
  do_all(parallel, block.receipts.size(),
         {[&] { block.header.state_root = state::write_set_root(suite, *block.diff); },
          [&] { block.header.receipts_root = root_of_receipts(suite, block.receipts); },
          [&] { block.header.transactions_root = root_of_transactions(suite, run); }});
}

HeaderExtra header_extra(const BlockContext& context, const GroupConfig& next, std::size_t run_count,
                         std::size_t transaction_count) {
  HeaderExtra extra{.epoch = context.head.epoch,
                    .first_view = context.head.first_view,
                    .next_config = config_hash(next),
                    .proposal = context.proposal};
  for (std::size_t place = run_count; place < transaction_count; ++place)
    extra.not_run.push_back(static_cast<std::uint32_t>(place));
  return extra;
}

void fill_header(const BlockContext& context, std::size_t transaction_count, ExecutedBlock& block) {
  const GroupConfig& config = *context.config;
  block.run.resize(block.receipts.size());
  std::iota(block.run.begin(), block.run.end(), 0u);
  BlockHeader& header = block.header;
  header.number = context.head.number;
  header.parent_hash = context.parent_header;
  header.timestamp_ms = context.head.time_ms;
  header.sealer = context.head.proposer;
  for (const Sealer& sealer : config.sealers) {
    header.sealer_list.push_back(sealer.node);
    header.weights.push_back(static_cast<std::int64_t>(sealer.weight));
  }
  const GroupConfig& next = block.next_config ? *block.next_config : config;
  header.extra_data = tars::encode(header_extra(context, next, block.run.size(), transaction_count));
  block.header_hash = header_hash(config.suite, header);
}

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
  add_roots(context, transactions.first(block.receipts.size()), std::move(*diff), parallel, block);
  block.next_config = precompiled::next_config(*context.config, *block.diff);
  fill_header(context, transactions.size(), block);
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
  ExecutedBlock block = join_parts(context, transactions, std::move(outcome->results), &parallel);
  if (outcome->critical_path_gas > block.header.gas_used) parallel.contention.mispredicted(number);
  else parallel.contention.predicted();
  return block;
}

}  // namespace

void complete_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                    state::StateDiff diff, ExecutedBlock& block) {
  add_roots(context, transactions, std::move(diff), nullptr, block);
  fill_header(context, transactions.size(), block);
}

ExecutedBlock join_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                         std::vector<PartResult> results, ParallelExecution* parallel) {
  ExecutedBlock block{.parts = 0};
  std::size_t count = 0;
  for (const PartResult& result : results) {
    count += result.indices.size();
    if (!result.indices.empty()) ++block.parts;
  }
  CHECK(!results.empty() && count <= transactions.size());
  const Suite suite = context.config->suite;
  const auto add_state = [&] {
    block.diff = std::make_shared<const state::StateDiff>(joined_diff(results));
    block.header.state_root = state::write_set_root(suite, *block.diff);
  };
  const auto add_receipts = [&] {
    block.receipts = joined_receipts(results, count);
    place_receipts(context.head.number, block);
    block.header.receipts_root = root_of_receipts(suite, block.receipts);
  };
  const auto add_transactions = [&] {
    block.header.transactions_root = root_of_transactions(suite, transactions.first(count));
  };
  do_all(parallel, count, {add_state, add_receipts, add_transactions});
  block.next_config = precompiled::next_config(*context.config, *block.diff);
  fill_header(context, transactions.size(), block);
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
