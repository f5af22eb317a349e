// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the proofs that clients request. Thread-safe.
#pragma once

#include <chrono>
#include <mutex>

#include "protocol/ports/node_port.hpp"
#include "storage/ledger/make_proof.hpp"

namespace hanse::node {

class Prover {
 public:
  Result<proof::Proof> prove(const std::shared_ptr<const ledger::LedgerView>& view, port::GetProof request);
  // Releases the pinned state if it has been idle, because a pin keeps the database from dropping overwritten entries.
  void expire();

 private:
  Result<BlockNumber> prove_claim(const std::shared_ptr<const ledger::LedgerView>& view, port::GetProof& request);
  Result<ledger::PinnedState> pinned(const std::shared_ptr<const ledger::LedgerView>& view, BlockNumber number);

  std::mutex mutex_;  // one state is rebuilt at a time, which bounds their memory
  std::optional<ledger::PinnedState> pinned_;
  std::chrono::steady_clock::time_point asked_;
};

}  // namespace hanse::node
