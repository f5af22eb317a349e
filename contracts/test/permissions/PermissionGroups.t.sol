// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {AccessManaged, IAccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {Committee} from "../../src/permissions/Committee.sol";
import {PermissionGroups} from "../../src/permissions/PermissionGroups.sol";
import {RandomWalk, actor, walk} from "../RandomWalk.sol";
import {InvariantTest} from "../Test.sol";

contract Gate is AccessManaged {
    constructor(PermissionGroups groups) AccessManaged(address(groups)) {}

    function enter() external restricted {}
}

// Bit 0 selects "banks" and bit 1 selects "blocked".
function names(uint256 mask) pure returns (string[] memory list) {
    list = new string[]((mask & 1) + (mask >> 1));
    if (mask & 1 != 0) list[0] = "banks";
    if (mask & 2 != 0) list[list.length - 1] = "blocked";
}

function only(address account) pure returns (address[] memory list) {
    list = new address[](1);
    list[0] = account;
}

/// Changes groups and rules, and keeps a model of them in bit masks.
contract Administrator is RandomWalk {
    PermissionGroups public groups = new PermissionGroups(address(this));
    Gate[2] public gates = [new Gate(groups), new Gate(groups)];
    uint256[3] private memberships;
    bool[2] private everyone;
    uint256[2] private allowed;
    uint256[2] private denied;

    constructor() {
        groups.createGroup("banks");
        groups.createGroup("blocked");
    }

    function expected(uint256 user, uint256 gate) public view returns (bool) {
        return memberships[user] & denied[gate] == 0 && (everyone[gate] || memberships[user] & allowed[gate] != 0);
    }

    function act() internal override {
        uint256 user = pick(3);
        uint256 gate = pick(2);
        uint256 group = 1 + pick(2);
        uint256 action = pick(3);
        if (action == 0) {
            groups.addMembers(names(group)[0], only(actor(user)));
            memberships[user] |= group;
        } else if (action == 1) {
            groups.removeMembers(names(group)[0], only(actor(user)));
            memberships[user] &= ~group;
        } else {
            everyone[gate] = pick(3) == 0;
            allowed[gate] = everyone[gate] ? 0 : pick(4);
            denied[gate] = pick(4);
            PermissionGroups.Rule memory rule =
                PermissionGroups.Rule(everyone[gate], names(allowed[gate]), names(denied[gate]));
            groups.setRule(address(gates[gate]), Gate.enter.selector, rule);
        }
        bool entered = tryAs(actor(user), address(gates[gate]), abi.encodeCall(Gate.enter, ()));
        vm.assertEq(entered, expected(user, gate));
        ++reached[entered ? "allowed" : "denied"];
    }
}

contract PermissionGroupsTest is InvariantTest {
    PermissionGroups private groups = new PermissionGroups(address(this));
    Gate private gate = new Gate(groups);
    Administrator private handler = new Administrator();

    function setUp() external {
        targets.push(address(handler));
        groups.createGroup("banks");
        groups.addMembers("banks", only(address(this)));
        setRule(false, names(1), names(0));
    }

    /// forge-config: default.invariant.fail-on-revert = true
    function invariant_MatchesTheModel() external view {
        for (uint256 user = 0; user < 3; ++user) {
            bool allowed = handler.groups().canCall(actor(user), address(handler.gates(0)), Gate.enter.selector);
            vm.assertEq(allowed, handler.expected(user, 0));
        }
    }

    function test_HandlerReachesEveryOutcome() external {
        walk(handler, 64);
        vm.assertLe(1, handler.reached("allowed"));
        vm.assertLe(1, handler.reached("denied"));
    }

    function test_DenialOverridesAllowance() external {
        groups.createGroup("blocked");
        setRule(false, names(1), names(2));
        gate.enter();
        groups.addMembers("blocked", only(address(this)));
        vm.expectPartialRevert(IAccessManaged.AccessManagedUnauthorized.selector);
        gate.enter();
    }

    function testFuzz_RuleCoversOneFunctionOfOneContract(address target, bytes4 selector) external view {
        vm.assertEq(groups.canCall(address(this), target, Gate.enter.selector), target == address(gate));
        vm.assertEq(groups.canCall(address(this), address(gate), selector), selector == Gate.enter.selector);
    }

    function test_RejectsMistakes() external {
        vm.expectPartialRevert(PermissionGroups.UnknownGroup.selector);
        setRule(true, names(0), names(2));
        vm.expectPartialRevert(PermissionGroups.RedundantAllowList.selector);
        setRule(true, names(1), names(0));
        vm.expectPartialRevert(PermissionGroups.TooManyGroups.selector);
        setRule(false, new string[](17), names(0));
        vm.expectPartialRevert(PermissionGroups.UnknownGroup.selector);
        groups.addMembers("Banks", only(actor(0)));
        vm.expectPartialRevert(PermissionGroups.GroupExists.selector);
        groups.createGroup("banks");
        vm.expectPartialRevert(PermissionGroups.OwnerRequired.selector);
        groups.renounceOwnership();
    }

    function test_OnlyTheOwnerMakesChanges() external {
        vm.startPrank(actor(0));
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        groups.createGroup("mine");
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        groups.addMembers("banks", only(actor(0)));
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        groups.removeMembers("banks", only(address(this)));
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        setRule(true, names(0), names(0));
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        groups.updateAuthority(gate, address(this));
    }

    function test_TransfersAContractToAnotherAuthority() external {
        groups.updateAuthority(gate, address(handler.groups()));
        vm.expectPartialRevert(IAccessManaged.AccessManagedUnauthorized.selector);
        gate.enter();
    }

    function test_CommitteeTakesOverAndMakesSeveralChangesInOneVote() external {
        Committee.Member[] memory members = new Committee.Member[](1);
        members[0] = Committee.Member(address(this), 1);
        Committee committee = new Committee(members, 1, 1 days);
        groups.transferOwnership(address(committee));
        bytes[] memory calls = new bytes[](2);
        calls[0] = abi.encodeCall(groups.acceptOwnership, ());
        calls[1] = abi.encodeCall(groups.addMembers, ("banks", only(actor(0))));
        committee.execute(committee.propose(address(groups), abi.encodeCall(groups.multicall, (calls))));
        vm.assertEq(groups.owner(), address(committee));
        vm.assertTrue(groups.isMember("banks", actor(0)));
        vm.assertEq(groups.getMembers("banks", 1, 100)[0], actor(0));
    }

    function setRule(bool everyone, string[] memory allowed, string[] memory denied) private {
        groups.setRule(address(gate), Gate.enter.selector, PermissionGroups.Rule(everyone, allowed, denied));
    }
}
