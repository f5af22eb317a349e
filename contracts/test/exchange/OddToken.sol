// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @notice An ordinary token until a test enables a deny list, a fee, a callback or an unusual return value.
contract OddToken is ERC20("Odd", "ODD") {
    enum Mode {
        Normal,
        ChargesRecipient,
        ChargesSender,
        ReturnsFalse,
        ReturnsNothing
    }

    mapping(address => bool) public isBlocked;
    Mode private mode;
    bytes private callback;

    error Blocked();

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function setBlocked(address account, bool blocked) external {
        isBlocked[account] = blocked;
    }

    function setMode(Mode newMode) external {
        mode = newMode;
    }

    function setCallback(bytes calldata data) external {
        callback = data;
    }

    function transfer(address to, uint256 amount) public override returns (bool) {
        return move(msg.sender, to, amount);
    }

    function transferFrom(address from, address to, uint256 amount) public override returns (bool) {
        _spendAllowance(from, msg.sender, amount);
        return move(from, to, amount);
    }

    function move(address from, address to, uint256 amount) private returns (bool) {
        require(!isBlocked[to], Blocked());
        if (mode == Mode.ReturnsFalse) return false;
        if (callback.length > 0) Address.functionCall(msg.sender, callback);
        _transfer(from, to, amount);
        if (mode == Mode.ChargesRecipient) _burn(to, 1);
        if (mode == Mode.ChargesSender) _burn(from, 1);
        if (mode == Mode.ReturnsNothing) {
            assembly {
                return(0, 0)
            }
        }
        return true;
    }
}
