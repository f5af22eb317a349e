// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Rotates the sealers of an rPBFT group. Only nodes call this contract.
interface IWorkingSealerManager {
    /// @notice Claims the next seat for the first candidate.
    /// @param nodeKey The candidate's node ID, as raw bytes.
    /// @param input The VRF input.
    /// @param proof The encoded proof.
    function rotateWorkingSealer(string calldata nodeKey, string calldata input, string calldata proof) external;
}
