// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Clock} from "../time/Clock.sol";

/// @title Consent to share data
/// @notice A subject permits a provider, which holds the subject's data, to disclose it to a recipient for a purpose.
/// The provider records each disclosure before releasing the data. The data stays off-chain, so this contract gives
/// an audit trail but cannot stop a provider that ignores it. There is no administrator.
contract Consent {
    // Every reader of the chain sees these fields. Use salted hashes for `dataId` and `purpose`.
    struct Scope {
        address subject;
        address provider;
        address recipient;
        bytes32 dataId;
        bytes32 purpose;
    }

    struct Grant {
        uint256 expiresAt;
        uint256 usesLeft;
        bytes32 termsHash;
    }

    /// @notice Whether a provider has recorded a disclosure with this request ID.
    mapping(address provider => mapping(bytes32 requestId => bool)) public isRecorded;

    // `revokeAll` starts a new epoch, which makes the subject's earlier grants unreachable.
    mapping(address subject => uint256) private _epochs;
    mapping(bytes32 id => mapping(uint256 epoch => Grant)) private _grants;

    /// @notice A subject gave or replaced consent.
    /// @param id The scope's ID.
    /// @param subject The subject.
    /// @param scope What the consent covers.
    /// @param grant Its limits and terms.
    event Granted(bytes32 indexed id, address indexed subject, Scope scope, Grant grant);
    /// @notice A subject revoked consent.
    /// @param id The scope's ID.
    /// @param subject The subject.
    event Revoked(bytes32 indexed id, address indexed subject);
    /// @notice A subject revoked all of its consent.
    /// @param subject The subject.
    event AllRevoked(address indexed subject);
    /// @notice A provider recorded a disclosure under valid consent.
    /// @param id The scope's ID.
    /// @param subject The subject.
    /// @param requestId The provider's ID for the recipient's request.
    event Disclosed(bytes32 indexed id, address indexed subject, bytes32 indexed requestId);

    error NotSubject(address caller);
    error NotProvider(address caller);
    error InvalidScope();
    error InvalidLimits();
    error NoConsent();
    error WrongTerms(bytes32 grantedTermsHash);
    error AlreadyRecorded(bytes32 requestId);

    /// @notice Gives consent, replacing any grant for the same scope and its remaining uses.
    /// @param scope What the consent covers. The caller must be its subject.
    /// @param expiresAt The time from which the consent is invalid, in Unix seconds.
    /// @param uses The number of disclosures permitted, at least 1.
    /// @param termsHash The hash of the terms that the subject accepts.
    function grant(Scope calldata scope, uint256 expiresAt, uint256 uses, bytes32 termsHash) external {
        if (msg.sender != scope.subject) revert NotSubject(msg.sender);
        if (scope.provider == address(0) || scope.recipient == address(0)) revert InvalidScope();
        if (uses == 0 || expiresAt <= Clock.nowSeconds()) revert InvalidLimits();
        Clock.requireSeconds(expiresAt);
        Grant memory granted = Grant(expiresAt, uses, termsHash);
        _grants[scopeId(scope)][_epochs[msg.sender]] = granted;
        emit Granted(scopeId(scope), msg.sender, scope, granted);
    }

    /// @notice Revokes consent. Reverts if there is no valid consent, so that a mistyped scope is noticed.
    /// @param scope What the consent covers. The caller must be its subject.
    function revoke(Scope calldata scope) external {
        if (msg.sender != scope.subject) revert NotSubject(msg.sender);
        if (!hasConsent(scope)) revert NoConsent();
        delete _grants[scopeId(scope)][_epochs[msg.sender]];
        emit Revoked(scopeId(scope), msg.sender);
    }

    /// @notice Revokes all of the caller's consent, at a constant gas cost.
    function revokeAll() external {
        ++_epochs[msg.sender];
        emit AllRevoked(msg.sender);
    }

    /// @notice Consumes one use of valid consent. Release the data only after this transaction succeeds.
    /// @param scope What is disclosed. The caller must be its provider.
    /// @param termsHash The hash of the terms that the provider applies. It must match the grant.
    /// @param requestId An ID that the provider has not used, so that a retry cannot consume a second use.
    function recordDisclosure(Scope calldata scope, bytes32 termsHash, bytes32 requestId) external {
        if (msg.sender != scope.provider) revert NotProvider(msg.sender);
        if (isRecorded[msg.sender][requestId]) revert AlreadyRecorded(requestId);
        if (!hasConsent(scope)) revert NoConsent();
        Grant storage granted = _grantOf(scope);
        if (termsHash != granted.termsHash) revert WrongTerms(granted.termsHash);
        isRecorded[msg.sender][requestId] = true;
        --granted.usesLeft;
        emit Disclosed(scopeId(scope), scope.subject, requestId);
    }

    /// @notice Reads a grant, which may have expired.
    /// @param scope What the consent covers.
    /// @return The grant, or zeros if it was revoked or never given.
    function getGrant(Scope calldata scope) external view returns (Grant memory) {
        return _grantOf(scope);
    }

    /// @notice Checks consent at the block's time.
    /// @param scope What would be disclosed.
    /// @return True if the grant has uses left and has neither expired nor been revoked.
    function hasConsent(Scope calldata scope) public view returns (bool) {
        Grant storage granted = _grantOf(scope);
        return granted.usesLeft != 0 && Clock.nowSeconds() < granted.expiresAt;
    }

    /// @notice Computes the ID under which events refer to a scope.
    /// @param scope The scope.
    /// @return Its hash.
    function scopeId(Scope calldata scope) public pure returns (bytes32) {
        return keccak256(abi.encode(scope));
    }

    function _grantOf(Scope calldata scope) private view returns (Grant storage) {
        return _grants[scopeId(scope)][_epochs[scope.subject]];
    }
}
