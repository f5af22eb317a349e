// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.24;

import {Probe} from "../contracts/Probe.sol";

interface Vm {
    function envAddress(string calldata name) external view returns (address);
    function expectRevert(bytes calldata reason) external;
    function prank(address sender) external;
}

// forge test --fork-url: the tests run in forge, over the state that the chain has.
contract OnTheChainTest {
    Vm constant vm = Vm(address(uint160(uint256(keccak256("hevm cheat code")))));
    Probe probe;

    function setUp() external {
        probe = Probe(payable(vm.envAddress("PROBE")));
    }

    function test_itReadsWhatTheChainStored() external view {
        require(probe.last() == 21 && probe.values(5) == 21, "the value that cast stored");
        require(address(probe).balance == 7, "the balance that cast sent");
    }

    function test_itSeesTheChain() external view {
        (uint256 chain, uint256 number,,,) = probe.sees();
        require(chain == 20200 && number > 0, "chain and block");
    }

    function test_itWritesOnItsOwnCopy() external {
        probe.store(5, 22, "");
        require(probe.values(5) == 22, "the new value");
    }

    function test_itSeesErrors() external {
        vm.prank(address(42));
        vm.expectRevert(abi.encodeWithSelector(Probe.Refused.selector, address(42), 3));
        probe.refuse(3);
    }
}
