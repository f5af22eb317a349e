// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs check_transactions() on a whole block, in parallel batches.
//
// The first half of those checks needs only the configuration. Workers can run it while the previous block is being
// committed, which takes a single thread. The envelopes must stay in place until finish() returns or the object is
// destroyed. One thread makes all calls.
#pragma once
#include <atomic>
#include <mutex>

#include "fabric/validator/check_transactions.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::fabric {

class BlockChecks {
 public:
  BlockChecks(std::span<const std::string> envelopes, ConfigPtr config, SignatureCache& cache, node::Runtime& runtime);
  BlockChecks(const BlockChecks&) = delete;
  ~BlockChecks() { is_cancelled_ = true; }

  const ConfigPtr& config() const { return config_; }
  void start_in_background();
  // Completes the checks. `channel` must have the same configuration. Fails only if the database does.
  Result<std::vector<CheckedTransaction>> finish(const ChannelState& channel);

 private:
  struct Batch {
    std::once_flag opened;
    LedgerChecks remaining;
    Result<void> status;
  };

  void open(std::size_t index);

  const std::span<const std::string> envelopes_;
  const ConfigPtr config_;
  SignatureCache& cache_;
  node::Runtime& runtime_;
  std::vector<CheckedTransaction> transactions_;
  std::vector<Batch> batches_;
  std::atomic<std::size_t> next_batch_ = 0;
  std::atomic<bool> is_cancelled_ = false;
  std::unique_ptr<node::Jobs> jobs_;  // Declared last, because its destructor waits for the workers.
};

}  // namespace hanse::fabric
