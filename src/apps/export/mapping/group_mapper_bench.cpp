// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Maps blocks of ERC-20 transfers to all fixed tables, an event table and a method table: six rows per transaction.
#include <benchmark/benchmark.h>

#include "apps/export/mapping/test_chain.hpp"

namespace hanse::exporter::mapping {
namespace {

void MapTokenTransfers(benchmark::State& run) {
  const MappingOptions options = test_options(R"(
      event Transfer(address indexed from, address indexed to, uint value)
      function transfer(address to, uint value) returns (bool))");
  const U256 amount = U256::from_decimal("1234500000000000000000").value();
  const Transaction call = test_call(1, "transfer(address,uint256)", abi::encode({U256(3), amount}));
  const Receipt receipt{.output = abi::encode({U256(1)}),
                        .logs = {test_log(1, "Transfer(address,address,uint256)", {2, 3}, abi::encode({amount}))}};
  SourceBlock block = test_block(std::vector(run.range(), call), std::vector(run.range(), receipt));
  const auto mapper = make_group_mapper(options, {}, 0, {}).value();
  while (run.KeepRunningBatch(run.range())) {
    Batch batch;
    block.number = mapper->next_block();
    mapper->add_block(block, batch);
    mapper->finish_batch(batch);
    benchmark::DoNotOptimize(batch);
  }
}
BENCHMARK(MapTokenTransfers)->Arg(100)->Arg(10'000);

}  // namespace

}  // namespace hanse::exporter::mapping
