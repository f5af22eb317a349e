// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice A counter that anyone can increase, up to a limit.
contract Counter {
    uint256 public immutable limit;
    uint256 public count;

    event Increased(address indexed sender, uint256 count);

    error LimitExceeded(uint256 remaining);

    constructor(uint256 maximum) {
        limit = maximum;
    }

    /// @notice Adds `amount` to the count. Reverts if the count would exceed the limit.
    function increase(uint256 amount) external {
        uint256 remaining = limit - count;
        require(amount <= remaining, LimitExceeded(remaining));
        count += amount;
        emit Increased(msg.sender, count);
    }
}
