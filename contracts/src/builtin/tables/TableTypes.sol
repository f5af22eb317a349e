// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice How a table orders its keys. Numerical keys are int64 values in decimal, without leading zeros.
enum KeyOrder {
    Lexicographic,
    Numerical
}

/// @notice A comparison. Values are compared byte by byte, so "10" is less than "9", except for numerical keys.
enum ConditionOp {
    GT,
    GE,
    LT,
    LE,
    EQ,
    NE,
    STARTS_WITH,
    ENDS_WITH,
    CONTAINS
}

/// @notice A table's schema. A column name has up to 64 letters, digits, "$", "@" or "_", and does not start with "_".
struct TableInfo {
    KeyOrder keyOrder;
    string keyColumn;
    string[] valueColumns;
}

/// @notice A schema without a key order.
struct LegacyTableInfo {
    string keyColumn;
    string[] valueColumns;
}

/// @notice A row. Its fields are in the order of the value columns.
struct Entry {
    string key;
    string[] fields;
}

/// @notice A column's new value.
struct UpdateField {
    string columnName;
    string value;
}

/// @notice Compares the key column or a value column with `value`.
struct Condition {
    ConditionOp op;
    string field;
    string value;
}

/// @notice Compares the key with `value`, using GT, GE, LT or LE.
struct KeyCondition {
    ConditionOp op;
    string value;
}

/// @notice Skips `offset` rows and uses the next `count` rows. A count above 500 reverts.
struct Limit {
    uint32 offset;
    uint32 count;
}
