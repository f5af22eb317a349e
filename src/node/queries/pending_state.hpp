// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state at the block tag `pending`: the latest state after the pool's executable transactions have run on it, as
// many as fit in one block. It is computed on demand, in a client job, and reused while the ledger, the transactions
// and the second of the block's time stay the same. Thread-safe.
#pragma once

#include <mutex>

#include "node/group/body_store.hpp"
#include "node/queries/state_point.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::node {

// Returns the candidates for the next block, in order. Transactions that `view` already contains are left out.
std::vector<Body> pending_transactions(const ledger::LedgerView& view, const BodyStore& bodies,
                                       const txpool::Waiting& waiting);

class PendingState {
 public:
  // Returns the point after `transactions`, in the block that follows the latest one of `view`.
  Result<std::unique_ptr<StatePoint>> point(const ViewPtr& view, std::span<const Body> transactions, TimeMs time_ms);

 private:
  std::mutex mutex_;  // held during execution, so that concurrent requests share one run
  std::weak_ptr<const ledger::LedgerView> view_;
  std::vector<Hash> identities_;
  TimeMs time_ms_ = 0;
  std::shared_ptr<const state::StateDiff> diff_;  // shared with the points
};

}  // namespace hanse::node
