// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proofs out of the ledger (protocol/proof/proof.hpp). Errors: not_found, not_supported (what this ledger does not
// keep, or never committed to), too_large, and those of reading.
#pragma once

#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {

Result<proof::SignedHeader> signed_header(const LedgerView& view, BlockNumber number);
// The ends of all epochs from `first` on that lie before that block.
Result<std::vector<proof::EpochEnd>> epoch_ends(const LedgerView& view, Epoch first, BlockNumber number);

// Tries of an earlier block, with what they read from. Rebuilding them takes time, so the last ones are remembered.
struct PinnedState {
  std::shared_ptr<const LedgerView> view;
  BlockNumber number = 0;
  std::shared_ptr<const state::StateReader> state;
  commitment::Trie tries;
};
Result<PinnedState> pin_state(const std::shared_ptr<const LedgerView>& view, BlockNumber number);

// Fills in the nodes and values of a claim about the state. `pin` is asked when the tries have moved on too far.
Result<void> prove_state(const std::shared_ptr<const LedgerView>& view, BlockNumber number, proof::Claim& claim,
                         const std::function<Result<PinnedState>()>& pin);

// Of the block's transactions that ran, and their receipts.
Result<void> prove_transaction(Suite suite, std::span<const Transaction> transactions,
                               std::span<const Receipt> receipts, proof::TransactionClaim& claim);

}  // namespace hanse::ledger
