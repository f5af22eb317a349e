// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the proofs that clients request. Thread-safe.
#pragma once

#include <chrono>
#include <deque>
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
  using TriesPtr = std::shared_ptr<const ledger::TransactionTries>;  // Owners: this cache, and the running proofs.
  Result<TriesPtr> transaction_tries(const ledger::LedgerView& view, const ledger::LedgerView::HashedHeader& block);
  Result<BlockNumber> prove_transaction(const ledger::LedgerView& view, const Hash& hash,
                                        proof::TransactionClaim& claim);

  std::mutex blocks_mutex_;
  // The last few blocks, because clients mostly prove a block's transactions in a row.
  std::deque<std::pair<Hash, TriesPtr>> blocks_;
  std::chrono::steady_clock::time_point blocks_used_;
  std::mutex mutex_;  // one state is rebuilt at a time, which bounds their memory
  std::optional<ledger::PinnedState> pinned_;
  std::chrono::steady_clock::time_point asked_;
};

}  // namespace hanse::node
