// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {StorageSlot} from "@openzeppelin/contracts/utils/StorageSlot.sol";
import {HanseGroup} from "../proofs/HanseGroup.sol";
import {Clock} from "../time/Clock.sol";
import {ExchangeSide, StorageProof} from "./ExchangeSide.sol";
import {Order, Status, Terms} from "./Order.sol";

/// @title The payment group's side of a cross-group exchange
/// @notice Decides each order of an `ExchangeEscrow` once: filled or cancelled. It never keeps tokens.
/// @dev Decisions are never deleted. That rejects replayed listings and keeps decisions provable in every later epoch.
contract ExchangePayment is ExchangeSide {
    /// @notice The escrow's address in the other group.
    address public immutable ESCROW;

    mapping(bytes32 id => Terms) private _terms;

    /// @notice An order's deposit was proved, so a buyer can fill the order.
    /// @param id The order's ID.
    /// @param buyer The only permitted buyer, or zero.
    /// @param terms What the seller offers.
    event Listed(bytes32 indexed id, address indexed buyer, Terms terms);
    /// @notice A buyer paid the price.
    /// @param id The order's ID.
    /// @param buyer The account that paid.
    /// @param recipient The account in the asset group that owns the deposit.
    event Filled(bytes32 indexed id, address indexed buyer, address indexed recipient);
    /// @notice An order can never be filled.
    /// @param id The order's ID.
    /// @param caller The account that cancelled the order.
    event Cancelled(bytes32 indexed id, address indexed caller);

    /// @notice Another payment contract decides this order.
    error OtherPaymentContract(bytes32 identity);
    /// @notice The order's deadline has passed.
    error Expired(bytes32 id);

    /// @notice Creates the payment contract for one escrow.
    /// @param verifier A verifier that follows the asset group.
    /// @param escrow The escrow's address in the asset group.
    /// @param escrowIdentity The escrow's `IDENTITY`.
    constructor(HanseGroup verifier, address escrow, bytes32 escrowIdentity) ExchangeSide(verifier) {
        require(escrow != address(0), InvalidAddress(escrow));
        ESCROW = escrow;
        StorageSlot.getBytes32Slot(pairingSlot(escrow, escrowIdentity)).value = IDENTITY;
    }

    /// @notice Opens an order to buyers, given a proof of its deposit. Anyone may call it.
    /// @dev The proof's age does not matter, because the deposit stays locked until this contract decides.
    /// @param order The order, as the escrow returns it.
    /// @param proof A proof of the escrow's `orderSlot`.
    function list(Order calldata order, StorageProof calldata proof) external nonReentrant {
        require(order.paymentIdentity == IDENTITY, OtherPaymentContract(order.paymentIdentity));
        bytes32 id = idOf(order);
        _requireStatus(id, Status.Unknown);
        (Status status,) = _decodeState(_provenWord(ESCROW, orderSlot(id), proof));
        require(status == Status.Open, WrongProvenStatus(id, status));
        _terms[id] = order.terms;
        _setState(id, Status.Open, address(0));
        emit Listed(id, order.terms.buyer, order.terms);
    }

    /// @notice Pays the seller and assigns the deposit to `recipient`. The caller must first approve the price.
    /// @param id The ID of a listed order.
    /// @param recipient The buyer's account in the asset group.
    function fill(bytes32 id, address recipient) external nonReentrant {
        _requireStatus(id, Status.Open);
        Terms storage terms = _terms[id];
        require(terms.buyer == address(0) || terms.buyer == msg.sender, Unauthorized(msg.sender));
        require(Clock.nowSeconds() < terms.deadline, Expired(id));
        require(recipient != address(0) && recipient != ESCROW, InvalidAddress(recipient));
        _setState(id, Status.Filled, recipient);
        emit Filled(id, msg.sender, recipient);
        _collect(IERC20(terms.currency), terms.payee, terms.price);
    }

    /// @notice Cancels an undecided order. The payee and the named buyer may always call it; anyone may after expiry.
    /// @dev It needs no listing or proof, because the ID covers the accounts and the deadline that authorise the call.
    /// @param order The order, as the escrow returns it.
    function cancel(Order calldata order) external nonReentrant {
        bytes32 id = idOf(order);
        (Status status,) = stateOf(id);
        require(status == Status.Unknown || status == Status.Open, WrongStatus(id, status));
        bool isParty = msg.sender == order.terms.payee || msg.sender == order.terms.buyer;
        require(isParty || Clock.nowSeconds() >= order.terms.deadline, Unauthorized(msg.sender));
        _setState(id, Status.Cancelled, address(0));
        emit Cancelled(id, msg.sender);
    }

    /// @notice Looks up the terms that a buyer should check before paying.
    /// @param id The order's ID.
    /// @return The terms, with all fields zero if the order was never listed.
    function termsOf(bytes32 id) external view returns (Terms memory) {
        return _terms[id];
    }
}
