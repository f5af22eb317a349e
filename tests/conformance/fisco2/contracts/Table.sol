// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The interfaces of FISCO BCOS 2.x's tables. They are contracts with empty functions, because no way to declare an
// interface with string parameters suits both compilers.
pragma solidity >=0.4.25 <0.7.0;

contract TableFactory {
    function createTable(string memory, string memory, string memory) public returns (int256) {}
    function openTable(string memory) public view returns (Table) {}
}

contract Table {
    function newEntry() public view returns (Entry) {}
    function newCondition() public view returns (Condition) {}
    function select(string memory, Condition) public view returns (Entries) {}
    function insert(string memory, Entry) public returns (int256) {}
    function update(string memory, Entry, Condition) public returns (int256) {}
    function remove(string memory, Condition) public returns (int256) {}
}

contract KVTableFactory {
    function createTable(string memory, string memory, string memory) public returns (int256) {}
    function openTable(string memory) public view returns (KVTable) {}
}

contract KVTable {
    function newEntry() public view returns (Entry) {}
    function get(string memory) public view returns (bool, Entry) {}
    function set(string memory, Entry) public returns (int256) {}
}

contract Entries {
    function size() public view returns (int256) {}
    function get(int256) public view returns (Entry) {}
}

contract Entry {
    function set(string memory, string memory) public {}
    function set(string memory, int256) public {}
    function set(string memory, uint256) public {}
    function set(string memory, address) public {}
    function getString(string memory) public view returns (string memory) {}
    function getInt(string memory) public view returns (int256) {}
    function getUInt(string memory) public view returns (uint256) {}
    function getAddress(string memory) public view returns (address) {}
    function getBytes32(string memory) public view returns (bytes32) {}
    function getBytes64(string memory) public view returns (bytes32[2] memory) {}
}

// These functions change the condition although they are `view`.
contract Condition {
    function EQ(string memory, string memory) public view {}
    function EQ(string memory, int256) public view {}
    function EQ(string memory, address) public view {}
    function NE(string memory, string memory) public view {}
    function NE(string memory, int256) public view {}
    function GT(string memory, int256) public view {}
    function GE(string memory, int256) public view {}
    function LT(string memory, int256) public view {}
    function LE(string memory, int256) public view {}
    function limit(int256) public view {}
    function limit(int256, int256) public view {}
}
