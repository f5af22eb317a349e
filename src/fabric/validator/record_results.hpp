// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes a transaction's read-write set, and looks up the committed state of the keys in it.
#pragma once
#include "fabric/validator/check_transactions.hpp"

namespace hanse::fabric {

// A namespace's sets. Each is missing if it is malformed.
struct DecodedNamespace {
  std::string name;
  std::optional<KeySet> set;
  std::vector<std::pair<std::string, std::optional<HashedSet>>> collections;

  bool is_well_formed() const;
};

// Returns nothing if the outer message is malformed.
std::optional<std::vector<DecodedNamespace>> decode_results(std::string_view results, ValidationRules rules);

// Fills the transaction's reads, ranges and writes. Rejects the transaction and returns false if a set is malformed or
// is listed twice.
bool record_results(std::vector<DecodedNamespace> results, const ChannelState& channel, RowReader& reader,
                    CheckedTransaction& tx);

}  // namespace hanse::fabric
