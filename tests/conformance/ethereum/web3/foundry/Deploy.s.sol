// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.24;

import {Probe} from "../contracts/Probe.sol";
import {Token} from "../contracts/Token.sol";

interface Vm {
    function startBroadcast() external;
    function stopBroadcast() external;
}

// forge script --broadcast: two contracts and two calls, sent as four transactions.
contract Deploy {
    Vm constant vm = Vm(address(uint160(uint256(keccak256("hevm cheat code")))));

    function run() external returns (address, address) {
        vm.startBroadcast();
        Probe probe = new Probe(1);
        probe.store(1, 77, "by a script");
        Token token = new Token(500);
        token.transfer(address(probe), 5);
        vm.stopBroadcast();
        return (address(probe), address(token));
    }
}
