// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {AccessRule, AccountStatus} from "./GovernanceTypes.sol";

/// @notice Contract permissions and acts of the sealers. Permissions apply only in a group with a committee.
interface IContractAuth {
    /// @notice Selects a function's access rule.
    /// @param target The contract's address.
    /// @param selector The function's selector.
    /// @param rule The kind of access list.
    /// @return code 0, -50000 unless the contract's administrator calls, or -51003 if there is no such rule.
    function setMethodAuthType(address target, bytes4 selector, AccessRule rule) external returns (int256 code);

    /// @notice Allows an account to call a function.
    /// @param target The contract's address.
    /// @param selector The function's selector.
    /// @param account The account's address.
    /// @return code 0, -50000 unless the contract's administrator calls, or -51003 if there is no such rule.
    function openMethodAuth(address target, bytes4 selector, address account) external returns (int256 code);

    /// @notice Forbids an account to call a function.
    /// @param target The contract's address.
    /// @param selector The function's selector.
    /// @param account The account's address.
    /// @return code 0, -50000 unless the contract's administrator calls, or -51003 if there is no such rule.
    function closeMethodAuth(address target, bytes4 selector, address account) external returns (int256 code);

    /// @notice Freezes or unfreezes a contract.
    /// @param target The contract's address.
    /// @param frozen True to freeze the contract, false to unfreeze it.
    /// @return code 0, or -50000 unless the contract's administrator calls.
    function setContractStatus(address target, bool frozen) external returns (int256 code);

    /// @notice Sets a contract's status. Abolishing a contract is permanent.
    /// @param target The contract's address.
    /// @param status The status.
    /// @return code 0, or -50000 unless the contract's administrator calls.
    function setContractStatus(address target, AccountStatus status) external returns (int256 code);

    /// @notice Rejects every caller; use `createResetAdminProposal`.
    /// @param target The contract's address.
    /// @param admin The contract's administrator.
    /// @return code Always -50000.
    function resetAdmin(address target, address admin) external returns (int256 code);

    /// @notice Rejects every caller; use `createSetDeployAuthTypeProposal`.
    /// @param rule The kind of access list.
    /// @return code Always -50000.
    function setDeployAuthType(AccessRule rule) external returns (int256 code);

    /// @notice Rejects every caller; use `createModifyDeployAuthProposal`.
    /// @param account The account's address.
    /// @return code Always -50000.
    function openDeployAuth(address account) external returns (int256 code);

    /// @notice Rejects every caller; use `createModifyDeployAuthProposal`.
    /// @param account The account's address.
    /// @return code Always -50000.
    function closeDeployAuth(address account) external returns (int256 code);

    /// @notice Always reverts; use `hanse committee new`.
    /// @param governor The governor's address.
    function initAuth(string calldata governor) external;

    /// @notice Executes an act that a quorum of sealers signed. Contracts cannot call this.
    /// @param act The text of the act.
    /// @param signatures The sealers' signatures.
    function carryOutAct(string calldata act, bytes[] calldata signatures) external;

    /// @notice Returns a contract's administrator, or zero if it has none.
    /// @param target The contract's address.
    /// @return admin The contract's administrator.
    function getAdmin(address target) external view returns (address admin);

    /// @notice Checks whether an account may call a function.
    /// @param target The contract's address.
    /// @param selector The function's selector.
    /// @param account The account's address.
    /// @return allowed Whether the account has the permission.
    function checkMethodAuth(address target, bytes4 selector, address account) external view returns (bool allowed);

    /// @notice Reads a function's access list.
    /// @param target The contract's address.
    /// @param selector The function's selector.
    /// @return rule The kind of access list.
    /// @return opened The allowed accounts, in hex.
    /// @return closed The forbidden accounts, in hex.
    function getMethodAuth(address target, bytes4 selector)
        external
        view
        returns (AccessRule rule, string[] memory opened, string[] memory closed);

    /// @notice Checks a contract's status. Reverts for an unknown contract.
    /// @param target The contract's address.
    /// @return available False if the contract is frozen or abolished.
    function contractAvailable(address target) external view returns (bool available);

    /// @notice Returns the access rule for deployment.
    /// @return rule The kind of access list.
    function deployType() external view returns (AccessRule rule);

    /// @notice Checks whether an account may deploy contracts.
    /// @param account The account's address.
    /// @return allowed Whether the account has the permission.
    function hasDeployAuth(address account) external view returns (bool allowed);

    /// @notice Validates an act and sums its signers' weights. Reverts in transactions before the group's first act.
    /// @param act The text of the act.
    /// @param signatures The sealers' signatures.
    /// @return weight The voting weight.
    /// @return quorum The weight that the act needs.
    function checkAct(string calldata act, bytes[] calldata signatures)
        external
        view
        returns (uint256 weight, uint256 quorum);

    /// @notice Counts the acts. Reverts in transactions before the group's first act.
    /// @return count The number of executed acts.
    function actCount() external view returns (uint256 count);

    /// @notice Reads an executed act. Reverts if it does not exist.
    /// @param number The act's number, starting at 1.
    /// @return act The text of the act.
    /// @return blockNumber The block that executed the act.
    function getAct(uint256 number) external view returns (string memory act, uint256 blockNumber);
}
