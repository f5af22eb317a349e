// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Ownable, Ownable2Step} from "@openzeppelin/contracts/access/Ownable2Step.sol";

/// @title Admitted holders
/// @notice The accounts that may hold regulated tokens. Several tokens can share one list.
contract HolderList is Ownable2Step {
    /// @notice Whether an account may send and receive the tokens that use this list.
    mapping(address account => bool) public isAdmitted;

    /// @notice The owner admitted or removed an account.
    /// @param account The account.
    /// @param admitted True if it was admitted.
    event AdmissionSet(address indexed account, bool admitted);

    /// @notice The list cannot be left without an owner.
    error OwnerRequired();

    /// @notice Creates an empty list.
    /// @param initialOwner The owner, which can be a committee.
    constructor(address initialOwner) Ownable(initialOwner) {}

    /// @notice Admits or removes accounts. Only the owner can call this. A removed account keeps its balances.
    /// @param accounts The accounts.
    /// @param admitted True to admit them, or false to remove them.
    function setAdmitted(address[] calldata accounts, bool admitted) external onlyOwner {
        for (uint256 i = 0; i < accounts.length; i++) {
            isAdmitted[accounts[i]] = admitted;
            emit AdmissionSet(accounts[i], admitted);
        }
    }

    /// @notice Always reverts, because a token cannot change its list.
    function renounceOwnership() public pure override {
        revert OwnerRequired();
    }
}
