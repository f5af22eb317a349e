// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds proofs from the ledger (protocol/proof/proof.hpp). The functions fail with not_found, not_supported (the
// ledger does not keep or never committed to the data), too_large or a read error.
#pragma once

#include "protocol/proof/proof.hpp"
#include "storage/commitment/list_trie.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {

Result<proof::SignedHeader> signed_header(const LedgerView& view, BlockNumber number);
// Sets the block of a proof, and its history, to the genesis block or an imported block of a group with imported
// history.
Result<void> prove_unsigned(const LedgerView& view, BlockNumber number, proof::Proof& proof);
// Returns the end of each epoch from `first` on that precedes block `number`.
Result<std::vector<proof::EpochEnd>> epoch_ends(const LedgerView& view, Epoch first, BlockNumber number);

// Tries of an earlier block, with what they read from. Rebuilding them takes time, so the last ones are remembered.
struct PinnedState {
  std::shared_ptr<const LedgerView> view;
  BlockNumber number = 0;
  std::shared_ptr<const state::StateReader> state;
  commitment::Trie tries;
};
Result<PinnedState> pin_state(const std::shared_ptr<const LedgerView>& view, BlockNumber number);

// Fills in the nodes and values of a state claim. Calls `pin` if the current tries are too far ahead of the block.
Result<void> prove_state(const std::shared_ptr<const LedgerView>& view, BlockNumber number, proof::Claim& claim,
                         const std::function<Result<PinnedState>()>& pin);

// The tries of one block's executed transactions and of their receipts. Several threads may prove at once.
class TransactionTries {
 public:
  static Result<TransactionTries> build(Suite suite, std::span<const Transaction> transactions,
                                        std::span<const Receipt> receipts);

  bool has_at(std::size_t index, const Hash& transaction) const {
    return index < hashes_.size() && hashes_[index] == transaction;
  }
  Result<void> prove(proof::TransactionClaim& claim) const;  // Fills in the claim's nodes.

 private:
  std::vector<Hash> hashes_;
  std::vector<std::size_t> log_counts_;
  commitment::ListProver transactions_, receipts_;
};

}  // namespace hanse::ledger
