// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ProposalInfo, ProposalStatus, ProposedChange} from "./GovernanceTypes.sol";

/// @notice Reports proposals and their votes. Exists only in a group with a committee.
interface IProposalManager {
    /// @notice Brings a proposal's stored status up to date.
    /// @param id The proposal's ID.
    /// @return status The status.
    function refreshProposalStatus(uint256 id) external returns (ProposalStatus status);

    /// @notice Always reverts; use ICommitteeManager.
    /// @param proposer The governor that created the proposal.
    /// @param proposalType A type listed at ProposedChange.
    /// @param resource The address that identifies the proposal's subject.
    /// @param votingBlocks The voting period in blocks.
    function create(address proposer, uint8 proposalType, address resource, uint256 votingBlocks) external;

    /// @notice Always reverts; use ICommitteeManager.
    /// @param id The proposal's ID.
    /// @param agrees True to vote for the proposal.
    /// @param governor The governor's address.
    function vote(uint256 id, bool agrees, address governor) external;

    /// @notice Always reverts; use ICommitteeManager.
    /// @param id The proposal's ID.
    /// @param governor The governor's address.
    function revoke(uint256 id, address governor) external;

    /// @notice Always reverts; use ICommitteeManager.
    /// @param computer The contract that decides the outcome of votes.
    function setVoteComputer(address computer) external;

    /// @notice Always reverts; use ICommitteeManager.
    /// @param owner The owning contract.
    function setOwner(address owner) external;

    /// @notice Describes a proposal. All results are zero for an unknown ID.
    /// @param id The proposal's ID.
    /// @return resource The address that identifies the proposal's subject.
    /// @return proposer The governor that created the proposal.
    /// @return proposalType A type listed at ProposedChange.
    /// @return deadline The block at which voting ends.
    /// @return status The status.
    /// @return agree The governors that voted for the proposal.
    /// @return against The governors that voted against the proposal.
    function getProposalInfo(uint256 id)
        external
        view
        returns (
            address resource,
            address proposer,
            uint8 proposalType,
            uint256 deadline,
            ProposalStatus status,
            address[] memory agree,
            address[] memory against
        );

    /// @notice Describes a range of proposals.
    /// @param firstId The first ID. The call reverts if it exceeds the number of proposals.
    /// @param lastId The last ID, inclusive.
    /// @return proposals The proposals.
    function getProposalInfoList(uint256 firstId, uint256 lastId)
        external
        view
        returns (ProposalInfo[] memory proposals);

    /// @notice Returns the fields of a proposal's first change.
    /// @param id The proposal's ID.
    /// @return proposalType A type listed at ProposedChange.
    /// @return account The account's address.
    /// @return target The contract's address.
    /// @return name The name of the setting, node or subject.
    /// @return value The new value.
    /// @return weight The voting weight.
    /// @return rate The percentage.
    /// @return adds Whether the change grants a right or adds a node.
    function getProposalChange(uint256 id)
        external
        view
        returns (
            uint8 proposalType,
            address account,
            address target,
            string memory name,
            string memory value,
            uint32 weight,
            uint8 rate,
            bool adds
        );

    /// @notice Returns a proposal's audit record. Reverts for an unknown ID.
    /// @param id The proposal's ID.
    /// @return changes The proposal's changes.
    /// @return replaced The values that the changes replaced.
    /// @return governors The governor of each vote.
    /// @return voters The account that cast each vote.
    /// @return approvals Whether each vote was in favour.
    /// @return blocks The block of each vote.
    /// @return counted Whether each vote counts.
    /// @return decidedAt The block of the decision, or 0.
    /// @return weightFor The weight in favour.
    /// @return weightAgainst The weight against.
    /// @return totalWeight The committee's weight.
    function getProposalRecord(uint256 id)
        external
        view
        returns (
            ProposedChange[] memory changes,
            string[] memory replaced,
            address[] memory governors,
            address[] memory voters,
            bool[] memory approvals,
            uint256[] memory blocks,
            bool[] memory counted,
            uint256 decidedAt,
            uint256 weightFor,
            uint256 weightAgainst,
            uint256 totalWeight
        );

    /// @notice Returns when a proposal expires. Needs the feature `timed_governance`.
    /// @param id The proposal's ID.
    /// @return expiry The last second in which a block may decide it, or 0 if its period is counted in blocks.
    function getProposalExpiry(uint256 id) external view returns (uint256 expiry);

    /// @notice Returns a proposal's status.
    /// @param id The proposal's ID.
    /// @return status The status.
    function getProposalStatus(uint256 id) external view returns (ProposalStatus status);

    /// @notice Finds the latest proposal on a subject, or returns 0.
    /// @param proposalType A type listed at ProposedChange.
    /// @param resource The address that identifies the proposal's subject.
    /// @return id The proposal's ID.
    function getIdByTypeAndResourceId(uint8 proposalType, address resource) external view returns (uint256 id);

    /// @notice An alias of `getIdByTypeAndResourceId`.
    /// @param proposalType A type listed at ProposedChange.
    /// @param resource The address that identifies the proposal's subject.
    /// @return id The proposal's ID.
    function _proposalIndex(uint8 proposalType, address resource) external view returns (uint256 id);

    /// @notice Counts the proposals.
    /// @return count The number of proposals, which is also the latest ID.
    function _proposalCount() external view returns (uint256 count);

    /// @notice Describes a proposal without its votes.
    /// @param id The proposal's ID.
    /// @return resource The address that identifies the proposal's subject.
    /// @return proposer The governor that created the proposal.
    /// @return proposalType A type listed at ProposedChange.
    /// @return deadline The block at which voting ends.
    /// @return status The status.
    function _proposals(uint256 id)
        external
        view
        returns (address resource, address proposer, uint8 proposalType, uint256 deadline, ProposalStatus status);

    /// @notice Returns the contract that counts votes.
    /// @return computer The contract that decides the outcome of votes.
    function _voteComputer() external view returns (address computer);

    /// @notice Returns the address of ICommitteeManager.
    /// @return owner The owning contract.
    function _owner() external view returns (address owner);

    /// @notice Checks whether an address is this contract or its owner.
    /// @param account The account's address.
    /// @return result The result of the check.
    function auth(address account) external view returns (bool result);
}
