// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ReentrancyGuard} from "@openzeppelin/contracts/utils/ReentrancyGuard.sol";
import {Receivables} from "../../src/finance/Receivables.sol";
import {Committee} from "../../src/permissions/Committee.sol";
import {Clock} from "../../src/time/Clock.sol";
import {OddToken} from "../exchange/OddToken.sol";
import {Test} from "../Test.sol";
import {MockCash} from "./Tokens.sol";

contract ReceivablesTest is Test {
    address private constant SUPPLIER = address(0xA1);
    address private constant BANK = address(0xA2);
    uint64 private constant DUE = 1_800_000_000;
    MockCash private cash;
    Receivables private receivables;

    // The test contract is the debtor of invoice 1.
    function setUp() public {
        vm.warp(DUE - 30 days);
        cash = new MockCash();
        receivables = new Receivables(cash, "");
        cash.fund(address(this), address(receivables), 5000);
        vm.prank(SUPPLIER);
        receivables.submit(address(this), 1000, DUE, "A");
    }

    function test_RejectsInvalidInvoices() public {
        vm.expectPartialRevert(Receivables.InvalidDebtor.selector);
        receivables.submit(address(0), 1, DUE, "B");
        vm.expectPartialRevert(Receivables.InvalidDebtor.selector);
        receivables.submit(address(this), 1, DUE, "B");
        vm.expectRevert(Receivables.ZeroAmount.selector);
        receivables.submit(BANK, 0, DUE, "B");
        vm.expectPartialRevert(Receivables.PastDue.selector);
        receivables.submit(BANK, 1, DUE - 31 days, "B");
    }

    function test_RejectsADueTimeInMilliseconds() public {
        vm.expectPartialRevert(Clock.NotSeconds.selector);
        receivables.submit(BANK, 1, DUE * 1000, "B");
    }

    function test_RejectsCashWithoutCode() public {
        vm.expectPartialRevert(Receivables.InvalidCash.selector);
        new Receivables(MockCash(BANK), "");
    }

    function test_ANumberIsUniquePerSupplierUntilCancelled() public {
        vm.assertEq(receivables.submit(BANK, 1, DUE, "A"), 2);
        vm.startPrank(SUPPLIER);
        vm.expectRevert(abi.encodeWithSelector(Receivables.DuplicateInvoice.selector, 1));
        receivables.submit(BANK, 1, DUE, "A");
        receivables.cancel(1);
        vm.assertEq(receivables.submit(BANK, 1, DUE, "A"), 3);
    }

    function test_OnlyThePartiesAcceptOrCancel() public {
        vm.prank(SUPPLIER);
        vm.expectPartialRevert(Receivables.Unauthorized.selector);
        receivables.accept(1);
        vm.prank(BANK);
        vm.expectPartialRevert(Receivables.Unauthorized.selector);
        receivables.cancel(1);
        receivables.cancel(1);
        vm.expectPartialRevert(Receivables.WrongStatus.selector);
        receivables.accept(1);
    }

    function test_AnInvoiceCannotBeAcceptedAfterItIsDue() public {
        vm.warp(DUE + 1);
        vm.expectRevert(abi.encodeWithSelector(Receivables.PastDue.selector, DUE));
        receivables.accept(1);
        vm.warp(DUE);
        receivables.accept(1);
    }

    function test_ACommitteeCanBeASupplier() public {
        Committee.Member[] memory members = new Committee.Member[](1);
        members[0] = Committee.Member(address(this), 1);
        Committee committee = new Committee(members, 1, 1 days);
        bytes memory submission = abi.encodeCall(receivables.submit, (address(this), 700, DUE, "C"));
        committee.execute(committee.propose(address(receivables), submission));
        receivables.accept(2);
        receivables.pay(2);
        committee.execute(committee.propose(address(receivables), abi.encodeCall(receivables.redeem, (2))));
        vm.assertEq(cash.balanceOf(address(committee)), 700);
    }

    function test_EachStepHappensOnceAndInOrder() public {
        vm.expectPartialRevert(Receivables.WrongStatus.selector);
        receivables.pay(1);
        receivables.accept(1);
        vm.expectPartialRevert(Receivables.WrongStatus.selector);
        receivables.accept(1);
        vm.expectPartialRevert(Receivables.WrongStatus.selector);
        receivables.cancel(1);
        vm.expectPartialRevert(Receivables.WrongStatus.selector);
        receivables.redeem(1);
        receivables.pay(1);
        vm.expectPartialRevert(Receivables.WrongStatus.selector);
        receivables.pay(1);
        vm.startPrank(SUPPLIER);
        receivables.redeem(1);
        vm.expectPartialRevert(Receivables.NothingToRedeem.selector);
        receivables.redeem(1);
    }

    function test_AGuarantorPaysWithItsOwnCash() public {
        receivables.accept(1);
        cash.fund(BANK, address(receivables), 1000);
        vm.expectEmit(address(receivables));
        emit Receivables.Paid(1, BANK, 1000);
        vm.prank(BANK);
        receivables.pay(1);
        vm.assertEq(cash.balanceOf(BANK), 0);
    }

    function test_RejectsAShortPayment() public {
        receivables.accept(1);
        cash.setFee(1);
        vm.expectRevert(abi.encodeWithSelector(Receivables.ShortPayment.selector, 999, 1000));
        receivables.pay(1);
    }

    // Each redemption would pay this fee from the cash that belongs to other holders.
    function test_RejectsCashThatChargesTheSender() public {
        OddToken token = new OddToken();
        receivables = new Receivables(token, "");
        token.mint(address(this), 5000);
        token.approve(address(receivables), 1000);
        token.setMode(OddToken.Mode.ChargesSender);
        vm.prank(SUPPLIER);
        receivables.submit(address(this), 1000, DUE, "A");
        receivables.accept(1);
        vm.expectPartialRevert(Receivables.ExcessCharge.selector);
        receivables.pay(1);
    }

    function test_RejectsRedemptionDuringPayment() public {
        receivables.accept(1);
        cash.setCallback(address(receivables), abi.encodeCall(receivables.redeem, (1)));
        receivables.pay(1);
        vm.assertEq(bytes4(cash.callbackResult()), ReentrancyGuard.ReentrancyGuardReentrantCall.selector);
    }

    function testFuzz_IsOverdueUntilPaid(bool milliseconds) public {
        uint256 scale = milliseconds ? 1000 : 1;
        receivables.accept(1);
        vm.warp(DUE * scale);
        vm.assertFalse(receivables.isOverdue(1));
        vm.warp((DUE + 1) * scale);
        vm.assertTrue(receivables.isOverdue(1));
        receivables.pay(1);
        vm.assertFalse(receivables.isOverdue(1));
    }

    function testFuzz_EachHolderOfASplitGetsItsPart(uint256 part) public {
        part = bound(part, 1, 999);
        receivables.accept(1);
        vm.prank(SUPPLIER);
        receivables.safeTransferFrom(SUPPLIER, BANK, 1, part, "");
        receivables.pay(1);
        vm.prank(BANK);
        receivables.redeem(1);
        vm.prank(SUPPLIER);
        receivables.redeem(1);
        vm.assertEq(cash.balanceOf(BANK), part);
        vm.assertEq(cash.balanceOf(SUPPLIER), 1000 - part);
    }
}
