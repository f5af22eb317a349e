// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Condition, Entry, KeyCondition, Limit, UpdateField} from "./TableTypes.sol";

/// @notice A table of text rows, ordered by key. Only its creator and those that it allows can write to it.
interface ITable {
    /// @notice Adds a row.
    /// @param entry A key of 1 to 255 bytes and one value per column.
    /// @return code 1, or -51506 if the key exists.
    function insert(Entry calldata entry) external returns (int32 code);

    /// @notice Changes one row.
    /// @param key The row's key.
    /// @param changes The columns to set. The key column cannot change.
    /// @return code 1, or -51507 if the row does not exist.
    function update(string calldata key, UpdateField[] calldata changes) external returns (int32 code);

    /// @notice Changes the matching rows.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @param limit The range of matching rows to use.
    /// @param changes The columns to set. The key column cannot change.
    /// @return rows The number of rows.
    function update(Condition[] calldata conditions, Limit calldata limit, UpdateField[] calldata changes)
        external
        returns (int32 rows);

    /// @notice Changes the rows in a key range.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @param limit The range of matching rows to use.
    /// @param changes The columns to set. The key column cannot change.
    /// @return rows The number of rows.
    function update(KeyCondition[] calldata conditions, Limit calldata limit, UpdateField[] calldata changes)
        external
        returns (int32 rows);

    /// @notice Deletes one row.
    /// @param key The row's key.
    /// @return code 1, or -51508 if the row does not exist.
    function remove(string calldata key) external returns (int32 code);

    /// @notice Deletes the matching rows.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @param limit The range of matching rows to use.
    /// @return rows The number of rows.
    function remove(Condition[] calldata conditions, Limit calldata limit) external returns (int32 rows);

    /// @notice Deletes the rows in a key range.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @param limit The range of matching rows to use.
    /// @return rows The number of rows.
    function remove(KeyCondition[] calldata conditions, Limit calldata limit) external returns (int32 rows);

    /// @notice Reads one row.
    /// @param key The row's key.
    /// @return entry The row. Its key and fields are empty if it does not exist.
    function select(string calldata key) external view returns (Entry memory entry);

    /// @notice Reads the matching rows.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @param limit The range of matching rows to use.
    /// @return entries The rows, in key order.
    function select(Condition[] calldata conditions, Limit calldata limit)
        external
        view
        returns (Entry[] memory entries);

    /// @notice Reads the rows in a key range.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @param limit The range of matching rows to use.
    /// @return entries The rows, in key order.
    function select(KeyCondition[] calldata conditions, Limit calldata limit)
        external
        view
        returns (Entry[] memory entries);

    /// @notice Counts the matching rows.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @return rows The number of rows.
    function count(Condition[] calldata conditions) external view returns (uint32 rows);

    /// @notice Counts the rows in a key range.
    /// @param conditions One or more conditions, all of which a row must meet.
    /// @return rows The number of rows.
    function count(KeyCondition[] calldata conditions) external view returns (uint32 rows);
}
