// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice A benchmark at 128 consecutive addresses in groups with native rules.
interface ICpuHeavy {
    /// @notice Sorts integers and discards the result.
    /// @param size The number of integers.
    /// @param salt Any value; it only distinguishes calls.
    function sort(uint256 size, uint256 salt) external;
}
