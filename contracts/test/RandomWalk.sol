// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Test} from "./Test.sol";

/// @notice An invariant handler that derives each action from one seed and counts the outcomes that it reaches.
/// Handlers assert inside `act`, so their tests must set `fail-on-revert`.
abstract contract RandomWalk is Test {
    mapping(string outcome => uint256) public reached;
    uint256 private state;

    function step(uint256 seed) external {
        state ^= seed;
        act();
    }

    function act() internal virtual;

    function pick(uint256 count) internal returns (uint256) {
        state = uint256(keccak256(abi.encode(state)));
        return state % count;
    }

    function pickActor(uint256 count) internal returns (address) {
        return actor(pick(count));
    }

    function tryAs(address caller, address target, bytes memory data) internal returns (bool succeeded) {
        vm.prank(caller);
        (succeeded,) = target.call(data);
    }
}

function actor(uint256 index) pure returns (address) {
    return address(uint160(0xA0000 + index));
}

function walk(RandomWalk handler, uint256 steps) {
    for (uint256 i = 0; i < steps; ++i) {
        handler.step(i);
    }
}
