// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which transactions of a block are valid. They are examined in parallel; then, in their order, each must have read
// what is still there. The result is the same on every peer.
#pragma once
#include "fabric/validator/check_transactions.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::fabric {

struct Change {
  StateKey key;
  Version version;
  std::optional<StateRow> row;  // none: it is deleted
  bool writes_value = false, is_purge = false;
};

struct ValidatedBlock {
  Block block;  // with its filter and commit hash
  std::vector<CheckedTransaction> transactions;
  std::vector<Change> changes;  // of the valid ones, in order
  ConfigPtr next_config;        // null: it stays
  std::string commit_hash;

  PrivateRef ref_of(const Change& change) const;
};

// That it follows the state's last block, and that the orderers signed it. Errors: refused.
Result<void> check_block(const Block& block, const ChannelState& channel, SignatureCache& cache);

// Errors: those of the store; refused for a configuration that does not follow from the present one.
Result<ValidatedBlock> validate_block(Block block, const ChannelState& channel, SignatureCache& cache,
                                node::Runtime& runtime);

}  // namespace hanse::fabric
