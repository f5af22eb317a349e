// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The conversions that do the most work per unit of gas. The counter is the time per gas.
#include <benchmark/benchmark.h>

#include "codec/scale.hpp"
#include "computing/liquid/transcode.hpp"

namespace hanse::liquid {
namespace {

// Converts a list of `count` items, each of which is one zero byte in SCALE.
void Convert(benchmark::State& run, std::string_view item, std::size_t count, bool is_to_scale) {
  const std::string types = fmt::format("({}[])", item);
  Bytes scale;
  scale::append_bytes(scale, Bytes(count));
  const Bytes abi = to_abi(types, scale).value();
  std::uint64_t gas_used = 0;
  const ConversionHooks hooks{.charge = [&](std::uint64_t gas) {
    gas_used += gas;
    return Result<void>();
  }};
  while (run.KeepRunning())
    benchmark::DoNotOptimize((is_to_scale ? to_scale(types, abi, hooks) : to_abi(types, scale, hooks)).value());
  run.counters["per_gas"] = {static_cast<double>(gas_used), benchmark::Counter::kIsRate | benchmark::Counter::kInvert};
}

constexpr std::string_view kNestedBool = "((((((((((((((bool))))))))))))))";
BENCHMARK_CAPTURE(Convert, types_only, kNestedBool, 0, true);
BENCHMARK_CAPTURE(Convert, nested_to_scale, kNestedBool, 10'000, true);
BENCHMARK_CAPTURE(Convert, nested_to_abi, kNestedBool, 10'000, false);
BENCHMARK_CAPTURE(Convert, integers_to_scale, "int8", 10'000, true);
BENCHMARK_CAPTURE(Convert, empty_lists_to_scale, "bool[]", 10'000, true);
BENCHMARK_CAPTURE(Convert, empty_lists_to_abi, "bool[]", 10'000, false);

}  // namespace
}  // namespace hanse::liquid
