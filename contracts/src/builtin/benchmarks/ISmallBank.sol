// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice A benchmark at 128 consecutive addresses in groups with native rules. It does not report failures.
interface ISmallBank {
    /// @notice Creates a user with a balance.
    /// @param user The user's name.
    /// @param amount The number of units.
    function updateBalance(string calldata user, uint256 amount) external;

    /// @notice Moves units between users.
    /// @param from The paying user.
    /// @param to The receiving user.
    /// @param amount The number of units.
    function sendPayment(string calldata from, string calldata to, uint256 amount) external;
}
