// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

// Mocks with the interfaces of Safe and ERC-4337's EntryPoint, and contracts for them to call.
import {BeaconProxy} from "@openzeppelin/contracts/proxy/beacon/BeaconProxy.sol";
import {UpgradeableBeacon} from "@openzeppelin/contracts/proxy/beacon/UpgradeableBeacon.sol";
import {Committee} from "contracts/src/permissions/Committee.sol";

contract Vault {
    error OverLimit(uint256 asked);
    event Taken(uint256 amount);

    function take(uint256 amount) external {
        if (amount > 10) revert OverLimit(amount);
        emit Taken(amount);
    }
}

contract VaultV2 {
    event Taken(uint256 grams);

    function take(uint256 grams) external { emit Taken(grams); }
}

contract Desk {
    function order(Vault vault, uint256 amount) external { vault.take(amount); }
    function attempt(Vault vault, uint256 amount) external { try vault.take(amount) {} catch {} }
    function pay(address token) external payable {
        (bool success, ) = token.call{value: msg.value}(abi.encodeWithSignature("transfer(address,uint256)", msg.sender, 1));
        require(success);
    }
}

contract Wallet {
    event ExecutionFailure(bytes32 indexed txHash, uint256 payment);

    function execTransactionFromModule(address to, uint256 value, bytes calldata data, uint8 operation) external returns (bool success) {
        (success, ) = operation == 1 ? to.delegatecall(data) : to.call{value: value}(data);
        if (!success) emit ExecutionFailure(0, 0);
    }

    function multiSend(bytes calldata rest) external {
        while (rest.length > 0) {
            uint256 end = 85 + uint256(bytes32(rest[53:85]));
            (bool success, ) = address(bytes20(rest[1:21])).call{value: uint256(bytes32(rest[21:53]))}(rest[85:end]);
            require(success);
            rest = rest[end:];
        }
    }
}

contract EntryPoint {
    struct Operation {
        address sender;
        uint256 nonce;
        bytes initCode;
        bytes callData;
        bytes32 accountGasLimits;
        uint256 preVerificationGas;
        bytes32 gasFees;
        bytes paymasterAndData;
        bytes signature;
    }

    event UserOperationEvent(bytes32 indexed, address indexed, address indexed, uint256, bool, uint256, uint256);

    function handleOps(Operation[] calldata operations, address) external {
        for (uint256 i; i < operations.length; ++i) {
            (bool success, ) = operations[i].sender.call(operations[i].callData);
            emit UserOperationEvent(0, operations[i].sender, address(0), operations[i].nonce, success, 0, 0);
        }
    }
}
