// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Each operation beside its price. The counter gas is a rate: 50M/s is 50 gas for a microsecond.
#include <benchmark/benchmark.h>

#include "computing/privacy/gas.hpp"
#include "computing/privacy/group_signature.hpp"
#include "computing/privacy/paillier.hpp"
#include "computing/privacy/seeded_source.hpp"

namespace hanse::privacy {
namespace {

void measure(benchmark::State& state, std::uint64_t price, const auto& work) {
  for ([[maybe_unused]] auto turn : state) benchmark::DoNotOptimize(work());
  state.counters["price"] = static_cast<double>(price);
  state.counters["gas"] = {static_cast<double>(price), benchmark::Counter::kIsIterationInvariantRate};
}

BigNumber of_bits(std::int64_t bits, const RandomSource& random) {
  const BigNumber top = BigNumber(1) << static_cast<unsigned>(bits - 1);
  return top + random_below(top, random);
}

BigNumber next_prime(BigNumber number) {
  mpz_nextprime(number.get_mpz_t(), number.get_mpz_t());
  return number;
}

void paillier_sum(benchmark::State& state) {
  const RandomSource random = seeded_source(1);
  const BigNumber modulus =
      next_prime(of_bits(state.range(0) / 2, random)) * next_prime(of_bits(state.range(0) / 2, random));
  const Bytes a = paillier::encrypt(modulus, 1, random).value(), b = paillier::encrypt(modulus, 2, random).value();
  measure(state, gas::of_paillier_sum(a.size()), [&] { return paillier::add(a, b).value(); });
}
BENCHMARK(paillier_sum)->Arg(1024)->Arg(2048)->Arg(4096)->Unit(benchmark::kMicrosecond);

void point_sum(benchmark::State& state) {
  const auto a = ristretto::generator(), b = zkp::blinding_base();
  measure(state, gas::kPointSum,
          [&] { return *ristretto::decode_element(a.encoding) + *ristretto::decode_element(b.encoding); });
}
BENCHMARK(point_sum)->Unit(benchmark::kMicrosecond);

void proof(benchmark::State& state) {
  const zkp::Shape& shape = zkp::kShapes[state.range(0)];
  const RandomSource random = seeded_source(1);
  const ristretto::Scalar secret = ristretto::random_scalar(random);
  const zkp::Secrets secrets{std::vector(shape.value_count, secret), std::vector(shape.blinding_count, secret)};
  const auto made =
      zkp::prove(shape.kind, secrets, std::vector(shape.base_count, zkp::blinding_base()), random).value();
  const std::vector<BytesView> arguments(made.begin(), made.end());
  state.SetLabel(std::string(shape.name));
  measure(state, gas::of_proof(shape.kind), [&] { return zkp::verify(shape.kind, arguments).has_value(); });
}
BENCHMARK(proof)->DenseRange(0, 5)->Unit(benchmark::kMicrosecond);

// Bits of the field and of the order. The order is any prime, which is dearer than the sparse ones of type A.
void group_signature(benchmark::State& state) {
  const RandomSource random = seeded_source(1);
  pairing::Curve curve{0, next_prime(of_bits(state.range(1), random)),
                       of_bits(state.range(0) - state.range(1) - 2, random) * 4};
  for (; curve.q = curve.order * curve.cofactor - 1, mpz_probab_prime_p(curve.q.get_mpz_t(), 8) == 0;)
    curve.cofactor += 4;
  const group::Group made = group::create(curve, random);
  const auto signature =
      group::sign(curve, made.public_key, group::admit(curve, made, random).value(), "yes", random).value();
  measure(state, gas::of_group_signature(curve),
          [&] { return group::verify(curve, made.public_key, signature, "yes").has_value(); });
}
BENCHMARK(group_signature)
    ->Args({140, 128})
    ->Args({512, 160})
    ->Args({520, 512})
    ->Args({1036, 1024})
    ->Args({1536, 256})
    ->Args({2100, 128})
    ->Args({2100, 2080})
    ->Unit(benchmark::kMillisecond);

// Bits of the prime, and members. The time is that of a signature that holds, also without a prime.
void ring_signature(benchmark::State& state) {
  const RandomSource random = seeded_source(1);
  const BigNumber p = of_bits(state.range(0), random) | 3;
  const ring::Parameters parameters{p, p / 2, 4};
  ring::Signature signature{{}, {}, of_bits(256, random), power(4, p / 3, p)};
  for (std::int64_t i = 0; i < state.range(1); ++i) {
    signature.keys.push_back(power(4, random_below(p, random), p));
    signature.responses.push_back(random_below(parameters.q, random));
  }
  const std::string text = ring::encode(signature);
  measure(state, gas::of_decoding(text.size()) + gas::of_ring_signature(parameters, signature.keys.size()),
          [&] { return ring::verify(parameters, ring::decode_signature(text).value(), "yes").has_value(); });
}
BENCHMARK(ring_signature)
    ->Args({256, 1})
    ->Args({256, 128})
    ->Args({1024, 4})
    ->Args({1024, 32})
    ->Args({2048, 4})
    ->Args({4096, 4})
    ->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace hanse::privacy
