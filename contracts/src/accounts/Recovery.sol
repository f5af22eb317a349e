// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Clock} from "../time/Clock.sol";
import {IRecovery} from "./IRecovery.sol";

/// @title The rules that decide who controls an account
/// @notice A contract cannot tell the owner from a thief with the owner's key, so two parties overrule the third.
/// Inherit this contract and mark the account's functions `onlyActiveOwner`.
abstract contract Recovery is IRecovery {
    struct Suspension {
        uint256 endsAt;
        uint256 nextAllowedAt;
    }

    uint256 private constant DELAY_MAX = 365 days;
    uint256 private constant COMPLETION_PERIOD = 7 days;
    uint256 private constant NEVER = type(uint256).max;

    /// @notice The address of the key that controls the account.
    address public owner;
    /// @notice Whether the account is active, frozen or closed. A suspension does not change the status.
    Status public status;
    /// @notice The recoverers and delays.
    Policy public policy;
    /// @notice The number of requests. Their IDs start at 1.
    uint256 public requestCount;
    /// @notice A party's open or expired request, or 0.
    mapping(address party => uint256 id) public requestOf;
    /// @notice A party's vote on another party's request.
    mapping(uint256 id => mapping(address party => Vote)) public voteOf;
    /// @notice The end of a recoverer's suspension and the earliest start of its next one, in Unix seconds.
    mapping(address recoverer => Suspension) public suspensionOf;

    mapping(uint256 id => Request) private _requests;

    modifier onlyActiveOwner() {
        if (msg.sender != owner) revert Unauthorized(msg.sender);
        if (status == Status.Closed) revert AccountClosed();
        if (status == Status.Frozen) revert AccountFrozen();
        if (isSuspended()) revert AccountSuspended();
        _;
    }

    modifier notClosed() {
        if (status == Status.Closed) revert AccountClosed();
        _;
    }

    modifier whileOpen(uint256 id) {
        if (!isOpen(id)) revert RequestNotOpen(id);
        _;
    }

    /// @notice Sets the first parties.
    /// @param initialOwner The address of the first key.
    /// @param initialPolicy The recoverers and delays.
    constructor(address initialOwner, Policy memory initialPolicy) {
        _validate(initialOwner, initialPolicy);
        _setOwner(initialOwner);
        policy = initialPolicy;
        emit PolicySet(initialPolicy);
    }

    /// @inheritdoc IRecovery
    function requestKey(address newOwner) external returns (uint256 id) {
        if (newOwner == owner) revert NoChange();
        _validate(newOwner, policy);
        id = _createRequest(Action.ReplaceKey);
        _requests[id].newOwner = newOwner;
    }

    /// @inheritdoc IRecovery
    function requestStatus(Status newStatus) external returns (uint256 id) {
        if (newStatus == status) revert NoChange();
        id = _createRequest(Action.SetStatus);
        _requests[id].newStatus = newStatus;
    }

    /// @inheritdoc IRecovery
    function requestPolicy(Policy calldata newPolicy) external returns (uint256 id) {
        _validate(owner, newPolicy);
        id = _createRequest(Action.SetPolicy);
        _requests[id].newPolicy = newPolicy;
    }

    /// @inheritdoc IRecovery
    function support(uint256 id) external {
        _vote(id, Vote.Support);
    }

    /// @inheritdoc IRecovery
    function object(uint256 id) external {
        _vote(id, Vote.Object);
    }

    /// @inheritdoc IRecovery
    function cancel(uint256 id) external whileOpen(id) {
        if (msg.sender != _requests[id].requester) revert Unauthorized(msg.sender);
        _cancelRequestOf(msg.sender);
    }

    /// @inheritdoc IRecovery
    function complete(uint256 id) external whileOpen(id) {
        Request storage request = _requests[id];
        bool authorized = request.action == Action.ReplaceKey ? msg.sender == request.newOwner : _isParty(msg.sender);
        if (!authorized) revert Unauthorized(msg.sender);
        uint256 allowedAt = readyAt(id);
        if (allowedAt >= request.expiresAt) revert RequestBlocked(id);
        if (Clock.nowSeconds() < allowedAt) revert TooEarly(allowedAt);

        // The other requests were validated and voted on under the state that this one replaces.
        delete requestOf[request.requester];
        _cancelRequestOf(owner);
        _cancelRequestOf(policy.administrator);
        _cancelRequestOf(policy.guardians);
        _apply(request);
        emit Completed(id);
    }

    /// @inheritdoc IRecovery
    function suspend() external notClosed {
        if (!_isRecoverer(msg.sender)) revert Unauthorized(msg.sender);
        Suspension storage suspension = suspensionOf[msg.sender];
        if (Clock.nowSeconds() < suspension.nextAllowedAt) revert TooEarly(suspension.nextAllowedAt);
        suspension.endsAt = Clock.nowSeconds() + requestLifetime();
        // Without this gap, repeated suspensions would be a freeze that the owner cannot object to.
        suspension.nextAllowedAt = suspension.endsAt + requestLifetime();
        emit SuspensionSet(msg.sender, suspension.endsAt);
    }

    /// @inheritdoc IRecovery
    function liftSuspension() external {
        if (!_isSuspendedBy(msg.sender)) revert NoChange();
        suspensionOf[msg.sender].endsAt = 0;
        emit SuspensionSet(msg.sender, 0);
    }

    /// @inheritdoc IRecovery
    function getRequest(uint256 id) external view returns (Request memory) {
        return _requests[id];
    }

    /// @inheritdoc IRecovery
    function readyAt(uint256 id) public view returns (uint256) {
        if (!isOpen(id)) return NEVER;
        uint256 afterDelay = _requests[id].createdAt + policy.delay;
        if (voteOf[id][owner] == Vote.Support || _hasRecovererVote(id, Vote.Support)) return afterDelay;
        if (_hasRecovererVote(id, Vote.Object)) return NEVER;
        if (!_isRecoverer(_requests[id].requester)) return _isOwnerChallenged() ? NEVER : afterDelay;
        if (voteOf[id][owner] == Vote.None) return afterDelay;
        return policy.disputeDelay == 0 ? NEVER : afterDelay + policy.disputeDelay;
    }

    /// @inheritdoc IRecovery
    function isOpen(uint256 id) public view returns (bool) {
        Request storage request = _requests[id];
        if (requestOf[request.requester] != id) return false;
        return Clock.nowSeconds() < request.expiresAt;
    }

    /// @inheritdoc IRecovery
    function isSuspended() public view returns (bool) {
        return _isSuspendedBy(policy.administrator) || _isSuspendedBy(policy.guardians);
    }

    /// @inheritdoc IRecovery
    function requestLifetime() public view returns (uint256) {
        return COMPLETION_PERIOD + policy.delay + policy.disputeDelay;
    }

    function _createRequest(Action action) private notClosed returns (uint256 id) {
        if (!_isParty(msg.sender)) revert Unauthorized(msg.sender);
        _cancelRequestOf(msg.sender);
        id = ++requestCount;
        requestOf[msg.sender] = id;
        Request storage request = _requests[id];
        request.requester = msg.sender;
        request.action = action;
        request.createdAt = Clock.nowSeconds();
        request.expiresAt = request.createdAt + requestLifetime();
        emit Requested(id, msg.sender, action);
    }

    function _vote(uint256 id, Vote vote) private whileOpen(id) {
        if (!_isParty(msg.sender) || requestOf[msg.sender] == id) revert Unauthorized(msg.sender);
        voteOf[id][msg.sender] = vote;
        emit Voted(id, msg.sender, vote);
    }

    function _cancelRequestOf(address party) private {
        if (isOpen(requestOf[party])) emit Cancelled(requestOf[party]);
        delete requestOf[party];
    }

    function _apply(Request storage request) private {
        if (request.action == Action.ReplaceKey) {
            delete suspensionOf[policy.administrator];
            delete suspensionOf[policy.guardians];
            _setOwner(request.newOwner);
        } else if (request.action == Action.SetStatus) {
            status = request.newStatus;
            emit StatusSet(status);
        } else {
            Policy memory former = policy;
            policy = request.newPolicy;
            // A removed recoverer's suspension, and its wait for the next one, must not return if it is appointed again.
            if (!_isRecoverer(former.administrator)) delete suspensionOf[former.administrator];
            if (!_isRecoverer(former.guardians)) delete suspensionOf[former.guardians];
            emit PolicySet(policy);
        }
    }

    function _setOwner(address newOwner) private {
        owner = newOwner;
        emit OwnerSet(newOwner);
    }

    // While this is true the owner cannot complete a request alone. A thief would otherwise cancel a recovery by
    // changing the key or the recoverers first.
    function _isOwnerChallenged() private view returns (bool) {
        if (status != Status.Active || isSuspended()) return true;
        return isOpen(requestOf[policy.administrator]) || isOpen(requestOf[policy.guardians]);
    }

    function _hasRecovererVote(uint256 id, Vote vote) private view returns (bool) {
        return voteOf[id][policy.administrator] == vote || voteOf[id][policy.guardians] == vote;
    }

    function _isSuspendedBy(address recoverer) private view returns (bool) {
        return Clock.nowSeconds() < suspensionOf[recoverer].endsAt;
    }

    function _isParty(address account) private view returns (bool) {
        return account == owner || _isRecoverer(account);
    }

    function _isRecoverer(address account) private view returns (bool) {
        return account != address(0) && (account == policy.administrator || account == policy.guardians);
    }

    function _validate(address key, Policy memory candidate) private view {
        if (key == address(0) || key == address(this)) revert InvalidParties();
        if (key == candidate.administrator || key == candidate.guardians) revert InvalidParties();
        if (candidate.administrator == candidate.guardians) revert InvalidParties();
        // The owner acts as the account, so the account as a recoverer would give the owner a second vote.
        if (candidate.administrator == address(this) || candidate.guardians == address(this)) revert InvalidParties();
        if (candidate.delay == 0 || candidate.delay > DELAY_MAX) revert InvalidDelay();
        if (candidate.disputeDelay > DELAY_MAX) revert InvalidDelay();
    }
}
