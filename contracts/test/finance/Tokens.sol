// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";

/// @notice Cash that can charge a fee, or call a contract during the next transfer.
contract MockCash is ERC20("Cash", "CASH") {
    uint256 private fee;
    address private target;
    bytes private callback;
    bytes public callbackResult;

    // Like wrapped ether, it accepts calls to unknown functions.
    fallback() external {}

    function fund(address account, address spender, uint256 amount) external {
        _mint(account, amount);
        _approve(account, spender, type(uint256).max);
    }

    function setFee(uint256 amount) external {
        fee = amount;
    }

    function setCallback(address to, bytes calldata data) external {
        target = to;
        callback = data;
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount - fee);
        address callee = target;
        if (callee == address(0)) return;
        delete target;
        (bool succeeded, bytes memory result) = callee.call(callback);
        callbackResult = succeeded ? bytes("") : result;
    }
}

contract MockDeed is ERC721("Deed", "DEED") {
    constructor(address holder, address spender, uint256 id) {
        _mint(holder, id);
        _setApprovalForAll(holder, spender, true);
    }
}
