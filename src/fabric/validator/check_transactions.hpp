// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What can be said of a transaction by the state before its block alone: its form, its signatures, and whether its
// endorsers satisfy the policies. Any number of transactions are examined at once, on any threads.
#pragma once
#include "fabric/lifecycle/definitions.hpp"

namespace hanse::fabric {

struct RecordedRead {
  StateKey key;
  std::optional<Version> read, committed;
};

struct RecordedWrite {
  StateKey key;
  std::optional<KeyWrite> value;  // its own key is left empty
  std::optional<std::vector<MetadataEntry>> metadata;
  std::optional<StateRow> committed;
};

struct CheckedTransaction {
  TxOutcome outcome;
  Timestamp timestamp;
  bool is_in_ledger = false;  // its id
  std::vector<RecordedRead> reads;
  std::vector<std::pair<Scope, RangeQuery>> ranges;
  std::vector<RecordedWrite> writes;
  std::string config;  // a ConfigEnvelope

  bool is_valid() const { return outcome.code == ValidationCode::valid; }
  bool reject(ValidationCode code, std::string reason);  // false
};

// Errors: those of the store.
Result<void> check_transactions(std::span<const std::string> envelopes, const ChannelState& channel, SignatureCache& cache,
                     std::span<CheckedTransaction> out);

std::string describe_key(const StateKey& key);

}  // namespace hanse::fabric
