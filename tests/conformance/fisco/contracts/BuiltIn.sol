// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Built-in contracts that the SDK has no service class for, as contracts import them.
pragma solidity ^0.8.20;

interface SystemConfig {
    function setValueByKey(string calldata key, string calldata value) external returns (int32);
    function getValueByKey(string calldata key) external view returns (string memory, int256);
}

interface CryptoTools {
    function sm3(bytes calldata data) external view returns (bytes32);
    function keccak256Hash(bytes calldata data) external view returns (bytes32);
    function sm2Verify(bytes32 message, bytes calldata publicKey, bytes32 r, bytes32 s) external view returns (bool, address);
    function curve25519VRFVerify(bytes calldata input, bytes calldata publicKey, bytes calldata proof)
        external view returns (bool, uint256);
}

interface CastTools {
    function stringToS256(string calldata text) external view returns (int256);
    function stringToU256(string calldata text) external view returns (uint256);
    function stringToAddr(string calldata text) external view returns (address);
    function s256ToString(int256 number) external view returns (string memory);
    function u256ToString(uint256 number) external view returns (string memory);
    function addrToString(address account) external view returns (string memory);
}

interface DagTransfer {
    function userAdd(string calldata user, uint256 balance) external returns (uint256);
    function userSave(string calldata user, uint256 balance) external returns (uint256);
    function userDraw(string calldata user, uint256 balance) external returns (uint256);
    function userTransfer(string calldata from, string calldata to, uint256 amount) external returns (uint256);
    function userBalance(string calldata user) external view returns (uint256, uint256);
}
