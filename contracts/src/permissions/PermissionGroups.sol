// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";
import {IAuthority} from "@openzeppelin/contracts/access/manager/IAuthority.sol";
import {Ownable, Ownable2Step} from "@openzeppelin/contracts/access/Ownable2Step.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";

/// @title Allow and deny lists that many contracts share
/// @notice The authority of contracts that inherit OpenZeppelin's `AccessManaged`. Each `restricted` function has a
/// rule that names groups of accounts. A denial overrides an allowance, and a function without a rule rejects every
/// caller. Only the owner, such as an administrator or a `Committee`, can change groups and rules.
contract PermissionGroups is IAuthority, Ownable2Step, Multicall {
    using EnumerableSet for EnumerableSet.AddressSet;

    struct Rule {
        bool allowEveryone;
        string[] allowedGroups;
        string[] deniedGroups;
    }

    /// @notice The maximum number of groups in each list of a rule. It bounds the gas cost of a check.
    uint256 public constant GROUPS_MAX = 16;
    /// @notice Whether a group was created.
    mapping(string group => bool) public groupExists;

    mapping(string group => EnumerableSet.AddressSet) private _members;
    mapping(address target => mapping(bytes4 selector => Rule)) private _rules;

    /// @notice An empty group was created.
    /// @param group Its name.
    event GroupCreated(string group);
    /// @notice An account joined or left a group.
    /// @param group The group's name.
    /// @param account The account.
    /// @param member True if it joined.
    event MembershipChanged(string group, address indexed account, bool member);
    /// @notice A function's rule was replaced.
    /// @param target The contract.
    /// @param selector The function.
    /// @param rule The new rule.
    event RuleSet(address indexed target, bytes4 indexed selector, Rule rule);

    error GroupExists(string group);
    error UnknownGroup(string group);
    error TooManyGroups();
    error RedundantAllowList();
    error OwnerRequired();

    /// @notice Creates an authority without groups or rules.
    /// @param initialOwner The administrator or voting contract.
    constructor(address initialOwner) Ownable(initialOwner) {}

    /// @notice Creates an empty group. Other functions reject unknown names, so a typo cannot disable a deny list.
    /// @param group An unused name, which is case-sensitive.
    function createGroup(string calldata group) external onlyOwner {
        if (groupExists[group]) revert GroupExists(group);
        groupExists[group] = true;
        emit GroupCreated(group);
    }

    /// @notice Adds accounts to a group, skipping those that are members.
    /// @param group The group's name.
    /// @param accounts The accounts to add.
    function addMembers(string calldata group, address[] calldata accounts) external onlyOwner {
        EnumerableSet.AddressSet storage members = _membersOf(group);
        for (uint256 i = 0; i < accounts.length; ++i) {
            bool added = members.add(accounts[i]);
            if (added) emit MembershipChanged(group, accounts[i], true);
        }
    }

    /// @notice Removes accounts from a group, skipping those that are not members.
    /// @param group The group's name.
    /// @param accounts The accounts to remove.
    function removeMembers(string calldata group, address[] calldata accounts) external onlyOwner {
        EnumerableSet.AddressSet storage members = _membersOf(group);
        for (uint256 i = 0; i < accounts.length; ++i) {
            bool removed = members.remove(accounts[i]);
            if (removed) emit MembershipChanged(group, accounts[i], false);
        }
    }

    /// @notice Replaces a function's rule. Use `multicall` to make several changes atomically.
    /// @param target The contract.
    /// @param selector The function's selector, which is derived with SM3 on an SM chain.
    /// @param rule The new rule. It cannot have both `allowEveryone` and `allowedGroups`.
    function setRule(address target, bytes4 selector, Rule memory rule) external onlyOwner {
        if (rule.allowEveryone && rule.allowedGroups.length != 0) revert RedundantAllowList();
        _checkGroups(rule.allowedGroups);
        _checkGroups(rule.deniedGroups);
        _rules[target][selector] = rule;
        emit RuleSet(target, selector, rule);
    }

    /// @notice Transfers a contract to another authority.
    /// @param target A contract whose authority is this contract.
    /// @param newAuthority A contract that implements `IAuthority`.
    function updateAuthority(IAccessManaged target, address newAuthority) external onlyOwner {
        target.setAuthority(newAuthority);
    }

    /// @notice Checks an account against a function's rule.
    /// @param caller The account.
    /// @param target The contract.
    /// @param selector The function.
    /// @return True if the rule allows the account and does not deny it.
    function canCall(address caller, address target, bytes4 selector) external view returns (bool) {
        Rule storage rule = _rules[target][selector];
        if (_isInAny(rule.deniedGroups, caller)) return false;
        return rule.allowEveryone || _isInAny(rule.allowedGroups, caller);
    }

    /// @notice Reads a function's rule.
    /// @param target The contract.
    /// @param selector The function.
    /// @return The rule, which is empty if none was set.
    function getRule(address target, bytes4 selector) external view returns (Rule memory) {
        return _rules[target][selector];
    }

    /// @notice Checks an account's membership.
    /// @param group The group's name.
    /// @param account The account.
    /// @return True for a member.
    function isMember(string calldata group, address account) external view returns (bool) {
        return _membersOf(group).contains(account);
    }

    /// @notice Lists a page of a group's members. Removing a member changes their order.
    /// @param group The group's name.
    /// @param start The first index.
    /// @param end The index after the last. It may exceed the group's size.
    /// @return The accounts.
    function getMembers(string calldata group, uint256 start, uint256 end) external view returns (address[] memory) {
        return _membersOf(group).values(start, end);
    }

    /// @notice Always reverts, because a stolen key could not be removed from a group without an owner.
    function renounceOwnership() public pure override {
        revert OwnerRequired();
    }

    function _membersOf(string calldata group) private view returns (EnumerableSet.AddressSet storage) {
        if (!groupExists[group]) revert UnknownGroup(group);
        return _members[group];
    }

    function _checkGroups(string[] memory groups) private view {
        if (groups.length > GROUPS_MAX) revert TooManyGroups();
        for (uint256 i = 0; i < groups.length; ++i) {
            if (!groupExists[groups[i]]) revert UnknownGroup(groups[i]);
        }
    }

    function _isInAny(string[] storage groups, address account) private view returns (bool) {
        for (uint256 i = 0; i < groups.length; ++i) {
            if (_members[groups[i]].contains(account)) return true;
        }
        return false;
    }
}
