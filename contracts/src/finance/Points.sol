// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Ownable, Ownable2Step} from "@openzeppelin/contracts/access/Ownable2Step.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {FrozenAccounts} from "./FrozenAccounts.sol";

/// @title Loyalty points with several issuers
/// @notice Customers earn points from one issuer and redeem them at any issuer. Each issuer has a position: the points
/// that it owes to the scheme, or is owed if negative. The positions always add up to the total supply.
/// @dev The owner chooses the issuers and their limits, but cannot move or burn a customer's points.
contract Points is ERC20, Ownable2Step {
    struct Issuer {
        bool active;
        uint128 limit;
        int256 position;
    }

    /// @notice Each issuer's status, limit and position.
    mapping(address account => Issuer) public issuers;

    /// @notice Whether an issuer has issued points for an order.
    mapping(address issuer => mapping(bytes32 order => bool)) public isIssued;

    /// @notice The owner added, changed or suspended an issuer.
    /// @param issuer The issuer.
    /// @param active Whether it can issue and accept points.
    /// @param limit The highest position that it can reach by issuing.
    event IssuerSet(address indexed issuer, bool active, uint128 limit);

    /// @notice An issuer created points.
    /// @param issuer The issuer.
    /// @param customer The recipient.
    /// @param order The order that earned the points.
    /// @param amount The number of points.
    event Issued(address indexed issuer, address indexed customer, bytes32 indexed order, uint256 amount);

    /// @notice A customer spent points.
    /// @param issuer The issuer that accepted the points.
    /// @param customer The customer.
    /// @param order The order that the points pay for.
    /// @param amount The number of points.
    event Redeemed(address indexed issuer, address indexed customer, bytes32 indexed order, uint256 amount);

    /// @notice An issuer confirmed that another issuer has paid it.
    /// @param debtor The issuer that paid.
    /// @param creditor The issuer that was paid.
    /// @param amount The number of points paid for.
    event Settled(address indexed debtor, address indexed creditor, uint256 amount);

    /// @notice The account is not an issuer, or is suspended.
    error NotActiveIssuer(address account);
    /// @notice The caller has already issued points for this order.
    error AlreadyIssued(bytes32 order);
    /// @notice The issuer's position would exceed its limit.
    error LimitExceeded(int256 position, uint128 limit);
    /// @notice The amount is more than the debtor owes or more than the creditor is owed.
    error SettlementTooLarge(int256 debtorPosition, int256 creditorPosition);
    /// @notice The amount is zero.
    error ZeroAmount();
    /// @notice The scheme cannot be left without an owner.
    error OwnerRequired();

    /// @notice Creates a scheme without issuers.
    /// @param tokenName The ERC-20 name.
    /// @param tokenSymbol The ERC-20 symbol.
    /// @param operator The owner, which can be a multi-signature or voting contract.
    constructor(string memory tokenName, string memory tokenSymbol, address operator)
        ERC20(tokenName, tokenSymbol)
        Ownable(operator)
    {}

    /// @notice Adds, changes or suspends an issuer, and keeps its position. Only the owner can call this.
    /// @param account The issuer.
    /// @param active Whether it can issue and accept points.
    /// @param limit The highest position that it can reach by issuing.
    function setIssuer(address account, bool active, uint128 limit) external onlyOwner {
        issuers[account].active = active;
        issuers[account].limit = limit;
        emit IssuerSet(account, active, limit);
    }

    /// @notice Creates points and raises the caller's position. Only an active issuer can call this.
    /// @param customer The recipient.
    /// @param amount The number of points.
    /// @param order The caller's ID for the order. Each ID works once, so a retry cannot issue twice.
    function issue(address customer, uint256 amount, bytes32 order) external {
        Issuer storage issuer = _activeIssuer(msg.sender);
        if (isIssued[msg.sender][order]) revert AlreadyIssued(order);
        int256 position = issuer.position + _toPositive(amount);
        if (position > SafeCast.toInt256(issuer.limit)) revert LimitExceeded(position, issuer.limit);
        isIssued[msg.sender][order] = true;
        issuer.position = position;
        _mint(customer, amount);
        emit Issued(msg.sender, customer, order, amount);
    }

    /// @notice Burns the caller's points and lowers the position of the issuer that accepts them.
    /// @param issuer An active issuer.
    /// @param amount The number of points.
    /// @param order The order that the points pay for. An order can be paid in several parts.
    function redeem(address issuer, uint256 amount, bytes32 order) external {
        _burn(msg.sender, amount);
        _activeIssuer(issuer).position -= _toPositive(amount);
        emit Redeemed(issuer, msg.sender, order, amount);
    }

    /// @notice Confirms that `debtor` has paid the caller off-chain, and moves both positions towards zero.
    /// Suspended issuers can also settle.
    /// @param debtor An issuer with a positive position.
    /// @param amount The number of points paid for.
    function confirmSettlement(address debtor, uint256 amount) external {
        int256 change = _toPositive(amount);
        Issuer storage payer = issuers[debtor];
        Issuer storage payee = issuers[msg.sender];
        if (change > payer.position || change > -payee.position) {
            revert SettlementTooLarge(payer.position, payee.position);
        }
        payer.position -= change;
        payee.position += change;
        emit Settled(debtor, msg.sender, amount);
    }

    /// @notice Always reverts, because no issuer could be suspended or limited without an owner.
    function renounceOwnership() public pure override {
        revert OwnerRequired();
    }

    /// @notice Points are whole numbers.
    /// @return Zero.
    function decimals() public view virtual override returns (uint8) {
        return 0;
    }

    function _spendAllowance(address holder, address spender, uint256 amount) internal virtual override {
        FrozenAccounts.requireNormal(holder);
        super._spendAllowance(holder, spender, amount);
    }

    function _activeIssuer(address account) private view returns (Issuer storage issuer) {
        issuer = issuers[account];
        if (!issuer.active) revert NotActiveIssuer(account);
    }

    function _toPositive(uint256 amount) private pure returns (int256) {
        if (amount == 0) revert ZeroAmount();
        return SafeCast.toInt256(amount);
    }
}
