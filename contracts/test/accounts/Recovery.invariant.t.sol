// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IRecovery} from "../../src/accounts/IRecovery.sol";
import {RecoverableAccount} from "../../src/accounts/RecoverableAccount.sol";
import {RandomWalk, actor, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

/// One party misbehaves at random. The other two agree to replace it, which must succeed after one delay.
contract HostileParty is RandomWalk {
    uint32 private constant DELAY = 2 days;
    RecoverableAccount public account;
    address[3] public parties = [actor(0), actor(1), actor(2)];
    uint256 public expectedBalance = 1000;
    uint256 private hostile;
    uint256 private replacements;
    uint256 private removal;
    uint256 private dueAt;

    constructor() {
        vm.warp(1_800_000_000);
        account = new RecoverableAccount(parties[0], IRecovery.Policy(parties[1], parties[2], DELAY, 1 days));
        vm.deal(address(account), expectedBalance);
    }

    function act() internal override {
        if (removal == 0) startRemoval();
        else if (block.timestamp >= dueAt) finishRemoval();
        else if (pick(4) == 0) vm.warp(block.timestamp + 1 days);
        else misbehave();
    }

    function startRemoval() private {
        hostile = pick(3);
        address requester = parties[(hostile + 1) % 3];
        // The hostile party has a head start, so its request matures first.
        vm.prank(parties[hostile]);
        uint256 takeover = account.requestKey(actor(3));
        vm.warp(block.timestamp + 1 days);
        if (hostile != 0) {
            vm.prank(requester);
            account.object(takeover);
        }
        address[3] memory next = parties;
        next[hostile] = successor();
        vm.startPrank(requester);
        if (hostile == 0) {
            account.suspend();
            removal = account.requestKey(next[0]);
        } else {
            removal = account.requestPolicy(IRecovery.Policy(next[1], next[2], DELAY, 1 days));
        }
        vm.stopPrank();
        vm.prank(parties[(hostile + 2) % 3]);
        account.support(removal);
        dueAt = block.timestamp + DELAY;
    }

    function finishRemoval() private {
        parties[hostile] = successor();
        ++replacements;
        vm.prank(parties[0]);
        account.complete(removal);
        removal = 0;
        vm.prank(parties[0]);
        account.execute(actor(3), 1, "");
        --expectedBalance;
        ++reached[hostile == 0 ? "key replaced" : "recoverer replaced"];
    }

    function misbehave() private {
        uint256 own = account.requestOf(parties[hostile]);
        bytes[7] memory calls = [
            abi.encodeCall(account.object, (removal)),
            abi.encodeCall(account.cancel, (removal)),
            abi.encodeCall(account.support, (own)),
            abi.encodeCall(account.suspend, ()),
            abi.encodeCall(account.liftSuspension, ()),
            abi.encodeCall(account.requestStatus, (IRecovery.Status(pick(3)))),
            abi.encodeCall(account.execute, (actor(3), 1, ""))
        ];
        if (tryAs(parties[hostile], address(account), calls[pick(calls.length)])) ++reached["interfered"];
        bytes memory completion = abi.encodeCall(account.complete, (account.requestOf(parties[hostile])));
        vm.assertFalse(tryAs(parties[hostile], address(account), completion));
        vm.assertFalse(tryAs(actor(3), address(account), completion));
    }

    function successor() private view returns (address) {
        return actor(10 + replacements);
    }
}

contract RecoveryInvariantTest is InvariantTest {
    HostileParty private handler;

    function setUp() external {
        handler = new HostileParty();
        targets.push(address(handler));
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_TwoPartiesKeepControlAndAssets() external view {
        RecoverableAccount account = handler.account();
        (address administrator, address guardians,,) = account.policy();
        vm.assertEq(account.owner(), handler.parties(0));
        vm.assertEq(administrator, handler.parties(1));
        vm.assertEq(guardians, handler.parties(2));
        vm.assertEq(address(account).balance, handler.expectedBalance());
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(handler, 128);
        vm.assertLe(1, handler.reached("key replaced"));
        vm.assertLe(1, handler.reached("recoverer replaced"));
        vm.assertLe(1, handler.reached("interfered"));
    }
}
