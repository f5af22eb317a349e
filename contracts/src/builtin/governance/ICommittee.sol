// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ProposalStatus} from "./GovernanceTypes.sol";

/// @notice Reports the governors and voting rules. Exists only in a group with a committee.
interface ICommittee {
    // The node defines this event's name and layout.
    // slither-disable-start unindexed-event-address
    /// @notice A governor's signers changed.
    /// @param governor The governor's address.
    /// @param signers The accounts that sign for the governor.
    /// @param needed The number of signers that must agree.
    event signersChanged(address governor, address[] signers, uint32 needed); // solhint-disable-line event-name-capwords
    // slither-disable-end unindexed-event-address

    /// @notice Always reverts; use ICommitteeManager.
    /// @param governor The governor's address.
    /// @param weight The voting weight.
    function setWeight(address governor, uint32 weight) external;

    /// @notice Always reverts; use ICommitteeManager.
    /// @param participationRate The percentage of the total weight that must vote.
    /// @param winRate The percentage of the voting weight that must agree.
    function setRate(uint8 participationRate, uint8 winRate) external;

    /// @notice Always reverts; use ICommitteeManager.
    /// @param owner The owning contract.
    function setOwner(address owner) external;

    /// @notice Describes the committee.
    /// @return participationRate The percentage of the total weight that must vote.
    /// @return winRate The percentage of the voting weight that must agree.
    /// @return governors The governors' addresses.
    /// @return weights Each governor's weight.
    function getCommitteeInfo()
        external
        view
        returns (uint8 participationRate, uint8 winRate, address[] memory governors, uint32[] memory weights);

    /// @notice Returns a governor's weight.
    /// @param governor The governor's address.
    /// @return weight The voting weight.
    function getWeight(address governor) external view returns (uint32 weight);

    /// @notice Returns the total weight.
    /// @return weight The voting weight.
    function getWeights() external view returns (uint64 weight);

    /// @notice Sums the weights of the given governors.
    /// @param governors The governors' addresses.
    /// @return weight The voting weight.
    function getWeights(address[] calldata governors) external view returns (uint64 weight);

    /// @notice Checks whether an account is a governor.
    /// @param account The account's address.
    /// @return result The result of the check.
    function isGovernor(address account) external view returns (bool result);

    /// @notice Returns the required participation.
    /// @return participationRate The percentage of the total weight that must vote.
    function _participatesRate() external view returns (uint8 participationRate);

    /// @notice Returns the required approval.
    /// @return winRate The percentage of the voting weight that must agree.
    function _winRate() external view returns (uint8 winRate);

    /// @notice Applies the voting rates to a set of votes.
    /// @param agree The governors that voted for the proposal.
    /// @param against The governors that voted against the proposal.
    /// @return status The status.
    function determineVoteResult(address[] calldata agree, address[] calldata against)
        external
        view
        returns (ProposalStatus status);

    /// @notice Lists the subjects that have their own threshold.
    /// @return subjects 1 committee, 2 members, 3 settings, 4 deployment, 5 contracts or 6 accounts.
    /// @return percentages The share of the total weight that each subject needs.
    function getThresholds() external view returns (uint8[] memory subjects, uint8[] memory percentages);

    /// @notice Lists the signers in parallel arrays, with one element per signer.
    /// @return governors The governors' addresses.
    /// @return signers The accounts that sign for the governor.
    /// @return needed The number of signers that must agree.
    function getSigners()
        external
        view
        returns (address[] memory governors, address[] memory signers, uint32[] memory needed);

    /// @notice Returns the address of ICommitteeManager.
    /// @return owner The owning contract.
    function _owner() external view returns (address owner);

    /// @notice Checks whether an address is this contract or its owner.
    /// @param account The account's address.
    /// @return result The result of the check.
    function auth(address account) external view returns (bool result);
}
