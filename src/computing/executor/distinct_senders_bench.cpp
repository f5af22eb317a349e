// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks of ERC-20 transfers from distinct senders to random holders, each executed on two undecided ancestors. The
// time includes receipts, blooms and the tries of transactions and receipts, but no state trie or database. The
// argument is the number of partitions. They run on one thread, so that the time shows what partitioning costs.
#include <benchmark/benchmark.h>

#include "base/prng.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/executor/token.hpp"
#include "storage/state/flat_map.hpp"
#include "storage/state/overlay_stack.hpp"

namespace hanse::executor {
namespace {

constexpr std::uint32_t kHolders = 100'000, kBlockSize = 1000, kAncestors = 2;

// A hash table that counts reads. Searching MapState's tree would take longer than executing the transfers.
struct HashedState final : state::StateReader {
  state::FlatMap<Bytes, Bytes> rows;
  mutable Bytes sought;
  mutable std::size_t reads = 0;

  Result<std::optional<Bytes>> get(BytesView key) const override {
    ++reads;
    sought.assign(key.begin(), key.end());
    const std::uint32_t at = rows.find(sought);
    return at == state::kAbsent ? std::nullopt : std::optional(rows[at]);
  }
};

struct Load {
  Chain chain;
  HashedState stored;
  std::vector<Transaction> transfers;
  std::vector<const Transaction*> order;  // shuffled, because a node's transactions are scattered in memory

  Load() {
    chain.config.features.set(Feature::governance);
    chain.config.features.set(Feature::execution_v2);
    const auto deployment = chain.web3(address(kHolders), std::nullopt, 0, token::deployment(0));
    const Address contract = *chain.append({deployment}).receipts[0].contract_address;
    for (const auto& [key, value] : chain.state.rows) stored.rows.insert(key, value);
    Prng prng(1);
    transfers.reserve(kHolders);
    for (std::uint32_t i = 0; i < kHolders; ++i) {
      Bytes preimage = token::padded(address(i));
      append(preimage, Hash());
      const auto key = state::slot_key(contract, hash_of(Suite::standard, preimage));
      stored.rows.insert(to_bytes(key), to_bytes(U256(100).to_be()));
      const Address to = address(static_cast<std::uint32_t>(prng.below(kHolders)));
      transfers.push_back(chain.web3(address(i), contract, 0, token::transfer(to, 1)));
      transfers.back().encoded.resize(170);
      order.push_back(&transfers.back());
      std::swap(order.back(), order[prng.below(order.size())]);
    }
  }

  ExecutedBlock execute(std::size_t index, std::vector<const state::StateDiff*> ancestors,
                        ParallelExecution* parallel) const {
    const state::OverlayStack parent(stored, std::move(ancestors));
    BlockContext context = chain.context();
    context.commit = [](const state::StateDiff&) { return commitment::TrieDiffPtr(); };
    auto block = execute_block(context, std::span(order).subspan(index * kBlockSize, kBlockSize), parent, parallel);
    CHECK(block && block->receipts.size() == kBlockSize && block->receipts.back().status == 0);
    return std::move(*block);
  }
};

void Erc20DistinctSenders(benchmark::State& run) {
  static const Load load;
  const auto first = load.execute(0, {}, nullptr).diff;
  const auto second = load.execute(1, {first.get()}, nullptr).diff;
  ParallelExecution parallel{.threads = static_cast<std::size_t>(run.range(0))};
  parallel.for_each = [](std::size_t count, const auto& each) {
    for (std::size_t i = 0; i < count; ++i) each(i);
  };
  load.stored.reads = 0;
  std::size_t blocks = 0;
  while (run.KeepRunning()) {
    const std::size_t index = kAncestors + blocks++ % (kHolders / kBlockSize - kAncestors);
    const auto block = load.execute(index, {second.get(), first.get()}, &parallel);
    CHECK(block.parts == parallel.threads);
  }
  run.SetItemsProcessed(run.iterations() * kBlockSize);
  run.counters["reads_per_tx"] = static_cast<double>(load.stored.reads) / static_cast<double>(blocks * kBlockSize);
}
BENCHMARK(Erc20DistinctSenders)->Arg(1)->Arg(2)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace hanse::executor
