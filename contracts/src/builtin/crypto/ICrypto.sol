// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Hashes and signatures that give the same results on standard and SM groups.
interface ICrypto {
    /// @notice Computes SM3.
    /// @param data The bytes to hash.
    /// @return digest The message's hash.
    function sm3(bytes calldata data) external view returns (bytes32 digest);

    /// @notice Computes Keccak-256, even where Solidity's `keccak256` is SM3.
    /// @param data The bytes to hash.
    /// @return digest The message's hash.
    function keccak256Hash(bytes calldata data) external view returns (bytes32 digest);

    /// @notice Verifies an SM2 signature against a 64-byte key.
    /// @param digest The message's hash.
    /// @param publicKey The signer's public key.
    /// @param r The first half of the signature.
    /// @param s The second half of the signature.
    /// @return valid Whether verification succeeded.
    /// @return signer The key's address on an SM group, or zero if the signature is invalid.
    function sm2Verify(bytes32 digest, bytes calldata publicKey, bytes32 r, bytes32 s)
        external
        view
        returns (bool valid, address signer);

    /// @notice Verifies the proof of a verifiable random function (VRF).
    /// @param input The VRF input.
    /// @param publicKey The signer's public key.
    /// @param proof The encoded proof.
    /// @return valid Whether verification succeeded.
    /// @return value The VRF output, or zero if the proof is invalid.
    function curve25519VRFVerify(bytes calldata input, bytes calldata publicKey, bytes calldata proof)
        external
        view
        returns (bool valid, uint256 value);
}
