// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ITable} from "../tables/ITable.sol";
import {Condition, Entry, KeyCondition, Limit, TableInfo, UpdateField} from "../tables/TableTypes.sol";
import {MockText} from "./MockText.sol";
import {SortedKeys} from "./SortedKeys.sol";
import {TableBase} from "./TableBase.sol";
import {TableRules} from "./TableRules.sol";

/// @notice A working ITable. Queries scan all rows.
contract TableMock is ITable, TableBase {
    using MockText for string;
    using SortedKeys for SortedKeys.List;
    using TableRules for TableInfo;

    int32 private constant KEY_EXISTS = -51506;
    int32 private constant NOTHING_TO_UPDATE = -51507;
    int32 private constant NOTHING_TO_REMOVE = -51508;

    SortedKeys.List private _order;
    mapping(string sortKey => string) private _keys;
    mapping(string sortKey => mapping(uint256 column => string)) private _fields;

    /// @inheritdoc ITable
    function insert(Entry memory entry) external returns (int32) {
        _checkWriter();
        TableInfo memory schema = _schema();
        string memory sortKey = schema.sortKey(entry.key);
        MockText.check(entry.fields.length == schema.valueColumns.length, "Table insert entry fields number mismatch");
        entry.key.checkKey();
        if (_exists(sortKey)) return KEY_EXISTS;
        _order.insert(sortKey);
        _keys[sortKey] = entry.key;
        for (uint256 i = 0; i < entry.fields.length; ++i) {
            _fields[sortKey][i] = entry.fields[i];
        }
        return 1;
    }

    /// @inheritdoc ITable
    function update(string memory key, UpdateField[] memory changes) external returns (int32) {
        _checkWriter();
        TableInfo memory schema = _schema();
        string memory sortKey = schema.sortKey(key);
        schema.checkChanges(changes);
        if (!_exists(sortKey)) return NOTHING_TO_UPDATE;
        _write(schema, sortKey, changes);
        return 1;
    }

    /// @inheritdoc ITable
    function update(Condition[] memory conditions, Limit memory limit, UpdateField[] memory changes)
        public
        returns (int32)
    {
        _checkWriter();
        TableInfo memory schema = _schema();
        Entry[] memory rows = select(conditions, limit);
        schema.checkChanges(changes);
        for (uint256 i = 0; i < rows.length; ++i) {
            _write(schema, schema.sortKey(rows[i].key), changes);
        }
        return int32(uint32(rows.length));
    }

    /// @inheritdoc ITable
    function update(KeyCondition[] memory conditions, Limit memory limit, UpdateField[] memory changes)
        external
        returns (int32)
    {
        return update(_schema().toConditions(conditions), limit, changes);
    }

    /// @inheritdoc ITable
    function remove(string memory key) external returns (int32) {
        _checkWriter();
        string memory sortKey = _schema().sortKey(key);
        if (!_exists(sortKey)) return NOTHING_TO_REMOVE;
        _erase(sortKey);
        return 1;
    }

    /// @inheritdoc ITable
    function remove(Condition[] memory conditions, Limit memory limit) public returns (int32) {
        _checkWriter();
        TableInfo memory schema = _schema();
        Entry[] memory rows = select(conditions, limit);
        for (uint256 i = 0; i < rows.length; ++i) {
            _erase(schema.sortKey(rows[i].key));
        }
        return int32(uint32(rows.length));
    }

    /// @inheritdoc ITable
    function remove(KeyCondition[] memory conditions, Limit memory limit) external returns (int32) {
        return remove(_schema().toConditions(conditions), limit);
    }

    /// @inheritdoc ITable
    function select(string memory key) external view returns (Entry memory entry) {
        TableInfo memory schema = _schema();
        string memory sortKey = schema.sortKey(key);
        if (_exists(sortKey)) entry = _read(schema, sortKey);
    }

    /// @inheritdoc ITable
    function select(Condition[] memory conditions, Limit memory limit) public view returns (Entry[] memory page) {
        (Entry[] memory rows, uint32 found) = _find(conditions);
        MockText.check(limit.count <= 500 && limit.offset <= type(uint32).max - limit.count, "Limit overflow.");
        uint32 available = found > limit.offset ? found - limit.offset : 0;
        page = new Entry[](available < limit.count ? available : limit.count);
        for (uint256 i = 0; i < page.length; ++i) {
            page[i] = rows[limit.offset + i];
        }
    }

    /// @inheritdoc ITable
    function select(KeyCondition[] memory conditions, Limit memory limit) external view returns (Entry[] memory) {
        return select(_schema().toConditions(conditions), limit);
    }

    /// @inheritdoc ITable
    function count(Condition[] memory conditions) public view returns (uint32 found) {
        (, found) = _find(conditions);
    }

    /// @inheritdoc ITable
    function count(KeyCondition[] memory conditions) external view returns (uint32) {
        return count(_schema().toConditions(conditions));
    }

    function _write(TableInfo memory schema, string memory sortKey, UpdateField[] memory changes) private {
        for (uint256 i = 0; i < changes.length; ++i) {
            _fields[sortKey][changes[i].columnName.indexIn(schema.valueColumns)] = changes[i].value;
        }
    }

    // The fields can stay, because `insert` overwrites all of them.
    function _erase(string memory sortKey) private {
        _order.remove(sortKey);
        // Removing rows by condition requires a write per row.
        // slither-disable-next-line costly-loop
        delete _keys[sortKey];
    }

    function _exists(string memory sortKey) private view returns (bool) {
        return bytes(_keys[sortKey]).length > 0;
    }

    function _read(TableInfo memory schema, string memory sortKey) private view returns (Entry memory row) {
        row = Entry(_keys[sortKey], new string[](schema.valueColumns.length));
        for (uint256 i = 0; i < row.fields.length; ++i) {
            row.fields[i] = _fields[sortKey][i];
        }
    }

    // The first `found` elements of `rows` are the matches.
    function _find(Condition[] memory conditions) private view returns (Entry[] memory rows, uint32 found) {
        TableInfo memory schema = _schema();
        schema.prepare(conditions);
        string[] memory sortKeys = _order.toArray();
        rows = new Entry[](sortKeys.length);
        for (uint256 i = 0; i < sortKeys.length; ++i) {
            rows[found] = _read(schema, sortKeys[i]);
            if (schema.matches(rows[found], conditions)) ++found;
        }
    }
}
