// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice The group's settings.
interface ISystemConfig {
    /// @notice Changes a setting from the next block. Reverts if the key or value is invalid.
    /// @param key The setting's name, such as "tx_count_limit".
    /// @param value The setting's value.
    /// @return code 0, or -50000 if the group has a committee.
    function setValueByKey(string calldata key, string calldata value) external returns (int32 code);

    /// @notice Reads a setting.
    /// @param key The setting's name, such as "tx_count_limit".
    /// @return value The setting's value.
    /// @return fromBlock The first block to which the value applies, or -1 for an unknown key.
    function getValueByKey(string calldata key) external view returns (string memory value, int256 fromBlock);
}
