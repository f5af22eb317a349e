// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice The status of an account or contract.
enum AccountStatus {
    Normal,
    Frozen,
    Abolished
}

/// @notice The kind of list that restricts a function or deployment.
enum AccessRule {
    None,
    AllowList,
    DenyList
}

/// @notice The state of a proposal.
enum ProposalStatus {
    Unknown,
    Open,
    Passed,
    Rejected,
    Withdrawn,
    Expired
}

/// @notice One change in a proposal. Each type uses only these fields:
/// - 11, governor: account, weight
/// - 12, voting rates: weight (participation), rate (approval)
/// - 13, vote computer: account
/// - 21, deployment rule: weight (an AccessRule)
/// - 22, deployment right: account, adds
/// - 31, administrator: account, target
/// - 41, setting: name, value
/// - 51, node weight: name (the node ID), weight, adds
/// - 52, node removal: name (the node ID)
/// - 61, account status: account, weight (an AccountStatus)
/// - 101, threshold: name (the subject), rate
/// - 102, mint: account, value (wei, in decimal)
struct ProposedChange {
    uint8 proposalType;
    address account;
    address target;
    string name;
    string value;
    uint32 weight;
    uint8 rate;
    bool adds;
}

/// @notice The results of `IProposalManager.getProposalInfo`.
struct ProposalInfo {
    address resource;
    address proposer;
    uint8 proposalType;
    uint256 deadline;
    ProposalStatus status;
    address[] agree;
    address[] against;
}
