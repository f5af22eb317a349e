// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice A key-value table. Only its creator and those that it allows can write to it.
interface IKVTable {
    /// @notice Adds or replaces a value.
    /// @param key A key of 1 to 255 bytes.
    /// @param value The key's value.
    /// @return rows Always 1.
    function set(string calldata key, string calldata value) external returns (int32 rows);

    /// @notice Reads a value.
    /// @param key A key of 1 to 255 bytes.
    /// @return found Whether the key has been set.
    /// @return value The key's value.
    function get(string calldata key) external view returns (bool found, string memory value);
}
