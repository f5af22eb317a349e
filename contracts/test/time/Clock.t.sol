// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Clock} from "../../src/time/Clock.sol";
import {InvariantTest, Test} from "../Test.sol";

/// @notice A chain that starts with block times in milliseconds and can switch to seconds.
contract Timeline is Test {
    uint256 public milliseconds = 1_800_000_000_000;
    uint256 public reading = milliseconds / 1000;
    bool private usesSeconds;

    function advance(uint32 duration, uint8 choice) external {
        milliseconds += duration;
        if (choice % 16 == 15) usesSeconds = true;
        vm.warp(usesSeconds ? milliseconds / 1000 : milliseconds);
        reading = Clock.nowSeconds();
    }
}

contract ClockTest is InvariantTest {
    uint256 private constant START_OF_1974 = 126_230_400;
    uint256 private constant SECONDS_MAX = 1e11 - 1;
    Timeline private timeline = new Timeline();

    function setUp() external {
        targets.push(address(timeline));
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_AChangeOfUnitDoesNotMoveTheClock() external view {
        vm.assertEq(timeline.reading(), timeline.milliseconds() / 1000);
    }

    function test_SwitchesUnitAfterTheLargestTimeInSeconds() external {
        vm.warp(SECONDS_MAX);
        vm.assertEq(Clock.nowSeconds(), SECONDS_MAX);
        vm.warp(SECONDS_MAX + 1);
        vm.assertEq(Clock.nowSeconds(), 1e8);
    }

    function requireSeconds(uint256 time) external pure {
        Clock.requireSeconds(time);
    }

    function test_ADeadlineIsInSecondsOrNever() external {
        this.requireSeconds(SECONDS_MAX);
        this.requireSeconds(type(uint64).max);
        this.requireSeconds(type(uint256).max);
        vm.expectPartialRevert(Clock.NotSeconds.selector);
        this.requireSeconds(SECONDS_MAX + 1);
        vm.expectPartialRevert(Clock.NotSeconds.selector);
        this.requireSeconds(type(uint64).max - 1);
    }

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
