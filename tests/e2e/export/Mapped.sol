// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The contracts of values-stage.mjs and contracts-stage.mjs.
pragma solidity ^0.8.24;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {ERC1967Utils} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Utils.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";

// Emits arbitrary logs. Any other call returns its own arguments.
contract Emitter {
    struct Log {
        bytes32[] topics;
        bytes data;
    }

    function emitAll(Log[] calldata logs) external {
        for (uint256 i = 0; i < logs.length; i++) {
            bytes32[] memory t = logs[i].topics;
            bytes memory data = logs[i].data;
            assembly {
                let start := add(data, 32)
                let size := mload(data)
                switch mload(t)
                case 0 { log0(start, size) }
                case 1 { log1(start, size, mload(add(t, 32))) }
                case 2 { log2(start, size, mload(add(t, 32)), mload(add(t, 64))) }
                case 3 { log3(start, size, mload(add(t, 32)), mload(add(t, 64)), mload(add(t, 96))) }
                case 4 { log4(start, size, mload(add(t, 32)), mload(add(t, 64)), mload(add(t, 96)), mload(add(t, 128))) }
            }
        }
    }

    fallback(bytes calldata input) external returns (bytes memory) {
        return input[4:];
    }
}

contract Vault {
    event Deposited(uint256 amount);

    constructor(uint256 amount) {
        deposit(amount);
    }

    function deposit(uint256 amount) public returns (uint256 doubled) {
        require(amount > 0, "no amount");
        emit Deposited(amount);
        return 2 * amount;
    }
}

contract Branch {
    event VaultOpened(address vault);

    constructor(uint256 amount) {
        emit VaultOpened(address(new Vault(amount)));
    }
}

abstract contract Upgradeable {
    event BranchOpened(address indexed branch);

    function open(uint256 amount) external {
        emit BranchOpened(address(new Branch(amount)));
    }

    function upgrade(address implementation) external {
        ERC1967Utils.upgradeToAndCall(implementation, "");
    }
}

contract Bank is Upgradeable {
    event Paid(uint256 amount);

    function pay(uint256 amount) external {
        emit Paid(amount);
    }
}

// Renames a parameter and adds overloads.
contract BankV2 is Upgradeable {
    event Paid(uint256 cents);
    event Paid(uint256 cents, string memo);

    function pay(uint256 cents) external {
        emit Paid(cents);
    }

    function pay(uint256 cents, string calldata memo) external {
        emit Paid(cents, memo);
    }
}

contract BankProxy is ERC1967Proxy {
    constructor(address implementation) ERC1967Proxy(implementation, abi.encodeCall(Bank.pay, (1))) {}
}

contract Coin is ERC20("Coin", "C") {
    constructor() {
        _mint(msg.sender, type(uint256).max);
    }
}

contract Deed is ERC721("Deed", "D") {
    constructor() {
        _mint(msg.sender, 7);
    }
}

contract Items is ERC1155("") {
    constructor(uint256[] memory ids, uint256[] memory amounts) {
        _mint(msg.sender, 8, 80, "");
        _mintBatch(msg.sender, ids, amounts, "");
    }
}
