// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Adds encrypted numbers. For invalid input the result cannot be decoded, so the caller reverts.
interface IPaillier {
    /// @notice Adds ciphertexts that are written in hex without 0x.
    /// @param first A ciphertext.
    /// @param second A ciphertext under the same key.
    /// @return sum The ciphertext of the sum.
    function paillierAdd(string calldata first, string calldata second) external view returns (string memory sum);

    /// @notice Adds binary ciphertexts.
    /// @param first A ciphertext.
    /// @param second A ciphertext under the same key.
    /// @return sum The ciphertext of the sum.
    function paillierAdd(bytes calldata first, bytes calldata second) external view returns (bytes memory sum);
}
