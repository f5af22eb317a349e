// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";
import {PermissionGroups} from "../../src/permissions/PermissionGroups.sol";
import {Traceability} from "../../src/records/Traceability.sol";
import {RandomWalk, actor, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

contract Traders is RandomWalk {
    Traceability private goods;
    bytes32[] private ids;
    mapping(bytes32 id => address) private holders;
    mapping(bytes32 id => address) private recipients;

    constructor(Traceability registry, bytes32 first) {
        goods = registry;
        ids.push(first);
        holders[first] = actor(0);
    }

    function totalQuantity() external view returns (uint256 total) {
        for (uint256 i = 0; i < ids.length; ++i) {
            total += goods.getBatch(ids[i]).quantity;
        }
    }

    function act() internal override {
        bytes32 id = ids[pick(ids.length)];
        address caller = pickActor(3);
        uint256 action = pick(3);
        if (action == 0) {
            string memory code = string(abi.encode(pick(3)));
            if (!tryAs(caller, address(goods), abi.encodeCall(goods.split, (id, code, pick(40))))) return;
            vm.assertEq(caller, holders[id]);
            ids.push(goods.batchId(caller, code));
            holders[goods.batchId(caller, code)] = caller;
            ++reached["split"];
        } else if (action == 1) {
            address recipient = pickActor(3);
            if (!tryAs(caller, address(goods), abi.encodeCall(goods.ship, (id, recipient, "")))) return;
            vm.assertEq(caller, holders[id]);
            recipients[id] = recipient;
        } else if (tryAs(caller, address(goods), abi.encodeCall(goods.accept, (id, goods.getBatch(id).quantity, "")))) {
            vm.assertEq(caller, recipients[id]);
            holders[id] = caller;
            delete recipients[id];
            ++reached["accepted"];
        }
        vm.assertEq(goods.getBatch(id).holder, holders[id]);
    }
}

contract TraceabilityTest is InvariantTest {
    PermissionGroups private groups = new PermissionGroups(address(this));
    Traceability private goods = new Traceability(address(groups));
    Traders private handler;
    bytes32 private milk;

    function setUp() external {
        allow(goods.produce.selector, true);
        allow(goods.recall.selector, true);
        milk = goods.produce("lot 1", 100, new Traceability.Input[](0), "Milk");
        vm.prank(actor(0));
        bytes32 traded = goods.produce("lot 1", 100, new Traceability.Input[](0), "");
        handler = new Traders(goods, traded);
        targets.push(address(handler));
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_TradingConservesQuantity() external view {
        vm.assertEq(handler.totalQuantity(), 100);
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(handler, 128);
        vm.assertLe(1, handler.reached("split"));
        vm.assertLe(1, handler.reached("accepted"));
    }

    function testFuzz_ProductionConsumesInputs(uint256 used) external {
        used = bound(used, 1, 100);
        bytes32 cheese = produce("cheese", milk, used);
        vm.assertEq(goods.getBatch(cheese).inputs[0].id, milk);
        vm.assertEq(goods.getBatch(milk).quantity, 100 - used);
        vm.expectPartialRevert(Traceability.InvalidQuantity.selector);
        produce("butter", milk, 101 - used);
    }

    function test_RecordsHistoryInSeconds() external {
        vm.warp(1_800_000_000_999);
        allow(goods.inspect.selector, true);
        goods.addNote(milk, "4 C");
        vm.prank(actor(1));
        goods.inspect(milk, "Passed");
        vm.assertEq(goods.stepCount(milk), 3);
        vm.assertEq(goods.getStep(milk, 1).note, "4 C");
        vm.assertEq(goods.getStep(milk, 2).actor, actor(1));
        vm.assertEq(goods.getStep(milk, 2).time, 1_800_000_000);
    }

    function test_HolderCannotShrinkAShipment() external {
        goods.ship(milk, actor(1), "");
        vm.expectPartialRevert(Traceability.InTransit.selector);
        goods.split(milk, "kept", 99);
        goods.cancelShipment(milk, "");
        goods.split(milk, "kept", 99);
        goods.ship(milk, actor(1), "");
        vm.prank(actor(1));
        vm.expectPartialRevert(Traceability.InvalidQuantity.selector);
        goods.accept(milk, 100, "");
        vm.prank(actor(1));
        goods.cancelShipment(milk, "Short");
        vm.assertEq(goods.getBatch(milk).recipient, address(0));
    }

    function test_RecallReachesSplitsAndProducts() external {
        bytes32 bottle = goods.split(goods.split(milk, "crate", 10), "bottle", 1);
        bytes32 slice = goods.split(produce("cheese", bottle, 1), "slice", 1);
        vm.expectPartialRevert(Traceability.NoRecalledInput.selector);
        goods.propagateRecall(slice);
        goods.recall(milk, "Listeria");
        vm.assertTrue(goods.isRecalled(bottle));
        vm.prank(actor(2));
        goods.propagateRecall(slice);
        vm.assertTrue(goods.isRecalled(slice));
        vm.expectPartialRevert(Traceability.BatchRecalled.selector);
        produce("butter", milk, 1);
    }

    function test_ADeniedProducerCannotRecall() external {
        string[] memory denied = new string[](1);
        denied[0] = "stolen keys";
        address[] memory keys = new address[](1);
        keys[0] = address(this);
        groups.createGroup(denied[0]);
        groups.addMembers(denied[0], keys);
        groups.setRule(address(goods), goods.recall.selector, PermissionGroups.Rule(true, new string[](0), denied));
        vm.expectPartialRevert(IAccessManaged.AccessManagedUnauthorized.selector);
        goods.recall(milk, "");
    }

    function test_RecalledGoodsOnlyReturnToTheProducer() external {
        allow(goods.orderRecall.selector, true);
        goods.ship(milk, actor(1), "");
        vm.prank(actor(1));
        goods.accept(milk, 100, "");
        vm.prank(actor(1));
        goods.ship(milk, actor(2), "");
        vm.prank(actor(3));
        goods.orderRecall(milk, "");
        vm.prank(actor(2));
        vm.expectPartialRevert(Traceability.BatchRecalled.selector);
        goods.accept(milk, 100, "");
        vm.prank(actor(1));
        goods.cancelShipment(milk, "");
        vm.prank(actor(1));
        vm.expectPartialRevert(Traceability.BatchRecalled.selector);
        goods.ship(milk, actor(2), "");
        vm.prank(actor(1));
        goods.ship(milk, address(this), "");
        goods.accept(milk, 100, "");
        vm.assertEq(goods.getBatch(milk).holder, address(this));
    }

    function test_RejectsReusedCodesAndCycles() external {
        vm.expectPartialRevert(Traceability.BatchExists.selector);
        produce("lot 1", milk, 1);
        bytes32 itself = goods.batchId(address(this), "loop");
        vm.expectPartialRevert(Traceability.UnknownBatch.selector);
        goods.split(itself, "loop", 1);
    }

    function test_RejectsOtherCallers() external {
        allow(goods.produce.selector, false);
        goods.ship(milk, actor(1), "");
        vm.startPrank(actor(2));
        vm.expectPartialRevert(IAccessManaged.AccessManagedUnauthorized.selector);
        produce("cheese", milk, 1);
        vm.expectPartialRevert(IAccessManaged.AccessManagedUnauthorized.selector);
        goods.inspect(milk, "");
        vm.expectPartialRevert(IAccessManaged.AccessManagedUnauthorized.selector);
        goods.orderRecall(milk, "");
        vm.expectPartialRevert(Traceability.NotProducer.selector);
        goods.recall(milk, "");
        vm.expectPartialRevert(Traceability.NotHolder.selector);
        goods.addNote(milk, "");
        vm.expectPartialRevert(Traceability.NotHolder.selector);
        goods.cancelShipment(milk, "");
    }

    function produce(string memory code, bytes32 input, uint256 used) private returns (bytes32) {
        Traceability.Input[] memory inputs = new Traceability.Input[](1);
        inputs[0] = Traceability.Input(input, used);
        return goods.produce(code, 5, inputs, "");
    }

    function allow(bytes4 selector, bool everyone) private {
        groups.setRule(address(goods), selector, PermissionGroups.Rule(everyone, new string[](0), new string[](0)));
    }
}
