// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {HanseGroup} from "../proofs/HanseGroup.sol";
import {ExchangeSide, StorageProof} from "./ExchangeSide.sol";
import {Order, Status, Terms} from "./Order.sol";

/// @title The asset group's side of a cross-group exchange
/// @notice Locks a seller's tokens until a proof shows that `ExchangePayment` filled or cancelled the order.
/// @dev There is no timeout: a refund without a proof could follow a payment that has not been relayed yet.
/// Deposits of one token share a balance, so rebasing tokens are not supported.
contract ExchangeEscrow is ExchangeSide {
    using EnumerableSet for EnumerableSet.Bytes32Set;

    address private immutable DEPLOYER = msg.sender;

    /// @notice The payment contract's address in the other group, or zero before `connect`.
    address public payment;
    /// @notice The payment contract's identity, or zero before `connect`.
    bytes32 public paymentIdentity;
    /// @notice The number of orders ever opened.
    uint256 public orderCount;

    mapping(bytes32 id => Order) private _orders;
    EnumerableSet.Bytes32Set private _pending;

    /// @notice The escrow was permanently bound to a payment contract.
    /// @param payment The payment contract's address.
    event Connected(address indexed payment);
    /// @notice A seller made a deposit.
    /// @param id The order's ID.
    /// @param seller The depositor.
    /// @param order The complete order.
    event Opened(bytes32 indexed id, address indexed seller, Order order);
    /// @notice The payment group's decision was proved.
    /// @param id The order's ID.
    /// @param beneficiary The account that owns the deposit.
    /// @param status `Filled` or `Cancelled`.
    event Settled(bytes32 indexed id, address indexed beneficiary, Status status);
    /// @notice A deposit left the escrow.
    /// @param id The order's ID.
    /// @param to The account that received the tokens.
    event Released(bytes32 indexed id, address indexed to);

    /// @notice The escrow already has a payment contract.
    error AlreadyConnected();
    /// @notice The deployer has not called `connect`.
    error NotConnected();
    /// @notice The address is not a payment contract that was deployed for this escrow.
    error NotPaired(address payment);
    /// @notice The amount or the price is zero.
    error ZeroAmount();
    /// @notice The deposit has already left the escrow.
    error AlreadyReleased(bytes32 id);

    /// @notice Creates an escrow that accepts orders after `connect`.
    /// @param verifier A verifier that follows the payment group.
    constructor(HanseGroup verifier) ExchangeSide(verifier) {}

    /// @notice Binds the escrow to its payment contract. Only the deployer may call it, and only once.
    /// @dev The proof shows that refunds can be verified. With a wrong genesis, without state tries, or with an SM
    /// group on either side, this call fails before any tokens are locked.
    /// @param paymentAddress The payment contract's address in the other group.
    /// @param proof A proof of that contract's `pairingSlot`.
    function connect(address paymentAddress, StorageProof calldata proof) external {
        require(msg.sender == DEPLOYER, Unauthorized(msg.sender));
        require(payment == address(0), AlreadyConnected());
        require(paymentAddress != address(0), InvalidAddress(paymentAddress));
        payment = paymentAddress;
        paymentIdentity = _provenWord(paymentAddress, pairingSlot(address(this), IDENTITY), proof);
        require(paymentIdentity != 0, NotPaired(paymentAddress));
        emit Connected(paymentAddress);
    }

    /// @notice Locks the caller's tokens in a new order. The caller must first approve the amount.
    /// @param terms What the caller offers.
    /// @return id The order's ID.
    function open(Terms calldata terms) external nonReentrant returns (bytes32 id) {
        require(payment != address(0), NotConnected());
        require(terms.amount != 0 && terms.price != 0, ZeroAmount());
        require(terms.payee != address(0) && terms.payee != payment, InvalidAddress(terms.payee));
        Order memory order = Order(IDENTITY, paymentIdentity, orderCount, msg.sender, terms);
        ++orderCount;
        id = idOf(order);
        _orders[id] = order;
        bool isNew = _pending.add(id);
        assert(isNew);
        _setState(id, Status.Open, address(0));
        emit Opened(id, msg.sender, order);
        _collect(IERC20(terms.asset), address(this), terms.amount);
    }

    /// @notice Records the payment group's decision. Anyone may call it. It moves no tokens, so no token can block it.
    /// @param id The order's ID.
    /// @param proof A proof of the payment contract's `orderSlot`.
    function settle(bytes32 id, StorageProof calldata proof) external nonReentrant {
        _requireStatus(id, Status.Open);
        (Status status, address recipient) = _decodeState(_provenWord(payment, orderSlot(id), proof));
        // A status is an enum, not a balance or a time.
        // slither-disable-next-line incorrect-equality
        require(status == Status.Filled || status == Status.Cancelled, WrongProvenStatus(id, status));
        _setState(id, status, recipient);
        emit Settled(id, beneficiaryOf(id), status);
    }

    /// @notice Sends a settled deposit to its beneficiary. Anyone may call it, and retry if the transfer fails.
    /// @param id The order's ID.
    function release(bytes32 id) external nonReentrant {
        _release(id, beneficiaryOf(id));
    }

    /// @notice Sends a settled deposit to another account. Only the beneficiary may call it.
    /// @param id The order's ID.
    /// @param to The account that receives the tokens.
    function releaseTo(bytes32 id, address to) external nonReentrant {
        require(msg.sender == beneficiaryOf(id), Unauthorized(msg.sender));
        require(to != address(0) && to != address(this), InvalidAddress(to));
        _release(id, to);
    }

    /// @notice Looks up an order.
    /// @param id The order's ID.
    /// @return The order, with all fields zero if it does not exist.
    function orderOf(bytes32 id) external view returns (Order memory) {
        return _orders[id];
    }

    /// @notice Lists the orders whose deposits are still in the escrow. A release changes their positions.
    /// @param start The first position.
    /// @param end The position after the last. It may exceed the length of the list.
    /// @return The orders' IDs.
    function pending(uint256 start, uint256 end) external view returns (bytes32[] memory) {
        return _pending.values(start, end);
    }

    /// @notice Returns the owner of a settled deposit. Reverts if the order is not settled.
    /// @param id The order's ID.
    /// @return The buyer's recipient if the order was filled, or the seller if it was cancelled.
    function beneficiaryOf(bytes32 id) public view returns (address) {
        (Status status, address recipient) = stateOf(id);
        // A status is an enum, not a balance or a time.
        // slither-disable-next-line incorrect-equality
        require(status == Status.Filled || status == Status.Cancelled, WrongStatus(id, status));
        // A status is an enum, not a balance or a time.
        // slither-disable-next-line incorrect-equality
        return status == Status.Filled ? recipient : _orders[id].seller;
    }

    function _release(bytes32 id, address to) private {
        bool wasPending = _pending.remove(id);
        require(wasPending, AlreadyReleased(id));
        emit Released(id, to);
        Terms storage terms = _orders[id].terms;
        SafeERC20.safeTransfer(IERC20(terms.asset), to, terms.amount);
    }
}
