// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IConfidential} from "../../../src/builtin/BuiltIn.sol";

/// @notice Ciphertexts with the real layout that hide nothing. For a chunk v and a blinding r, the commitment is
/// v + r * 2^128, and a reader's handle is r * key. They add up as real ones do.
library Transparent {
    function encrypt(uint64 amount, uint64 blinding, bytes memory keys) internal pure returns (bytes memory data) {
        for (uint256 i = 0; i < 4; i++) {
            data = abi.encodePacked(data, uint256(uint16(amount >> (16 * i))) + (uint256(blinding) << 128));
            for (uint256 k = 0; k < keys.length / 32; k++) {
                data = abi.encodePacked(data, blinding * word(keys, k));
            }
        }
    }

    /// @dev Returns the sum of buckets. `reader` is 0 for the owner and 1 for the auditor.
    function decrypt(bytes memory buckets, uint256 reader, bytes32 key, uint256 credits)
        internal
        pure
        returns (uint256 sum)
    {
        require(buckets.length > 0 && buckets.length % 384 == 0, "not buckets");
        for (uint256 i = 0; i < buckets.length / 96; i++) {
            uint256 commitment = word(buckets, 3 * i);
            require(word(buckets, 3 * i + 1 + reader) == (commitment >> 128) * uint256(key), "wrong key");
            require(uint128(commitment) <= credits * 65_535, "chunk out of range");
            sum += uint256(uint128(commitment)) << (16 * (i % 4));
        }
    }

    function word(bytes memory data, uint256 index) internal pure returns (uint256 value) {
        assembly ("memory-safe") {
            value := mload(add(data, mul(add(index, 1), 32)))
        }
    }
}

/// @notice Replaces the built-in contract. It checks keys and arithmetic, and a proof is the hash of its statement.
contract TransparentVerifier is IConfidential {
    error InvalidProof();

    function domain() external view returns (bytes32) {
        return bytes32(uint256(uint160(msg.sender)));
    }

    function verifyKey(bytes32 key, bytes memory context, bytes memory proof) external view returns (bool) {
        require(key != 0 && bytes32(proof) == keccak256(abi.encode(msg.sender, key, context)), InvalidProof());
        return true;
    }

    // The payload is the encrypted amount, then the ABI encoding of the three results and the proof.
    function verifyTransfer(
        bytes32 senderKey,
        bytes32 recipientKey,
        bytes32 auditorKey,
        bytes memory buckets,
        bytes memory context,
        bytes memory payload
    ) external view returns (bytes memory remainder, bytes memory credit, bytes memory refund) {
        bytes32 proof;
        (, remainder, credit, refund, proof) = abi.decode(payload, (bytes32[16], bytes, bytes, bytes, bytes32));
        require(proof == keccak256(abi.encode(msg.sender, buckets, context)), InvalidProof());
        uint256 sum = read(credit, recipientKey, auditorKey);
        sum += read(remainder, senderKey, auditorKey);
        require(sum == Transparent.decrypt(buckets, 0, senderKey, 65_536), InvalidProof());
    }

    function verifyWithdrawal(
        bytes32 ownerKey,
        bytes32 auditorKey,
        bytes memory buckets,
        uint64 amount,
        bytes memory context,
        bytes memory payload
    ) external view returns (bytes memory remainder) {
        bytes32 proof;
        (remainder, proof) = abi.decode(payload, (bytes, bytes32));
        require(proof == keccak256(abi.encode(msg.sender, buckets, context)), InvalidProof());
        uint256 sum = amount + read(remainder, ownerKey, auditorKey);
        require(sum == Transparent.decrypt(buckets, 0, ownerKey, 65_536), InvalidProof());
    }

    function verifyDisclosure(
        bytes32 key,
        uint8 reader,
        bytes memory buckets,
        uint64 amount,
        bytes memory context,
        bytes memory proof
    ) external view returns (bool) {
        require(bytes32(proof) == keccak256(abi.encode(msg.sender, buckets, context)), InvalidProof());
        require(amount == Transparent.decrypt(buckets, reader, key, 65_536), InvalidProof());
        return true;
    }

    function add(bytes calldata bucket, bytes calldata other) external pure returns (bytes memory) {
        uint256[12] memory sum = abi.decode(bucket, (uint256[12]));
        uint256[12] memory words = abi.decode(other, (uint256[12]));
        for (uint256 i = 0; i < 12; i++) {
            sum[i] += words[i];
        }
        return abi.encode(sum);
    }

    function addAmount(bytes calldata bucket, uint64 amount) external pure returns (bytes memory) {
        require(bucket.length == 0, "the token adds amounts only to the empty bucket");
        uint256[12] memory words;
        for (uint256 i = 0; i < 4; i++) {
            words[3 * i] = uint16(amount >> (16 * i));
        }
        return abi.encode(words);
    }

    function read(bytes memory bucket, bytes32 ownerKey, bytes32 auditorKey) private pure returns (uint256 amount) {
        amount = Transparent.decrypt(bucket, 0, ownerKey, 1);
        require(amount == Transparent.decrypt(bucket, 1, auditorKey, 1), InvalidProof());
    }
}
