// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Verifies zero-knowledge proofs about Pedersen commitments v*G + r*H on Ristretto255.
interface IZkp {
    /// @notice Verifies that the prover can open a commitment.
    /// @param c The commitment.
    /// @param proof The encoded proof.
    /// @param g The base point G.
    /// @param h The base point H.
    /// @return valid Whether verification succeeded.
    function verifyKnowledgeProof(bytes calldata c, bytes calldata proof, bytes calldata g, bytes calldata h)
        external
        view
        returns (bool valid);

    /// @notice Verifies that the prover can open a commitment, and that `d` uses the same r.
    /// @param c The commitment.
    /// @param d The point r*K.
    /// @param proof The encoded proof.
    /// @param g The base point G.
    /// @param k The base point K.
    /// @param h The base point H.
    /// @return valid Whether verification succeeded.
    function verifyFormatProof(
        bytes calldata c,
        bytes calldata d,
        bytes calldata proof,
        bytes calldata g,
        bytes calldata k,
        bytes calldata h
    ) external view returns (bool valid);

    /// @notice Verifies that v3 = v1 + v2.
    /// @param c1 The commitment to v1.
    /// @param c2 The commitment to v2.
    /// @param c3 The commitment to v3.
    /// @param proof The encoded proof.
    /// @param g The base point G.
    /// @param h The base point H.
    /// @return valid Whether verification succeeded.
    function verifySumProof(
        bytes calldata c1,
        bytes calldata c2,
        bytes calldata c3,
        bytes calldata proof,
        bytes calldata g,
        bytes calldata h
    ) external view returns (bool valid);

    /// @notice Verifies that v3 = v1 * v2.
    /// @param c1 The commitment to v1.
    /// @param c2 The commitment to v2.
    /// @param c3 The commitment to v3.
    /// @param proof The encoded proof.
    /// @param g The base point G.
    /// @param h The base point H.
    /// @return valid Whether verification succeeded.
    function verifyProductProof(
        bytes calldata c1,
        bytes calldata c2,
        bytes calldata c3,
        bytes calldata proof,
        bytes calldata g,
        bytes calldata h
    ) external view returns (bool valid);

    /// @notice Verifies that v1 = v2 or v1 = v3.
    /// @param c1 The commitment to v1.
    /// @param c2 The commitment to v2.
    /// @param c3 The commitment to v3.
    /// @param proof The encoded proof.
    /// @param g The base point G.
    /// @param h The base point H.
    /// @return valid Whether verification succeeded.
    function verifyEitherEqualityProof(
        bytes calldata c1,
        bytes calldata c2,
        bytes calldata c3,
        bytes calldata proof,
        bytes calldata g,
        bytes calldata h
    ) external view returns (bool valid);

    /// @notice Verifies that two points use the same r.
    /// @param p The point r*G.
    /// @param q The point r*H.
    /// @param proof The encoded proof.
    /// @param g The base point G.
    /// @param h The base point H.
    /// @return valid Whether verification succeeded.
    function verifyEqualityProof(
        bytes calldata p,
        bytes calldata q,
        bytes calldata proof,
        bytes calldata g,
        bytes calldata h
    ) external view returns (bool valid);

    /// @notice Adds two points.
    /// @param first A point.
    /// @param second The point to add; may be empty.
    /// @return code 0, or -1 if a point is invalid.
    /// @return sum The sum of the points.
    function aggregatePoint(bytes calldata first, bytes calldata second)
        external
        view
        returns (int256 code, bytes memory sum);
}
