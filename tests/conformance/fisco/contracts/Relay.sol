// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reaches other contracts in every way that there is.
pragma solidity ^0.8.20;

contract Relay {
    bool public done;
    bytes public answer;

    constructor(address to, bytes memory data) {
        if (to != address(0)) (done, answer) = to.call(data);
    }

    function call(address to, bytes calldata data) external {
        (done, answer) = to.call(data);
    }

    function callThenFail(address to, bytes calldata data) external {
        (bool held, ) = to.call(data);
        require(!held, "undone on purpose");
    }

    function callDelegated(address to, bytes calldata data) external {
        (done, answer) = to.delegatecall(data);
    }

    function look(address to, bytes calldata data) external view returns (bool, bytes memory) {
        return to.staticcall(data);
    }
}
