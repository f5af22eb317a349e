// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {LegacyTableInfo, TableInfo} from "./TableTypes.sol";

/// @notice Creates and describes tables. A name such as "stock" stands for the BFS path "/tables/stock".
interface ITableManager {
    /// @notice Creates a table. Reverts if a name is invalid.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @param info The table's columns.
    /// @return code 0, or -50001 if the name is taken.
    function createTable(string calldata name, TableInfo calldata info) external returns (int32 code);

    /// @notice Creates a table whose keys are ordered as text.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @param info The table's columns.
    /// @return code 0, or -50001 if the name is taken.
    function createTable(string calldata name, LegacyTableInfo calldata info) external returns (int32 code);

    /// @notice Creates a key-value table.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @param keyColumn The name of the key column.
    /// @param valueColumn The name of the value column.
    /// @return code 0, or -50001 if the name is taken.
    function createKVTable(string calldata name, string calldata keyColumn, string calldata valueColumn)
        external
        returns (int32 code);

    /// @notice Adds columns, which are empty in existing rows.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @param columns The names of the new columns.
    /// @return code 0, -50100 for a missing or key-value table, or -50007 for a duplicate column.
    function appendColumns(string calldata name, string[] calldata columns) external returns (int32 code);

    /// @notice Looks up a table's address.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @return table The address of an ITable or IKVTable, or zero if the table does not exist.
    function openTable(string calldata name) external view returns (address table);

    /// @notice Describes a table.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @return info The table's columns; empty if the table does not exist.
    function desc(string calldata name) external view returns (LegacyTableInfo memory info);

    /// @notice Describes a table, including its key order.
    /// @param name The table's name: letters, digits, "_" and "/". Its path may have up to 50 bytes.
    /// @return info The table's columns; empty if the table does not exist.
    function descWithKeyOrder(string calldata name) external view returns (TableInfo memory info);
}
