// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// long: all operations change the same private buckets, and an auditor checks conservation by reading them together.
pragma solidity ^0.8.27;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {BuiltIn, IConfidential} from "../builtin/BuiltIn.sol";
import {Clock} from "../time/Clock.sol";
import {EncryptedBalances} from "./EncryptedBalances.sol";
import {Operation, OperationContext, ProofContext} from "./ProofContext.sol";
import {FrozenAccounts} from "./FrozenAccounts.sol";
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

    /// @dev The holds up to `lastOldHoldId` predate `key`. The open bucket is always encrypted for `key`.
    struct Account {
        bytes32 key;
        uint64 counter;
        uint192 lastOldHoldId;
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
    uint8 private constant READER_OWNER = 0;
    uint8 private constant READER_AUDITOR = 1;

    /// @notice The number of auditors appointed so far. Accounts can register once it is above 0.
    uint32 public auditorEpoch;

    /// @notice The auditor's public key in each epoch.
    mapping(uint32 epoch => bytes32 key) public auditorKey;

    /// @notice The key that each account may adopt without its current one, or zero.
    mapping(address account => bytes32 key) public approvedKey;

    mapping(address account => Account) private _accounts;
    address[] private _registered;
    uint192 private _lastHoldId;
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

    /// @notice Compliance allowed an account to adopt a key without its current one.
    /// @param account The account.
    /// @param key The public key, or zero if the approval was withdrawn.
    event KeyApproved(address indexed account, bytes32 key);

    /// @notice An account replaced its encryption key.
    /// @param account The account.
    /// @param key The new public key.
    event KeyReplaced(address indexed account, bytes32 key);

    /// @notice The auditor encrypted buckets again. If their owner changed, a `ConfidentialTransfer` precedes this.
    /// @param account The former owner.
    /// @param to The new owner, which can be the same account.
    /// @param reason The reason.
    event Recovered(address indexed account, address indexed to, string reason);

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
    /// @notice Without a proof for the current key, compliance must first approve the new one.
    error KeyNotApproved(bytes32 key);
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
        _verifyKey(key, context.encode(), proof);
        auditorKey[context.epoch] = key;
        emit AuditorSet(context.epoch, key);
    }

    /// @notice Sets the caller's first encryption key. The caller must be active.
    /// @param key The public key.
    /// @param proof A proof of possession of the key.
    function register(bytes32 key, bytes memory proof) external whenNotPaused {
        if (auditorEpoch == 0) revert AuditorRequired();
        _requireActive(msg.sender);
        if (_accounts[msg.sender].key != 0) revert AlreadyRegistered(msg.sender);
        _verifyKey(key, ProofContext.create(Operation.Register, msg.sender).encode(), proof);
        _accounts[msg.sender].key = key;
        _registered.push(msg.sender);
        emit Registered(msg.sender, key);
    }

    /// @notice Allows an account that has lost its encryption key to adopt another. Only compliance can call this.
    /// @param account The account.
    /// @param key The new public key, or zero to withdraw the approval.
    function approveKey(address account, bytes32 key) external onlyRole(COMPLIANCE_ROLE) {
        approvedKey[account] = key;
        emit KeyApproved(account, key);
    }

    /// @notice Replaces the caller's encryption key. Pending payments from and to the caller must be proven again.
    /// Existing buckets and holds stay encrypted for the old key: see `reencrypt` and `recover`.
    /// @param key The new public key.
    /// @param proof A proof of possession of the new key.
    /// @param oldKeyProof A proof of possession of the current key. It can be empty if the new key is approved.
    function replaceKey(bytes32 key, bytes memory proof, bytes memory oldKeyProof) external whenNotPaused {
        Account storage account = _activeAccount(msg.sender);
        OperationContext memory context = ProofContext.create(Operation.ReplaceKey, msg.sender);
        context.counter = account.counter++;
        bytes memory boundToKey = bytes.concat(context.encode(), key);
        _verifyKey(key, boundToKey, proof);
        if (oldKeyProof.length != 0) _verifyKey(account.key, boundToKey, oldKeyProof);
        else if (approvedKey[msg.sender] != key) revert KeyNotApproved(key);
        delete approvedKey[msg.sender];
        account.key = key;
        account.lastOldHoldId = _lastHoldId;
        account.balance.seal();
        emit KeyReplaced(msg.sender, key);
    }

    /// @notice Replaces buckets that are encrypted for an earlier key of the caller with one for its current key.
    /// @param oldKey The earlier public key.
    /// @param bucketIds From 1 to 16 of the caller's closed buckets.
    /// @param payload The payload of a transfer of their whole sum, from the earlier key to the current one.
    /// @param zeroProof The proof that this transfer leaves nothing.
    function reencrypt(bytes32 oldKey, uint64[] memory bucketIds, bytes memory payload, bytes memory zeroProof)
        external
    {
        OperationContext memory context = _spendContext(Operation.Reencrypt, bucketIds);
        context.counterparty = msg.sender;
        _moveBuckets(context, oldKey, _activeAccount(msg.sender).balance.concatenate(bucketIds), payload, zeroProof);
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
        bytes memory amount = _debit(context, payload);
        _accounts[to].balance.credit(context.epoch, _bucketOf(amount, true));
        emit ConfidentialTransfer(msg.sender, to, context.epoch, amount, ref);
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
        FrozenAccounts.requireNormal(ended.from);
        _requireActive(ended.to);
        _creditHold(id, ended.to, ended.epoch, _bucketOf(ended.amount, true));
        emit ConfidentialTransfer(ended.from, ended.to, ended.epoch, ended.amount, ended.ref);
        emit HoldReleased(id);
    }

    /// @notice Returns a hold to its sender, even during a pause or if the sender is not active. Anyone can call this
    /// after the deadline. Before it, an unfrozen settler can, and so can compliance while the sender is frozen.
    /// @param id The hold.
    function cancel(uint256 id) external {
        Hold memory ended = _endHold(id);
        if (Clock.nowSeconds() <= ended.deadline) {
            bool isOfficer = isFrozen[ended.from] && hasRole(COMPLIANCE_ROLE, msg.sender);
            if (msg.sender != ended.settler && !isOfficer) revert NotSettler(msg.sender);
            _requireNotFrozen(msg.sender);
        }
        _creditHold(id, ended.from, ended.epoch, _bucketOf(ended.amount, false));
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

    /// @notice Encrypts whole buckets for an account's current key, without revealing their sum, even during a pause.
    /// Only compliance can call this.
    /// @param account The owner. It must be frozen, unless it is also the recipient.
    /// @param to An admitted, registered account.
    /// @param bucketIds From 1 to 16 closed buckets of one epoch.
    /// @param payload The payload of a transfer of their whole sum, in which that epoch's auditor acts as the sender.
    /// @param zeroProof The proof that this transfer leaves nothing.
    /// @param reason The reason, which must not be empty.
    function recover(
        address account,
        address to,
        uint64[] memory bucketIds,
        bytes memory payload,
        bytes memory zeroProof,
        string memory reason
    ) external onlyRole(COMPLIANCE_ROLE) {
        if (to != account && !isFrozen[account]) revert NotFrozen(account);
        _requireAdmitted(to);
        _checkReason(reason);
        OperationContext memory context = ProofContext.create(Operation.Recover, account);
        context.counterparty = to;
        context.epoch = auditorEpoch;
        context.ref = reason;
        context.bucketIds = bucketIds;
        _moveAsAuditor(context, payload, zeroProof);
        if (to != account) emit ConfidentialTransfer(account, to, context.epoch, _amountIn(payload), reason);
        emit Recovered(account, to, reason);
    }

    /// @notice Returns the value that binds proofs to this chain, group and token.
    /// @return The domain.
    function domain() external view returns (bytes32) {
        return BuiltIn.CONFIDENTIAL.domain();
    }

    /// @notice Returns an account's key and state.
    /// @param account The account.
    /// @return key The public key, or zero if the account is not registered.
    /// @return counter The number of its own transfers, holds, withdrawals and replacements of its key.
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
        return _amountIn(payload);
    }

    function _moveAsAuditor(OperationContext memory context, bytes memory payload, bytes memory zeroProof) private {
        EncryptedBalances.Balance storage balance = _accounts[context.account].balance;
        bytes memory buckets = balance.concatenate(context.bucketIds);
        EncryptedBalances.swapReaders(buckets);
        _moveBuckets(context, auditorKey[balance.buckets[context.bucketIds[0]].epoch], buckets, payload, zeroProof);
    }

    // Turns buckets that `key` reads into one closed bucket of the counterparty. The remainder is not stored, so it
    // must be proven to be zero, or the balances would no longer add up to the pool.
    function _moveBuckets(
        OperationContext memory context,
        bytes32 key,
        bytes memory buckets,
        bytes memory payload,
        bytes memory zeroProof
    ) private {
        Account storage recipient = _accounts[context.counterparty];
        if (recipient.key == 0) revert NotRegistered(context.counterparty);
        bytes memory encoded = context.encode();
        // slither-disable-next-line unused-return
        (bytes memory remainder, bytes memory credit,) =
            BuiltIn.CONFIDENTIAL.verifyTransfer(key, recipient.key, auditorKey[auditorEpoch], buckets, encoded, payload);
        assert(BuiltIn.CONFIDENTIAL.verifyDisclosure(key, READER_OWNER, remainder, 0, encoded, zeroProof));
        _reserveGas(SPEND_GAS + SPENT_BUCKET_GAS * context.bucketIds.length);
        _accounts[context.account].balance.remove(context.bucketIds);
        recipient.balance.insert(auditorEpoch, credit);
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

    // A sum of amounts for different keys would be unreadable, so a hold for an earlier key gets its own bucket.
    function _creditHold(uint256 id, address owner, uint32 epoch, bytes memory bucket) private {
        Account storage account = _accounts[owner];
        if (id <= account.lastOldHoldId) account.balance.insert(epoch, bucket);
        else account.balance.credit(epoch, bucket);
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

    function _verifyKey(bytes32 key, bytes memory context, bytes memory proof) private view {
        assert(BuiltIn.CONFIDENTIAL.verifyKey(key, context, proof));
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

    function _amountIn(bytes memory payload) private pure returns (bytes memory) {
        return abi.encode(abi.decode(payload, (bytes32[16])));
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
