// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two versions of a native transaction's identity (docs/internals/wire/transactions.md §2.2). The native hash omits
// field sizes, so variants that execute differently can share a hash, a signature and a version 1 identity. Version 2
// tells them apart. The signed block limit selects the version, so a transaction's identity never changes while it is
// valid.
#pragma once

#include "protocol/transaction.hpp"

namespace hanse {

inline constexpr std::string_view kIdentityV2Key = "feature_tx_identity_v2";

// Returns the lowest block limit that selects version 2. No pool accepted that limit before the feature was enabled.
std::optional<BlockNumber> first_identity_v2_limit(const GroupConfig& config);

// Gives a decoded transaction the identity that the group uses for it.
void assign_identity(const GroupConfig& config, Transaction& tx);

// Switches a decoded native transaction to version 2.
void use_identity_v2(Suite suite, Transaction& tx);

// Gives a decoded transaction the identity that a proposal lists for it, and returns false if neither version matches.
// This needs no configuration, because sealers check the version before they vote.
bool match_identity(Suite suite, Transaction& tx, const Hash& listed);

}  // namespace hanse
