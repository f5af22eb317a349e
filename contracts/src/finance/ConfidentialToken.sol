// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {BuiltIn, IConfidential} from "../builtin/BuiltIn.sol";
import {Clock} from "../time/Clock.sol";
import {EncryptedBalances} from "./EncryptedBalances.sol";
import {Operation, OperationContext, ProofContext} from "./ProofContext.sol";
import {HolderList, RegulatedToken} from "./RegulatedToken.sol";

/// @title Confidential token
/// @notice A regulated token whose holders can also keep encrypted balances and pay encrypted amounts. Only the parties
/// and the auditor can read those. Parties, times, references, deposits, withdrawals and seizures are public.
/// @dev The encrypted balances and the holds add up to the pool, `balanceOf(address(this))`, which is below 2^64. The
/// contract makes only static calls, so nothing can re-enter it. It needs the optimiser to fit the code size limit.
contract ConfidentialToken is RegulatedToken {
    using EncryptedBalances for EncryptedBalances.Balance;
    using EnumerableSet for EnumerableSet.UintSet;
    using ProofContext for OperationContext;

    struct Account {
        bytes32 key;
        uint64 counter;
        EncryptedBalances.Balance balance;
    }

    /// @dev `deadline` is the last Unix second in which the hold can be released. `amount` is the encrypted amount.
    struct Hold {
        address from;
        address to;
        address settler;
        uint64 deadline;
        uint32 epoch;
        bytes amount;
        string ref;
    }

    // Upper bounds on the gas for storing the result of an operation. See `_reserveGas`.
    uint256 private constant CREDIT_GAS = 800_000;
    uint256 private constant SPEND_GAS = 1_200_000;
    uint256 private constant SPENT_BUCKET_GAS = 80_000;
    uint8 private constant READER_AUDITOR = 1;

    /// @notice The number of auditors appointed so far. Accounts can register once it is above 0.
    uint32 public auditorEpoch;

    /// @notice The auditor's public key in each epoch.
    mapping(uint32 epoch => bytes32 key) public auditorKey;

    mapping(address account => Account) private _accounts;
    address[] private _registered;
    uint256 private _lastHoldId;
    mapping(uint256 id => Hold) private _holds;
    EnumerableSet.UintSet private _holdIds;

    /// @notice An auditor was appointed.
    /// @param epoch The new epoch.
    /// @param key The auditor's public key.
    event AuditorSet(uint32 indexed epoch, bytes32 key);

    /// @notice An account registered its encryption key.
    /// @param account The account.
    /// @param key The public key.
    event Registered(address indexed account, bytes32 key);

    /// @notice Public tokens became encrypted.
    /// @param account The owner.
    /// @param amount The amount.
    event Deposited(address indexed account, uint64 amount);

    /// @notice Encrypted tokens became public.
    /// @param account The owner.
    /// @param amount The amount, which is 0 for a refresh.
    event Withdrawn(address indexed account, uint64 amount);

    /// @notice An encrypted amount was paid, by a transfer or by the release of a hold.
    /// @param from The sender.
    /// @param to The recipient.
    /// @param epoch The epoch of the auditor that can read the amount.
    /// @param amount The amount, encrypted for the sender, the recipient and the auditor.
    /// @param ref The payment reference.
    event ConfidentialTransfer(address indexed from, address indexed to, uint32 epoch, bytes amount, string ref);

    /// @notice An amount was set aside for a payment.
    /// @param id The hold.
    /// @param from The sender.
    /// @param to The recipient.
    event HoldCreated(uint256 indexed id, address indexed from, address indexed to);

    /// @notice A hold was paid to its recipient.
    /// @param id The hold.
    event HoldReleased(uint256 indexed id);

    /// @notice A hold was returned to its sender.
    /// @param id The hold.
    event HoldCancelled(uint256 indexed id);

    /// @notice Encrypted tokens were taken from a frozen account.
    /// @param account The frozen account.
    /// @param to The recipient of the public tokens.
    /// @param amount The amount.
    /// @param reason The reason.
    event Seized(address indexed account, address indexed to, uint64 amount, string reason);

    /// @notice The group lacks the feature `confidential_payments`.
    error ConfidentialPaymentsDisabled();
    /// @notice No auditor has been appointed.
    error AuditorRequired();
    /// @notice The account has no encryption key.
    error NotRegistered(address account);
    /// @notice The account already has an encryption key.
    error AlreadyRegistered(address account);
    /// @notice The deposit would raise the pool to 2^64 or more.
    error PoolFull(uint256 available);
    /// @notice The settler is the zero address.
    error SettlerRequired();
    /// @notice The deadline has passed.
    error Expired(uint64 deadline);
    /// @notice The hold does not exist, or has been released or cancelled.
    error UnknownHold(uint256 id);
    /// @notice The caller cannot release or cancel this hold.
    error NotSettler(address caller);
    /// @notice The account must be frozen first.
    error NotFrozen(address account);
    /// @notice The bucket has another epoch than the first bucket.
    error MixedEpochs(uint64 id);
    /// @notice The transaction's gas limit leaves less than this for storing the result.
    error GasReserveTooLow(uint256 required);

    /// @notice Creates a token without an auditor. It reverts unless the group has the feature `confidential_payments`.
    /// @param tokenName The ERC-20 name.
    /// @param tokenSymbol The ERC-20 symbol.
    /// @param tokenDecimals The ERC-20 decimals. With 18, the pool can contain only 18 tokens.
    /// @param admin The account that grants roles and appoints the auditor. It should be a committee.
    /// @param list The list of admitted holders, which cannot be replaced.
    constructor(string memory tokenName, string memory tokenSymbol, uint8 tokenDecimals, address admin, HolderList list)
        RegulatedToken(tokenName, tokenSymbol, tokenDecimals, admin, list)
    {
        bytes memory request = abi.encodeCall(IConfidential.domain, ());
        bool succeeded = LowLevelCall.staticcallNoReturn(address(BuiltIn.CONFIDENTIAL), request);
        if (!succeeded || LowLevelCall.returnDataSize() != 32) revert ConfidentialPaymentsDisabled();
    }

    /// @notice Appoints an auditor and starts an epoch. Only the administrator can call this. Pending spends must be
    /// proven again. Existing buckets and holds keep their epoch.
    /// @param key The auditor's public key.
    /// @param proof A proof of possession of the key.
    function setAuditor(bytes32 key, bytes memory proof) external onlyRole(DEFAULT_ADMIN_ROLE) {
        OperationContext memory context = ProofContext.create(Operation.SetAuditor, address(0));
        context.epoch = ++auditorEpoch;
        _verifyKey(key, context, proof);
        auditorKey[context.epoch] = key;
        emit AuditorSet(context.epoch, key);
    }

    /// @notice Sets the caller's encryption key permanently. The caller must be active.
    /// @param key The public key.
    /// @param proof A proof of possession of the key.
    function register(bytes32 key, bytes memory proof) external whenNotPaused {
        if (auditorEpoch == 0) revert AuditorRequired();
        _requireActive(msg.sender);
        if (_accounts[msg.sender].key != 0) revert AlreadyRegistered(msg.sender);
        _verifyKey(key, ProofContext.create(Operation.Register, msg.sender), proof);
        _accounts[msg.sender].key = key;
        _registered.push(msg.sender);
        emit Registered(msg.sender, key);
    }

    /// @notice Moves tokens from the caller's public balance to its open bucket.
    /// @param amount The amount.
    function deposit(uint64 amount) external whenNotPaused {
        _reserveGas(CREDIT_GAS);
        Account storage account = _activeAccount(msg.sender);
        uint256 available = type(uint64).max - balanceOf(address(this));
        if (amount > available) revert PoolFull(available);
        _moveUnchecked(msg.sender, address(this), amount);
        account.balance.credit(auditorEpoch, BuiltIn.CONFIDENTIAL.addAmount("", amount));
        emit Deposited(msg.sender, amount);
    }

    /// @notice Closes the caller's open bucket, if there is one, so that the caller can spend it.
    function seal() external {
        _accounts[msg.sender].balance.seal();
    }

    /// @notice Pays an encrypted amount.
    /// @param to An active, registered account.
    /// @param bucketIds From 1 to 16 of the caller's closed buckets. One closed bucket with the remainder replaces them.
    /// @param payload The encrypted amount, the remainder and the proofs.
    /// @param ref The payment reference, which is public.
    function confidentialTransfer(address to, uint64[] memory bucketIds, bytes memory payload, string memory ref)
        external
    {
        OperationContext memory context = _spendContext(Operation.Transfer, bucketIds);
        context.counterparty = to;
        context.ref = ref;
        _pay(msg.sender, to, context.epoch, _debit(context, payload), ref);
    }

    /// @notice Moves tokens from the caller's encrypted balance to its public balance.
    /// @param amount The amount. With 0, the call only merges the buckets and moves them to the current epoch.
    /// @param bucketIds From 1 to 16 of the caller's closed buckets. One closed bucket with the remainder replaces them.
    /// @param payload The remainder and the proofs.
    function withdraw(uint64 amount, uint64[] memory bucketIds, bytes memory payload) external {
        OperationContext memory context = _spendContext(Operation.Withdraw, bucketIds);
        Account storage account = _activeAccount(msg.sender);
        bytes memory buckets = account.balance.concatenate(bucketIds);
        bytes memory remainder = BuiltIn.CONFIDENTIAL
            .verifyWithdrawal(account.key, auditorKey[context.epoch], buckets, amount, context.encode(), payload);
        _replaceBuckets(account, bucketIds, remainder);
        _moveUnchecked(address(this), msg.sender, amount);
        emit Withdrawn(msg.sender, amount);
    }

    /// @notice Sets aside an encrypted amount until a settler releases it to the recipient, or it is cancelled.
    /// @param to An active, registered account.
    /// @param settler The account or contract that can release or cancel the hold.
    /// @param deadline The last Unix second in which the hold can be released.
    /// @param bucketIds From 1 to 16 of the caller's closed buckets. One closed bucket with the remainder replaces them.
    /// @param payload The encrypted amount, the remainder and the proofs.
    /// @param ref The payment reference, which is public.
    /// @return id The hold. IDs start at 1 and are never reused.
    function hold(
        address to,
        address settler,
        uint64 deadline,
        uint64[] memory bucketIds,
        bytes memory payload,
        string memory ref
    ) external returns (uint256 id) {
        if (settler == address(0)) revert SettlerRequired();
        if (Clock.nowSeconds() > deadline) revert Expired(deadline);
        Clock.requireSeconds(deadline);
        OperationContext memory context = _spendContext(Operation.Hold, bucketIds);
        context.counterparty = to;
        context.settler = settler;
        context.deadline = deadline;
        context.ref = ref;
        return _storeHold(context, _debit(context, payload));
    }

    /// @notice Pays a hold to its recipient. Only its settler can call this, until the deadline. Both parties must be
    /// active, and the settler must not be frozen.
    /// @param id The hold.
    function release(uint256 id) external whenNotPaused {
        Hold memory ended = _endHold(id);
        if (msg.sender != ended.settler) revert NotSettler(msg.sender);
        if (Clock.nowSeconds() > ended.deadline) revert Expired(ended.deadline);
        _requireNotFrozen(msg.sender);
        _requireActive(ended.from);
        _requireActive(ended.to);
        _pay(ended.from, ended.to, ended.epoch, ended.amount, ended.ref);
        emit HoldReleased(id);
    }

    /// @notice Returns a hold to its sender, even during a pause or if the sender is not active. The settler can call
    /// this at any time, anyone after the deadline, and compliance while the sender is frozen.
    /// @param id The hold.
    function cancel(uint256 id) external {
        Hold memory ended = _endHold(id);
        bool isAllowed = msg.sender == ended.settler || Clock.nowSeconds() > ended.deadline
            || (isFrozen[ended.from] && hasRole(COMPLIANCE_ROLE, msg.sender));
        if (!isAllowed) revert NotSettler(msg.sender);
        _accounts[ended.from].balance.credit(ended.epoch, _bucketOf(ended.amount, false));
        emit HoldCancelled(id);
    }

    /// @notice Closes a frozen account's open bucket, so that it can be seized. Only compliance can call this.
    /// @param account The account.
    function sealFrozen(address account) external {
        _seizableAccount(account).balance.seal();
    }

    /// @notice Takes whole buckets from a frozen account, even during a pause. Only compliance can call this.
    /// @param account The account.
    /// @param to An admitted account, which receives public tokens. It can be the frozen account itself.
    /// @param amount The sum of the buckets.
    /// @param bucketIds From 1 to 16 closed buckets of one epoch.
    /// @param proof The proof of the sum, by that epoch's auditor.
    /// @param reason The reason, which must not be empty.
    function seize(
        address account,
        address to,
        uint64 amount,
        uint64[] memory bucketIds,
        bytes memory proof,
        string memory reason
    ) external {
        OperationContext memory context = ProofContext.create(Operation.Seize, account);
        context.counterparty = to;
        context.counter = _seizableAccount(account).counter;
        context.ref = reason;
        context.bucketIds = bucketIds;
        _requireAdmitted(to);
        _checkReason(reason);
        _removeDisclosed(context, amount, proof);
        _moveUnchecked(address(this), to, amount);
        emit Seized(account, to, amount, reason);
    }

    /// @notice Returns the value that binds proofs to this chain, group and token.
    /// @return The domain.
    function domain() external view returns (bytes32) {
        return BuiltIn.CONFIDENTIAL.domain();
    }

    /// @notice Returns an account's key and state.
    /// @param account The account.
    /// @return key The public key, or zero if the account is not registered.
    /// @return counter The number of its own transfers, holds and withdrawals.
    /// @return bucketCount The number of its buckets, including an open one.
    function accountOf(address account) external view returns (bytes32 key, uint64 counter, uint256 bucketCount) {
        Account storage stored = _accounts[account];
        return (stored.key, stored.counter, stored.balance.ids.length());
    }

    /// @notice Returns a page of an account's buckets. Spends change their order, so read all pages at one block.
    /// @param account The account.
    /// @param start The first index.
    /// @param count The most buckets to return.
    /// @return page The buckets.
    function bucketsOf(address account, uint256 start, uint256 count)
        external
        view
        returns (EncryptedBalances.Bucket[] memory page)
    {
        EncryptedBalances.Balance storage balance = _accounts[account].balance;
        page = new EncryptedBalances.Bucket[](_pageLength(balance.ids.length(), start, count));
        for (uint256 i = 0; i < page.length; i++) {
            page[i] = balance.buckets[balance.ids.pos(start + i)];
        }
    }

    /// @notice Returns the number of registered accounts.
    /// @return The number.
    function registeredCount() external view returns (uint256) {
        return _registered.length;
    }

    /// @notice Returns a page of the registered accounts, oldest first.
    /// @param start The first index.
    /// @param count The most accounts to return.
    /// @return page The accounts.
    function registeredAccounts(uint256 start, uint256 count) external view returns (address[] memory page) {
        page = new address[](_pageLength(_registered.length, start, count));
        for (uint256 i = 0; i < page.length; i++) {
            page[i] = _registered[start + i];
        }
    }

    /// @notice Returns the number of holds that have not been released or cancelled, including expired ones.
    /// @return The number.
    function holdCount() external view returns (uint256) {
        return _holdIds.length();
    }

    /// @notice Returns a page of those holds. Ending a hold changes their order, so read all pages at one block.
    /// @param start The first index.
    /// @param count The most holds to return.
    /// @return ids The holds.
    function activeHolds(uint256 start, uint256 count) external view returns (uint256[] memory ids) {
        ids = new uint256[](_pageLength(_holdIds.length(), start, count));
        for (uint256 i = 0; i < ids.length; i++) {
            ids[i] = _holdIds.pos(start + i);
        }
    }

    /// @notice Returns a hold.
    /// @param id The hold.
    /// @return The hold. All fields are zero if it does not exist or has ended.
    function holdOf(uint256 id) external view returns (Hold memory) {
        return _holds[id];
    }

    // Verifies a transfer's proofs, takes the amount from the caller, and returns the encrypted amount.
    function _debit(OperationContext memory context, bytes memory payload) private returns (bytes memory) {
        _checkLength(context.ref);
        Account storage sender = _activeAccount(msg.sender);
        bytes32 recipientKey = _activeAccount(context.counterparty).key;
        bytes memory buckets = sender.balance.concatenate(context.bucketIds);
        // A hold needs the other two results later, so `_bucketOf` derives them from the stored amount.
        // slither-disable-next-line unused-return
        (bytes memory remainder,,) = BuiltIn.CONFIDENTIAL
            .verifyTransfer(sender.key, recipientKey, auditorKey[context.epoch], buckets, context.encode(), payload);
        _replaceBuckets(sender, context.bucketIds, remainder);
        return abi.encode(abi.decode(payload, (bytes32[16])));
    }

    function _replaceBuckets(Account storage account, uint64[] memory bucketIds, bytes memory remainder) private {
        _reserveGas(SPEND_GAS + SPENT_BUCKET_GAS * bucketIds.length);
        account.counter++;
        account.balance.remove(bucketIds);
        account.balance.insert(auditorEpoch, remainder);
    }

    function _removeDisclosed(OperationContext memory context, uint64 amount, bytes memory proof) private {
        EncryptedBalances.Balance storage balance = _accounts[context.account].balance;
        uint64[] memory ids = context.bucketIds;
        bytes memory buckets = balance.concatenate(ids);
        // An auditor's proof about a bucket that is encrypted for another key could claim a false amount.
        context.epoch = balance.buckets[ids[0]].epoch;
        for (uint256 i = 1; i < ids.length; i++) {
            if (balance.buckets[ids[i]].epoch != context.epoch) revert MixedEpochs(ids[i]);
        }
        bytes32 key = auditorKey[context.epoch];
        assert(BuiltIn.CONFIDENTIAL.verifyDisclosure(key, READER_AUDITOR, buckets, amount, context.encode(), proof));
        _reserveGas(SPENT_BUCKET_GAS * (ids.length + 1));
        balance.remove(ids);
    }

    function _pay(address from, address to, uint32 epoch, bytes memory amount, string memory ref) private {
        _accounts[to].balance.credit(epoch, _bucketOf(amount, true));
        emit ConfidentialTransfer(from, to, epoch, amount, ref);
    }

    function _storeHold(OperationContext memory context, bytes memory amount) private returns (uint256 id) {
        id = ++_lastHoldId;
        _holds[id] = Hold(
            msg.sender, context.counterparty, context.settler, context.deadline, context.epoch, amount, context.ref
        );
        assert(_holdIds.add(id));
        emit HoldCreated(id, msg.sender, context.counterparty);
    }

    function _endHold(uint256 id) private returns (Hold memory ended) {
        ended = _holds[id];
        _reserveGas(CREDIT_GAS);
        if (!_holdIds.remove(id)) revert UnknownHold(id);
        delete _holds[id];
    }

    // Other accounts' transactions change what it costs to store a result: a credit may have to open a bucket, or a
    // removal may have to move one. Requiring the worst case beforehand makes a gas estimate stay sufficient.
    function _reserveGas(uint256 required) private view {
        if (gasleft() < required) revert GasReserveTooLow(required);
    }

    function _verifyKey(bytes32 key, OperationContext memory context, bytes memory proof) private view {
        assert(BuiltIn.CONFIDENTIAL.verifyKey(key, context.encode(), proof));
    }

    function _activeAccount(address owner) private view returns (Account storage account) {
        _requireActive(owner);
        account = _accounts[owner];
        if (account.key == 0) revert NotRegistered(owner);
    }

    function _seizableAccount(address owner) private view onlyRole(COMPLIANCE_ROLE) returns (Account storage) {
        if (!isFrozen[owner]) revert NotFrozen(owner);
        return _accounts[owner];
    }

    function _spendContext(Operation operation, uint64[] memory bucketIds)
        private
        view
        whenNotPaused
        returns (OperationContext memory context)
    {
        context = ProofContext.create(operation, msg.sender);
        context.counter = _accounts[msg.sender].counter;
        context.epoch = auditorEpoch;
        context.bucketIds = bucketIds;
    }

    // Each chunk of an encrypted amount is a commitment, then the handles of the sender, the recipient and the auditor.
    // A bucket has only one party's handle.
    function _bucketOf(bytes memory amount, bool isForRecipient) private pure returns (bytes memory bucket) {
        bytes32[16] memory points = abi.decode(amount, (bytes32[16]));
        uint256 handle = isForRecipient ? 2 : 1;
        for (uint256 i = 0; i < points.length; i += 4) {
            bucket = bytes.concat(bucket, points[i], points[i + handle], points[i + 3]);
        }
    }

    function _pageLength(uint256 length, uint256 start, uint256 count) private pure returns (uint256) {
        if (start >= length) return 0;
        return count < length - start ? count : length - start;
    }
}
