// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Shard names for FISCO BCOS clients. Requires feature_sharding. Contracts can only read them.
interface ISharding {
    /// @notice Creates a shard.
    /// @param shard The shard's name.
    /// @return code Always 0; failures revert.
    function makeShard(string calldata shard) external returns (int32 code);

    /// @notice Assigns a contract to a shard permanently.
    /// @param shard The shard's name.
    /// @param target The contract's address in hex.
    /// @return code Always 0; failures revert.
    function linkShard(string calldata shard, string calldata target) external returns (int32 code);

    /// @notice Returns a contract's shard, or an empty name.
    /// @param target The contract's address in hex.
    /// @return code Always 0; failures revert.
    /// @return shard The shard's name.
    function getContractShard(string calldata target) external view returns (int32 code, string memory shard);
}
