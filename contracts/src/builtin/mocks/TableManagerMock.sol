// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {BuiltIn} from "../BuiltIn.sol";
import {ITableManager} from "../tables/ITableManager.sol";
import {KeyOrder, LegacyTableInfo, TableInfo} from "../tables/TableTypes.sol";
import {BfsMock} from "./BfsMock.sol";
import {MockText} from "./MockText.sol";

/// @notice A working ITableManager. Its tables appear in the BFS mock, but at other addresses than on a node.
contract TableManagerMock is ITableManager {
    using MockText for string;

    int32 private constant TABLE_EXISTS = -50001;
    int32 private constant DUPLICATE_COLUMN = -50007;
    int32 private constant NO_SUCH_TABLE = -50100;

    mapping(string path => TableInfo) private _schemas;
    mapping(string path => address) private _implementations;

    /// @inheritdoc ITableManager
    function createTable(string memory name, TableInfo memory info) public returns (int32) {
        _trimColumns(info.valueColumns);
        return _create(name, info, address(BuiltIn.TABLE_CODE));
    }

    /// @inheritdoc ITableManager
    function createTable(string memory name, LegacyTableInfo memory info) external returns (int32) {
        return createTable(name, TableInfo(KeyOrder.Lexicographic, info.keyColumn, info.valueColumns));
    }

    /// @inheritdoc ITableManager
    function createKVTable(string memory name, string memory keyColumn, string memory valueColumn)
        external
        returns (int32)
    {
        TableInfo memory info = TableInfo(KeyOrder.Lexicographic, keyColumn, new string[](1));
        info.valueColumns[0] = valueColumn.trim();
        return _create(name, info, address(BuiltIn.KV_TABLE_CODE));
    }

    /// @inheritdoc ITableManager
    function appendColumns(string memory name, string[] memory columns) external returns (int32) {
        _trimColumns(columns);
        string memory path = _toPath(name);
        if (_implementations[path] != address(BuiltIn.TABLE_CODE)) return NO_SUCH_TABLE;
        BfsMock(address(BuiltIn.BFS)).checkWriter(path, msg.sender);
        TableInfo storage info = _schemas[path];
        for (uint256 i = 0; i < columns.length; ++i) {
            if (columns[i].equals(info.keyColumn) || columns[i].indexIn(columns) < i) return DUPLICATE_COLUMN;
            if (columns[i].indexIn(info.valueColumns) < info.valueColumns.length) return DUPLICATE_COLUMN;
        }
        for (uint256 i = 0; i < columns.length; ++i) {
            info.valueColumns.push(columns[i]);
        }
        _checkColumns(info);
        return 0;
    }

    /// @inheritdoc ITableManager
    function openTable(string memory name) external view returns (address) {
        return BuiltIn.BFS.readlink(_toPath(name));
    }

    /// @inheritdoc ITableManager
    function desc(string memory name) external view returns (LegacyTableInfo memory) {
        TableInfo memory info = descWithKeyOrder(name);
        return LegacyTableInfo(info.keyColumn, info.valueColumns);
    }

    /// @inheritdoc ITableManager
    function descWithKeyOrder(string memory name) public view returns (TableInfo memory) {
        return _schemas[_toPath(name)];
    }

    function _create(string memory name, TableInfo memory info, address implementation) private returns (int32) {
        _checkName(name);
        info.keyColumn = info.keyColumn.trim();
        _checkColumns(info);
        string memory path = _toPath(name);
        MockText.check(path.size() <= 50, "errorCode: -50002 tableName length overflow 50");
        MockText.check(path.equals(path.canonicalPath()), "Create table error.");
        BfsMock bfs = BfsMock(address(BuiltIn.BFS));
        if (bfs.exists(path)) return TABLE_EXISTS;
        _schemas[path] = info;
        _implementations[path] = implementation;
        address table = Clones.cloneWithImmutableArgs(implementation, bytes(path));
        MockText.check(bfs.addTable(path, table, msg.sender), "Create table error.");
        return 0;
    }

    function _toPath(string memory name) private pure returns (string memory) {
        if (name.startsWith("/tables/")) return name;
        return string.concat(name.startsWith("/") ? "/tables" : "/tables/", name);
    }

    function _trimColumns(string[] memory columns) private pure {
        for (uint256 i = 0; i < columns.length; ++i) {
            MockText.check(columns[i].size() <= 64, "size of value/key greater than64 error code: -50003");
            columns[i] = columns[i].trim();
        }
    }

    function _checkName(string memory name) private pure {
        string memory rule =
            "the table name must be letters or numbers, and only supports \"{_, /}\" as special character set";
        MockText.check(name.isAlphanumeric("_/"), string.concat("Invalid table name \"", name, "\", ", rule));
    }

    function _checkColumns(TableInfo memory info) private pure {
        _checkColumn(info.keyColumn);
        MockText.check(info.valueColumns.length > 0, "invalid field: ");
        uint256 total = 0;
        for (uint256 i = 0; i < info.valueColumns.length; ++i) {
            string memory column = info.valueColumns[i];
            _checkColumn(column);
            MockText.check(column.indexIn(info.valueColumns) == i, string.concat("duplicated field: ", column));
            total += column.size();
            // The limit counts a comma between names.
            MockText.check(total + i <= 1024, "total table field name length overflow 1024");
        }
    }

    function _checkColumn(string memory column) private pure {
        MockText.check(column.size() <= 64, "errorCode: -50003table field name length overflow 64");
        bool valid = column.size() > 0 && !column.startsWith("_") && column.isAlphanumeric("$_@");
        MockText.check(valid, string.concat("invalid field: ", column));
    }
}
