// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Uses a Table with several rows per key, and a KVTable, as FISCO BCOS 2.x applications do.
pragma solidity >=0.4.25 <0.7.0;

import "./Table.sol";

contract Inventory {
    // `result` is the number of rows, or a negative return code.
    event Changed(string owner, int256 result);

    TableFactory private constant TABLES = TableFactory(0x1001);
    KVTableFactory private constant KEY_VALUE_TABLES = KVTableFactory(0x1010);

    // A second deployment finds the tables and shares them.
    constructor() public {
        TABLES.createTable("inventory", "owner", "item, quantity");
        KEY_VALUE_TABLES.createTable("notes", "title", "text,author");
    }

    function add(string memory owner, string memory item, int256 quantity) public returns (int256 result) {
        Table table = TABLES.openTable("inventory");
        Entry entry = table.newEntry();
        entry.set("owner", owner);
        entry.set("item", item);
        entry.set("quantity", quantity);
        result = table.insert(owner, entry);
        emit Changed(owner, result);
    }

    function setQuantity(string memory owner, string memory item, int256 quantity) public returns (int256 result) {
        Table table = TABLES.openTable("inventory");
        Entry entry = table.newEntry();
        entry.set("quantity", quantity);
        Condition condition = table.newCondition();
        condition.EQ("item", item);
        result = table.update(owner, entry, condition);
        emit Changed(owner, result);
    }

    function remove(string memory owner, string memory item) public returns (int256 result) {
        Table table = TABLES.openTable("inventory");
        Condition condition = table.newCondition();
        condition.EQ("item", item);
        result = table.remove(owner, condition);
        emit Changed(owner, result);
    }

    function list(string memory owner) public view returns (bytes32[] memory items, int256[] memory quantities) {
        Table table = TABLES.openTable("inventory");
        Entries entries = table.select(owner, table.newCondition());
        items = new bytes32[](uint256(entries.size()));
        quantities = new int256[](items.length);
        for (uint256 i = 0; i < items.length; ++i) {
            Entry entry = entries.get(int256(i));
            items[i] = entry.getBytes32("item");
            quantities[i] = entry.getInt("quantity");
        }
    }

    // Adds up the first `count` quantities from `low` up to, but not including, `high`.
    function sum(string memory owner, int256 low, int256 high, int256 count) public view returns (int256 total) {
        Table table = TABLES.openTable("inventory");
        Condition condition = table.newCondition();
        condition.GE("quantity", low);
        condition.LT("quantity", high);
        condition.limit(count);
        Entries entries = table.select(owner, condition);
        for (int256 i = 0; i < entries.size(); ++i) total += entries.get(i).getInt("quantity");
    }

    function addAndRevert(string memory owner, string memory item) public {
        add(owner, item, 1);
        revert("changed my mind");
    }

    // Adds `kept` after two inner calls have failed, one of them in a built-in contract.
    function addAfterFailures(string memory owner, string memory lost, string memory kept) public returns (int256) {
        address(this).call(abi.encodeWithSelector(this.addAndRevert.selector, owner, lost));
        address(this).call(abi.encodeWithSelector(this.addUnknownField.selector, owner));
        return add(owner, kept, 1);
    }

    function addUnknownField(string memory owner) public {
        Table table = TABLES.openTable("inventory");
        Entry entry = table.newEntry();
        entry.set("colour", "red");
        table.insert(owner, entry);
    }

    function createEntriesForever() public view {
        Table table = TABLES.openTable("inventory");
        while (true) table.newEntry();
    }

    function setNote(string memory title, string memory text) public returns (int256) {
        KVTable table = KEY_VALUE_TABLES.openTable("notes");
        Entry entry = table.newEntry();
        entry.set("text", text);
        entry.set("author", msg.sender);
        return table.set(title, entry);
    }

    function getNote(string memory title) public view returns (bool, string memory, address) {
        (bool exists, Entry entry) = KEY_VALUE_TABLES.openTable("notes").get(title);
        if (!exists) return (false, "", address(0));
        return (true, entry.getString("text"), entry.getAddress("author"));
    }

    function destroy() public {
        selfdestruct(msg.sender);
    }
}
