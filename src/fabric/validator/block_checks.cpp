// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/block_checks.hpp"

#include "base/check.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kTxsPerBatch = 32;  // Enough signatures to fill the SIMD lanes several times.

}  // namespace

BlockChecks::BlockChecks(std::span<const std::string> envelopes, ConfigPtr config, SignatureCache& cache,
                         node::Runtime& runtime)
    : envelopes_(envelopes),
      config_(std::move(config)),
      cache_(cache),
      runtime_(runtime),
      transactions_(envelopes.size()),
      batches_((envelopes.size() + kTxsPerBatch - 1) / kTxsPerBatch) {}

void BlockChecks::open(std::size_t index) {
  std::call_once(batches_[index].opened, [&] {
    const std::size_t first = index * kTxsPerBatch, count = std::min(kTxsPerBatch, envelopes_.size() - first);
    batches_[index].remaining = open_transactions(envelopes_.subspan(first, count), *config_, cache_,
                                                  std::span(transactions_).subspan(first, count));
  });
}

// One core is left to the thread that commits. The workers start at the last batch, because finish() starts at the
// first.
void BlockChecks::start_in_background() {
  jobs_ = runtime_.jobs();
  for (std::size_t i = std::min(runtime_.worker_limits().threads - 1, batches_.size()); i > 0; --i)
    jobs_->post([this] {
      for (std::size_t done = next_batch_++; done < batches_.size() && !is_cancelled_; done = next_batch_++)
        open(batches_.size() - 1 - done);
    });
}

Result<std::vector<CheckedTransaction>> BlockChecks::finish(const ChannelState& channel) {
  CHECK(channel.config == config_);
  runtime_.for_each(batches_.size(), [&](std::size_t index) {
    open(index);
    batches_[index].status = std::exchange(batches_[index].remaining, {})(channel);
  });
  for (const Batch& batch : batches_) TRY(batch.status);
  return std::move(transactions_);
}

}  // namespace hanse::fabric
