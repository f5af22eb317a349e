// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {ConfidentialToken as Token} from "../../../src/finance/ConfidentialToken.sol";
import {actor} from "../../RandomWalk.sol";
import {Test} from "../../Test.sol";
import {Client, HOLD, SEIZE, Spend, TRANSFER, WITHDRAW} from "./Client.sol";

/// @notice Alice starts with 1,000 in one closed bucket. The test contract has all roles.
abstract contract Fixture is Test {
    uint64 internal constant NOW = 1_800_000_000;
    uint64 internal constant DEADLINE = NOW + 100;
    address internal alice = actor(0);
    address internal bob = actor(1);
    address internal carol = actor(2);
    address internal settler = address(0x5E77);
    Client internal client;
    Token internal token;

    function setUp() public virtual {
        vm.warp(NOW);
        client = new Client();
        client.start();
        token = client.token();
        fund(alice, 1000);
    }

    function deposit(address account, uint64 amount) internal {
        token.mint(account, amount, "");
        vm.prank(account);
        token.deposit(amount);
    }

    function fund(address account, uint64 amount) internal {
        deposit(account, amount);
        vm.prank(account);
        token.seal();
    }

    function admit(address account, bool admitted) internal {
        client.list().setAdmitted(client.only(account), admitted);
    }

    function rotate() internal {
        uint32 epoch = token.auditorEpoch() + 1;
        token.setAuditor(client.auditorKeyOf(epoch), client.proveAuditor(epoch));
    }

    function payment(address from, address to, uint64 amount) internal view returns (Spend memory) {
        (uint64[] memory ids,) = client.closedBuckets(from, false);
        return Spend(TRANSFER, from, to, address(0), 0, amount, ids, "INV-1");
    }

    function withdrawal(address from, uint64 amount) internal view returns (Spend memory spend) {
        spend = payment(from, address(0), amount);
        spend.operation = WITHDRAW;
        spend.ref = "";
    }

    function holding(uint64 amount) internal view returns (Spend memory spend) {
        spend = payment(alice, bob, amount);
        spend.operation = HOLD;
        spend.settler = settler;
        spend.deadline = DEADLINE;
    }

    function seizure(address from, address to, uint64 amount) internal view returns (Spend memory spend) {
        spend = payment(from, to, amount);
        spend.operation = SEIZE;
    }

    function proven(Spend memory spend) internal returns (bytes memory) {
        return client.encodeCall(spend, client.prove(spend));
    }

    function send(address caller, bytes memory data) internal {
        vm.prank(caller);
        (bool succeeded, bytes memory result) = address(token).call(data);
        if (!succeeded) LowLevelCall.bubbleRevert(result);
    }

    function send(Spend memory spend) internal {
        send(callerOf(spend), proven(spend));
    }

    function rejects(address caller, bytes memory data, bytes4 expected) internal {
        vm.prank(caller);
        (bool succeeded, bytes memory result) = address(token).call(data);
        vm.assertFalse(succeeded);
        vm.assertEq(bytes32(bytes4(result)), bytes32(expected));
    }

    function rejects(Spend memory spend, bytes4 expected) internal {
        rejects(callerOf(spend), proven(spend), expected);
    }

    function callerOf(Spend memory spend) private view returns (address) {
        return spend.operation == SEIZE ? address(this) : spend.from;
    }
}
