// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {ConfidentialSettlement as Settlement} from "../../../src/finance/ConfidentialSettlement.sol";
import {ConfidentialToken as Token, RegulatedToken} from "../../../src/finance/ConfidentialToken.sol";
import {MockCash} from "../Tokens.sol";
import {Spend} from "./Client.sol";
import {Fixture} from "./Fixture.sol";

/// @notice Claims to have whichever hold it was given.
contract FakeCash {
    Token.Hold private held;

    constructor(address from, address to, address settler) {
        held = Token.Hold(from, to, settler, type(uint64).max, 1, "", "");
    }

    function holdOf(uint256) external view returns (Token.Hold memory) {
        return held;
    }

    function release(uint256) external {}
}

/// @notice Alice holds 300 to buy 10 of Bob's 50 bonds.
contract ConfidentialSettlementTest is Fixture {
    Settlement private desk;
    MockCash private bond;

    function setUp() public override {
        super.setUp();
        desk = new Settlement();
        settler = address(desk);
        bond = new MockCash();
        bond.fund(bob, settler, 50);
        send(holding(300));
        vm.prank(alice);
        desk.propose(token, 1, bond, 10);
    }

    function test_BothLegsMoveOnce() public {
        vm.startPrank(bob);
        desk.settle(token, 1, bond, 10);
        vm.assertEq(bond.balanceOf(alice), 10);
        vm.assertEq(client.balanceOf(bob), 300);
        vm.expectPartialRevert(Settlement.InvalidHold.selector);
        desk.settle(token, 1, bond, 10);
    }

    function test_AFailedLegStopsTheOther() public {
        token.setFrozen(alice, true, "");
        vm.prank(bob);
        vm.expectPartialRevert(RegulatedToken.AccountFrozen.selector);
        desk.settle(token, 1, bond, 10);
        token.setFrozen(alice, false, "");
        vm.startPrank(bob);
        bond.approve(settler, 9);
        vm.expectPartialRevert(IERC20Errors.ERC20InsufficientAllowance.selector);
        desk.settle(token, 1, bond, 10);
    }

    function test_TheSellerCannotDeliverSomethingElse() public {
        MockCash junk = new MockCash();
        junk.fund(bob, settler, 50);
        send(holding(5));
        vm.startPrank(bob);
        vm.expectPartialRevert(Settlement.TermsDiffer.selector);
        desk.settle(token, 1, junk, 10);
        vm.expectPartialRevert(Settlement.TermsDiffer.selector);
        desk.settle(token, 1, bond, 9);
        vm.expectPartialRevert(Settlement.Unauthorized.selector);
        desk.propose(token, 2, junk, 1);
        vm.expectPartialRevert(Settlement.TermsDiffer.selector);
        desk.settle(token, 2, MockCash(address(0)), 0);
    }

    function test_TheBuyerCannotChangeWithdrawOrAcceptItsOffer() public {
        vm.startPrank(alice);
        vm.expectPartialRevert(Settlement.AlreadyProposed.selector);
        desk.propose(token, 1, bond, 50);
        vm.expectPartialRevert(Settlement.Unauthorized.selector);
        desk.cancel(token, 1);
        vm.expectPartialRevert(Settlement.Unauthorized.selector);
        desk.settle(token, 1, bond, 10);
    }

    function test_AFakeTokenCannotSpendTheSellersApprovalOrChangeRealTerms() public {
        Token fake = Token(address(new FakeCash(carol, bob, settler)));
        vm.startPrank(carol);
        desk.propose(fake, 1, bond, 50);
        vm.expectPartialRevert(Settlement.Unauthorized.selector);
        desk.settle(fake, 1, bond, 50);
        (, uint256 quantity) = desk.termsOf(token, 1);
        vm.assertEq(quantity, 10);
    }

    function test_TermsNeedAnAssetAQuantityAndThisSettler() public {
        send(holding(5));
        Spend memory spend = holding(5);
        spend.settler = alice;
        send(spend);
        vm.startPrank(alice);
        vm.expectRevert(Settlement.InvalidTerms.selector);
        desk.propose(token, 2, bond, 0);
        vm.expectRevert(Settlement.InvalidTerms.selector);
        desk.propose(token, 2, MockCash(carol), 1);
        vm.expectPartialRevert(Settlement.InvalidHold.selector);
        desk.propose(token, 3, bond, 1);
    }

    function test_TheSellerDeclinesAndTheBuyerCancelsAHoldWithoutTerms() public {
        send(holding(5));
        vm.prank(carol);
        vm.expectPartialRevert(Settlement.Unauthorized.selector);
        desk.cancel(token, 2);
        vm.prank(alice);
        desk.cancel(token, 2);
        vm.prank(bob);
        desk.cancel(token, 1);
        vm.assertEq(client.balanceOf(alice), 1000);
    }

    function test_TheAssetCannotReenterAnOpenHold() public {
        bond.setCallback(settler, abi.encodeCall(Settlement.cancel, (token, 1)));
        vm.prank(bob);
        desk.settle(token, 1, bond, 10);
        vm.assertEq(bytes32(bytes4(bond.callbackResult())), bytes32(Settlement.InvalidHold.selector));
    }
}
