// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Reader} from "./Reader.sol";

/// Canonical RLP (Yellow Paper, appendix B).
library Rlp {
    error MalformedRlp();

    /// Reads up to the body of the next item.
    function head(Reader memory from) internal pure returns (bool isList, uint256 size) {
        uint256 first = from.peek();
        if (first < 0x80) return (false, 1);
        unchecked {
            ++from.next;
            isList = first >= 0xc0;
            size = first & 0x3f;
            if (size > 55) {
                require(from.peek() != 0, MalformedRlp());
                size = from.number(size - 55);
                require(size > 55, MalformedRlp());
            } else if (first == 0x81) {
                require(from.peek() >= 0x80, MalformedRlp());
            }
        }
    }

    function skipItems(Reader memory from, uint256 count) internal pure {
        for (uint256 i; i < count; ++i) {
            (, uint256 size) = head(from);
            from.skip(size);
        }
    }

    function list(Reader memory from) internal pure returns (Reader memory) {
        (bool isList, uint256 size) = head(from);
        require(isList, MalformedRlp());
        return from.take(size);
    }

    /// A list that nothing follows.
    function lastList(Reader memory from) internal pure returns (Reader memory items) {
        items = list(from);
        finish(from);
    }

    function text(Reader memory from) internal pure returns (Reader memory) {
        (bool isList, uint256 size) = head(from);
        require(!isList, MalformedRlp());
        return from.take(size);
    }

    /// A string of exactly `size` bytes, as a number.
    function exactly(Reader memory from, uint256 size) internal pure returns (uint256) {
        Reader memory body = text(from);
        require(body.left() == size, MalformedRlp());
        return body.number(size);
    }

    function scalar(Reader memory from, uint256 sizeMax) internal pure returns (uint256) {
        Reader memory body = text(from);
        uint256 size = body.left();
        require(size <= sizeMax && (size == 0 || body.peek() != 0), MalformedRlp());
        return body.number(size);
    }

    function finish(Reader memory from) internal pure {
        require(from.left() == 0, MalformedRlp());
    }

    function encode(uint256 value) internal pure returns (bytes memory) {
        return value != 0 && value < 0x80 ? abi.encodePacked(uint8(value)) : digitsAfter(0x80, value);
    }

    function listHead(uint256 size) internal pure returns (bytes memory) {
        return size <= 55 ? abi.encodePacked(uint8(0xc0 + size)) : digitsAfter(0xf7, size);
    }

    function digitsAfter(uint256 base, uint256 value) private pure returns (bytes memory out) {
        uint256 size;
        while (value >> (8 * size) != 0) ++size;
        out = new bytes(size + 1);
        out[0] = bytes1(uint8(base + size));
        for (; size > 0; value >>= 8) out[size--] = bytes1(uint8(value));
    }
}
