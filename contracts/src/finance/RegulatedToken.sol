// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {AccessControl} from "@openzeppelin/contracts/access/AccessControl.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {FrozenAccounts} from "./FrozenAccounts.sol";
import {HolderList} from "./HolderList.sol";

/// @title Regulated token
/// @notice An ERC-20 token for admitted holders, with issuers, freezing, pausing, forced transfers and payment
/// references. References, payment IDs and reasons are public, and have at most 140 bytes.
/// @dev An account is active if it is admitted and not frozen. The token's own address never counts as admitted.
contract RegulatedToken is ERC20, AccessControl, Pausable {
    /// @dev One item of a batch, with the arguments of `transferOnce`.
    struct Payment {
        address to;
        uint256 amount;
        string id;
    }

    /// @notice The role that mints and redeems.
    bytes32 public constant ISSUER_ROLE = keccak256("ISSUER_ROLE");

    /// @notice The role that freezes, pauses and forces transfers.
    bytes32 public constant COMPLIANCE_ROLE = keccak256("COMPLIANCE_ROLE");

    /// @notice The most payments in one batch.
    uint256 public constant PAYMENTS_MAX = 256;

    uint256 private constant TEXT_BYTES_MAX = 140;

    /// @notice The list of admitted holders.
    HolderList public immutable holderList;

    uint8 private immutable _decimals;

    /// @notice Whether an account is frozen. A frozen account cannot send, receive, spend an allowance or use a role.
    mapping(address account => bool) public isFrozen;

    /// @notice Whether a payer has paid an ID with `transferOnce` or `transferOnceBatch`, to any recipient.
    mapping(address payer => mapping(string id => bool)) public isPaid;

    /// @notice Describes the `Transfer` event directly before it.
    /// @param ref The payment reference.
    event PaymentReference(string ref);

    /// @notice Repeats the `Transfer` and `PaymentReference` events before it, and is not another payment. Both parties
    /// are topics, so each can search for it, and sees it as a confined reader.
    /// @param from The payer, or zero for a mint.
    /// @param to The payee, or zero for a redemption.
    /// @param amount The amount.
    /// @param ref The payment reference.
    event ReferencedTransfer(address indexed from, address indexed to, uint256 amount, string ref);

    /// @notice An account was frozen or unfrozen.
    /// @param account The account.
    /// @param frozen True if it was frozen.
    /// @param reason The reason.
    event FrozenSet(address indexed account, bool frozen, string reason);

    /// @notice Tokens were moved without their holder's consent. This event follows the `Transfer` event.
    /// @param from The holder.
    /// @param to The recipient.
    /// @param amount The amount.
    /// @param reason The reason.
    event ForcedTransfer(address indexed from, address indexed to, uint256 amount, string reason);

    /// @notice The administrator is the zero address.
    error AdminRequired();
    /// @notice The holder list's address has no code.
    error InvalidHolderList(address list);
    /// @notice The account is not on the holder list.
    error NotAdmitted(address account);
    /// @notice The account is frozen.
    error AccountFrozen(address account);
    /// @notice An administrator cannot be frozen. Revoke its role first.
    error CannotFreezeAdmin(address account);
    /// @notice The reference, payment ID or reason has more than 140 bytes.
    error TextTooLong(uint256 length);
    /// @notice The reason is empty.
    error ReasonRequired();
    /// @notice The payment ID is empty.
    error IdRequired();
    /// @notice The caller has already paid this ID, or the batch contains it twice.
    error DuplicateId(string id);
    /// @notice The batch is empty, or has more than `PAYMENTS_MAX` payments.
    error InvalidBatchSize(uint256 size);

    /// @notice Creates a token without a supply, issuers or compliance officers.
    /// @param tokenName The ERC-20 name.
    /// @param tokenSymbol The ERC-20 symbol.
    /// @param tokenDecimals The ERC-20 decimals.
    /// @param admin The account that grants and revokes roles. It should be a committee.
    /// @param list The list of admitted holders, which cannot be replaced.
    constructor(string memory tokenName, string memory tokenSymbol, uint8 tokenDecimals, address admin, HolderList list)
        ERC20(tokenName, tokenSymbol)
    {
        if (admin == address(0)) revert AdminRequired();
        if (address(list).code.length == 0) revert InvalidHolderList(address(list));
        _decimals = tokenDecimals;
        holderList = list;
        _grantRole(DEFAULT_ADMIN_ROLE, admin);
    }

    /// @notice Creates tokens. Only an issuer can call this.
    /// @param to An active account.
    /// @param amount The amount.
    /// @param ref The payment reference.
    function mint(address to, uint256 amount, string memory ref) external onlyRole(ISSUER_ROLE) {
        _mint(to, amount);
        _emitReference(address(0), to, amount, ref);
    }

    /// @notice Destroys tokens. Only an issuer can call this.
    /// @param from An active account: the caller, or a holder that has approved the caller for the amount.
    /// @param amount The amount.
    /// @param ref The payment reference.
    function redeem(address from, uint256 amount, string memory ref) external onlyRole(ISSUER_ROLE) {
        if (from != msg.sender) _spendAllowance(from, msg.sender, amount);
        _burn(from, amount);
        _emitReference(from, address(0), amount, ref);
    }

    /// @notice Calls `transfer` and records a reference.
    /// @param to An active account.
    /// @param amount The amount.
    /// @param ref The payment reference.
    /// @return success Always true.
    function transferWithReference(address to, uint256 amount, string memory ref) external returns (bool success) {
        success = transfer(to, amount);
        _emitReference(msg.sender, to, amount, ref);
    }

    /// @notice Calls `transferFrom` and records a reference.
    /// @param from An active account that has approved the caller.
    /// @param to An active account.
    /// @param amount The amount.
    /// @param ref The payment reference.
    /// @return success Always true.
    function transferFromWithReference(address from, address to, uint256 amount, string memory ref)
        external
        returns (bool success)
    {
        success = transferFrom(from, to, amount);
        _emitReference(from, to, amount, ref);
    }

    /// @notice Calls `transfer`, unless the caller has already paid this ID. A call that reverts uses up no ID.
    /// @param to An active account.
    /// @param amount The amount.
    /// @param id The payment ID, which must not be empty. It is also the payment reference. Each payer has its own IDs.
    function transferOnce(address to, uint256 amount, string memory id) public {
        if (bytes(id).length == 0) revert IdRequired();
        // This precedes the transfer's checks, so that a retry gets this error even if the payer can no longer pay.
        if (isPaid[msg.sender][id]) revert DuplicateId(id);
        isPaid[msg.sender][id] = true;
        transfer(to, amount);
        _emitReference(msg.sender, to, amount, id);
    }

    /// @notice Calls `transferOnce` for each payment, in order. If one reverts, none is made.
    /// @param payments From 1 to `PAYMENTS_MAX` payments.
    function transferOnceBatch(Payment[] calldata payments) external {
        if (payments.length == 0 || payments.length > PAYMENTS_MAX) revert InvalidBatchSize(payments.length);
        for (uint256 i = 0; i < payments.length; i++) {
            Payment calldata payment = payments[i];
            transferOnce(payment.to, payment.amount, payment.id);
        }
    }

    /// @notice Freezes or unfreezes an account. Only compliance can call this.
    /// @param account The account. To be frozen, it must not be an administrator, who could then not dismiss the caller.
    /// @param frozen True to freeze it.
    /// @param reason The reason, which can be empty.
    function setFrozen(address account, bool frozen, string memory reason) external onlyRole(COMPLIANCE_ROLE) {
        _checkLength(reason);
        if (frozen && hasRole(DEFAULT_ADMIN_ROLE, account)) revert CannotFreezeAdmin(account);
        isFrozen[account] = frozen;
        emit FrozenSet(account, frozen, reason);
    }

    /// @notice Stops payments, minting and redemption. Only compliance can call this.
    function pause() external onlyRole(COMPLIANCE_ROLE) {
        _pause();
    }

    /// @notice Ends a pause. Only compliance can call this.
    function unpause() external onlyRole(COMPLIANCE_ROLE) {
        _unpause();
    }

    /// @notice Moves tokens without their holder's consent, even during a pause. Only compliance can call this.
    /// @param from The holder, which can be frozen or no longer admitted.
    /// @param to An admitted account, which can be frozen.
    /// @param amount The amount.
    /// @param reason The reason, which must not be empty.
    function forceTransfer(address from, address to, uint256 amount, string memory reason)
        external
        onlyRole(COMPLIANCE_ROLE)
    {
        if (from == address(0) || from == address(this)) revert ERC20InvalidSender(from);
        _requireAdmitted(to);
        _checkReason(reason);
        _moveUnchecked(from, to, amount);
        emit ForcedTransfer(from, to, amount, reason);
    }

    /// @notice Returns the caller's balance. Unlike `balanceOf`, it is safe to list for confined readers.
    /// @return The balance.
    function myBalance() external view returns (uint256) {
        return balanceOf(msg.sender);
    }

    /// @notice Returns the number of decimal places that wallets show.
    /// @return The value given to the constructor.
    function decimals() public view override returns (uint8) {
        return _decimals;
    }

    function _checkRole(bytes32 role, address account) internal view virtual override {
        super._checkRole(role, account);
        _requireNotFrozen(account);
    }

    function _update(address from, address to, uint256 amount) internal virtual override whenNotPaused {
        if (from != address(0)) _requireActive(from);
        if (to != address(0)) _requireActive(to);
        super._update(from, to, amount);
    }

    // A spender need not be admitted, because it never holds the tokens.
    function _spendAllowance(address owner, address spender, uint256 amount) internal virtual override {
        _requireNotFrozen(spender);
        FrozenAccounts.requireNormal(owner);
        // Otherwise anyone could record a payment of zero, with any reference, in another account's name.
        if (allowance(owner, spender) == 0) revert ERC20InsufficientAllowance(spender, 0, amount);
        super._spendAllowance(owner, spender, amount);
    }

    // Moves tokens regardless of admission, freezing and pausing. Neither address may be zero.
    function _moveUnchecked(address from, address to, uint256 amount) internal {
        super._update(from, to, amount);
    }

    function _requireActive(address account) internal view {
        _requireAdmitted(account);
        _requireNotFrozen(account);
    }

    // The list's owner can admit any address, including these two.
    function _requireAdmitted(address account) internal view {
        // A batch makes this call in a loop. It is bounded, and is meant to revert as a whole.
        // slither-disable-next-line calls-loop
        if (account == address(0) || account == address(this) || !holderList.isAdmitted(account)) {
            revert NotAdmitted(account);
        }
    }

    function _requireNotFrozen(address account) internal view {
        if (isFrozen[account]) revert AccountFrozen(account);
    }

    function _checkReason(string memory reason) internal pure {
        if (bytes(reason).length == 0) revert ReasonRequired();
        _checkLength(reason);
    }

    function _checkLength(string memory text) internal pure {
        if (bytes(text).length > TEXT_BYTES_MAX) revert TextTooLong(bytes(text).length);
    }

    function _emitReference(address from, address to, uint256 amount, string memory ref) private {
        _checkLength(ref);
        emit PaymentReference(ref);
        emit ReferencedTransfer(from, to, amount, ref);
    }
}
