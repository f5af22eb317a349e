// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Clock} from "../../src/time/Clock.sol";
import {Test} from "../Test.sol";

contract ClockTest is Test {
    uint256 private constant START_OF_1974 = 126_230_400;
    uint256 private constant SECONDS_MAX = 1e11 - 1;

    function testFuzz_KeepsSeconds(uint256 time) external {
        time = bound(time, 0, SECONDS_MAX);
        vm.warp(time);
        vm.assertEq(Clock.nowSeconds(), time);
    }

    function testFuzz_RoundsMillisecondsDown(uint256 time, uint256 fraction) external {
        time = bound(time, START_OF_1974, SECONDS_MAX);
        vm.warp(time * 1000 + bound(fraction, 0, 999));
        vm.assertEq(Clock.nowSeconds(), time);
    }
}
