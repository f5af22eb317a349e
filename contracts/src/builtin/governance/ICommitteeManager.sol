// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {AccessRule, ProposedChange} from "./GovernanceTypes.sol";

/// @notice Lets governors create proposals and vote on them. Exists only in a group with a committee.
interface ICommitteeManager {
    // The node defines the spelling of this name.
    /// @notice Reports the result of executing a proposal.
    /// @param code The change's return code.
    event execResult(int256 code); // solhint-disable-line event-name-capwords

    /// @notice Proposes a governor's weight. Weight 0 removes the governor.
    /// @param governor The governor's address.
    /// @param weight The voting weight.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createUpdateGovernorProposal(address governor, uint32 weight, uint256 votingBlocks)
        external
        returns (uint256 id);

    /// @notice Proposes new voting rates.
    /// @param participationRate The percentage of the total weight that must vote.
    /// @param winRate The percentage of the voting weight that must agree.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createSetRateProposal(uint8 participationRate, uint8 winRate, uint256 votingBlocks)
        external
        returns (uint256 id);

    /// @notice Proposes a contract that counts votes.
    /// @param computer The contract that decides the outcome of votes.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createUpgradeVoteComputerProposal(address computer, uint256 votingBlocks) external returns (uint256 id);

    /// @notice Proposes the access rule for deployment.
    /// @param rule The kind of access list.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createSetDeployAuthTypeProposal(AccessRule rule, uint256 votingBlocks) external returns (uint256 id);

    /// @notice Proposes to allow or forbid deployment by an account.
    /// @param account The account's address.
    /// @param allowed Whether the account has the permission.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createModifyDeployAuthProposal(address account, bool allowed, uint256 votingBlocks)
        external
        returns (uint256 id);

    /// @notice Proposes a contract's administrator.
    /// @param admin The contract's administrator.
    /// @param target The contract's address.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createResetAdminProposal(address admin, address target, uint256 votingBlocks) external returns (uint256 id);

    /// @notice Proposes a setting.
    /// @param key The setting's name, such as "tx_count_limit".
    /// @param value The setting's value.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createSetSysConfigProposal(string calldata key, string calldata value, uint256 votingBlocks)
        external
        returns (uint256 id);

    /// @notice Proposes a node's weight. Weight 0 means an observer.
    /// @param nodeId The node's ID in hex.
    /// @param weight The voting weight.
    /// @param adds Whether to add the node in this role, rather than change a sealer's weight.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createSetConsensusWeightProposal(string calldata nodeId, uint32 weight, bool adds, uint256 votingBlocks)
        external
        returns (uint256 id);

    /// @notice Proposes to remove a node.
    /// @param nodeId The node's ID in hex.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createRmNodeProposal(string calldata nodeId, uint256 votingBlocks) external returns (uint256 id);

    /// @notice Proposes several changes that take effect together.
    /// @param changes The proposal's changes.
    /// @param votingBlocks The voting period in blocks.
    /// @return id The proposal's ID.
    function createProposal(ProposedChange[] calldata changes, uint256 votingBlocks) external returns (uint256 id);

    /// @notice Proposes changes with a voting period in seconds. Needs the feature `timed_governance`.
    /// @param changes The proposal's changes.
    /// @param votingSeconds The voting period, from 1 second to 365 days.
    /// @return id The proposal's ID.
    function createTimedProposal(ProposedChange[] calldata changes, uint256 votingSeconds) external returns (uint256 id);

    /// @notice Requests new signers for the caller's governor.
    /// @param signers The accounts that sign for the governor.
    /// @param needed The number of signers that must agree.
    /// @return changed False if more of the current signers must request the change.
    function setSigners(address[] calldata signers, uint32 needed) external returns (bool changed);

    /// @notice Votes on a proposal.
    /// @param id The proposal's ID.
    /// @param agrees True to vote for the proposal.
    function voteProposal(uint256 id, bool agrees) external;

    /// @notice Withdraws the caller's proposal.
    /// @param id The proposal's ID.
    function revokeProposal(uint256 id) external;

    /// @notice Returns a proposal's type, or 0 for an unknown ID.
    /// @param id The proposal's ID.
    /// @return proposalType A type listed at ProposedChange.
    function getProposalType(uint256 id) external view returns (uint8 proposalType);

    /// @notice Checks whether an account is a governor.
    /// @param account The account's address.
    /// @return result The result of the check.
    function isGovernor(address account) external view returns (bool result);

    /// @notice Returns the address of ICommittee.
    /// @return target The contract's address.
    function _committee() external view returns (address target);

    /// @notice Returns the address of IProposalManager.
    /// @return target The contract's address.
    function _proposalMgr() external view returns (address target);
}
