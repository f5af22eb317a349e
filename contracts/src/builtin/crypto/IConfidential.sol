// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Verifies operations on encrypted balances, and adds ciphertexts. It keeps no state, needs the feature
/// `confidential_payments`, and reverts for an invalid proof or input.
/// @dev A bucket is an amount encrypted for its owner and an auditor (384 bytes). A proof is valid only for one calling
/// contract and one context of up to 1,024 bytes. docs/reference/confidential-formats.md describes the bytes.
interface IConfidential {
    /// @notice Returns the value that binds proofs to this chain, this group and the caller.
    /// @return The caller's domain.
    function domain() external view returns (bytes32);

    /// @notice Verifies that the prover has the secret key.
    /// @param key The public key.
    /// @param context The bytes that the proof is bound to.
    /// @param proof The proof.
    /// @return Always true.
    function verifyKey(bytes32 key, bytes calldata context, bytes calldata proof) external view returns (bool);

    /// @notice Verifies that an encrypted amount and a remainder are not negative and add up to the buckets.
    /// @param senderKey The public key of the buckets' owner.
    /// @param recipientKey The recipient's public key.
    /// @param auditorKey The auditor's public key.
    /// @param buckets From 1 to 16 buckets, concatenated.
    /// @param context The bytes that the proofs are bound to.
    /// @param payload The encrypted amount (512 bytes), then the remainder and the proofs.
    /// @return remainder The bucket that the sender keeps.
    /// @return credit The amount, as a bucket of the recipient.
    /// @return refund The amount, as a bucket of the sender.
    function verifyTransfer(
        bytes32 senderKey,
        bytes32 recipientKey,
        bytes32 auditorKey,
        bytes calldata buckets,
        bytes calldata context,
        bytes calldata payload
    ) external view returns (bytes memory remainder, bytes memory credit, bytes memory refund);

    /// @notice Verifies that a remainder is not negative, and equals the buckets minus a public amount.
    /// @param ownerKey The public key of the buckets' owner.
    /// @param auditorKey The auditor's public key.
    /// @param buckets From 1 to 16 buckets, concatenated.
    /// @param amount The public amount.
    /// @param context The bytes that the proofs are bound to.
    /// @param payload The remainder and the proofs.
    /// @return remainder The bucket that the owner keeps.
    function verifyWithdrawal(
        bytes32 ownerKey,
        bytes32 auditorKey,
        bytes calldata buckets,
        uint64 amount,
        bytes calldata context,
        bytes calldata payload
    ) external view returns (bytes memory remainder);

    /// @notice Verifies that buckets add up to a public amount.
    /// @param key The reader's public key.
    /// @param reader 0 for the owner, or 1 for the auditor.
    /// @param buckets From 1 to 16 buckets, concatenated.
    /// @param amount The sum.
    /// @param context The bytes that the proof is bound to.
    /// @param proof The proof.
    /// @return Always true.
    function verifyDisclosure(
        bytes32 key,
        uint8 reader,
        bytes calldata buckets,
        uint64 amount,
        bytes calldata context,
        bytes calldata proof
    ) external view returns (bool);

    /// @notice Adds two buckets. Empty bytes are a bucket that contains zero.
    /// @param bucket A bucket.
    /// @param other A bucket for the same owner and auditor.
    /// @return The sum.
    function add(bytes calldata bucket, bytes calldata other) external view returns (bytes memory);

    /// @notice Adds a public amount to a bucket.
    /// @param bucket A bucket, or empty bytes.
    /// @param amount The amount.
    /// @return The sum.
    function addAmount(bytes calldata bucket, uint64 amount) external view returns (bytes memory);
}
