// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ProgrammableMock} from "./ProgrammableMock.sol";

/// @notice A mock of ICrypto. Tests program the results of SM3, SM2 and VRF calls.
contract CryptoMock is ProgrammableMock {
    /// @notice Computes Keccak-256.
    /// @param data The bytes to hash.
    /// @return The hash.
    function keccak256Hash(bytes calldata data) external pure returns (bytes32) {
        return keccak256(data);
    }
}
