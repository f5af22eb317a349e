// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Changes the members of a group that has no committee.
interface IConsensus {
    /// @notice Adds an observer, or demotes a sealer.
    /// @param nodeId The node's ID in hex.
    /// @return code 0, or a negative error code; -50000 means that the change needs a proposal.
    function addObserver(string calldata nodeId) external returns (int32 code);

    /// @notice Promotes an observer to a sealer.
    /// @param nodeId The node's ID in hex.
    /// @param weight The voting weight.
    /// @return code 0, or a negative error code; -50000 means that the change needs a proposal.
    function addSealer(string calldata nodeId, uint256 weight) external returns (int32 code);

    /// @notice Promotes an observer to a sealer with a term weight.
    /// @param nodeId The node's ID in hex.
    /// @param weight The voting weight.
    /// @param termWeight The weight for sealer rotation.
    /// @return code 0, or a negative error code; -50000 means that the change needs a proposal.
    function addSealer(string calldata nodeId, uint256 weight, uint256 termWeight) external returns (int32 code);

    /// @notice Removes a member.
    /// @param nodeId The node's ID in hex.
    /// @return code 0, or a negative error code; -50000 means that the change needs a proposal.
    function remove(string calldata nodeId) external returns (int32 code);

    /// @notice Sets a sealer's voting weight.
    /// @param nodeId The node's ID in hex.
    /// @param weight The voting weight.
    /// @return code 0, or a negative error code; -50000 means that the change needs a proposal.
    function setWeight(string calldata nodeId, uint256 weight) external returns (int32 code);

    /// @notice Sets a sealer's term weight. A governor may also call this, unless the group rotates its sealers.
    /// @param nodeId The node's ID in hex.
    /// @param termWeight The weight for sealer rotation.
    /// @return code 0, or a negative error code; -50000 means that the change needs a proposal.
    function setTermWeight(string calldata nodeId, uint256 termWeight) external returns (int32 code);
}
