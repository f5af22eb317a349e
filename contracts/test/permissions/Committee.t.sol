// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Committee} from "../../src/permissions/Committee.sol";
import {RandomWalk, actor, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

// Actor i has weight i + 1.
function weighted(uint32 count) pure returns (Committee.Member[] memory members) {
    members = new Committee.Member[](count);
    for (uint32 i = 0; i < count; ++i) {
        members[i] = Committee.Member(actor(i), i + 1);
    }
}

contract Counter {
    uint256 public count;

    function increment() external {
        ++count;
    }
}

contract Voters is RandomWalk {
    Committee private committee = new Committee(weighted(3), 4, 1 days);
    Counter public counter = new Counter();
    uint256[4] private approvals;
    uint256 private id;

    function act() internal override {
        if (!committee.isOpen(id)) {
            vm.prank(actor(0));
            id = committee.propose(address(counter), abi.encodeCall(counter.increment, ()));
            approvals = [1, 0, 0, 0];
        }
        uint256 voter = pick(4);
        bool approving = pick(3) != 0;
        bytes memory vote =
            abi.encodeWithSelector(approving ? committee.approve.selector : committee.revoke.selector, id);
        if (tryAs(actor(voter), address(committee), vote)) {
            approvals[voter] = approving ? voter + 1 : 0;
            if (!approving) ++reached["revoked"];
        }
        if (approvals[0] + approvals[1] + approvals[2] >= 4) ++reached["passed"];
        tryAs(actor(0), address(committee), abi.encodeCall(committee.execute, (id)));
        tryAs(actor(1), address(committee), abi.encodeCall(committee.execute, (pick(id + 1))));
    }
}

contract CommitteeTest is InvariantTest {
    Committee private committee = new Committee(weighted(3), 3, 1 days);
    Counter private counter = new Counter();
    Voters private handler = new Voters();

    function setUp() external {
        targets.push(address(handler));
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_ExecutesEachPassedProposalOnce() external view {
        vm.assertEq(handler.counter().count(), handler.reached("passed"));
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(handler, 64);
        vm.assertLe(1, handler.reached("passed"));
        vm.assertLe(1, handler.reached("revoked"));
    }

    function testFuzz_ProposalsExpire(bool milliseconds) external {
        uint256 unit = milliseconds ? 1000 : 1;
        vm.warp(1_800_000_000 * unit);
        uint256 id = propose();
        vm.warp(block.timestamp + 1 days * unit - 1);
        vm.assertTrue(committee.isOpen(id));
        vm.warp(block.timestamp + 1);
        vm.prank(actor(2));
        vm.expectPartialRevert(Committee.ProposalNotOpen.selector);
        committee.execute(id);
    }

    function test_ReconfiguringCancelsProposalsAndRemovesMembers() external {
        uint256 stale = propose();
        vm.prank(actor(2));
        uint256 id =
            committee.propose(address(committee), abi.encodeCall(committee.configure, (weighted(2), 1, 1 days)));
        vm.prank(actor(2));
        committee.execute(id);
        vm.assertEq(committee.members().length, 2);
        vm.prank(actor(0));
        vm.expectPartialRevert(Committee.ProposalNotOpen.selector);
        committee.execute(stale);
        vm.expectPartialRevert(Committee.NotMember.selector);
        propose();
    }

    function test_RejectsUnauthorizedCallers() external {
        uint256 id = propose();
        vm.expectPartialRevert(Committee.NotMember.selector);
        committee.approve(id);
        vm.expectPartialRevert(Committee.NotMember.selector);
        committee.execute(id);
        vm.prank(actor(2));
        vm.expectPartialRevert(Committee.NotCommittee.selector);
        committee.configure(weighted(1), 1, 1 days);
    }

    function test_RejectsInvalidConfigurations() external {
        vm.startPrank(address(committee));
        vm.expectPartialRevert(Committee.InvalidThreshold.selector);
        committee.configure(weighted(2), 4, 1 days);
        vm.expectPartialRevert(Committee.InvalidThreshold.selector);
        committee.configure(weighted(2), 0, 1 days);
        vm.expectPartialRevert(Committee.LifetimeTooShort.selector);
        committee.configure(weighted(2), 1, 1);
        vm.expectPartialRevert(Committee.TooManyMembers.selector);
        committee.configure(weighted(65), 1, 1 days);
        Committee.Member[] memory members = weighted(2);
        members[1].account = actor(0);
        vm.expectPartialRevert(Committee.InvalidMember.selector);
        committee.configure(members, 1, 1 days);
    }

    function propose() private returns (uint256) {
        vm.prank(actor(2));
        return committee.propose(address(counter), abi.encodeCall(counter.increment, ()));
    }
}
