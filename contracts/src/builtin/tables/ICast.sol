// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Converts between values and the text that tables store. Invalid text reverts.
interface ICast {
    /// @notice Parses a decimal or 0x-prefixed number with an optional minus sign.
    /// @param text The value as text.
    /// @return value The value.
    function stringToS256(string calldata text) external view returns (int256 value);

    /// @notice Parses a decimal number with an optional minus sign.
    /// @param text The value as text.
    /// @return value The value.
    function stringToS64(string calldata text) external view returns (int64 value);

    /// @notice Parses a decimal or 0x-prefixed number.
    /// @param text The value as text.
    /// @return value The value.
    function stringToU256(string calldata text) external view returns (uint256 value);

    /// @notice Parses 40 hex digits with an optional 0x.
    /// @param text The value as text.
    /// @return value The value.
    function stringToAddr(string calldata text) external view returns (address value);

    /// @notice Returns the first 32 bytes of the text, padded with zeros.
    /// @param text The value as text.
    /// @return value The value.
    function stringToBytes32(string calldata text) external view returns (bytes32 value);

    /// @notice Formats a number in decimal.
    /// @param value The value.
    /// @return text The value as text.
    function s256ToString(int256 value) external view returns (string memory text);

    /// @notice Formats a number in decimal.
    /// @param value The value.
    /// @return text The value as text.
    function s64ToString(int64 value) external view returns (string memory text);

    /// @notice Formats a number in decimal.
    /// @param value The value.
    /// @return text The value as text.
    function u256ToString(uint256 value) external view returns (string memory text);

    /// @notice Formats an address in lower-case hex, without 0x.
    /// @param value The value.
    /// @return text The value as text.
    function addrToString(address value) external view returns (string memory text);

    /// @notice Returns all 32 bytes as text, including trailing zeros.
    /// @param value The value.
    /// @return text The value as text.
    function bytes32ToString(bytes32 value) external view returns (string memory text);
}
