// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/make_header.hpp"

#include <initializer_list>

#include "codec/tars.hpp"
#include "computing/executor/prefetch.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "storage/commitment/list_trie.hpp"

namespace hanse::executor {
namespace {

// Removes the receipts of invalid transactions, and returns the transactions that ran.
std::vector<const Transaction*> skip_invalid(const GroupConfig& config,
                                             std::span<const Transaction* const> transactions, ExecutedBlock& block,
                                             HeaderExtra& extra) {
  std::vector<const Transaction*> ran;
  ran.reserve(block.receipts.size());
  block.run.clear();
  for (std::uint32_t place = 0; place < transactions.size(); ++place) {
    if (place >= block.receipts.size()) {
      extra.not_run.push_back(place);
    } else if (const auto reason = skip_reason(config, block.receipts[place])) {
      extra.not_run.push_back(place);
      block.skipped.emplace_back(place, *reason);
    } else {
      block.run.push_back(place);
      ran.push_back(transactions[place]);
    }
  }
  if (!block.skipped.empty())
    std::erase_if(block.receipts, [&](const Receipt& receipt) { return skip_reason(config, receipt).has_value(); });
  return ran;
}

// Sets each receipt's position in the block, and the block's total gas.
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
  leaves.reserve(run.size());
  for (const Transaction* transaction : run) leaves.push_back(transaction->hash);
  return merkle_root(suite, std::move(leaves));
}

Hash root_of_receipts(Suite suite, std::span<const Receipt> receipts) {
  std::vector<Hash> leaves(receipts.size());
  receipt_hashes(suite, receipts, leaves);
  return merkle_root(suite, std::move(leaves));
}

// Runs the jobs, in parallel if that pays off for `count` transactions.
void run_jobs(ParallelExecution* parallel, std::size_t count, std::initializer_list<std::function<void()>> jobs) {
  const auto do_one = [&](std::size_t i) { jobs.begin()[i](); };
  if (parallel != nullptr && parallel->pays_off(count))
    (parallel->for_each_job ? parallel->for_each_job : parallel->for_each)(jobs.size(), do_one);
  else
    for (std::size_t i = 0; i < jobs.size(); ++i) do_one(i);
}

Result<void> add_roots(const BlockContext& context, std::span<const Transaction* const> run,
                       const std::function<state::StateDiff()>& take_diff, ParallelExecution* parallel,
                       ExecutedBlock& block, HeaderExtra& extra, Bloom& bloom) {
  const Suite suite = context.config->suite;
  Result<commitment::TrieDiffPtr> tries;
  const auto of_state = [&] {
    block.diff = std::make_shared<const state::StateDiff>(take_diff());
    if (context.commit) tries = context.commit(*block.diff);
    else block.header.state_root = state::write_set_root(suite, *block.diff);
  };
  const auto of_receipts = [&] { block.header.receipts_root = root_of_receipts(suite, block.receipts); };
  const auto of_receipts_trie = [&] {
    if (context.commit)
      extra.receipts_trie = commitment::list_root(suite, commitment::receipt_leaves(run, block.receipts, bloom));
  };
  const auto of_transactions = [&] {
    block.header.transactions_root = root_of_transactions(suite, run);
    if (!context.commit) return;
    for (const Transaction* tx : run) prefetch(tx->encoded.data(), tx->encoded.size());
    extra.transactions_trie = commitment::list_root(suite, commitment::transaction_leaves(run));
  };
  run_jobs(parallel, run.size(), {of_state, of_receipts_trie, of_transactions, of_receipts});
  if (!tries) return pass(tries);
  block.tries = std::move(*tries);
  if (block.tries) {
    block.header.state_root = block.tries->root;
    extra.state_root_scheme = kTrieScheme;
  }
  return {};
}

void add_ethereum_hash(const BlockContext& context, const BlockHeader& header, const Bloom& bloom, HeaderExtra& extra) {
  const EthereumHead head{.parent_hash = context.block_hash(header.number - 1),
                          .transactions_root = extra.transactions_trie.value_or(Hash()),
                          .receipts_root = extra.receipts_trie.value_or(Hash()),
                          .gas_limit = context.config->block_gas_limit};
  extra.ethereum_hash = ethereum_hash(header, head, bloom, context.prevrandao.value_or(mix_hash_of(header)));
  extra.ethereum_parent = head.parent_hash;
  extra.gas_limit = head.gas_limit;
}

}  // namespace

Result<void> make_header(const BlockContext& context, std::span<const Transaction* const> transactions,
                         const std::function<state::StateDiff()>& take_diff, ParallelExecution* parallel,
                         ExecutedBlock& block) {
  const GroupConfig& config = *context.config;
  HeaderExtra extra{.epoch = context.head.epoch, .first_view = context.head.first_view, .proposal = context.proposal};
  const auto ran = skip_invalid(config, transactions, block, extra);
  place_receipts(context.head.number, block);
  Bloom bloom;
  TRY(add_roots(context, ran, take_diff, parallel, block, extra, bloom));
  block.next_config = precompiled::next_config(config, *block.diff);
  extra.next_config = config_hash(block.next_config ? *block.next_config : config);
  BlockHeader& header = block.header;
  header.number = context.head.number;
  header.parent_hash = context.parent_header;
  header.timestamp_ms = context.head.time_ms;
  header.sealer = context.head.proposer;
  for (const Sealer& sealer : config.sealers) {
    header.sealer_list.push_back(sealer.node);
    header.weights.push_back(static_cast<std::int64_t>(sealer.weight));
  }
  if (block.tries && config.features.has(Feature::ethereum_header)) add_ethereum_hash(context, header, bloom, extra);
  block.ethereum_hash = extra.ethereum_hash;
  header.extra_data = tars::encode(extra);
  block.header_hash = header_hash(config.suite, header);
  return {};
}

}  // namespace hanse::executor
