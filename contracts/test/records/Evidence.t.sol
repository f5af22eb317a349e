// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Evidence} from "../../src/records/Evidence.sol";
import {Clock} from "../../src/time/Clock.sol";
import {RandomWalk, actor, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

bytes32 constant HASH = keccak256("document");

function signers(uint256 count) pure returns (address[] memory list) {
    list = new address[](count);
    for (uint256 i = 0; i < count; ++i) {
        list[i] = actor(i);
    }
}

contract Signers is RandomWalk {
    Evidence public evidence = new Evidence();
    uint256 public id;

    function act() internal override {
        if (id == 0 || pick(6) == 0) id = evidence.submit(HASH, "", signers(3), 2, block.timestamp + 6);
        Evidence.Status before = evidence.statusOf(id);
        vm.warp(block.timestamp + pick(3));
        if (pick(8) == 0) tryAs(address(this), address(evidence), abi.encodeCall(evidence.withdraw, (id)));
        else tryAs(pickActor(4), address(evidence), abi.encodeCall(evidence.sign, (id, HASH)));
        Evidence.Status status = evidence.statusOf(id);
        if (before != Evidence.Status.Pending) vm.assertTrue(status == before);
        string[5] memory names = ["unknown", "pending", "completed", "withdrawn", "expired"];
        ++reached[names[uint256(status)]];
    }
}

contract EvidenceTest is InvariantTest {
    uint256 private constant DEADLINE = 1_800_000_000;
    Evidence private evidence = new Evidence();
    Signers private handler = new Signers();

    function setUp() external {
        targets.push(address(handler));
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_CompletionNeedsDistinctNamedSigners() external view {
        uint256 count = 0;
        for (uint256 i = 0; i < 3; ++i) {
            if (handler.evidence().signedAt(handler.id(), actor(i)) != 0) ++count;
        }
        vm.assertEq(handler.evidence().statusOf(handler.id()) == Evidence.Status.Completed, count >= 2);
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(handler, 256);
        vm.assertLe(1, handler.reached("completed"));
        vm.assertLe(1, handler.reached("withdrawn"));
        vm.assertLe(1, handler.reached("expired"));
    }

    function testFuzz_CompletesAtTheThreshold(uint256 threshold, bool milliseconds) external {
        threshold = bound(threshold, 1, 4);
        uint256 id = evidence.submit(HASH, "Contract", signers(4), threshold, DEADLINE);
        for (uint256 i = 1; i <= 4; ++i) {
            vm.warp((DEADLINE - 5 + i) * (milliseconds ? 1000 : 1));
            vm.prank(actor(i - 1));
            evidence.sign(id, HASH);
            vm.assertEq(evidence.getRecord(id).completedAt, i < threshold ? 0 : DEADLINE - 5 + threshold);
        }
    }

    function test_RejectsWrongAndLateSignatures() external {
        uint256 id = evidence.submit(HASH, "", signers(2), 2, DEADLINE);
        vm.expectPartialRevert(Evidence.SignatureNotAwaited.selector);
        evidence.sign(id, HASH);
        vm.prank(actor(0));
        vm.expectPartialRevert(Evidence.WrongDocument.selector);
        evidence.sign(id, "other");
        vm.warp(DEADLINE);
        vm.prank(actor(0));
        vm.expectPartialRevert(Evidence.DeadlinePassed.selector);
        evidence.sign(id, HASH);
    }

    function test_SubmittersAreIndependent() external {
        vm.prank(actor(0));
        uint256 other = evidence.submit(HASH, "", signers(1), 1, DEADLINE);
        uint256 id = evidence.submit(HASH, "", signers(1), 1, DEADLINE);
        vm.assertEq(evidence.findRecords(address(this), HASH, 0, 10)[0], id);
        vm.expectPartialRevert(Evidence.NotSubmitter.selector);
        evidence.withdraw(other);
    }

    function test_SubmitterCannotHideARecordByFloodingItsList() external {
        uint256 id = evidence.submit(HASH, "", signers(1), 1, DEADLINE);
        for (uint256 i = 0; i < 300; ++i) {
            evidence.submit(HASH, "", signers(1), 1, DEADLINE);
        }
        // The small gas limit represents a node's limit for a call, which a longer list would exceed.
        vm.assertEq(evidence.findRecords{gas: 30_000}(address(this), HASH, 0, 1)[0], id);
        vm.assertEq(evidence.findRecords(address(this), HASH, 300, 400)[0], id + 300);
        vm.assertEq(evidence.findRecords(address(this), HASH, 300, 400).length, 1);
        vm.assertEq(evidence.findRecords(address(this), HASH, 400, 500).length, 0);
    }

    function test_RejectsADeadlineInMilliseconds() external {
        vm.expectPartialRevert(Clock.NotSeconds.selector);
        evidence.submit(HASH, "", signers(1), 1, DEADLINE * 1000);
    }

    function test_RejectsInvalidSubmissions() external {
        address[] memory list = signers(2);
        vm.expectPartialRevert(Evidence.InvalidThreshold.selector);
        evidence.submit(HASH, "", list, 0, DEADLINE);
        vm.expectPartialRevert(Evidence.InvalidThreshold.selector);
        evidence.submit(HASH, "", list, 3, DEADLINE);
        vm.expectPartialRevert(Evidence.DeadlinePassed.selector);
        evidence.submit(HASH, "", list, 1, block.timestamp);
        vm.expectPartialRevert(Evidence.TooManySigners.selector);
        evidence.submit(HASH, "", signers(65), 1, DEADLINE);
        list[1] = list[0];
        vm.expectPartialRevert(Evidence.InvalidSigner.selector);
        evidence.submit(HASH, "", list, 2, DEADLINE);
    }
}
