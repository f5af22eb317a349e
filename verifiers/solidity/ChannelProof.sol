// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {P256} from "@openzeppelin/contracts/utils/cryptography/P256.sol";

/// What a peer signs of a valid transaction of its channel, as `abi.encode` of this struct.
struct Statement {
    bytes32 genesisHash; // of the header of the channel's block 0
    bytes32 txId;
    uint64 blockNumber;
    bytes32 commitHash; // of the peer's ledger after that block
    string chaincode;
    bytes result;
    string eventName; // empty without an event
    bytes eventPayload;
}

struct PeerSignature {
    bytes key; // x and y, 32 bytes each
    bytes signature; // r and the low s, 32 bytes each, over the SHA-256 of the statement
}

/// Answers what the peers of one Fabric channel have signed of a transaction: `hanse channel prove` gathers the
/// arguments. It has no owner, and its keys never change: other peers or another number take another contract.
contract ChannelProof {
    error MalformedOrganisations();
    error WrongSignature(uint256 index);
    error TooFewOrganisations(uint256 signed, uint256 required);
    error OtherChannel(bytes32 genesisHash);

    bytes32 public immutable genesisHash;
    uint256 public immutable organisationCount;
    uint256 public immutable required;

    /// The organisation of a peer's key, counted from 1; 0 for a key that is not known.
    mapping(bytes key => uint256) public organisationOf;

    /// Each entry of `keys` is an organisation: the keys of its peers, one after the other. Peers of `mustSign`
    /// different organisations prove a statement.
    constructor(bytes32 channelGenesisHash, bytes[] memory keys, uint256 mustSign) {
        require(mustSign > 0 && mustSign <= keys.length, MalformedOrganisations());
        (genesisHash, organisationCount, required) = (channelGenesisHash, keys.length, mustSign);
        for (uint256 i = 0; i < keys.length; i++) {
            require(keys[i].length > 0 && keys[i].length % 64 == 0, MalformedOrganisations());
            for (uint256 k = 0; k < keys[i].length; k += 64) {
                bytes memory key = Bytes.slice(keys[i], k, k + 64);
                (bytes32 x, bytes32 y) = abi.decode(key, (bytes32, bytes32));
                require(P256.isValidPublicKey(x, y) && organisationOf[key] == 0, MalformedOrganisations());
                organisationOf[key] = i + 1;
            }
        }
    }

    /// Reverts unless enough organisations have signed. A key that is not known and a further peer of an organisation
    /// count for nothing, so a proof stays usable when the channel has gained peers.
    function check(bytes calldata statement, PeerSignature[] calldata signatures) external view returns (Statement memory proven) {
        bytes32 digest = sha256(statement);
        bool[] memory hasSigned = new bool[](organisationCount + 1);
        uint256 signed = 0;
        for (uint256 i = 0; i < signatures.length && signed < required; i++) {
            uint256 organisation = organisationOf[signatures[i].key];
            if (organisation == 0 || hasSigned[organisation]) continue;
            require(holds(digest, signatures[i]), WrongSignature(i));
            hasSigned[organisation] = true;
            signed++;
        }
        require(signed == required, TooFewOrganisations(signed, required));
        proven = abi.decode(statement, (Statement));
        // A peer signs with one key on all of its channels.
        require(proven.genesisHash == genesisHash, OtherChannel(proven.genesisHash));
    }

    function holds(bytes32 digest, PeerSignature calldata one) private view returns (bool) {
        if (one.signature.length != 64) return false;
        (bytes32 r, bytes32 s) = abi.decode(one.signature, (bytes32, bytes32));
        (bytes32 x, bytes32 y) = abi.decode(one.key, (bytes32, bytes32));
        return P256.verify(digest, r, s, x, y);
    }
}
