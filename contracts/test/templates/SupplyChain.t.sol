// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {DeliveryVersusPayment as Dvp} from "../../src/finance/DeliveryVersusPayment.sol";
import {Receivables} from "../../src/finance/Receivables.sol";
import {Deposit} from "./Deposit.sol";
import {Invoices} from "./Invoices.sol";
import {Market} from "./Market.sol";
import {RandomWalk, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

address constant SUPPLIER = address(0xA1);
address constant BUYER = address(0xA2);
uint256 constant LIMIT = 1000;
uint256 constant FUNDS = 1e9;
uint64 constant DUE = 1_800_000_000;

/// @notice Deploys the template's contracts as the bank, and acts for all three parties.
contract Bank is RandomWalk {
    Deposit public deposit = new Deposit();
    Invoices public invoices = new Invoices(deposit);
    Market public market = new Market();
    address public financier = address(0xA3);
    uint256 public unpaid;

    constructor() {
        deposit.mint(BUYER, FUNDS);
        deposit.mint(financier, FUNDS);
        invoices.setCreditLimit(BUYER, LIMIT);
        vm.prank(BUYER);
        deposit.approve(address(invoices), FUNDS);
        vm.prank(financier);
        deposit.approve(address(market), FUNDS);
        vm.prank(SUPPLIER);
        invoices.setApprovalForAll(address(market), true);
    }

    function submit(address supplier, uint256 amount) public returns (uint256) {
        bytes32 number = bytes32(invoices.invoiceCount());
        vm.prank(supplier);
        return invoices.submit(BUYER, amount, DUE, number);
    }

    function sell(uint256 id, uint256 quantity, uint256 price) public {
        vm.prank(SUPPLIER);
        uint256 trade = market.offer(
            Dvp.Terms(financier, DUE, Dvp.Standard.ERC1155, address(invoices), id, quantity, deposit, price)
        );
        vm.prank(financier);
        market.settle(trade);
    }

    function act() internal override {
        uint256 amount = 1 + pick(LIMIT);
        uint256 id = submit(SUPPLIER, amount);
        bool accepted = tryAs(BUYER, address(invoices), abi.encodeCall(invoices.accept, (id)));
        vm.assertEq(accepted, unpaid + amount <= LIMIT);
        ++reached[accepted ? "accepted" : "over the limit"];
        if (accepted) {
            unpaid += amount;
            sell(id, 1 + pick(amount), 1 + pick(amount));
        }
        id -= pick(id < 4 ? id : 4);
        if (!tryAs(BUYER, address(invoices), abi.encodeCall(invoices.pay, (id)))) return;
        unpaid -= invoices.getInvoice(id).amount;
        tryAs(SUPPLIER, address(invoices), abi.encodeCall(invoices.redeem, (id)));
        if (tryAs(financier, address(invoices), abi.encodeCall(invoices.redeem, (id)))) ++reached["redeemed"];
    }
}

contract SupplyChainTest is InvariantTest {
    struct Selectors {
        address target;
        bytes4[] selectors;
    }

    Bank private bank = new Bank();
    Deposit private deposit = bank.deposit();
    Invoices private invoices = bank.invoices();
    uint256 private nested;

    function setUp() external {
        targets.push(address(bank));
    }

    function targetSelectors() external view returns (Selectors[] memory list) {
        list = new Selectors[](1);
        list[0] = Selectors(address(bank), new bytes4[](1));
        list[0].selectors[0] = bank.step.selector;
    }

    // As a supplier that colludes with the buyer, this contract has a second invoice accepted during the first.
    function onERC1155Received(address, address, uint256, uint256, bytes calldata) external returns (bytes4) {
        accept(nested);
        return this.onERC1155Received.selector;
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_DebtMatchesUnpaidInvoicesAndCashIsConserved() external view {
        vm.assertEq(invoices.debt(BUYER), bank.unpaid());
        vm.assertLe(invoices.debt(BUYER), LIMIT);
        uint256 held = deposit.balanceOf(BUYER) + deposit.balanceOf(SUPPLIER) + deposit.balanceOf(bank.financier());
        vm.assertEq(held, 2 * FUNDS);
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(bank, 32);
        vm.assertLe(1, bank.reached("accepted"));
        vm.assertLe(1, bank.reached("over the limit"));
        vm.assertLe(1, bank.reached("redeemed"));
    }

    function test_OnlyTheBankMintsAndSetsLimits() external {
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        deposit.mint(BUYER, 1);
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        invoices.setCreditLimit(BUYER, 1);
    }

    function test_TheBankCannotRenounce() external {
        vm.startPrank(address(bank));
        vm.expectRevert(Deposit.OwnerRequired.selector);
        deposit.renounceOwnership();
        vm.expectRevert(Invoices.OwnerRequired.selector);
        invoices.renounceOwnership();
    }

    function test_OnlyTheBuyerIncursItsDebt() external {
        uint256 id = bank.submit(SUPPLIER, 1);
        vm.expectPartialRevert(Receivables.Unauthorized.selector);
        invoices.accept(id);
    }

    function test_ASuppliersCallbackCannotExceedTheLimit() external {
        uint256 id = bank.submit(address(this), LIMIT);
        nested = bank.submit(SUPPLIER, 1);
        vm.expectPartialRevert(Invoices.CreditLimitExceeded.selector);
        accept(id);
    }

    function testFuzz_AFinancedInvoicePaysBothHolders(uint256 quantity, uint256 price) external {
        quantity = bound(quantity, 1, LIMIT - 1);
        price = bound(price, 1, quantity);
        uint256 id = bank.submit(SUPPLIER, LIMIT);
        accept(id);
        bank.sell(id, quantity, price);
        vm.prank(BUYER);
        invoices.pay(id);
        vm.prank(SUPPLIER);
        invoices.redeem(id);
        vm.prank(bank.financier());
        invoices.redeem(id);
        vm.assertEq(deposit.balanceOf(SUPPLIER), LIMIT - quantity + price);
        vm.assertEq(deposit.balanceOf(bank.financier()), FUNDS + quantity - price);
        vm.assertEq(invoices.debt(BUYER), 0);
    }

    function accept(uint256 id) private {
        vm.prank(BUYER);
        invoices.accept(id);
    }
}
