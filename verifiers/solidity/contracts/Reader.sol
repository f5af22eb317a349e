// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// A range of calldata that is read from front to back. Every read of a proof goes through `skip`, which refuses to leave
/// the range: beyond it the EVM would answer with other arguments, or with zeros.
struct Reader {
    uint256 next;
    uint256 end;
}

using Readers for Reader global;

library Readers {
    error CutOff();

    function over(bytes calldata data) internal pure returns (Reader memory) {
        uint256 begin;
        assembly ("memory-safe") {
            begin := data.offset
        }
        return Reader(begin, begin + data.length);
    }

    function left(Reader memory self) internal pure returns (uint256) {
        unchecked {
            return self.end - self.next;
        }
    }

    /// Answers where the skipped bytes begin.
    function skip(Reader memory self, uint256 size) internal pure returns (uint256 begin) {
        begin = self.next;
        unchecked {
            require(size <= self.end - begin, CutOff());
            self.next = begin + size;
        }
    }

    function take(Reader memory self, uint256 size) internal pure returns (Reader memory) {
        uint256 begin = skip(self, size);
        return Reader(begin, self.next);
    }

    /// A big-endian number of at most 32 bytes.
    function number(Reader memory self, uint256 size) internal pure returns (uint256 value) {
        assert(size <= 32);
        uint256 begin = skip(self, size);
        assembly ("memory-safe") {
            value := shr(sub(256, mul(8, size)), calldataload(begin))
        }
    }

    function peek(Reader memory self) internal pure returns (uint256 value) {
        uint256 begin = skip(self, 1);
        self.next = begin;
        assembly ("memory-safe") {
            value := byte(0, calldataload(begin))
        }
    }

    /// What is left, without reading it.
    function rest(Reader memory self) internal pure returns (bytes calldata data) {
        (uint256 begin, uint256 size) = (self.next, left(self));
        assembly ("memory-safe") {
            data.offset := begin
            data.length := size
        }
    }
}
