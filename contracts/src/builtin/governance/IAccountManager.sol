// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {AccountStatus} from "./GovernanceTypes.sol";

/// @notice Freezes and abolishes accounts.
interface IAccountManager {
    /// @notice Casts the calling governor's vote for a status. A single vote freezes an account temporarily.
    /// @param account The account's address.
    /// @param status The status.
    /// @return code 0, 1 if more votes are needed, -50000 if the caller is not a governor, or -51900 for a contract.
    function setAccountStatus(address account, AccountStatus status) external returns (int32 code);

    /// @notice Reads an account's status.
    /// @param account The account's address.
    /// @return status The status.
    function getAccountStatus(address account) external view returns (AccountStatus status);
}
