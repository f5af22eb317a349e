// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ProgrammableMock} from "./ProgrammableMock.sol";

/// @notice A mock of IBalance that reads real balances. Tests program the other functions, which move no coins.
contract BalanceMock is ProgrammableMock {
    /// @notice Reads a balance.
    /// @param account The account's address.
    /// @return The balance in wei.
    function getBalance(address account) external view returns (uint256) {
        return account.balance;
    }
}
