// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice The Foundry cheatcode that installs a mock.
interface IEtch {
    /// @notice Replaces an account's code.
    /// @param account The account's address.
    /// @param code The runtime code.
    function etch(address account, bytes calldata code) external;
}
