// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ERC1155Holder} from "@openzeppelin/contracts/token/ERC1155/utils/ERC1155Holder.sol";
import {ERC721Holder} from "@openzeppelin/contracts/token/ERC721/utils/ERC721Holder.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Recovery} from "./Recovery.sol";

/// @title An identity that outlives its key
/// @notice Other contracts see this contract as `msg.sender`, so its assets and permissions survive a change of key.
/// `IRecovery` describes how the key is replaced and how the account is frozen or closed.
contract RecoverableAccount is Recovery, ERC721Holder, ERC1155Holder {
    /// @notice The owner made a call as the account.
    /// @param target The called address.
    /// @param value The coins sent, in wei.
    /// @param data The calldata.
    event Executed(address indexed target, uint256 value, bytes data);

    /// @notice Creates an active account. The deployer gets no rights.
    /// @param initialOwner The address of the first key.
    /// @param initialPolicy The recoverers and delays.
    constructor(address initialOwner, Policy memory initialPolicy) Recovery(initialOwner, initialPolicy) {}

    /// @notice Accepts coins unless the account is closed. Send them with `call`: `transfer` may supply too little gas.
    receive() external payable notClosed {}

    /// @notice Makes a call as the account and passes on its error. Only the owner can do this, and only while the
    /// account is active and not suspended.
    /// @param target The address to call. It must be a contract unless `data` is empty.
    /// @param value The coins to send from the account's balance, in wei.
    /// @param data The calldata.
    /// @return The return data, or nothing if `data` is empty.
    function execute(address target, uint256 value, bytes calldata data)
        external
        onlyActiveOwner
        returns (bytes memory)
    {
        emit Executed(target, value, data);
        if (data.length != 0) return Address.functionCallWithValue(target, data, value);
        Address.sendValue(payable(target), value);
        return "";
    }

    /// @notice Accepts an ERC-721 token unless the account is closed.
    /// @return This function's selector.
    function onERC721Received(address, address, uint256, bytes memory) public view override notClosed returns (bytes4) {
        return this.onERC721Received.selector;
    }

    /// @notice Accepts ERC-1155 tokens unless the account is closed.
    /// @return This function's selector.
    function onERC1155Received(address, address, uint256, uint256, bytes memory)
        public
        view
        override
        notClosed
        returns (bytes4)
    {
        return this.onERC1155Received.selector;
    }

    /// @notice Accepts a batch of ERC-1155 tokens unless the account is closed.
    /// @return This function's selector.
    function onERC1155BatchReceived(address, address, uint256[] memory, uint256[] memory, bytes memory)
        public
        view
        override
        notClosed
        returns (bytes4)
    {
        return this.onERC1155BatchReceived.selector;
    }
}
