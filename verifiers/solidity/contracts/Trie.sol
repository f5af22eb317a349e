// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Reader, Readers} from "./Reader.sol";
import {Rlp} from "./Rlp.sol";

/// Reads a Merkle-Patricia trie from the nodes on one path (Yellow Paper, appendix D).
library Trie {
    using Rlp for Reader;

    error NodeMissing();
    error WrongNode();
    error NodeLeftOver();
    error MalformedNode();

    bytes32 internal constant EMPTY_ROOT = keccak256(hex"80");

    /// The nibbles of a key that are still to be followed, the next one in the highest bits.
    struct Path {
        uint256 nibbles;
        uint256 size;
    }

    /// The value under a key of at most 32 bytes; it is empty where the nodes show that there is none. Every node must be
    /// needed.
    function value(bytes32 root, bytes memory key, bytes[] calldata nodes) internal pure returns (Reader memory found) {
        assert(key.length <= 32);
        Path memory path = Path(uint256(bytes32(key)), 2 * key.length);
        uint256 used;
        if (root != EMPTY_ROOT) {
            Reader memory items = listed(root, nodes, used++);
            while (true) {
                Reader memory child;
                (child, found) = step(items, path);
                if (child.left() == 0 || child.peek() == 0x80) break;
                if (child.peek() < 0xc0) {
                    items = listed(bytes32(child.exactly(32)), nodes, used++);
                } else {
                    items = child.list();
                    require(items.left() < 31, MalformedNode());
                }
            }
        }
        require(used == nodes.length, NodeLeftOver());
    }

    function listed(bytes32 hash, bytes[] calldata nodes, uint256 place) private pure returns (Reader memory) {
        require(place < nodes.length, NodeMissing());
        require(keccak256(nodes[place]) == hash, WrongNode());
        return Readers.over(nodes[place]).lastList();
    }

    /// Where a node leads: to a child, which is the next item of `child`, or to the end, with or without a value.
    function step(Reader memory items, Path memory path) private pure returns (Reader memory child, Reader memory found) {
        uint256 begin = items.next;
        items.skipItems(2);
        bool isBranch = items.left() > 0;
        items.next = begin;
        if (isBranch) return (branch(items, path), found);
        (bool isLeaf, bool matches) = follow(items.text(), path);
        require(items.peek() != 0x80, MalformedNode());
        if (isLeaf) {
            Reader memory held = items.text();
            if (matches && path.size == 0) found = held;
        } else if (matches) {
            child = items;
        }
    }

    function branch(Reader memory items, Path memory path) private pure returns (Reader memory child) {
        require(path.size > 0, MalformedNode());
        uint256 nibble = advance(path, 1);
        items.skipItems(nibble);
        child = Reader(items.next, items.end);
        items.skipItems(16 - nibble);
        require(items.left() == 1 && items.peek() == 0x80, MalformedNode());
    }

    /// Compares the path of a leaf or an extension, in hex-prefix encoding, with the next nibbles of the key.
    function follow(Reader memory own, Path memory path) private pure returns (bool isLeaf, bool matches) {
        uint256 first = own.number(1);
        uint256 isOdd = (first >> 4) & 1;
        uint256 size = 2 * own.left() + isOdd;
        isLeaf = first >= 0x20;
        require(first < 0x40 && (isOdd == 1 || first & 15 == 0) && (isLeaf || size > 0), MalformedNode());
        if (size > path.size) return (isLeaf, false);
        uint256 high = (first & 15) << (8 * own.left());
        matches = advance(path, size) == high | own.number(own.left());
    }

    function advance(Path memory path, uint256 size) private pure returns (uint256 taken) {
        taken = path.nibbles >> (256 - 4 * size);
        path.nibbles <<= 4 * size;
        path.size -= size;
    }
}
