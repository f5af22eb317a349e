// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/parallel_proofs.hpp"

#include "computing/precompiled/privacy/proof_cache.hpp"

namespace hanse::executor {
namespace {

// A transfer of the library's token uses 1.2 million gas.
constexpr std::uint64_t kAssumingGasLimitMax = 10'000'000, kBatchGasMax = 40'000'000, kDiscardedGasMax = 100'000'000;
constexpr int kAssumingRunsMax = 3;

std::atomic<std::uint64_t> discarded_gas{0};

void repay_discarded_gas(std::uint64_t gas) {
  if (gas == 0) return;
  std::uint64_t debt = discarded_gas;
  while (!discarded_gas.compare_exchange_weak(debt, debt - std::min(debt, gas))) {
  }
}

class AssumingRun {
 public:
  static inline thread_local AssumingRun* of_thread = nullptr;

  AssumingRun(const BlockContext& context, const ForEach& for_each) : context_(context), for_each_(for_each) {
    of_thread = this;
  }
  ~AssumingRun() { of_thread = nullptr; }

  bool prepare(const Transaction& next, std::span<const Receipt> receipts) {
    const std::uint64_t gas_limit = next.gas_limit == 0 ? context_.config->tx_gas_limit : next.gas_limit;
    const bool may_assume = gas_limit <= kAssumingGasLimitMax;
    batch_.set_defers(may_assume);
    if (batch_.size() == 0) return true;
    batch_gas_ += receipts.back().gas_used;
    return (may_assume && batch_gas_ + gas_limit <= kBatchGasMax) || verify_batch();
  }

  // Returns whether every proof so far was valid. An invalid proof does not stop the loop, because the next run needs
  // the other verdicts.
  bool verify_batch() {
    if (batch_.size() > 0) {
      for_each_(batch_.size(), [this](std::size_t index) {
        if (!batch_.verify(index)) is_exact_ = false;
      });
    }
    batch_.clear();
    batch_gas_ = 0;
    return is_exact_;
  }

  std::uint64_t proof_gas() const { return batch_.gas(); }

 private:
  const BlockContext& context_;
  const ForEach& for_each_;
  precompiled::ProofBatch batch_;
  std::uint64_t batch_gas_ = 0;  // used since the transaction with the batch's first proof began
  std::atomic<bool> is_exact_ = true;
};

}  // namespace

Result<PartResult> run_with_parallel_proofs(const BlockContext& context, const ForEach* for_each,
                                            const std::function<Result<PartResult>()>& run) {
  for (int runs = 0; for_each != nullptr && runs < kAssumingRunsMax && discarded_gas <= kDiscardedGasMax; ++runs) {
    AssumingRun assuming(context, *for_each);
    auto result = TRY(run());
    if (assuming.verify_batch()) {
      repay_discarded_gas(assuming.proof_gas());
      return result;
    }
    for (const Receipt& receipt : result.receipts) discarded_gas += receipt.gas_used;
  }
  precompiled::ProofBatch exact;
  auto result = run();
  repay_discarded_gas(exact.gas());
  return result;
}

bool prepare_proofs(const Transaction& next, std::span<const Receipt> receipts) {
  return AssumingRun::of_thread == nullptr || AssumingRun::of_thread->prepare(next, receipts);
}

}  // namespace hanse::executor
