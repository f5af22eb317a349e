// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A block of 24 disjoint transactions of some milliseconds each, at executors of one thread. The column CPU is the
// node's execution strand: the serial work that bounds what more executors gain.
#include <benchmark/benchmark.h>

#include "node/executors/test_blocks.hpp"

namespace hanse::node::executors {
namespace {

void heavy_block(benchmark::State& state) {
  TestBlocks site(kOnce);
  for (std::int64_t i = 0; i < state.range(0); ++i) site.add();
  const auto transactions = site.calls(24, 1'000'000);
  for ([[maybe_unused]] auto _ : state) CHECK(site.execute(transactions).has_value());
}
BENCHMARK(heavy_block)->ArgName("executors")->DenseRange(0, 2)->UseRealTime()->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace hanse::node::executors
