// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Verifies signatures whose signer only the group's manager can identify.
interface IGroupSig {
    /// @notice Verifies a group signature.
    /// @param signature The encoded signature.
    /// @param message The signed message.
    /// @param publicKey The signing group's public key.
    /// @param parameters The scheme's public parameters.
    /// @return code 0, or -51700 if verification failed.
    /// @return valid Whether verification succeeded.
    function groupSigVerify(
        string calldata signature,
        string calldata message,
        string calldata publicKey,
        string calldata parameters
    ) external view returns (int32 code, bool valid);
}
