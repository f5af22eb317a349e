// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";

/// @notice Byte-wise string operations and input checks that follow the node's rules.
library MockText {
    string internal constant NO_FUNCTION = "the contract has no such function";
    string internal constant NO_TABLE = "there is no table at this address; get the table's address from openTable";

    function check(bool condition, string memory reason) internal pure {
        // Built-in contracts revert with messages, and the code under test may catch them.
        // solhint-disable-next-line gas-custom-errors
        require(condition, reason);
    }

    function checkKey(string memory key) internal pure {
        check(size(key) > 0, "Table insert entry key is empty");
        check(size(key) <= 255, "size of value/key greater than255 error code: -50005");
    }

    function size(string memory text) internal pure returns (uint256) {
        return bytes(text).length;
    }

    function equals(string memory text, string memory other) internal pure returns (bool) {
        return Strings.equal(text, other);
    }

    function precedes(string memory text, string memory other) internal pure returns (bool) {
        for (uint256 i = 0; i < size(text) && i < size(other); ++i) {
            if (bytes(text)[i] != bytes(other)[i]) return bytes(text)[i] < bytes(other)[i];
        }
        return size(text) < size(other);
    }

    function slice(string memory text, uint256 start, uint256 end) internal pure returns (string memory) {
        return string(Bytes.slice(bytes(text), start, end));
    }

    function skip(string memory text, uint256 count) internal pure returns (string memory) {
        return slice(text, count, size(text));
    }

    function startsWith(string memory text, string memory part) internal pure returns (bool) {
        return equals(slice(text, 0, size(part)), part);
    }

    function endsWith(string memory text, string memory part) internal pure returns (bool) {
        return size(text) >= size(part) && equals(skip(text, size(text) - size(part)), part);
    }

    function contains(string memory text, string memory part) internal pure returns (bool) {
        for (uint256 i = 0; i + size(part) <= size(text); ++i) {
            if (equals(slice(text, i, i + size(part)), part)) return true;
        }
        return false;
    }

    function trim(string memory text) internal pure returns (string memory) {
        bytes memory whitespace = " \t\n\x0b\x0c\r";
        uint256 start = 0;
        uint256 end = size(text);
        while (start < end && _includes(whitespace, bytes(text)[start])) ++start;
        while (start < end && _includes(whitespace, bytes(text)[end - 1])) --end;
        return slice(text, start, end);
    }

    // Returns true if each byte is a letter, a digit or one of `symbols`.
    function isAlphanumeric(string memory text, bytes memory symbols) internal pure returns (bool) {
        for (uint256 i = 0; i < size(text); ++i) {
            bytes1 char = bytes(text)[i];
            bool isLetter = (char >= "a" && char <= "z") || (char >= "A" && char <= "Z");
            if (!isLetter && (char < "0" || char > "9") && !_includes(symbols, char)) return false;
        }
        return true;
    }

    // Returns the index of the first occurrence, or the length of the list.
    function indexIn(string memory text, string[] memory list) internal pure returns (uint256 index) {
        while (index < list.length && !equals(list[index], text)) ++index;
    }

    function toHex(address account) internal pure returns (string memory) {
        return skip(Strings.toHexString(account), 2);
    }

    function tryParseAddress(string memory text) internal pure returns (bool valid, address account) {
        if (startsWith(text, "0X")) text = string.concat("0x", skip(text, 2));
        (valid, account) = Strings.tryParseAddress(text);
    }

    // Removes redundant slashes from a BFS path. Returns an empty string if the path is invalid.
    function canonicalPath(string memory path) internal pure returns (string memory canonical) {
        if (!startsWith(path, "/") || size(path) > 128) return "";
        uint256 depth = 0;
        uint256 start = 0;
        while (start < size(path)) {
            string memory name = slice(path, start, Bytes.indexOf(bytes(path), "/", start));
            start += size(name) + 1;
            if (size(name) == 0) continue;
            ++depth;
            if (depth > 6 || !isAlphanumeric(slice(name, 0, 1), "_") || !isAlphanumeric(name, "_-#@.")) return "";
            canonical = string.concat(canonical, "/", name);
        }
        if (depth == 0) return "/";
    }

    function _includes(bytes memory set, bytes1 char) private pure returns (bool) {
        return Bytes.indexOf(set, char) < set.length;
    }
}
