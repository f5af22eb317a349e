// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Receivables} from "@hanse/contracts/finance/Receivables.sol";
import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @notice Receivables with one more rule: a buyer's unpaid invoices must fit the credit limit that the bank sets.
contract Invoices is Receivables, Ownable {
    /// @notice The most that a buyer can owe.
    mapping(address buyer => uint256) public creditLimit;

    /// @notice The sum of a buyer's accepted, unpaid invoices.
    mapping(address buyer => uint256) public debt;

    event CreditLimitSet(address indexed buyer, uint256 limit);

    error CreditLimitExceeded(uint256 debt, uint256 limit);
    error OwnerRequired();

    /// @notice Makes the caller the bank.
    constructor(IERC20 deposit) Receivables(deposit, "") Ownable(msg.sender) {}

    /// @notice Sets a buyer's limit. Accepted invoices stay valid. Only the bank can call this.
    function setCreditLimit(address buyer, uint256 limit) external onlyOwner {
        creditLimit[buyer] = limit;
        emit CreditLimitSet(buyer, limit);
    }

    /// @notice Always reverts, because no credit limit could change without the bank.
    function renounceOwnership() public pure override {
        revert OwnerRequired();
    }

    /// @inheritdoc Receivables
    function accept(uint256 id) public override {
        // Count the debt first, because `super.accept` calls the supplier if the supplier is a contract.
        debt[msg.sender] += getInvoice(id).amount;
        super.accept(id);
        if (debt[msg.sender] > creditLimit[msg.sender]) {
            revert CreditLimitExceeded(debt[msg.sender], creditLimit[msg.sender]);
        }
    }

    /// @inheritdoc Receivables
    function pay(uint256 id) public override {
        super.pay(id);
        Invoice memory invoice = getInvoice(id);
        debt[invoice.debtor] -= invoice.amount;
    }
}
