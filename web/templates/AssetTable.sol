// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.20;

interface ITableManager {
    struct Schema {
        string keyColumn;
        string[] valueColumns;
    }

    function createTable(string calldata name, Schema calldata schema) external returns (int32);
    function openTable(string calldata name) external view returns (address);
}

interface ITable {
    enum Comparison { Greater, AtLeast, Less, AtMost, Equal }

    struct Row { string key; string[] values; }
    struct Change { string column; string value; }
    struct Condition { Comparison comparison; string column; string value; }
    struct Limit { uint32 offset; uint32 count; }

    function insert(Row calldata row) external returns (int32);
    function update(string calldata key, Change[] calldata changes) external returns (int32);
    function remove(string calldata key) external returns (int32);
    function select(string calldata key) external view returns (Row memory);
    function select(Condition[] calldata conditions, Limit calldata limit) external view returns (Row[] memory);
}

/// @notice Keeps a register of assets as rows of a built-in FISCO BCOS table, which can be searched by column.
/// @custom:zh 资产台账：将资产保存在 FISCO BCOS 内置表中，可按字段查询。
contract AssetTable {
    ITableManager private constant TABLES = ITableManager(address(0x1002));

    address public immutable registrar = msg.sender;
    // Anyone can read the table, but only this contract, which creates it, can write to it.
    ITable public immutable table;

    event Added(string id, string name, string holder);
    event Reassigned(string id, string holder);
    event Removed(string id);

    error NotRegistrar();
    error UnknownAsset(string id);
    // -50001: the table exists; -51506: the key exists; -51507 and -51508: there is no row to update or remove.
    error TableRefused(int32 code);

    modifier onlyRegistrar() {
        if (msg.sender != registrar) revert NotRegistrar();
        _;
    }

    // The name consists of letters, digits and underscores, and is unique in the group.
    constructor(string memory tableName) {
        int32 code = TABLES.createTable(tableName, ITableManager.Schema("id", pair("name", "holder")));
        if (code != 0) revert TableRefused(code);
        table = ITable(TABLES.openTable(tableName));
    }

    function add(string calldata id, string calldata name, string calldata holder) external onlyRegistrar {
        expectOneRow(table.insert(ITable.Row(id, pair(name, holder))));
        emit Added(id, name, holder);
    }

    function reassign(string calldata id, string calldata holder) external onlyRegistrar {
        ITable.Change[] memory changes = new ITable.Change[](1);
        changes[0] = ITable.Change("holder", holder);
        expectOneRow(table.update(id, changes));
        emit Reassigned(id, holder);
    }

    function remove(string calldata id) external onlyRegistrar {
        expectOneRow(table.remove(id));
        emit Removed(id);
    }

    function get(string calldata id) external view returns (string memory name, string memory holder) {
        ITable.Row memory row = table.select(id);
        if (row.values.length == 0) revert UnknownAsset(id);
        return (row.values[0], row.values[1]);
    }

    // A table returns at most 500 rows at a time.
    function heldBy(string calldata holder, uint32 offset, uint32 count) external view returns (ITable.Row[] memory) {
        ITable.Condition[] memory conditions = new ITable.Condition[](1);
        conditions[0] = ITable.Condition(ITable.Comparison.Equal, "holder", holder);
        return table.select(conditions, ITable.Limit(offset, count));
    }

    function expectOneRow(int32 answer) private pure {
        if (answer != 1) revert TableRefused(answer);
    }

    function pair(string memory first, string memory second) private pure returns (string[] memory both) {
        both = new string[](2);
        both[0] = first;
        both[1] = second;
    }
}
