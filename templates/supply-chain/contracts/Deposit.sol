// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @notice Euros on deposit at the bank, which deploys and owns this contract.
contract Deposit is ERC20("Euro deposit", "EUR"), Ownable(msg.sender) {
    error OwnerRequired();

    /// @notice Credits `account` with `amount` cents that it has paid in. Only the bank can call this.
    function mint(address account, uint256 amount) external onlyOwner {
        _mint(account, amount);
    }

    /// @notice Always reverts, because nobody could credit a deposit without the bank.
    function renounceOwnership() public pure override {
        revert OwnerRequired();
    }

    /// @notice Amounts are in cents.
    function decimals() public pure override returns (uint8) {
        return 2;
    }
}
