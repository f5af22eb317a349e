// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuard} from "@openzeppelin/contracts/utils/ReentrancyGuard.sol";
import {Clock} from "../time/Clock.sol";
import {FrozenAccounts} from "./FrozenAccounts.sol";

/// @title Invoices that can be split, transferred and paid
/// @notice An invoice that its debtor accepts becomes an ERC-1155 token with one unit per unit of cash owed. A holder
/// splits the receivable by transferring some of its units. Once the invoice is paid, holders redeem units for cash.
/// @dev A unit's face value never changes, so a seller cannot shrink a receivable that it has offered for sale. Holders
/// withdraw their own cash, so no holder can block the payment. There is no administrator.
contract Receivables is ERC1155, ReentrancyGuard {
    using SafeERC20 for IERC20;

    enum Status {
        None,
        Submitted,
        Accepted,
        Paid,
        Cancelled
    }

    struct Invoice {
        address supplier;
        address debtor;
        uint64 dueTime;
        Status status;
        uint256 amount;
        bytes32 number;
    }

    /// @notice The token in which invoices are paid.
    IERC20 public immutable cash;

    /// @notice The number of invoices. IDs start at 1.
    uint256 public invoiceCount;

    /// @notice The ID for a supplier's invoice number, or 0 if the number is unused or the invoice was cancelled.
    mapping(address supplier => mapping(bytes32 number => uint256 id)) public idOf;

    mapping(uint256 id => Invoice) private _invoices;

    /// @notice A supplier submitted an invoice.
    /// @param id The invoice.
    /// @param supplier The first creditor.
    /// @param debtor The account that is asked to accept it.
    /// @param amount The face value.
    /// @param dueTime The due time, in Unix seconds.
    /// @param number The supplier's invoice number.
    event Submitted(
        uint256 indexed id,
        address indexed supplier,
        address indexed debtor,
        uint256 amount,
        uint64 dueTime,
        bytes32 number
    );

    /// @notice The debtor accepted an invoice.
    /// @param id The invoice.
    event Accepted(uint256 indexed id);

    /// @notice An invoice was withdrawn or rejected.
    /// @param id The invoice.
    /// @param party The supplier or the debtor.
    event Cancelled(uint256 indexed id, address indexed party);

    /// @notice An invoice was paid in full.
    /// @param id The invoice.
    /// @param payer The account that paid.
    /// @param amount The face value.
    event Paid(uint256 indexed id, address indexed payer, uint256 amount);

    /// @notice A holder exchanged units for cash.
    /// @param id The invoice.
    /// @param holder The holder.
    /// @param amount The units burned, which equal the cash paid out.
    event Redeemed(uint256 indexed id, address indexed holder, uint256 amount);

    /// @notice The cash token has no code.
    error InvalidCash(address token);
    /// @notice The debtor is the zero address or the supplier.
    error InvalidDebtor(address debtor);
    /// @notice The amount is zero.
    error ZeroAmount();
    /// @notice The due time has passed.
    error PastDue(uint64 dueTime);
    /// @notice The supplier has used this number for invoice `id`.
    error DuplicateInvoice(uint256 id);
    /// @notice The invoice's status does not allow this operation.
    error WrongStatus(uint256 id, Status status);
    /// @notice The caller is not the party that can do this.
    error Unauthorized(address caller);
    /// @notice The caller holds no units of the invoice.
    error NothingToRedeem(uint256 id);
    /// @notice The cash token delivered less than the face value, for example because it charges a fee.
    error ShortPayment(uint256 received, uint256 amount);
    /// @notice The cash token charged the payer more than the face value, for example because it adds a fee.
    error ExcessCharge(uint256 amount);

    /// @notice Creates a register of invoices in one currency.
    /// @param cashToken An ERC-20 token without transfer fees or rebasing.
    /// @param metadataUri The ERC-1155 metadata URI, which can be empty.
    constructor(IERC20 cashToken, string memory metadataUri) ERC1155(metadataUri) {
        if (address(cashToken).code.length == 0) revert InvalidCash(address(cashToken));
        cash = cashToken;
    }

    /// @notice Submits an invoice with the caller as its supplier. Its terms cannot change.
    /// @param debtor The account that is asked to accept it.
    /// @param amount The face value, in the cash token's smallest unit.
    /// @param dueTime The due time, in Unix seconds on every kind of group.
    /// @param number The invoice number or its hash, which must be unique for the caller.
    /// @return id The ID of the invoice and of its token.
    function submit(address debtor, uint256 amount, uint64 dueTime, bytes32 number)
        public
        virtual
        returns (uint256 id)
    {
        if (debtor == address(0) || debtor == msg.sender) revert InvalidDebtor(debtor);
        if (amount == 0) revert ZeroAmount();
        if (Clock.nowSeconds() > dueTime) revert PastDue(dueTime);
        Clock.requireSeconds(dueTime);
        if (idOf[msg.sender][number] != 0) revert DuplicateInvoice(idOf[msg.sender][number]);
        id = ++invoiceCount;
        idOf[msg.sender][number] = id;
        _invoices[id] = Invoice(msg.sender, debtor, dueTime, Status.Submitted, amount, number);
        emit Submitted(id, msg.sender, debtor, amount, dueTime, number);
    }

    /// @notice Acknowledges the debt irrevocably and gives the supplier its units. Only the debtor can call this.
    /// @param id A submitted invoice that is not past due. A supplier that is a contract must accept ERC-1155 tokens.
    function accept(uint256 id) public virtual {
        Invoice storage invoice = _invoiceWithStatus(id, Status.Submitted);
        if (msg.sender != invoice.debtor) revert Unauthorized(msg.sender);
        if (Clock.nowSeconds() > invoice.dueTime) revert PastDue(invoice.dueTime);
        invoice.status = Status.Accepted;
        emit Accepted(id);
        _mint(invoice.supplier, id, invoice.amount, "");
    }

    /// @notice Cancels an invoice and frees its number. The supplier or the debtor can call this.
    /// @param id An invoice that has not been accepted.
    function cancel(uint256 id) public virtual {
        Invoice storage invoice = _invoiceWithStatus(id, Status.Submitted);
        if (msg.sender != invoice.supplier && msg.sender != invoice.debtor) revert Unauthorized(msg.sender);
        invoice.status = Status.Cancelled;
        delete idOf[invoice.supplier][invoice.number];
        emit Cancelled(id, msg.sender);
    }

    /// @notice Pays an invoice in full with the caller's cash, early or late. Any account can pay, such as a guarantor.
    /// @param id An accepted invoice. The caller must have approved this contract for its face value.
    function pay(uint256 id) public virtual nonReentrant {
        Invoice storage invoice = _invoiceWithStatus(id, Status.Accepted);
        invoice.status = Status.Paid;
        emit Paid(id, msg.sender, invoice.amount);
        // All invoices share one cash balance, so a short payment would be covered by other invoices' holders.
        uint256 opening = cash.balanceOf(address(this));
        uint256 payerOpening = cash.balanceOf(msg.sender);
        cash.safeTransferFrom(msg.sender, address(this), invoice.amount);
        uint256 received = cash.balanceOf(address(this)) - opening;
        if (received < invoice.amount) revert ShortPayment(received, invoice.amount);
        // A token that charges the sender would also charge that shared balance for each redemption.
        if (cash.balanceOf(msg.sender) + invoice.amount < payerOpening) revert ExcessCharge(invoice.amount);
    }

    /// @notice Burns all of the caller's units and pays the caller their face value.
    /// @param id A paid invoice.
    /// @return amount The cash paid out.
    function redeem(uint256 id) public virtual nonReentrant returns (uint256 amount) {
        _invoiceWithStatus(id, Status.Paid);
        amount = balanceOf(msg.sender, id);
        if (amount == 0) revert NothingToRedeem(id);
        _burn(msg.sender, id, amount);
        emit Redeemed(id, msg.sender, amount);
        cash.safeTransfer(msg.sender, amount);
    }

    /// @notice Returns an invoice's terms and status.
    /// @param id The invoice.
    /// @return The invoice, with the status `None` if it does not exist.
    function getInvoice(uint256 id) public view returns (Invoice memory) {
        return _invoices[id];
    }

    /// @notice Reports whether the debtor is late.
    /// @param id The invoice.
    /// @return True if the invoice is accepted, unpaid and past its due time.
    function isOverdue(uint256 id) public view returns (bool) {
        return _invoices[id].status == Status.Accepted && Clock.nowSeconds() > _invoices[id].dueTime;
    }

    function _update(address from, address to, uint256[] memory ids, uint256[] memory values)
        internal
        virtual
        override
    {
        if (from != address(0) && from != msg.sender) FrozenAccounts.requireNormal(from);
        super._update(from, to, ids, values);
    }

    function _invoiceWithStatus(uint256 id, Status status) private view returns (Invoice storage invoice) {
        invoice = _invoices[id];
        if (invoice.status != status) revert WrongStatus(id, invoice.status);
    }
}
