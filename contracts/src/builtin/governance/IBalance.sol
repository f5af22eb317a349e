// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Lets registered callers manage coins. Requires the setting feature_balance_precompiled.
interface IBalance {
    /// @notice Mints coins.
    /// @param to The account to credit.
    /// @param amount The amount in wei.
    /// @return code Always 0; failures revert.
    function addBalance(address to, uint256 amount) external returns (int32 code);

    /// @notice Burns coins.
    /// @param from The account to debit.
    /// @param amount The amount in wei.
    /// @return code Always 0; failures revert.
    function subBalance(address from, uint256 amount) external returns (int32 code);

    /// @notice Moves coins between any two accounts.
    /// @param from The account to debit.
    /// @param to The account to credit.
    /// @param amount The amount in wei.
    /// @return code Always 0; failures revert.
    function transfer(address from, address to, uint256 amount) external returns (int32 code);

    /// @notice Allows an account to manage coins. Only governors may call this.
    /// @param account The account's address.
    /// @return code Always 0; failures revert.
    function registerCaller(address account) external returns (int32 code);

    /// @notice Revokes the right to manage coins. Only governors may call this.
    /// @param account The account's address.
    /// @return code Always 0; failures revert.
    function unregisterCaller(address account) external returns (int32 code);

    /// @notice Reads a balance.
    /// @param account The account's address.
    /// @return amount The amount in wei.
    function getBalance(address account) external view returns (uint256 amount);

    /// @notice Lists the callers, which initially are the governors.
    /// @return callers The accounts that may manage coins.
    function listCaller() external view returns (address[] memory callers);
}
