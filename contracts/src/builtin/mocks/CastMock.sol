// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {ICast} from "../tables/ICast.sol";
import {MockText} from "./MockText.sol";

/// @notice A working ICast. It rejects the same text as the node, but with different revert data.
contract CastMock is ICast {
    using MockText for string;

    /// @notice The text does not represent a value of the requested type.
    error InvalidText(string text);

    /// @inheritdoc ICast
    function stringToS256(string calldata text) external pure returns (int256) {
        return _parseSigned(text);
    }

    /// @inheritdoc ICast
    function stringToS64(string calldata text) external pure returns (int64) {
        require(!text.contains("x"), InvalidText(text));
        return SafeCast.toInt64(_parseSigned(text));
    }

    /// @inheritdoc ICast
    function stringToU256(string calldata text) external pure returns (uint256) {
        return _parseUnsigned(text);
    }

    /// @inheritdoc ICast
    function stringToAddr(string calldata text) external pure returns (address) {
        (bool valid, address account) = text.tryParseAddress();
        require(valid, InvalidText(text));
        return account;
    }

    /// @inheritdoc ICast
    function stringToBytes32(string calldata text) external pure returns (bytes32) {
        return bytes32(bytes(text));
    }

    /// @inheritdoc ICast
    function s256ToString(int256 value) external pure returns (string memory) {
        return Strings.toStringSigned(value);
    }

    /// @inheritdoc ICast
    function s64ToString(int64 value) external pure returns (string memory) {
        return Strings.toStringSigned(value);
    }

    /// @inheritdoc ICast
    function u256ToString(uint256 value) external pure returns (string memory) {
        return Strings.toString(value);
    }

    /// @inheritdoc ICast
    function addrToString(address value) external pure returns (string memory) {
        return MockText.toHex(value);
    }

    /// @inheritdoc ICast
    function bytes32ToString(bytes32 value) external pure returns (string memory) {
        return string(abi.encodePacked(value));
    }

    function _parseSigned(string memory text) private pure returns (int256) {
        if (!text.startsWith("-")) return SafeCast.toInt256(_parseUnsigned(text));
        uint256 magnitude = _parseUnsigned(text.skip(1));
        return magnitude == 2 ** 255 ? type(int256).min : -SafeCast.toInt256(magnitude);
    }

    function _parseUnsigned(string memory text) private pure returns (uint256) {
        require(text.size() > 0, InvalidText(text));
        if (!text.startsWith("0x")) return Strings.parseUint(text);
        require(text.size() > 2 && text.size() <= 66, InvalidText(text));
        return Strings.parseHexUint(text);
    }
}
