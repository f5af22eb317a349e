// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @title Block time in seconds
/// @notice In a group with native rules, `block.timestamp` is in milliseconds until `feature_evm_timestamp` is set.
/// Everywhere else it is in seconds. The unit can change after deployment, so this library detects it on every call.
library Clock {
    // Read as seconds, this is in the year 5138. Read as milliseconds, it is in March 1973.
    uint256 private constant MILLISECONDS_MIN = 1e11;

    /// @notice The time is too large to be in Unix seconds. It is probably in milliseconds.
    error NotSeconds(uint256 time);

    /// @notice Returns the block's time. The result is correct from 1974 to 5137.
    /// @return Unix time in seconds, rounded down.
    function nowSeconds() internal view returns (uint256) {
        return block.timestamp < MILLISECONDS_MIN ? block.timestamp : block.timestamp / 1000;
    }

    /// @notice Rejects a caller's deadline that is in milliseconds or a smaller unit, and so would never be reached.
    /// @param time Unix time in seconds. The largest uint64 and all larger values are accepted, and mean "never".
    function requireSeconds(uint256 time) internal pure {
        if (time >= MILLISECONDS_MIN && time < type(uint64).max) revert NotSeconds(time);
    }
}
