// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ERC1155Holder} from "@openzeppelin/contracts/token/ERC1155/utils/ERC1155Holder.sol";
import {ERC721Holder} from "@openzeppelin/contracts/token/ERC721/utils/ERC721Holder.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Clock} from "../time/Clock.sol";

/// @title A weighted vote that acts as one account
/// @notice Use a committee wherever a contract expects an owner, an administrator or guardians. Members vote with
/// transactions, so they need no voting token and can use either cryptographic suite. A committee can hold tokens,
/// but accepts no coins.
contract Committee is ERC721Holder, ERC1155Holder {
    struct Member {
        address account;
        uint32 weight;
    }

    struct Proposal {
        address target;
        bool executed;
        uint256 approvedWeight;
        uint256 expiresAt;
        bytes data;
    }

    /// @notice The maximum number of members.
    uint256 public constant MEMBERS_MAX = 64;
    /// @notice The shortest lifetime of a proposal, in seconds. It leaves time to vote on a correction.
    uint256 public constant LIFETIME_MIN = 1 hours;

    /// @notice The weight of approvals that a proposal needs.
    uint256 public threshold;
    /// @notice The number of seconds after which a proposal expires.
    uint32 public lifetime;
    /// @notice The number of proposals. Their IDs start at 1.
    uint256 public proposalCount;
    /// @notice The weight of an account's vote, or 0 if it is not a member.
    mapping(address account => uint256) public weightOf;
    /// @notice Whether a member approves a proposal.
    mapping(uint256 id => mapping(address member => bool)) public hasApproved;

    Member[] private _members;
    mapping(uint256 id => Proposal) private _proposals;
    uint256 private _firstValidId;

    /// @notice The committee was configured, which cancelled all open proposals.
    /// @param members The members and their weights.
    /// @param threshold The weight that a proposal needs.
    /// @param lifetime The lifetime of a proposal, in seconds.
    event Configured(Member[] members, uint256 threshold, uint32 lifetime);
    /// @notice A member proposed a call.
    /// @param id The proposal.
    /// @param target The contract to call.
    /// @param data The calldata.
    event Proposed(uint256 indexed id, address indexed target, bytes data);
    /// @notice A member gave or revoked an approval.
    /// @param id The proposal.
    /// @param member The member.
    /// @param approved False for a revocation.
    event Voted(uint256 indexed id, address indexed member, bool approved);
    /// @notice The committee made a proposed call.
    /// @param id The proposal.
    event Executed(uint256 indexed id);

    error NotMember(address caller);
    error NotCommittee(address caller);
    error InvalidMember(address account);
    error TooManyMembers();
    error InvalidThreshold();
    error LifetimeTooShort();
    error ProposalNotOpen(uint256 id);
    error AlreadyApproved();
    error NotApproved();
    error ThresholdNotReached(uint256 approvedWeight, uint256 threshold);

    modifier onlyMember() {
        if (weightOf[msg.sender] == 0) revert NotMember(msg.sender);
        _;
    }

    modifier whileOpen(uint256 id) {
        if (!isOpen(id)) revert ProposalNotOpen(id);
        _;
    }

    /// @notice Creates a committee. The deployer gets no rights.
    /// @param newMembers Distinct accounts with weights above 0.
    /// @param newThreshold The weight that a proposal needs, from 1 to the total weight.
    /// @param newLifetime The lifetime of a proposal, in seconds.
    constructor(Member[] memory newMembers, uint256 newThreshold, uint32 newLifetime) {
        _configure(newMembers, newThreshold, newLifetime);
    }

    /// @notice Replaces the configuration and cancels all open proposals. Only a proposal can call this function.
    /// @param newMembers Distinct accounts with weights above 0.
    /// @param newThreshold The weight that a proposal needs, from 1 to the total weight.
    /// @param newLifetime The lifetime of a proposal, in seconds.
    function configure(Member[] calldata newMembers, uint256 newThreshold, uint32 newLifetime) external {
        if (msg.sender != address(this)) revert NotCommittee(msg.sender);
        _configure(newMembers, newThreshold, newLifetime);
    }

    /// @notice Proposes a call and approves it as the calling member.
    /// @param target The contract to call.
    /// @param data The calldata.
    /// @return id The new proposal.
    function propose(address target, bytes calldata data) external onlyMember returns (uint256 id) {
        id = ++proposalCount;
        _proposals[id] = Proposal({
            target: target, executed: false, approvedWeight: 0, expiresAt: Clock.nowSeconds() + lifetime, data: data
        });
        emit Proposed(id, target, data);
        approve(id);
    }

    /// @notice Adds the calling member's approval.
    /// @param id An open proposal.
    function approve(uint256 id) public onlyMember whileOpen(id) {
        if (hasApproved[id][msg.sender]) revert AlreadyApproved();
        hasApproved[id][msg.sender] = true;
        _proposals[id].approvedWeight += weightOf[msg.sender];
        emit Voted(id, msg.sender, true);
    }

    /// @notice Removes the calling member's approval.
    /// @param id An open proposal.
    function revoke(uint256 id) external whileOpen(id) {
        if (!hasApproved[id][msg.sender]) revert NotApproved();
        hasApproved[id][msg.sender] = false;
        _proposals[id].approvedWeight -= weightOf[msg.sender];
        emit Voted(id, msg.sender, false);
    }

    /// @notice Makes the proposed call. Any member can do this. If the call reverts, the proposal stays open.
    /// @param id An open proposal that has reached the threshold.
    /// @return The call's return data.
    function execute(uint256 id) external onlyMember whileOpen(id) returns (bytes memory) {
        Proposal storage proposal = _proposals[id];
        if (proposal.approvedWeight < threshold) revert ThresholdNotReached(proposal.approvedWeight, threshold);
        proposal.executed = true;
        emit Executed(id);
        return Address.functionCall(proposal.target, proposal.data);
    }

    /// @notice Lists the members.
    /// @return Their accounts and weights.
    function members() external view returns (Member[] memory) {
        return _members;
    }

    /// @notice Reads a proposal.
    /// @param id The proposal.
    /// @return The proposal, or zeros if it does not exist.
    function getProposal(uint256 id) external view returns (Proposal memory) {
        return _proposals[id];
    }

    /// @notice Checks whether a proposal accepts votes.
    /// @param id The proposal.
    /// @return False if it is unknown, executed, expired or older than the configuration.
    function isOpen(uint256 id) public view returns (bool) {
        return id >= _firstValidId && !_proposals[id].executed && Clock.nowSeconds() < _proposals[id].expiresAt;
    }

    function _configure(Member[] memory newMembers, uint256 newThreshold, uint32 newLifetime) private {
        if (newMembers.length > MEMBERS_MAX) revert TooManyMembers();
        if (newLifetime < LIFETIME_MIN) revert LifetimeTooShort();
        uint256 oldCount = _members.length;
        for (uint256 i = 0; i < oldCount; ++i) {
            weightOf[_members[i].account] = 0;
        }
        delete _members;
        uint256 totalWeight = 0;
        for (uint256 i = 0; i < newMembers.length; ++i) {
            _addMember(newMembers[i]);
            totalWeight += newMembers[i].weight;
        }
        if (newThreshold == 0 || newThreshold > totalWeight) revert InvalidThreshold();
        threshold = newThreshold;
        lifetime = newLifetime;
        _firstValidId = proposalCount + 1;
        emit Configured(newMembers, newThreshold, newLifetime);
    }

    function _addMember(Member memory member) private {
        address account = member.account;
        if (account == address(0) || account == address(this)) revert InvalidMember(account);
        if (member.weight == 0 || weightOf[account] != 0) revert InvalidMember(account);
        weightOf[account] = member.weight;
        _members.push(member);
    }
}
