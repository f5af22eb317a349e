// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Consent} from "../../src/records/Consent.sol";
import {Clock} from "../../src/time/Clock.sol";
import {RandomWalk, actor, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

address constant PROVIDER = address(0xB1);

function scopeOf(uint256 subject) pure returns (Consent.Scope memory) {
    return Consent.Scope(actor(subject), PROVIDER, address(0xB2), "income", "loan");
}

contract Subjects is RandomWalk {
    Consent public consent = new Consent();
    uint256[2] private uses;
    uint256[2] private expiry;
    uint256 private requests;

    function expected(uint256 subject) public view returns (bool) {
        return uses[subject] > 0 && expiry[subject] > block.timestamp;
    }

    function act() internal override {
        vm.warp(block.timestamp + 1);
        uint256 subject = pick(2);
        uint256 action = pick(8);
        if (action < 2) {
            uses[subject] = 1 + pick(2);
            expiry[subject] = block.timestamp + 1 + pick(12);
            vm.prank(actor(subject));
            consent.grant(scopeOf(subject), expiry[subject], uses[subject], "terms");
        } else if (action < 4) {
            if (expected(subject)) ++reached["revoked"];
            bytes memory one = abi.encodeCall(consent.revoke, (scopeOf(subject)));
            tryAs(actor(subject), address(consent), action == 2 ? one : abi.encodeCall(consent.revokeAll, ()));
            uses[subject] = 0;
        } else {
            bytes memory data =
                abi.encodeCall(consent.recordDisclosure, (scopeOf(subject), "terms", bytes32(++requests)));
            bool disclosed = tryAs(PROVIDER, address(consent), data);
            vm.assertEq(disclosed, expected(subject));
            if (disclosed) --uses[subject];
            ++reached[disclosed ? "disclosed" : "rejected"];
        }
    }
}

contract ConsentTest is InvariantTest {
    uint256 private constant EXPIRY = 1_800_000_000;
    Consent private consent = new Consent();
    Subjects private handler = new Subjects();

    function setUp() external {
        targets.push(address(handler));
        vm.prank(actor(0));
        consent.grant(scopeOf(0), EXPIRY, 2, "terms");
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_MatchesTheModel() external view {
        vm.assertEq(handler.consent().hasConsent(scopeOf(0)), handler.expected(0));
        vm.assertEq(handler.consent().hasConsent(scopeOf(1)), handler.expected(1));
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(handler, 128);
        vm.assertLe(1, handler.reached("revoked"));
        vm.assertLe(1, handler.reached("disclosed"));
        vm.assertLe(1, handler.reached("rejected"));
    }

    function testFuzz_ExpiresInEitherUnit(uint256 time, bool milliseconds) external {
        time = bound(time, EXPIRY - 3, EXPIRY + 3);
        vm.warp(milliseconds ? time * 1000 : time);
        vm.assertEq(consent.hasConsent(scopeOf(0)), time < EXPIRY);
    }

    function testFuzz_EveryFieldOfTheScopeMatters(uint256 field, uint160 change) external view {
        uint256[5] memory fields = abi.decode(abi.encode(scopeOf(0)), (uint256[5]));
        fields[field % 5] ^= change;
        vm.assertEq(consent.hasConsent(abi.decode(abi.encode(fields), (Consent.Scope))), change == 0);
    }

    function test_RejectsOtherCallers() external {
        vm.prank(PROVIDER);
        vm.expectPartialRevert(Consent.NotSubject.selector);
        consent.grant(scopeOf(0), EXPIRY, 9, "terms");
        vm.prank(PROVIDER);
        vm.expectPartialRevert(Consent.NotSubject.selector);
        consent.revoke(scopeOf(0));
        vm.expectPartialRevert(Consent.NotProvider.selector);
        consent.recordDisclosure(scopeOf(0), "terms", "first");
    }

    function test_RejectsReplaysAndOtherTerms() external {
        vm.startPrank(PROVIDER);
        consent.recordDisclosure(scopeOf(0), "terms", "first");
        vm.expectPartialRevert(Consent.AlreadyRecorded.selector);
        consent.recordDisclosure(scopeOf(0), "terms", "first");
        vm.expectPartialRevert(Consent.WrongTerms.selector);
        consent.recordDisclosure(scopeOf(0), "other", "second");
        vm.assertEq(consent.getGrant(scopeOf(0)).usesLeft, 1);
    }

    function test_RejectsAnExpiryInMilliseconds() external {
        vm.prank(actor(1));
        vm.expectPartialRevert(Clock.NotSeconds.selector);
        consent.grant(scopeOf(1), EXPIRY * 1000, 1, "terms");
    }

    function test_RejectsMistakes() external {
        vm.startPrank(actor(1));
        vm.expectPartialRevert(Consent.InvalidLimits.selector);
        consent.grant(scopeOf(1), EXPIRY, 0, "terms");
        vm.expectPartialRevert(Consent.InvalidLimits.selector);
        consent.grant(scopeOf(1), block.timestamp, 1, "terms");
        vm.expectPartialRevert(Consent.NoConsent.selector);
        consent.revoke(scopeOf(1));
    }
}
