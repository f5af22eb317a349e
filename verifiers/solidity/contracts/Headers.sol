// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Reader, Readers} from "./Reader.sol";
import {Tars} from "./Tars.sol";

struct Sealer {
    bytes node; // its id: 64 bytes
    uint64 weight;
}

/// Who decides the blocks of an epoch. Each header repeats the node ids and weights, so their hash is all that is kept.
struct Epoch {
    bytes32 sealersHash; // of the node ids and then the weights, as a header has them
    uint64 number;
    uint64 firstBlock;
    uint32 sealerCount;
    uint64 quorum;
}

struct Signature {
    uint32 sealer; // the place in the epoch's list
    bytes signature; // r, s and the parity
}

struct SignedHeader {
    bytes header;
    uint64 viewNumber;
    Signature[] signatures;
}

/// What a quorum signed. A hash that the header does not have is zero.
struct Header {
    uint64 epoch;
    uint64 number;
    uint64 timeMs;
    bool hasTries;
    bytes32 hash;
    bytes32 ethereumHash;
    bytes32 stateRoot;
    bytes32 transactionsRoot;
    bytes32 receiptsRoot;
    bytes32 proposal;
    bytes32 nextConfig;
}

/// Headers, their certificates and changes of members in a group of the standard suite: rules 1 to 4 of docs/reference/proof-format.md,
/// "The rules".
library Headers {
    using Tars for Reader;

    error MalformedSealers();
    error MalformedHeader();
    error OtherSealers();
    error OtherEpoch();
    error UnknownSealer(uint32 sealer);
    error SignedTwice(uint32 sealer);
    error WrongSignature(uint32 sealer);
    error NoQuorum(uint256 weight, uint256 quorum);
    error OtherConfiguration();
    error EndsNoEpoch();

    uint256 private constant NODE_ID_SIZE = 64;
    uint256 private constant WEIGHT_MAX = 1 << 20;
    uint256 private constant RAFT_BIT = 1 << 11;
    uint256 private constant HALF_ORDER = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0; // EIP-2

    /// What stands between tag and body in each bound hash of a group (docs/internals/wire/hashes.md §3.2).
    function domainOf(string memory chain, string memory group) internal pure returns (bytes memory) {
        return abi.encodePacked(uint32(bytes(chain).length), chain, uint32(bytes(group).length), group);
    }

    function firstEpoch(Sealer[] memory sealers, bool isRaft) internal pure returns (Epoch memory) {
        for (uint256 i; i < sealers.length; ++i) {
            for (uint256 j; j < i; ++j) require(keccak256(sealers[i].node) != keccak256(sealers[j].node), MalformedSealers());
        }
        return epochOf(0, 1, sealers, isRaft);
    }

    /// Reverts unless a quorum of the epoch signed the header.
    function check(bytes memory domain, Epoch memory epoch, SignedHeader calldata signed) internal pure returns (Header memory header) {
        Reader memory nodes;
        Reader memory weights;
        (header, nodes, weights) = parse(epoch, signed.header);
        uint256 weight = signedWeight(voteDigest(domain, header, signed.viewNumber), signed.signatures, nodes, weights);
        require(weight >= epoch.quorum, NoQuorum(weight, epoch.quorum));
    }

    /// The epoch after the one that `last`, a checked header, ends.
    function nextEpoch(bytes memory domain, Header memory last, bytes calldata nextConfig) internal pure returns (Epoch memory) {
        require(boundHash("hanse.config.v1", domain, nextConfig) == last.nextConfig, OtherConfiguration());
        Reader memory config = Readers.over(nextConfig);
        require(config.integer(5) == last.epoch + 1 && last.number < uint64(type(int64).max), EndsNoEpoch());
        Sealer[] memory sealers = new Sealer[](config.enterList(6));
        for (uint256 i; i < sealers.length; ++i) {
            require(config.enterStruct(0), MalformedSealers());
            sealers[i].node = config.vector(1, NODE_ID_SIZE).rest();
            sealers[i].weight = config.integer(2);
            config.leaveStruct();
        }
        bool isRaft;
        if (config.enterStruct(14)) {
            isRaft = config.integer(1) & RAFT_BIT != 0;
            config.leaveStruct();
        }
        config.skipRest();
        return epochOf(last.epoch + 1, last.number + 1, sealers, isRaft);
    }

    /// Answers zero where the signature is nobody's, as ecrecover does: the caller must refuse that.
    function signer(bytes32 digest, uint256 r, uint256 s, uint256 parity) internal pure returns (address) {
        return parity > 1 || s > HALF_ORDER ? address(0) : ecrecover(digest, uint8(27 + parity), bytes32(r), bytes32(s));
    }

    function epochOf(uint64 number, uint64 firstBlock, Sealer[] memory sealers, bool isRaft) private pure returns (Epoch memory) {
        require(sealers.length > 0, MalformedSealers());
        bytes memory nodes;
        bytes memory weights;
        uint64 total;
        for (uint256 i; i < sealers.length; ++i) {
            Sealer memory sealer = sealers[i];
            require(sealer.node.length == NODE_ID_SIZE && sealer.weight > 0 && sealer.weight <= WEIGHT_MAX, MalformedSealers());
            nodes = bytes.concat(nodes, sealer.node);
            weights = bytes.concat(weights, bytes8(sealer.weight));
            total += sealer.weight;
        }
        uint64 quorum = total - (total - 1) / (isRaft ? 2 : 3);
        return Epoch(keccak256(bytes.concat(nodes, weights)), number, firstBlock, uint32(sealers.length), quorum);
    }

    function parse(Epoch memory epoch, bytes calldata message)
        private pure returns (Header memory header, Reader memory nodes, Reader memory weights)
    {
        Reader memory from = Readers.over(message);
        header.hash = keccak256(message);
        from.skip(4); // version
        uint256 parentNumber = from.number(8);
        from.skip(3 * 32); // parent, and the native roots of transactions and receipts
        header.stateRoot = bytes32(from.number(32));
        header.number = uint64(from.number(8));
        require(header.number == parentNumber + 1 && int64(header.number) > 0, MalformedHeader());
        skipGas(from);
        header.timeMs = uint64(from.number(8));
        from.skip(8); // proposer
        nodes = from.take(NODE_ID_SIZE * epoch.sealerCount);
        uint256 weightsSize = 8 * uint256(epoch.sealerCount);
        require(from.left() >= weightsSize, OtherSealers());
        Reader memory extra = from.take(from.left() - weightsSize);
        weights = from;
        require(keccak256(bytes.concat(nodes.rest(), weights.rest())) == epoch.sealersHash, OtherSealers());
        parseExtra(header, extra);
        require(header.epoch == epoch.number && header.number >= epoch.firstBlock, OtherEpoch());
    }

    /// Its digits end at the first byte of the time, which is zero.
    function skipGas(Reader memory from) private pure {
        uint256 gasUsed;
        do {
            uint256 digit = from.number(1) ^ 0x30;
            gasUsed = 10 * gasUsed + digit;
            require(digit <= 9 && gasUsed <= type(uint64).max, MalformedHeader());
        } while (gasUsed != 0 && from.peek() != 0);
        require(from.peek() == 0, MalformedHeader());
    }

    function parseExtra(Header memory header, Reader memory extra) private pure {
        header.epoch = extra.integer(1);
        header.hasTries = extra.integer(3) == 1;
        header.nextConfig = extra.hash(4);
        header.proposal = extra.hash(5);
        header.transactionsRoot = extra.hash(7);
        header.receiptsRoot = extra.hash(8);
        header.ethereumHash = extra.hash(9);
        extra.skipRest();
    }

    function voteDigest(bytes memory domain, Header memory header, uint64 viewNumber) private pure returns (bytes32) {
        bytes memory numbers = bytes.concat(Tars.member(1, header.epoch), Tars.member(2, viewNumber), Tars.member(3, header.number));
        // The members 4 and 5 are byte vectors of 32.
        return boundHash("hanse.commit.v1", domain, bytes.concat(numbers, hex"4d000020", header.proposal, hex"5d000020", header.hash));
    }

    function boundHash(string memory tag, bytes memory domain, bytes memory body) private pure returns (bytes32) {
        return keccak256(abi.encodePacked(uint32(bytes(tag).length), tag, domain, body));
    }

    function signedWeight(bytes32 digest, Signature[] calldata signatures, Reader memory nodes, Reader memory weights)
        private pure returns (uint256 weight)
    {
        bool[] memory hasSigned = new bool[](weights.left() / 8);
        for (uint256 i; i < signatures.length; ++i) {
            uint32 sealer = signatures[i].sealer;
            require(sealer < hasSigned.length, UnknownSealer(sealer));
            require(!hasSigned[sealer], SignedTwice(sealer));
            hasSigned[sealer] = true;
            require(isSignedBy(entry(nodes, sealer, NODE_ID_SIZE), digest, signatures[i].signature), WrongSignature(sealer));
            weight += entry(weights, sealer, 8).number(8);
        }
    }

    function entry(Reader memory entries, uint256 place, uint256 size) private pure returns (Reader memory) {
        Reader memory from = Reader(entries.next, entries.end);
        from.skip(place * size);
        return from.take(size);
    }

    function isSignedBy(Reader memory node, bytes32 digest, bytes calldata signature) private pure returns (bool) {
        if (signature.length != 65) return false;
        address found = signer(digest, uint256(bytes32(signature[:32])), uint256(bytes32(signature[32:64])), uint8(signature[64]));
        return found != address(0) && found == address(uint160(uint256(keccak256(node.rest()))));
    }
}
