// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The built-in contract without its cache. The counter `gas` is a rate: 50M/s is 50 gas per microsecond. The counter
// `ratio` divides the contract's time by the time that the library alone needs for the same proofs.
#include <benchmark/benchmark.h>

#include <ctime>

#include "client/prover/forger_fixture.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "computing/precompiled/privacy/proof_cache.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::confidential {
namespace {

struct BenchContract {
  const GroupConfig config{.features = Features::newest()};
  state::MapState state;
  state::CodeCache codes{vm::analyse_code, 1 << 20};
  state::Journal journal{Suite::standard, state, codes};
  const vm::BlockInfo block{};
  const vm::Contracts contracts = precompiled::contracts(config);
  vm::Evm evm{block, journal, contracts};

  vm::Answer call(BytesView input) {
    precompiled::clear_proof_cache();
    return contracts.run({.to = kVerifierAddress, .from = kTokenAddress, .input = input, .gas = 10'000'000}, evm);
  }
};

double cpu_seconds(const auto& work) {
  const std::clock_t start = std::clock();
  work();
  return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
}

// The contract and the library alternate, so that both see the same machine.
void measure(benchmark::State& state, const Bytes& input, bool is_valid,
             const std::vector<Statement>& statements = {}) {
  BenchContract contract;
  const vm::Answer answer = contract.call(input);
  CHECK((answer.status == vm::Answered::ok) == is_valid);
  double contract_seconds = 0, library_seconds = 0;
  for ([[maybe_unused]] auto iteration : state) {
    const double seconds = cpu_seconds([&] { contract.call(input); });
    state.SetIterationTime(seconds);
    contract_seconds += seconds;
    library_seconds += cpu_seconds([&] { std::ranges::for_each(statements, is_proven); });
  }
  const auto price = static_cast<double>(answer.gas_used);
  state.counters["price"] = price;
  state.counters["gas"] = price * static_cast<double>(state.iterations()) / contract_seconds;
  if (!statements.empty()) state.counters["ratio"] = contract_seconds / library_seconds;
}

// The arguments are the operation, the bucket count, and the index of the first check that fails, or -1.
void verify_claim(benchmark::State& state) {
  Parties parties;
  parties.context.resize(kContextSizeMax);
  const Bucket bucket = remainder_in(parties.withdrawal({public_bucket(1'000)}, 1'000, 0));
  const std::vector<Bucket> buckets(static_cast<std::size_t>(state.range(1)), bucket);
  const std::uint64_t balance = 1'000 * buckets.size();
  const auto operation = static_cast<Operation>(state.range(0));
  Claim claim = operation == Operation::key          ? parties.key()
                : operation == Operation::transfer   ? parties.transfer(buckets, balance, 1)
                : operation == Operation::withdrawal ? parties.withdrawal(buckets, balance, 1)
                                                     : parties.disclosure(buckets, balance);
  const bool is_valid = state.range(2) < 0;
  std::vector<Statement> statements;
  if (is_valid) {
    for (const Check check : checks_of(operation))
      if (auto statement = statement_of(claim, check)) statements.push_back(std::move(*statement));
  } else {
    // A wrong last scalar is detected only by the proof's final equation.
    const Check check = checks_of(operation)[static_cast<std::size_t>(state.range(2))];
    const Bytes data = statement_of(claim, check)->data;
    std::ranges::search(claim.payload, BytesView(data).last(Point::kSize)).front() ^= 1;
    if (check != Check::zero) forge_zero_proof(claim, parties.sender);
    CHECK(first_failed_check(claim) == check);
  }
  constexpr const char* kNames[] = {"key", "transfer", "withdrawal", "disclosure"};
  state.SetLabel(fmt::format("{} {}", is_valid ? "valid" : "invalid", kNames[state.range(0)]));
  measure(state, call_input(Suite::standard, claim), is_valid, statements);
}
BENCHMARK(verify_claim)
    ->ArgsProduct({{0}, {0}, {-1, 1}})
    ->ArgsProduct({{1}, {1}, {-1, 1, 2, 3, 4, 5, 6}})
    ->ArgsProduct({{1}, {16}, {-1, 6}})
    ->ArgsProduct({{2}, {1, 16}, {-1, 4}})
    ->ArgsProduct({{3}, {1, 16}, {-1, 1}})
    ->UseManualTime()
    ->Iterations(40)
    ->Unit(benchmark::kMicrosecond);

void add_to_bucket(benchmark::State& state) {
  const Bucket bucket = remainder_in(Parties().withdrawal({Bucket()}, 0, 0));
  const bool is_public = state.range(0) == 1;
  state.SetLabel(is_public ? "addAmount" : "add");
  measure(state,
          is_public
              ? call_input(Suite::standard, "addAmount(bytes,uint64)", {as_text(bucket), U256(0xaaaa'aaaa'aaaa'aaaa)})
              : call_input(Suite::standard, "add(bytes,bytes)", {as_text(bucket), as_text(bucket)}),
          true);
}
BENCHMARK(add_to_bucket)->Arg(0)->Arg(1)->UseManualTime()->Iterations(400)->Unit(benchmark::kMicrosecond);

void create_transfer(benchmark::State& state) {
  const Parties parties;
  for ([[maybe_unused]] auto iteration : state) parties.transfer({Bucket()}, 0, 0);
}
BENCHMARK(create_transfer)->Iterations(10)->Unit(benchmark::kMillisecond);

// The argument is the base-2 logarithm of the credits, each of which is as large as the supply allows. The single
// iteration includes building the tables that earlier cases did not need.
void decrypt_bucket(benchmark::State& state) {
  const Parties parties;
  Bucket bucket =
      remainder_in(parties.withdrawal({public_bucket(UINT64_MAX >> state.range(0))}, UINT64_MAX >> state.range(0), 0));
  for (std::int64_t i = 0; i < state.range(0); ++i) bucket = add_buckets(concatenate(std::vector(2, bucket))).value();
  for ([[maybe_unused]] auto iteration : state)
    CHECK(decrypt(parties.sender, Reader::owner, bucket, 1u << state.range(0)).has_value());
}
BENCHMARK(decrypt_bucket)->Arg(0)->Arg(7)->Arg(16)->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace hanse::confidential
