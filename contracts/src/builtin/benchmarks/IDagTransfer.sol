// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice A benchmark of parallel transfers. Any account can change any balance.
interface IDagTransfer {
    /// @notice Creates a user with a balance.
    /// @param user The user's name.
    /// @param amount The number of units.
    /// @return code 0, or an error code from -51400 to -51405.
    function userAdd(string calldata user, uint256 amount) external returns (int256 code);

    /// @notice Increases a balance.
    /// @param user The user's name.
    /// @param amount The number of units.
    /// @return code 0, or an error code from -51400 to -51405.
    function userSave(string calldata user, uint256 amount) external returns (int256 code);

    /// @notice Decreases a balance.
    /// @param user The user's name.
    /// @param amount The number of units.
    /// @return code 0, or an error code from -51400 to -51405.
    function userDraw(string calldata user, uint256 amount) external returns (int256 code);

    /// @notice Moves units between users.
    /// @param from The paying user.
    /// @param to The receiving user.
    /// @param amount The number of units.
    /// @return code 0, or an error code from -51400 to -51405.
    function userTransfer(string calldata from, string calldata to, uint256 amount) external returns (int256 code);

    /// @notice Reads a balance.
    /// @param user The user's name.
    /// @return code 0, or an error code from -51400 to -51405.
    /// @return amount The number of units.
    function userBalance(string calldata user) external view returns (int256 code, uint256 amount);
}
