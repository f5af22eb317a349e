// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {DeliveryVersusPayment as Dvp} from "../../src/finance/DeliveryVersusPayment.sol";
import {Receivables} from "../../src/finance/Receivables.sol";
import {InvariantTest, Test} from "../Test.sol";
import {MockCash} from "./Tokens.sol";

/// @notice Two parties trade three receivables in random order. The handler is the debtor, and models their balances.
contract TradingHandler is Test {
    MockCash public cash = new MockCash();
    Receivables public receivables = new Receivables(cash, "");
    Dvp private dvp = new Dvp();
    mapping(address => uint256) public expectedCash;
    mapping(address => mapping(uint256 => uint256)) public expectedUnits;
    uint256 public completed;

    constructor() {
        cash.fund(address(this), address(receivables), 1e9);
        for (uint256 i = 0; i < 2; i++) {
            cash.fund(party(i), address(dvp), 1000);
            expectedCash[party(i)] = 1000;
            vm.prank(party(i));
            receivables.setApprovalForAll(address(dvp), true);
        }
        for (uint256 id = 1; id <= 3; id++) {
            vm.prank(party(id));
            receivables.submit(address(this), 1000, type(uint64).max, bytes32(id));
        }
    }

    function party(uint256 seed) public pure returns (address) {
        return address(uint160(0xA0 + seed % 2));
    }

    function accept(uint256 id) external {
        id = bound(id, 1, 3);
        receivables.accept(id);
        expectedUnits[party(id)][id] = 1000;
    }

    function offer(uint256 seller, uint256 id, uint256 quantity) external {
        quantity = bound(quantity, 2, 400);
        Dvp.Terms memory terms = Dvp.Terms({
            buyer: party(seller ^ 1),
            deadline: type(uint64).max,
            standard: Dvp.Standard.ERC1155,
            asset: address(receivables),
            tokenId: bound(id, 1, 3),
            quantity: quantity,
            cash: cash,
            price: quantity - 1
        });
        vm.prank(party(seller));
        dvp.offer(terms);
    }

    function settle(uint256 id) external {
        if (dvp.tradeCount() == 0) return;
        id = bound(id, 1, dvp.tradeCount());
        Dvp.Trade memory trade = dvp.getTrade(id);
        vm.prank(trade.terms.buyer);
        dvp.settle(id);
        // A repeated settlement is left out of the model, so that it breaks the invariant.
        if (trade.status != Dvp.Status.Open) return;
        expectedCash[trade.seller] += trade.terms.price;
        expectedCash[trade.terms.buyer] -= trade.terms.price;
        expectedUnits[trade.seller][trade.terms.tokenId] -= trade.terms.quantity;
        expectedUnits[trade.terms.buyer][trade.terms.tokenId] += trade.terms.quantity;
        completed++;
    }

    function pay(uint256 id) external {
        receivables.pay(bound(id, 1, 3));
    }

    function redeem(uint256 holder, uint256 id) external {
        id = bound(id, 1, 3);
        vm.prank(party(holder));
        receivables.redeem(id);
        expectedCash[party(holder)] += expectedUnits[party(holder)][id];
        expectedUnits[party(holder)][id] = 0;
        completed++;
    }
}

contract TradingInvariantTest is InvariantTest {
    TradingHandler private handler;

    function setUp() public {
        handler = new TradingHandler();
        targets.push(address(handler));
    }

    function test_TheHandlerReachesSaleAndRedemption() public {
        handler.accept(0);
        handler.offer(1, 0, 100);
        handler.settle(0);
        handler.pay(0);
        handler.redeem(0, 0);
        vm.assertEq(handler.completed(), 2);
        vm.assertEq(handler.cash().balanceOf(handler.party(0)), 1001);
    }

    function invariant_BalancesMatchTheModel() public view {
        for (uint256 i = 0; i < 2; i++) {
            address party = handler.party(i);
            vm.assertEq(handler.cash().balanceOf(party), handler.expectedCash(party));
            for (uint256 id = 1; id <= 3; id++) {
                vm.assertEq(handler.receivables().balanceOf(party, id), handler.expectedUnits(party, id));
            }
        }
    }

    function invariant_CashHeldEqualsTheUnitsOfPaidInvoices() public view {
        Receivables receivables = handler.receivables();
        uint256 owed;
        for (uint256 id = 1; id <= 3; id++) {
            if (receivables.getInvoice(id).status != Receivables.Status.Paid) continue;
            owed += receivables.balanceOf(handler.party(0), id) + receivables.balanceOf(handler.party(1), id);
        }
        vm.assertEq(handler.cash().balanceOf(address(receivables)), owed);
    }
}
