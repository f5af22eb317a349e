// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.24;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";

// A contract behind a proxy, and its next version, which keeps what the first one stored.
contract Box is Initializable, UUPSUpgradeable {
    error NotOwner(address who);
    event Changed(uint256 value);

    address public owner;
    uint256 public value;

    constructor() {
        _disableInitializers();
    }

    function initialize(address first) external initializer {
        owner = first;
    }

    function set(uint256 next) external {
        value = next;
        emit Changed(next);
    }

    function version() external pure virtual returns (uint256) {
        return 1;
    }

    function _authorizeUpgrade(address) internal view override {
        if (msg.sender != owner) revert NotOwner(msg.sender);
    }
}

contract BoxNext is Box {
    uint256 public raised;

    function raise() external reinitializer(2) {
        raised = value + 1;
    }

    function version() external pure override returns (uint256) {
        return 2;
    }
}

contract BoxProxy is ERC1967Proxy {
    constructor(address code, bytes memory call) ERC1967Proxy(code, call) {}
}
