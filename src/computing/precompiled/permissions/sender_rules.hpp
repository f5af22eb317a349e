// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who may send transactions, and who pays no gas. Admission reads these rules from the ledger and execution reads them
// from its journal, where a read error stays until the block ends.
#pragma once

#include "computing/precompiled/deadline.hpp"
#include "protocol/transaction.hpp"
#include "storage/state/journal.hpp"

namespace hanse::precompiled {

// Return sender_frozen or sender_abolished if the account may not send transactions in block `now`.
std::optional<Code> sender_rejection(const Address& sender, const Moment& now, state::Journal& journal);
Result<std::optional<Code>> sender_rejection(const Address& sender, const Moment& now, const state::StateReader& state);

// Returns the accounts whose permissions `diff` changes and that may not send transactions in block `now`.
std::vector<std::pair<Address, Code>> blocked_accounts(const state::StateDiff& diff, const Moment& now);

// Returns whether the transaction would be exempt from fees if the right account sent it. Reads no state.
bool is_governance_call(const GroupConfig& config, const Transaction& tx);

// With Feature::execution_v2, a gas price cannot lock anybody out of governance. Governors and their signers pay
// nothing for calls of the committee's contracts, AccountManager and Balance. The accounts of the sealers' node keys
// pay nothing for carryOutAct.
bool is_fee_exempt(const GroupConfig& config, const Transaction& tx, state::Journal& journal);
Result<bool> is_fee_exempt(const GroupConfig& config, const Transaction& tx, const state::StateReader& state);

}  // namespace hanse::precompiled
