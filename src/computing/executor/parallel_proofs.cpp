// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/parallel_proofs.hpp"

#include "computing/precompiled/privacy/proof_cache.hpp"

namespace hanse::executor {
namespace {

constexpr std::uint64_t kDiscardedGasMax = 100'000'000;  // about a hundred transfers

std::atomic<std::uint64_t> discarded_gas{0};

void repay_discarded_gas(std::uint64_t gas) {
  if (gas == 0) return;
  std::uint64_t debt = discarded_gas;
  while (!discarded_gas.compare_exchange_weak(debt, debt - std::min(debt, gas))) {
  }
}

// Returns false if a proof is invalid, or if the block was discarded. An invalid proof does not stop the loop,
// because the next run needs the other verdicts.
bool verify_batch(const BlockContext& context, const ForEach& for_each, const precompiled::ProofBatch& batch) {
  if (batch.size() == 0) return true;
  std::atomic<std::size_t> valid_count = 0;
  for_each(batch.size(), [&](std::size_t index) {
    const bool is_needed = context.discarded == nullptr || !*context.discarded;
    if (is_needed && batch.verify(index)) ++valid_count;
  });
  return valid_count == batch.size();
}

}  // namespace

Result<PartResult> run_with_parallel_proofs(const BlockContext& context, const ForEach* for_each,
                                            const std::function<Result<PartResult>()>& run) {
  if (for_each != nullptr && discarded_gas <= kDiscardedGasMax) {
    precompiled::ProofBatch assumed(true);
    auto result = TRY(run());
    if (verify_batch(context, *for_each, assumed)) {
      repay_discarded_gas(assumed.gas());
      return result;
    }
    if (context.discarded != nullptr && *context.discarded) return fail(Code::unreachable, "the block was discarded");
    for (const Receipt& receipt : result.receipts) discarded_gas += receipt.gas_used;
  }
  precompiled::ProofBatch exact(false);
  auto result = run();
  repay_discarded_gas(exact.gas());
  return result;
}

}  // namespace hanse::executor
