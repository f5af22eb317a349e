// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @title Block time in seconds
/// @notice In a group with native rules, `block.timestamp` is in milliseconds until `feature_evm_timestamp` is set.
/// Everywhere else it is in seconds. The unit can change after deployment, so this library detects it on every call.
library Clock {
    // Read as seconds, this is in the year 5138. Read as milliseconds, it is in March 1973.
    uint256 private constant MILLISECONDS_MIN = 1e11;

    /// @notice Returns the block's time. The result is correct from 1974 to 5137.
    /// @return Unix time in seconds, rounded down.
    function nowSeconds() internal view returns (uint256) {
        return block.timestamp < MILLISECONDS_MIN ? block.timestamp : block.timestamp / 1000;
    }
}
