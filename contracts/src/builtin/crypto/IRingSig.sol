// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice Verifies signatures by an anonymous member of a ring of keys.
interface IRingSig {
    /// @notice Verifies a ring signature. The signature lists its own ring, so check those keys separately.
    /// @param signature The encoded signature.
    /// @param message The signed message.
    /// @param parameters The scheme's public parameters.
    /// @return code 0, or -51800 if verification failed.
    /// @return valid Whether verification succeeded.
    function ringSigVerify(string calldata signature, string calldata message, string calldata parameters)
        external
        view
        returns (int32 code, bool valid);
}
