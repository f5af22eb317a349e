// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuard} from "@openzeppelin/contracts/utils/ReentrancyGuard.sol";
import {ExchangeEscrow} from "../../src/exchange/ExchangeEscrow.sol";
import {ExchangePayment} from "../../src/exchange/ExchangePayment.sol";
import {ExchangeSide, StorageProof} from "../../src/exchange/ExchangeSide.sol";
import {Order, Status} from "../../src/exchange/Order.sol";
import {Fixture, MockVerifier} from "./Fixture.sol";
import {OddToken} from "./OddToken.sol";

contract ExchangeTest is Fixture {
    function setUp() public {
        prepare();
    }

    function testFuzz_SwapsHoweverLateTheProofArrives(uint256 amount, uint256 price, address recipient, uint32 delay)
        public
    {
        vm.assume(recipient != address(0) && recipient != address(escrow) && recipient != SELLER);
        terms.amount = bound(amount, 1, FUNDS);
        terms.price = bound(price, 1, FUNDS);
        terms.buyer = address(0);
        bytes32 id = openAndList();
        vm.prank(BUYER);
        payment.fill(id, recipient);
        vm.warp(uint256(DEADLINE) + delay);
        settle(id);
        escrow.release(id);
        vm.assertEq(asset.balanceOf(recipient), terms.amount);
        vm.assertEq(currency.balanceOf(PAYEE), terms.price);
    }

    function testFuzz_EitherPartyCancelsForARefund(bool isListed, bool byBuyer) public {
        bytes32 id = isListed ? openAndList() : open();
        cancel(id, byBuyer ? BUYER : PAYEE);
        settle(id);
        escrow.release(id);
        vm.assertEq(asset.balanceOf(SELLER), FUNDS);
    }

    function testFuzz_ExpiresExactlyAtTheDeadline(bool inMilliseconds) public {
        uint256 deadline = uint256(DEADLINE) * (inMilliseconds ? 1000 : 1);
        bytes32 id = openAndList();
        Order memory order = escrow.orderOf(id);
        vm.warp(deadline - 1);
        fill(openAndList());
        vm.expectPartialRevert(ExchangeSide.Unauthorized.selector);
        payment.cancel(order);
        vm.warp(deadline);
        vm.expectPartialRevert(ExchangePayment.Expired.selector);
        fill(id);
        payment.cancel(order);
    }

    function test_TheSellersAddressHasNoRightsInThePaymentGroup() public {
        Order memory order = escrow.orderOf(open());
        vm.expectPartialRevert(ExchangeSide.Unauthorized.selector);
        vm.prank(SELLER);
        payment.cancel(order);
    }

    function testFuzz_ADecisionIsFinal(bool isFilled) public {
        bytes32 id = openAndList();
        Order memory order = escrow.orderOf(id);
        StorageProof memory proof = proofOf(escrow, id);
        if (isFilled) fill(id);
        else cancel(id, PAYEE);
        vm.expectPartialRevert(ExchangeSide.WrongStatus.selector);
        payment.list(order, proof);
        vm.expectPartialRevert(ExchangeSide.WrongStatus.selector);
        fill(id);
        vm.expectPartialRevert(ExchangeSide.WrongStatus.selector);
        vm.prank(PAYEE);
        payment.cancel(order);
    }

    function testFuzz_AnUndecidedOrderStaysLockedAfterItsDeadline(bool isListed) public {
        bytes32 id = isListed ? openAndList() : open();
        vm.warp(DEADLINE + 365 days);
        StorageProof memory proof = proofOf(payment, id);
        vm.expectPartialRevert(ExchangeSide.WrongProvenStatus.selector);
        escrow.settle(id, proof);
        vm.expectPartialRevert(ExchangeSide.WrongStatus.selector);
        escrow.release(id);
    }

    function test_SettlesAndReleasesOnce() public {
        bytes32 twin = open();
        bytes32 id = openAndList();
        fill(id);
        StorageProof memory proof = proofOf(payment, id);
        escrow.settle(id, proof);
        escrow.release(id);
        vm.expectPartialRevert(ExchangeSide.WrongStatus.selector);
        escrow.settle(id, proof);
        vm.expectPartialRevert(ExchangeEscrow.AlreadyReleased.selector);
        escrow.release(id);
        vm.expectPartialRevert(MockVerifier.InvalidProof.selector);
        escrow.settle(twin, proof);
    }

    function test_AnEpochChangeNeedsOnlyANewProof() public {
        bytes32 id = openAndList();
        fill(id);
        StorageProof memory proof = proofOf(payment, id);
        mock.follow();
        vm.expectPartialRevert(MockVerifier.InvalidProof.selector);
        escrow.settle(id, proof);
        settle(id);
        vm.assertEq(escrow.beneficiaryOf(id), RECIPIENT);
    }

    function test_AlteredTermsNeitherListNorCancelTheOrder() public {
        bytes32 id = open();
        Order memory order = escrow.orderOf(id);
        order.terms.payee = address(this);
        StorageProof memory proof = proofOf(escrow, escrow.idOf(order));
        vm.expectPartialRevert(ExchangeSide.WrongProvenStatus.selector);
        payment.list(order, proof);
        payment.cancel(order);
        vm.assertTrue(statusOf(payment, id) == Status.Unknown);
    }

    function test_AnotherPaymentContractCannotDecide() public {
        ExchangePayment other = new ExchangePayment(verifier, address(escrow), escrow.IDENTITY());
        bytes32 id = open();
        Order memory order = escrow.orderOf(id);
        StorageProof memory proof = proofOf(escrow, id);
        vm.expectPartialRevert(ExchangePayment.OtherPaymentContract.selector);
        other.list(order, proof);
        vm.prank(PAYEE);
        other.cancel(order);
        proof = proofOf(other, id);
        vm.expectPartialRevert(MockVerifier.InvalidProof.selector);
        escrow.settle(id, proof);
    }

    function test_ConnectsOnceAndOnlyToItsOwnPaymentContract() public {
        ExchangeEscrow other = new ExchangeEscrow(verifier);
        StorageProof memory proof = pairingProof(other);
        vm.expectPartialRevert(ExchangeEscrow.NotConnected.selector);
        other.open(terms);
        vm.expectPartialRevert(ExchangeSide.Unauthorized.selector);
        vm.prank(SELLER);
        other.connect(address(payment), proof);
        vm.expectPartialRevert(ExchangeEscrow.NotPaired.selector);
        other.connect(address(payment), proof);
        vm.expectPartialRevert(ExchangeEscrow.AlreadyConnected.selector);
        escrow.connect(address(payment), proof);
    }

    function test_RejectsInvalidTerms() public {
        terms.amount = 0;
        vm.expectPartialRevert(ExchangeEscrow.ZeroAmount.selector);
        open();
        terms.amount = 1;
        terms.price = 0;
        vm.expectPartialRevert(ExchangeEscrow.ZeroAmount.selector);
        open();
        terms.price = 1;
        vm.expectPartialRevert(ExchangeSide.NotApproved.selector);
        escrow.open(terms);
        terms.payee = address(0);
        vm.expectPartialRevert(ExchangeSide.InvalidAddress.selector);
        open();
        terms.payee = address(payment);
        vm.expectPartialRevert(ExchangeSide.InvalidAddress.selector);
        open();
    }

    function test_RejectsInvalidFills() public {
        bytes32 id = open();
        vm.expectPartialRevert(ExchangeSide.WrongStatus.selector);
        fill(id);
        id = openAndList();
        vm.expectPartialRevert(ExchangeSide.Unauthorized.selector);
        payment.fill(id, RECIPIENT);
        vm.startPrank(BUYER);
        vm.expectPartialRevert(ExchangeSide.InvalidAddress.selector);
        payment.fill(id, address(0));
        vm.expectPartialRevert(ExchangeSide.InvalidAddress.selector);
        payment.fill(id, address(escrow));
    }

    function test_ABlockedRecipientKeepsTheClaim() public {
        bytes32 id = openAndList();
        fill(id);
        asset.setBlocked(RECIPIENT, true);
        settle(id);
        vm.expectPartialRevert(OddToken.Blocked.selector);
        escrow.release(id);
        vm.expectPartialRevert(ExchangeSide.Unauthorized.selector);
        vm.prank(SELLER);
        escrow.releaseTo(id, SELLER);
        vm.startPrank(RECIPIENT);
        vm.expectPartialRevert(ExchangeSide.InvalidAddress.selector);
        escrow.releaseTo(id, address(escrow));
        escrow.releaseTo(id, BUYER);
        vm.assertEq(asset.balanceOf(BUYER), terms.amount);
    }

    function test_ABlockedPayeeLeavesTheOrderRefundable() public {
        bytes32 id = openAndList();
        currency.setBlocked(PAYEE, true);
        vm.expectPartialRevert(OddToken.Blocked.selector);
        fill(id);
        cancel(id, PAYEE);
        settle(id);
        vm.assertEq(escrow.beneficiaryOf(id), SELLER);
    }

    function testFuzz_RejectsTransferFees(bool chargesSender) public {
        bytes32 id = openAndList();
        setMode(chargesSender ? OddToken.Mode.ChargesSender : OddToken.Mode.ChargesRecipient);
        vm.expectPartialRevert(ExchangeSide.InexactTransfer.selector);
        open();
        vm.expectPartialRevert(ExchangeSide.InexactTransfer.selector);
        fill(id);
    }

    function test_AcceptsAnEmptyReturnValueButNotFalse() public {
        setMode(OddToken.Mode.ReturnsNothing);
        bytes32 id = openAndList();
        fill(id);
        settle(id);
        setMode(OddToken.Mode.ReturnsFalse);
        vm.expectPartialRevert(SafeERC20.SafeERC20FailedOperation.selector);
        escrow.release(id);
        setMode(OddToken.Mode.ReturnsNothing);
        escrow.release(id);
        vm.assertEq(asset.balanceOf(RECIPIENT), terms.amount);
    }

    function test_ATokenCannotReenter() public {
        bytes32 id = openAndList();
        asset.setCallback(abi.encodeCall(escrow.open, (terms)));
        vm.expectPartialRevert(ReentrancyGuard.ReentrancyGuardReentrantCall.selector);
        open();
        currency.setCallback(abi.encodeCall(payment.fill, (id, RECIPIENT)));
        vm.expectPartialRevert(ReentrancyGuard.ReentrancyGuardReentrantCall.selector);
        fill(id);
    }

    function setMode(OddToken.Mode mode) private {
        asset.setMode(mode);
        currency.setMode(mode);
    }
}
