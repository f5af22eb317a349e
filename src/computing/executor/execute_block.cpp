// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/execute_block.hpp"

#include <atomic>
#include <initializer_list>
#include <numeric>

#include "codec/tars.hpp"
#include "computing/executor/begin_block.hpp"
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

// Whom a transaction pays and who sends it: known before it runs.
void read_ahead(state::Journal& journal, std::span<const Transaction* const> transactions) {
  std::vector<Address> named;
  for (const Transaction* transaction : transactions) {
    named.push_back(transaction->sender);
    if (transaction->to) named.push_back(*transaction->to);
  }
  journal.read_ahead(named);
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

// What transactions of a block took, added by any thread.
class Room {
 public:
  explicit Room(const GroupConfig& config) : gas_limit_(config.block_gas_limit) {}

  // Whether the block has room for all that came so far.
  bool takes(const Receipt& receipt) {
    std::uint64_t size = receipt.output.size();
    for (const LogEntry& log : receipt.logs) size += state::size_of(log);
    gas_ += receipt.gas_used;
    size_ += size;
    return !is_exceeded();
  }
  bool is_exceeded() const { return gas_ > gas_limit_ || size_ > kReceiptsSizeMax; }

 private:
  static constexpr std::uint64_t kReceiptsSizeMax = 32u << 20;   // logs and output: a rule, like the gas limit

  const std::uint64_t gas_limit_;
  std::atomic<std::uint64_t> gas_{0}, size_{0};
};

// Runs transactions in order until one would bring the block above a limit; that one is undone and ends the block.
// The first runs whatever it takes, or it could never run.
Result<void> run_in_order(const BlockContext& context, std::span<const Transaction* const> transactions,
                          const state::StateReader& parent, ParallelExecution* parallel, ExecutedBlock& block) {
  Workspace workspace(context, parent);
  begin_block(context, workspace.journal);
  read_ahead(workspace.journal, transactions);
  Room room(*context.config);
  for (const Transaction* transaction : transactions) {
    workspace.journal.begin_transaction();
    auto receipt = run_told(workspace, *context.config, *transaction, context.tracer);
    if (!receipt) return pass(receipt);
    const bool fits = room.takes(*receipt) || block.receipts.empty();
    workspace.journal.end_transaction(fits);
    if (!fits) break;
    block.receipts.push_back(std::move(*receipt));
  }
  auto diff = workspace.journal.diff();
  if (!diff) return pass(diff);
  add_roots(context, transactions.first(block.receipts.size()), std::move(*diff), parallel, block);
  return {};
}

// Some transactions of a block, in order, upon the parent's state: as if the others were not there; or what comes
// before all of them. Stops, with nothing to use, where all parts together take more than the block has room for.
struct Part {
  std::span<const std::uint32_t> places;
  std::unique_ptr<Workspace> workspace;
  Result<state::StateDiff> diff;

  Result<state::StateDiff> run(const BlockContext& context, std::span<const Transaction* const> transactions,
                               const state::StateReader& parent, Room& room, std::vector<Receipt>& receipts) {
    workspace = std::make_unique<Workspace>(context, parent);
    if (places.empty()) begin_block(context, workspace->journal);
    std::vector<const Transaction*> own;
    for (const std::uint32_t place : places) own.push_back(transactions[place]);
    read_ahead(workspace->journal, own);
    for (const std::uint32_t place : places) {
      workspace->journal.begin_transaction();
      auto receipt = run_transaction(*workspace, *context.config, *transactions[place]);
      if (!receipt) return pass(receipt);
      workspace->journal.end_transaction(true);
      if (!room.takes(*receipt)) return state::StateDiff{};
      receipts[place] = std::move(*receipt);
    }
    return workspace->journal.diff();
  }
};

std::optional<Address> shared_change(std::span<const Part> parts) {
  for (std::size_t a = 0; a < parts.size(); ++a)
    for (std::size_t b = a + 1; b < parts.size(); ++b)
      if (const auto shared = parts[a].workspace->journal.shared_change(parts[b].workspace->journal)) return shared;
  return std::nullopt;
}

// By halves: with sixteen parts a change is copied four times. Takes their diffs.
state::StateDiff joined(std::span<Part> parts) {
  if (parts.size() == 1) return std::move(*parts.front().diff);
  return state::StateDiff::merged(joined(parts.first(parts.size() / 2)), joined(parts.subspan(parts.size() / 2)));
}

// Parts of the block at once. Where none changed what another one met, and all of it fits, that is what serial order gives;
// where not, false: nothing of it is used. An error of a part counts: it ran upon a true state.
Result<bool> run_in_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                          const state::StateReader& parent, ParallelExecution& parallel, ExecutedBlock& block) {
  const BlockNumber number = context.head.number;
  if (!parallel.pays_off(transactions.size()) || !parallel.contention.pays_off(number)) return false;
  const Suite suite = context.config->suite;
  // A part takes an EVM and a journal of its own, and is compared with every other one.
  const std::size_t parts_max =
      std::clamp<std::size_t>(transactions.size() / (parallel.few_transactions + 1), 2, parallel.threads);
  const auto places = partition(transactions, parts_max, parallel.contention, number, [&](const Transaction& call) {
    auto rows = precompiled::conflict_keys(suite, call);
    return rows ? rows : parallel.conflict_fields.of(suite, call, parent);
  });
  if (places.empty()) return false;
  std::vector<Part> parts(places.size() + 1);  // the last one begins the block
  Room room(*context.config);
  block.receipts.resize(transactions.size());
  parallel.for_each(parts.size() + 1, [&](std::size_t i) {
    if (i == parts.size()) {
      block.header.transactions_root = root_of_transactions(suite, transactions);
      return;
    }
    if (i < places.size()) parts[i].places = places[i];
    parts[i].diff = parts[i].run(context, transactions, parent, room, block.receipts);
  });
  for (const Part& part : parts)
    if (!part.diff) return std::unexpected(part.diff.error());
  const auto mispredicted = [&](std::optional<Address> met_in) {
    parallel.contention.mispredicted(number, met_in);
    block = {};
    return false;
  };
  if (room.is_exceeded()) return mispredicted({});
  // They are joined while another thread finds out whether they may be. Leaves of the roots are hashed here and not
  // within the parts, which would take as much longer as joining would take less.
  std::optional<Address> met_in;
  do_all(&parallel, transactions.size(),
         {[&] {
            block.diff = std::make_shared<const state::StateDiff>(joined(parts));
            block.header.state_root = state::write_set_root(suite, *block.diff);
          },
          [&] {
            place_receipts(number, block);
            block.header.receipts_root = root_of_receipts(suite, block.receipts);
          },
          [&] {
            met_in = shared_change(parts);
            for (Part& part : parts) part.workspace.reset();
          }});
  block.parts = places.size();
  if (met_in) return mispredicted(met_in);
  parallel.contention.predicted();
  return true;
}

Result<void> run(const BlockContext& context, std::span<const Transaction* const> transactions,
                 const state::StateReader& parent, ParallelExecution* parallel, ExecutedBlock& block) {
  if (parallel != nullptr && context.tracer == nullptr) {
    const auto done = run_in_parts(context, transactions, parent, *parallel, block);
    if (!done) return pass(done);
    if (*done) return {};
  }
  return run_in_order(context, transactions, parent, parallel, block);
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

}  // namespace

void complete_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                    state::StateDiff diff, ExecutedBlock& block) {
  add_roots(context, transactions, std::move(diff), nullptr, block);
  block.run.resize(block.receipts.size());
  std::iota(block.run.begin(), block.run.end(), 0u);
  fill_header(context, transactions.size(), block);
}

Result<ExecutedBlock> execute_block(const BlockContext& context, std::span<const Transaction* const> transactions,
                                    const state::StateReader& parent, ParallelExecution* parallel) {
  ExecutedBlock block;
  if (const auto ran = run(context, transactions, parent, parallel, block); !ran) return pass(ran);
  block.run.resize(block.receipts.size());
  std::iota(block.run.begin(), block.run.end(), 0u);
  block.next_config = precompiled::next_config(*context.config, *block.diff);
  fill_header(context, transactions.size(), block);
  return block;
}

}  // namespace hanse::executor
