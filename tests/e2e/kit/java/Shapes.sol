// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

interface ILabelled {
    function label() external view returns (string memory);
}

/// Uses the ABI features that are difficult for code generators and JSON conversion.
contract Shapes is ILabelled {
    struct Point {
        int8 x;
        uint40 y;
    }

    struct Drawing {
        string title;
        Point[] points;
        uint16[2][] grid;
        bytes3 colour;
        bytes data;
        bool[] flags;
        address owner;
    }

    string public label;
    mapping(uint256 => int256) public values;

    event Created(string label);
    event Stored(uint256 indexed key, string indexed note, int256 value, bytes2 indexed tag);
    event Hidden(uint256 value) anonymous;

    error Rejected(uint256 code, string reason);

    constructor(string memory client) {
        require(bytes(client).length > 0, "empty label");
        label = client;
        emit Created(client);
    }

    function store(uint256 key, int256 value) external {
        require(key != 0, Rejected(7, "zero key"));
        values[key] = value;
        emit Stored(key, "note", value, 0xbeef);
        emit Hidden(1);
    }

    function echo(Drawing calldata drawing) external pure returns (Drawing calldata) {
        return drawing;
    }

    function pair() external pure returns (Point memory point, bool) {
        return (Point(-1, 2), true);
    }

    function width(uint8) external pure returns (string memory) {
        return "narrow";
    }

    function width(uint256) external pure returns (string memory) {
        return "wide";
    }

    function width(uint256[] calldata, Point calldata) external pure returns (string memory) {
        return "many";
    }

    function divide(uint256 long, uint256 short) external pure returns (uint256) {
        return long / short;
    }
}
