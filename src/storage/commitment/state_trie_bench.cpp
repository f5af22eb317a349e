// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <benchmark/benchmark.h>

#include "storage/commitment/cached_state.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/commitment/test_state.hpp"

namespace hanse::commitment {
namespace {

state::StateDiff block_of(std::vector<Address> addresses, std::uint64_t nonce) {
  std::ranges::sort(addresses);
  addresses.erase(std::ranges::unique(addresses).begin(), addresses.end());
  state::StateDiff diff;
  for (const Address& address : addresses)
    diff.put(state::account_key(address), tars::encode(state::Account{nonce << 30, nonce}));
  return diff;
}

// Blocks that read and change so many accounts, drawn evenly from so many; all nodes are in memory.
void change_accounts(benchmark::State& bench) {
  std::vector<Address> all(static_cast<std::size_t>(bench.range(1)));
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = RandomState::address(i);
  NodeCache cache(all.size() * 320);
  Trie trie{.cache = &cache};
  const auto add = [&](const state::StateDiff& block) {
    const TrieDiffPtr diff = commit(trie, block).value();
    trie.root = diff->root;
    cache.add(*diff);
    cache.trim();
  };
  add(block_of(all, 1));
  Prng prng(1);
  std::uint64_t nonce = 1;
  const auto next_block = [&] {
    std::vector<Address> some(static_cast<std::size_t>(bench.range(0)));
    for (Address& address : some) address = all[prng.below(all.size())];
    return block_of(std::move(some), ++nonce);
  };
  for (int i = 0; i < 200; ++i) add(next_block());  // From then on, the memory of replaced nodes is reused.
  while (bench.KeepRunning()) {
    bench.PauseTiming();
    const state::StateDiff block = next_block();
    std::vector<BytesView> keys;
    for (const auto& [key, value] : block) keys.push_back(key);
    bench.ResumeTiming();
    benchmark::DoNotOptimize(read_cached(trie.suite, cache, cache.version(), keys));
    add(block);
  }
  bench.SetItemsProcessed(bench.iterations() * bench.range(0));
  bench.counters["MiB"] = static_cast<double>(cache.bytes() >> 20);
}
BENCHMARK(change_accounts)->ArgsProduct({{1, 1'000}, {100'000, 1'000'000}})->Iterations(1'000);

}  // namespace
}  // namespace hanse::commitment
