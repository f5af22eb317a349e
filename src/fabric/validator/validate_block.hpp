// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which transactions of a block are valid. They are checked in parallel, and then in block order for duplicates
// and read conflicts. The result is the same on every peer.
#pragma once
#include "fabric/validator/block_checks.hpp"
#include "fabric/validator/record_results.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::fabric {

struct Change {
  StateKey key;
  Version version;
  std::optional<StateRow> row;  // Not set if the key is deleted.
  bool writes_value = false, is_purge = false;
};

struct ValidatedBlock {
  Block block;  // Its metadata includes the transaction filter and the commit hash.
  std::vector<CheckedTransaction> transactions;
  std::vector<Change> changes;  // The writes of the valid transactions, in order.
  ConfigPtr next_config;        // Null unless this is a configuration block.
  std::string commit_hash;

  PrivateRef ref_of(const Change& change) const;
};

// Fails with refused unless the block extends the ledger, matches its data hash and satisfies BlockValidation.
Result<void> check_block(const Block& block, const ChannelState& channel, SignatureCache& cache);

// Validates a block without writing it. Errors: those of the database, refused (an invalid configuration transaction),
// not_supported (Fabric may validate the block differently, so the peer must stop).
Result<ValidatedBlock> validate_block(Block block, const ChannelState& channel, SignatureCache& cache,
                                      node::Runtime& runtime);
// Like the function above, with checks of the block's envelopes that may have been started.
Result<ValidatedBlock> validate_block(Block block, BlockChecks& checks, const ChannelState& channel,
                                      SignatureCache& cache);

// Returns true if a transaction with these results would have a read conflict at the start of the next block.
bool has_read_conflict(std::vector<DecodedNamespace> results, const ChannelState& channel);

}  // namespace hanse::fabric
