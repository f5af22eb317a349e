// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.20;

// A contract that accepts tokens, or answers that it does not.
contract Receiver {
    bool private immutable accepts;

    constructor(bool accepting) {
        accepts = accepting;
    }

    fallback(bytes calldata) external returns (bytes memory) {
        return abi.encode(accepts ? msg.sig : bytes4(0));
    }
}
