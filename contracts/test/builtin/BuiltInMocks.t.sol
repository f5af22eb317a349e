// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {BuiltIn, IKVTable, ICommitteeManager, ICrypto} from "../../src/builtin/BuiltIn.sol";
import {BuiltInMocks, ProgrammableMock} from "../../src/builtin/mocks/BuiltInMocks.sol";
import {InvariantTest} from "../Test.sol";
import {TableHandler} from "./TableHandler.sol";

// tests/e2e/builtin-interfaces.mjs compares the mocks with a node. These tests cover their use from Foundry.
contract BuiltInMocksTest is InvariantTest {
    ProgrammableMock private crypto = ProgrammableMock(address(BuiltIn.CRYPTO));
    TableHandler private handler;

    function setUp() public {
        BuiltInMocks.install();
        handler = new TableHandler();
        targets.push(address(handler));
    }

    /// forge-config: default.invariant.runs = 8
    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_TableMatchesModel() public view {
        handler.checkRows();
    }

    function test_ConstructorCanLinkItsOwnContract() public view {
        vm.assertEq(BuiltIn.BFS.readlink("/apps/handler/1"), address(handler));
    }

    function test_OnlyTheCreatorAndItsWritersChangeATable() public {
        IKVTable table = _createKVTable("owned");
        vm.prank(address(1));
        vm.expectPartialRevert(bytes4(keccak256("Error(string)")));
        table.set("key", "value");
        BuiltIn.BFS.setWriter("/tables/owned", address(1), true);
        vm.prank(address(1));
        table.set("key", "value");
    }

    function test_InstallingAgainKeepsTables() public {
        handler.insert(1, 2);
        BuiltInMocks.install();
        handler.checkRows();
    }

    function testFuzz_KeyValueTablesAreIndependent(string memory value) public {
        IKVTable first = _createKVTable("first");
        IKVTable second = _createKVTable("second");
        first.set("key", value);
        (bool found, string memory stored) = first.get("key");
        vm.assertTrue(found);
        vm.assertEq(stored, value);
        (found,) = second.get("key");
        vm.assertFalse(found);
    }

    function testFuzz_CastRoundTrips(int256 signed, uint256 unsigned, address account) public view {
        vm.assertEq(BuiltIn.CAST.stringToS256(BuiltIn.CAST.s256ToString(signed)), signed);
        vm.assertEq(BuiltIn.CAST.stringToU256(BuiltIn.CAST.u256ToString(unsigned)), unsigned);
        vm.assertEq(BuiltIn.CAST.stringToAddr(BuiltIn.CAST.addrToString(account)), account);
    }

    function test_BalanceIsReal() public {
        vm.deal(address(handler), 7);
        vm.assertEq(BuiltIn.BALANCE.getBalance(address(handler)), 7);
    }

    function test_UnprogrammedCallReverts() public {
        vm.expectRevert(abi.encodeWithSelector(ProgrammableMock.NotProgrammed.selector, crypto, ICrypto.sm3.selector));
        BuiltIn.CRYPTO.sm3("");
    }

    function test_CalldataTakesPrecedenceOverSelector() public {
        crypto.mockReturn(abi.encodeCall(ICrypto.sm3, ("a")), abi.encode(bytes32("exact")));
        crypto.mockReturn(abi.encodePacked(ICrypto.sm3.selector), abi.encode(bytes32("any")));
        vm.assertEq(BuiltIn.CRYPTO.sm3("a"), bytes32("exact"));
        vm.assertEq(BuiltIn.CRYPTO.sm3("b"), bytes32("any"));
    }

    function test_ProgrammedRevertHasMessage() public {
        ProgrammableMock committee = ProgrammableMock(address(BuiltIn.COMMITTEE_MANAGER));
        committee.mockRevert(abi.encodeCall(ICommitteeManager.voteProposal, (7, true)), "closed");
        vm.expectRevert(bytes("closed"));
        BuiltIn.COMMITTEE_MANAGER.voteProposal(7, true);
    }

    function _createKVTable(string memory name) private returns (IKVTable) {
        vm.assertEq(BuiltIn.TABLE_MANAGER.createKVTable(name, "key", "value"), 0);
        return IKVTable(BuiltIn.TABLE_MANAGER.openTable(name));
    }
}
