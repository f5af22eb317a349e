// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @title Replacing, freezing and closing an account
/// @notice An account has up to three parties: the owner and two recoverers (the administrator and the guardians).
/// Any party can request a change, which waits for `delay` seconds. The other parties can support it or object.
/// A party has at most one open request, and a new request replaces it. Completing a request cancels all others.
interface IRecovery {
    enum Status {
        Active,
        Frozen,
        Closed
    }

    enum Action {
        ReplaceKey,
        SetStatus,
        SetPolicy
    }

    enum Vote {
        None,
        Support,
        Object
    }

    struct Policy {
        // Each recoverer is a key or a contract, such as a Committee. At most one of them can be the zero address.
        address administrator;
        address guardians;
        // The seconds that every request waits: at least 1 second and at most 365 days.
        uint32 delay;
        // The further seconds, up to 365 days, that a request waits if only the owner objects.
        // With 0, that objection blocks the request until the other recoverer supports it.
        uint32 disputeDelay;
    }

    // Only the `new` field that belongs to `action` has a meaning.
    struct Request {
        address requester;
        Action action;
        uint256 createdAt;
        uint256 expiresAt;
        address newOwner;
        Status newStatus;
        Policy newPolicy;
    }

    /// @notice A party requested a change. The other parties must watch this event to object in time.
    /// @param id The request, which `getRequest` returns.
    /// @param requester The party.
    /// @param action The kind of change.
    event Requested(uint256 indexed id, address indexed requester, Action action);
    /// @notice A party supported a request or objected to it.
    /// @param id The request.
    /// @param party The party.
    /// @param vote Its vote.
    event Voted(uint256 indexed id, address indexed party, Vote vote);
    /// @notice An open request was withdrawn or superseded.
    /// @param id The request.
    event Cancelled(uint256 indexed id);
    /// @notice A request took effect.
    /// @param id The request.
    event Completed(uint256 indexed id);
    /// @notice The account's key was set, which ended all suspensions.
    /// @param owner The key's address.
    event OwnerSet(address indexed owner);
    /// @notice The account was frozen, unfrozen or closed.
    /// @param status The new status.
    event StatusSet(Status status);
    /// @notice The recoverers and delays were set.
    /// @param policy The new policy.
    event PolicySet(Policy policy);
    /// @notice A recoverer started or lifted its suspension.
    /// @param recoverer The recoverer.
    /// @param endsAt The end in Unix seconds, or 0 if the suspension was lifted.
    event SuspensionSet(address indexed recoverer, uint256 endsAt);

    error Unauthorized(address caller);
    error InvalidParties();
    error InvalidDelay();
    error NoChange();
    error AccountClosed();
    error AccountFrozen();
    error AccountSuspended();
    error RequestNotOpen(uint256 id);
    error RequestBlocked(uint256 id);
    error TooEarly(uint256 allowedAt);

    /// @notice Requests another key for the account. A frozen account stays frozen.
    /// @param newOwner The key's address, which must not be a party.
    /// @return id The new request.
    function requestKey(address newOwner) external returns (uint256 id);

    /// @notice Requests that the account be frozen, unfrozen or closed. Closing locks its assets permanently.
    /// @param newStatus A status other than the current one.
    /// @return id The new request.
    function requestStatus(Status newStatus) external returns (uint256 id);

    /// @notice Requests other recoverers or delays. The current policy governs the request.
    /// @param newPolicy The new policy. All parties must be distinct.
    /// @return id The new request.
    function requestPolicy(Policy calldata newPolicy) external returns (uint256 id);

    /// @notice Supports another party's request, which overrules the third party. The delay still applies.
    /// @param id An open request. This vote replaces the caller's earlier vote on it.
    function support(uint256 id) external;

    /// @notice Objects to another party's request. The owner can object even while frozen or suspended.
    /// @param id An open request. This vote replaces the caller's earlier vote on it.
    function object(uint256 id) external;

    /// @notice Withdraws the caller's request.
    /// @param id An open request.
    function cancel(uint256 id) external;

    /// @notice Applies a request. A new key must call this itself, which proves that it works. Any party can complete
    /// the other kinds of request.
    /// @param id An open request whose `readyAt` has been reached.
    function complete(uint256 id) external;

    /// @notice Stops the owner from using the account, immediately and for `requestLifetime` seconds. Only a recoverer
    /// can call this. It cannot suspend the same key again until twice that time has passed.
    function suspend() external;

    /// @notice Ends the caller's suspension early. The wait before its next suspension does not change.
    function liftSuspension() external;

    /// @notice Computes when a request can be completed, given the current votes.
    /// @param id The request.
    /// @return Unix seconds, or the largest uint256 if the request is blocked or not open.
    function readyAt(uint256 id) external view returns (uint256);

    /// @notice Checks whether a request accepts votes.
    /// @param id The request.
    /// @return False if it is unknown, completed, cancelled or expired.
    function isOpen(uint256 id) external view returns (bool);

    /// @notice Checks for a suspension.
    /// @return True while a current recoverer's suspension lasts.
    function isSuspended() external view returns (bool);

    /// @notice Returns how long requests and suspensions last.
    /// @return Both delays plus 7 days, in seconds.
    function requestLifetime() external view returns (uint256);

    /// @notice Reads a request.
    /// @param id The request.
    /// @return The request, or zeros if it does not exist.
    function getRequest(uint256 id) external view returns (Request memory);
}
