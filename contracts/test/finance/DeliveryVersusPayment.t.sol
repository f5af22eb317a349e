// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {DeliveryVersusPayment as Dvp} from "../../src/finance/DeliveryVersusPayment.sol";
import {Clock} from "../../src/time/Clock.sol";
import {Test} from "../Test.sol";
import {MockCash, MockDeed} from "./Tokens.sol";

contract DeliveryVersusPaymentTest is Test {
    address private constant BUYER = address(0xA1);
    uint64 private constant DEADLINE = 1_800_000_000;
    Dvp private dvp;
    MockCash private cash;
    MockCash private bond;
    Dvp.Terms private terms;

    // The test contract is the seller of trade 1.
    function setUp() public {
        vm.warp(DEADLINE - 1 days);
        dvp = new Dvp();
        cash = new MockCash();
        bond = new MockCash();
        cash.fund(BUYER, address(dvp), 1000);
        bond.fund(address(this), address(dvp), 100);
        terms = Dvp.Terms(BUYER, DEADLINE, Dvp.Standard.ERC20, address(bond), 0, 10, cash, 200);
        dvp.offer(terms);
    }

    function expectOfferRejected(bytes4 selector) private {
        vm.expectPartialRevert(selector);
        dvp.offer(terms);
        terms = dvp.getTrade(1).terms;
    }

    function test_RejectsInvalidTerms() public {
        terms.buyer = address(0);
        expectOfferRejected(Dvp.InvalidBuyer.selector);
        terms.buyer = address(this);
        expectOfferRejected(Dvp.InvalidBuyer.selector);
        terms.deadline = 1;
        expectOfferRejected(Dvp.Expired.selector);
        terms.asset = BUYER;
        expectOfferRejected(Dvp.InvalidToken.selector);
        terms.cash = MockCash(BUYER);
        expectOfferRejected(Dvp.InvalidToken.selector);
        terms.price = 0;
        expectOfferRejected(Dvp.ZeroAmount.selector);
        terms.quantity = 0;
        expectOfferRejected(Dvp.ZeroAmount.selector);
        terms.tokenId = 1;
        expectOfferRejected(Dvp.InvalidAsset.selector);
    }

    function test_RejectsAnAssetOfAnotherStandard() public {
        terms.standard = Dvp.Standard.ERC1155;
        expectOfferRejected(Dvp.InvalidAsset.selector);
        terms.standard = Dvp.Standard.ERC721;
        terms.quantity = 1;
        expectOfferRejected(Dvp.InvalidAsset.selector);
        terms.asset = address(new MockDeed(address(this), address(dvp), 10));
        expectOfferRejected(Dvp.InvalidAsset.selector);
    }

    // Settling would read the price as a token ID, and take that token from the buyer.
    function test_RejectsAnErc721TokenAsCash() public {
        terms.cash = MockCash(address(new MockDeed(BUYER, address(dvp), terms.price)));
        expectOfferRejected(Dvp.InvalidToken.selector);
    }

    function test_RejectsADeadlineInMilliseconds() public {
        terms.deadline = DEADLINE * 1000;
        expectOfferRejected(Clock.NotSeconds.selector);
    }

    function test_DeliversExactlyOneErc721Token() public {
        MockDeed deed = new MockDeed(address(this), address(dvp), 7);
        terms = Dvp.Terms(BUYER, DEADLINE, Dvp.Standard.ERC721, address(deed), 7, 1, cash, 200);
        uint256 id = dvp.offer(terms);
        terms.quantity = 2;
        expectOfferRejected(Dvp.InvalidAsset.selector);
        vm.prank(BUYER);
        dvp.settle(id);
        vm.assertEq(deed.ownerOf(7), BUYER);
    }

    function test_OnlyThePartiesSettleOrCancel() public {
        vm.expectPartialRevert(Dvp.Unauthorized.selector);
        dvp.settle(1);
        vm.prank(address(0xBAD));
        vm.expectPartialRevert(Dvp.Unauthorized.selector);
        dvp.cancel(1);
    }

    function test_SettlesOnceEvenIfATokenCallsBack() public {
        cash.setCallback(address(dvp), abi.encodeCall(dvp.settle, (1)));
        vm.startPrank(BUYER);
        dvp.settle(1);
        vm.assertEq(bytes4(cash.callbackResult()), Dvp.NotOpen.selector);
        vm.expectPartialRevert(Dvp.NotOpen.selector);
        dvp.settle(1);
    }

    function testFuzz_EitherPartyCancels(bool byBuyer) public {
        vm.prank(byBuyer ? BUYER : address(this));
        dvp.cancel(1);
        vm.prank(BUYER);
        vm.expectPartialRevert(Dvp.NotOpen.selector);
        dvp.settle(1);
    }

    function testFuzz_TheDeadlineIsInclusive(bool milliseconds, bool late) public {
        vm.warp((late ? DEADLINE + 1 : DEADLINE) * (milliseconds ? 1000 : 1));
        vm.prank(BUYER);
        if (late) vm.expectPartialRevert(Dvp.Expired.selector);
        dvp.settle(1);
    }

    function testFuzz_BothLegsMoveOrNeither(uint256 quantity, uint256 price) public {
        terms.quantity = bound(quantity, 1, 200);
        terms.price = bound(price, 1, 2000);
        bool covered = terms.quantity <= 100 && terms.price <= 1000;
        uint256 id = dvp.offer(terms);
        vm.prank(BUYER);
        if (!covered) vm.expectPartialRevert(IERC20Errors.ERC20InsufficientBalance.selector);
        dvp.settle(id);
        vm.assertEq(bond.balanceOf(BUYER), covered ? terms.quantity : 0);
        vm.assertEq(cash.balanceOf(address(this)), covered ? terms.price : 0);
    }
}
