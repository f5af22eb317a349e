// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One heavy transaction on a new journal and EVM, with analysed code and empty storage.
#include <benchmark/benchmark.h>

#include "base/check.hpp"
#include "computing/vm/evm.hpp"
#include "computing/vm/workloads.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::vm {
namespace {

void Workload(benchmark::State& run, const char* function, std::uint64_t n) {
  constexpr std::uint64_t kGas = 100'000'000;
  constexpr Address kSender{{1}}, kContract{{2}};
  state::MapState state;
  state.put_code(Suite::standard, kContract, workloads::code());
  state::CodeCache codes(analyse_code, 1 << 20);
  BlockInfo block{.tx_gas_limit_max = kGas, .gas_limit = kGas};
  const Contracts contracts;
  const Bytes input = workloads::input(function, n);
  std::uint64_t gas_used = 0;
  while (run.KeepRunning()) {
    ++block.number;  // It seeds `hashes`, whose results must not come from a cache.
    state::Journal journal(Suite::standard, state, codes);
    Evm evm(block, journal, contracts);
    journal.begin_transaction();
    const auto outcome = evm.transact({.from = kSender, .to = kContract, .gas_limit = kGas, .input = input});
    CHECK(outcome && outcome->ending == Ending::success);
    gas_used = outcome->gas_used;
  }
  run.counters["gas"] = static_cast<double>(gas_used);
  run.counters["gas_rate"] = {static_cast<double>(gas_used), benchmark::Counter::kIsIterationInvariantRate};
}
BENCHMARK_CAPTURE(Workload, sort, "sort", 200)->Unit(benchmark::kMicrosecond);
BENCHMARK_CAPTURE(Workload, roots, "roots", 100)->Unit(benchmark::kMicrosecond);
BENCHMARK_CAPTURE(Workload, hashes, "hashes", 1000)->Unit(benchmark::kMicrosecond);
BENCHMARK_CAPTURE(Workload, write, "write", 1000)->Unit(benchmark::kMicrosecond);
BENCHMARK_CAPTURE(Workload, read, "read", 5000)->Unit(benchmark::kMicrosecond);

}  // namespace
}  // namespace hanse::vm
