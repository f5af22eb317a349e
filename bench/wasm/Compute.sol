// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The algorithms of compute.rs. As in Rust, arithmetic is unchecked and array indices are checked.
pragma solidity ^0.8.24;

contract Compute {
    function run(uint8 algorithm, uint32 count) external pure returns (uint32) {
        return [hash, factorial, multiply, sort][algorithm](count);
    }

    function nextRandom(uint32 state) private pure returns (uint32) {
        unchecked {
            return state * 1664525 + 1013904223;
        }
    }

    function hash(uint256 count) private pure returns (uint32 h) {
        unchecked {
            uint32 word = 1;
            for (uint256 i = 0; i < count; i++) {
                word = nextRandom(word);
                uint32 k = word * 0xcc9e2d51;
                h ^= ((k << 15) | (k >> 17)) * 0x1b873593;
                h = ((h << 13) | (h >> 19)) * 5 + 0xe6546b64;
            }
            h ^= uint32(count * 4);
            h = (h ^ (h >> 16)) * 0x85ebca6b;
            h = (h ^ (h >> 13)) * 0xc2b2ae35;
            h ^= h >> 16;
        }
    }

    // Half a machine word is 128 bits here, so this needs a quarter of the limbs that Rust needs.
    function factorial(uint256 count) private pure returns (uint32 rest) {
        unchecked {
            uint256[] memory limbs = new uint256[](count / 4 + 1);
            limbs[0] = 1;
            uint256 used = 1;
            for (uint256 factor = 2; factor <= count; factor++) {
                uint256 carry = 0;
                for (uint256 i = 0; i < used; i++) {
                    carry += limbs[i] * factor;
                    limbs[i] = uint128(carry);
                    carry >>= 128;
                }
                if (carry != 0) limbs[used++] = carry;
            }
            while (used > 0) rest = uint32(((uint256(rest) << 128) | limbs[--used]) % 1000000007);
        }
    }

    function multiply(uint256 count) private pure returns (uint32) {
        unchecked {
            (uint256 a, uint256 b) = (3, 5);
            for (uint256 i = 0; i < count; i++) (a, b) = (b, a * b);
            return uint32(b >> 224);
        }
    }

    function quicksort(uint256[] memory values, uint256 begin, uint256 end) private pure {
        unchecked {
            if (end - begin < 2) return;
            uint256 pivot = values[end - 1];
            uint256 split = begin;
            for (uint256 i = begin; i < end; i++) {
                uint256 value = values[i];
                if (value <= pivot) {
                    values[i] = values[split];
                    values[split++] = value;
                }
            }
            quicksort(values, begin, split - 1);
            quicksort(values, split, end);
        }
    }

    function sort(uint256 count) private pure returns (uint32 sum) {
        uint256[] memory values = new uint256[](count);
        uint32 state = 1;
        for (uint256 i = 0; i < count; i++) {
            state = nextRandom(state);
            values[i] = state;
        }
        quicksort(values, 0, count);
        for (uint256 i = 0; i < count; i++) sum = nextRandom(sum) ^ uint32(values[i]);
    }
}
