// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Counts, and says so in events.
pragma solidity ^0.8.20;

contract Counter {
    event Counted(uint256 indexed number, address indexed by, string note);
    event Halved(uint256 indexed number);

    uint256 public number;

    constructor(uint256 first) {
        require(first < 1000, "too high to begin with");
        number = first;
    }

    function count(string calldata note) external returns (uint256) {
        number += 1;
        emit Counted(number, msg.sender, note);
        return number;
    }

    function halve(uint256 least) external {
        require(number >= least, "too low to halve");
        number /= 2;
        emit Halved(number);
    }
}
