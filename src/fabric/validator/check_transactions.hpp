// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks that depend only on the state before a block: a transaction's format, signatures and endorsement policies.
// They may run for many transactions in parallel.
#pragma once
#include "fabric/lifecycle/definitions.hpp"

namespace hanse::fabric {

struct RecordedRead {
  StateKey key;
  std::optional<Version> read, committed;
};

struct RecordedWrite {
  StateKey key;
  std::optional<KeyWrite> value;  // Its `key` member is left empty.
  std::optional<std::vector<MetadataEntry>> metadata;
  std::optional<StateRow> committed;
  bool sets_metadata = false;  // True if the transaction lists a metadata write for the key.
};

struct RecordedRange {
  Scope scope;
  RangeQuery query;
  std::size_t reads_before = 0;  // Fabric checks this many of the transaction's reads before the range.
};

struct CheckedTransaction {
  TxOutcome outcome;
  std::string indexed_id;  // The id that the transaction uses up, if any. It can differ from the id in `outcome`.
  Timestamp timestamp;
  bool is_in_ledger = false;  // True if an earlier block has a transaction with this id.
  std::vector<RecordedRead> reads;
  std::vector<RecordedRange> ranges;
  std::vector<RecordedWrite> writes;
  std::string config;           // The ConfigEnvelope of a configuration transaction.
  std::string couchdb_problem;  // Why peers with CouchDB reject the writes. Set only if the channel follows them.
  std::string unsupported;      // If set, this peer cannot know how Fabric validates the transaction, and must stop.

  bool is_valid() const { return outcome.code == ValidationCode::valid; }
  // Marks the transaction invalid with this code and reason. Always returns false, so that a check can return it.
  bool reject(ValidationCode code, std::string reason);
};

// Writes one result per envelope to `out`. An invalid transaction is not an error: this fails only if the database
// does.
Result<void> check_transactions(std::span<const std::string> envelopes, const ChannelState& channel,
                                SignatureCache& cache, std::span<CheckedTransaction> out);

// The two halves of check_transactions(). This function decodes the envelopes and verifies their signatures, which
// depends only on the configuration. It returns the checks that need the ledger. `out` must outlive the result.
using LedgerChecks = std::move_only_function<Result<void>(const ChannelState&)>;
LedgerChecks open_transactions(std::span<const std::string> envelopes, const ChannelConfig& config,
                               SignatureCache& cache, std::span<CheckedTransaction> out);

std::string describe_key(const StateKey& key);

}  // namespace hanse::fabric
