// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <benchmark/benchmark.h>

#include "storage/commitment/node_cache.hpp"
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

// Blocks that change so many accounts, drawn evenly from so many; all nodes are in memory.
void change_accounts(benchmark::State& bench) {
  std::vector<Address> all(static_cast<std::size_t>(bench.range(1)));
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = RandomState::address(i);
  NodeCache cache(all.size() * 320);
  Trie trie{.find = [&](BytesView key, const Hash& hash) { return cache.find(key, hash); }, .cache = &cache};
  const auto add = [&](const state::StateDiff& block) {
    const TrieDiffPtr diff = commit(trie, block).value();
    trie.root = diff->root;
    cache.add(*diff);
    cache.trim();
  };
  add(block_of(all, 1));
  Prng prng(1);
  for (std::uint64_t nonce = 2; bench.KeepRunning(); ++nonce) {
    bench.PauseTiming();
    std::vector<Address> some(static_cast<std::size_t>(bench.range(0)));
    for (Address& address : some) address = all[prng.below(all.size())];
    const state::StateDiff block = block_of(std::move(some), nonce);
    bench.ResumeTiming();
    add(block);
  }
  bench.SetItemsProcessed(bench.iterations() * bench.range(0));
  bench.counters["MiB"] = static_cast<double>(cache.bytes() >> 20);
}
BENCHMARK(change_accounts)->ArgsProduct({{1, 1'000}, {100'000, 1'000'000}})->MinTime(1);

}  // namespace
}  // namespace hanse::commitment
