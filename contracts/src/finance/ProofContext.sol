// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @dev Only clients use `Receipt`.
enum Operation {
    None,
    Register,
    SetAuditor,
    Transfer,
    Hold,
    Withdraw,
    Seize,
    Receipt,
    ReplaceKey,
    Reencrypt,
    Recover
}

/// @dev The fields that do not apply to an operation are zero or empty.
struct OperationContext {
    Operation operation;
    address account;
    address counterparty;
    uint64 counter;
    uint32 epoch;
    address settler;
    uint64 deadline;
    string ref;
    uint64[] bucketIds;
}

/// @title The context of a proof
/// @notice Encodes the operation of `ConfidentialToken` that a proof is valid for. Clients must produce the same bytes.
library ProofContext {
    /// @notice Returns a context whose other fields are zero.
    /// @param operation The operation.
    /// @param account The account that it applies to.
    /// @return context The context.
    function create(Operation operation, address account) internal pure returns (OperationContext memory context) {
        context.operation = operation;
        context.account = account;
    }

    /// @notice Concatenates the fields without padding. The reference has a length of 2 bytes before it.
    /// @param context A context whose reference has at most 140 bytes.
    /// @return data The bytes that the built-in contract binds the proof to.
    function encode(OperationContext memory context) internal pure returns (bytes memory data) {
        data = abi.encodePacked(
            context.operation,
            context.account,
            context.counterparty,
            context.counter,
            context.epoch,
            context.settler,
            context.deadline,
            uint16(bytes(context.ref).length),
            context.ref
        );
        for (uint256 i = 0; i < context.bucketIds.length; i++) {
            data = abi.encodePacked(data, context.bucketIds[i]);
        }
    }
}
