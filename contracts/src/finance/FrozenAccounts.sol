// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn} from "../builtin/BuiltIn.sol";
import {IAccountManager} from "../builtin/governance/IAccountManager.sol";

/// @title Accounts that the group's committee froze or abolished
/// @notice Such an account cannot send transactions, but others could still spend what it approved. A token calls this
/// library wherever it debits an account other than the caller.
library FrozenAccounts {
    /// @notice The committee has frozen or abolished the account, or its status could not be read.
    error FrozenByCommittee(address account);

    /// @notice Reverts unless the account's status is normal. A chain without AccountManager freezes nobody.
    /// @param account The account to debit.
    function requireNormal(address account) internal view {
        // A typed call would revert on the empty result of such a chain. Loops that call this revert as a whole.
        // slither-disable-next-line low-level-calls,calls-loop
        (bool success, bytes memory status) =
            address(BuiltIn.ACCOUNT_MANAGER).staticcall(abi.encodeCall(IAccountManager.getAccountStatus, (account)));
        if (!success || bytes32(status) != 0) revert FrozenByCommittee(account);
    }
}
