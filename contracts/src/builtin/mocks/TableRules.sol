// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {Condition, ConditionOp, Entry, KeyCondition, KeyOrder, TableInfo, UpdateField} from "../tables/TableTypes.sol";
import {MockText} from "./MockText.sol";

/// @notice Validates and evaluates queries against a table's schema.
library TableRules {
    using MockText for string;

    string private constant NOT_A_NUMBER = "The key cannot be converted to a number(int64)";

    // Returns a form of the key whose byte order is the table's key order.
    function sortKey(TableInfo memory schema, string memory key) internal pure returns (string memory) {
        if (schema.keyOrder == KeyOrder.Lexicographic) return key;
        MockText.check(key.size() <= 20, NOT_A_NUMBER);
        (bool valid, int256 number) = Strings.tryParseInt(key);
        MockText.check(valid && number == int64(number) && key.equals(Strings.toStringSigned(number)), NOT_A_NUMBER);
        return string(abi.encodePacked(uint64(uint256(number + 2 ** 63))));
    }

    function toConditions(TableInfo memory schema, KeyCondition[] memory range)
        internal
        pure
        returns (Condition[] memory conditions)
    {
        conditions = new Condition[](range.length);
        for (uint256 i = 0; i < range.length; ++i) {
            ConditionOp op = range[i].op;
            MockText.check(op <= ConditionOp.LE, string.concat(Strings.toString(uint8(op)), " ConditionOP not exist!"));
            conditions[i] = Condition(op, schema.keyColumn, range[i].value);
        }
    }

    // Validates the conditions and converts their key operands to sort keys, as `matches` expects.
    function prepare(TableInfo memory schema, Condition[] memory conditions) internal pure {
        MockText.check(conditions.length > 0, "Condition is empty");
        for (uint256 i = 0; i < conditions.length; ++i) {
            Condition memory condition = conditions[i];
            if (!condition.field.equals(schema.keyColumn)) {
                MockText.check(_hasValueColumn(schema, condition.field), "Table condition fields not found");
            } else if (condition.op < ConditionOp.STARTS_WITH) {
                condition.value = sortKey(schema, condition.value);
            }
        }
    }

    function checkChanges(TableInfo memory schema, UpdateField[] memory changes) internal pure {
        for (uint256 i = 0; i < changes.length; ++i) {
            string memory column = changes[i].columnName;
            MockText.check(!column.equals(schema.keyColumn), "Table update fields cannot contains key field");
            MockText.check(_hasValueColumn(schema, column), "Table update fields not found");
        }
    }

    function matches(TableInfo memory schema, Entry memory row, Condition[] memory conditions)
        internal
        pure
        returns (bool)
    {
        for (uint256 i = 0; i < conditions.length; ++i) {
            Condition memory condition = conditions[i];
            string memory text = row.key;
            if (!condition.field.equals(schema.keyColumn)) {
                text = row.fields[condition.field.indexIn(schema.valueColumns)];
            } else if (condition.op < ConditionOp.STARTS_WITH) {
                text = sortKey(schema, text);
            }
            if (!_compare(text, condition.op, condition.value)) return false;
        }
        return true;
    }

    function _hasValueColumn(TableInfo memory schema, string memory name) private pure returns (bool) {
        return name.indexIn(schema.valueColumns) < schema.valueColumns.length;
    }

    function _compare(string memory text, ConditionOp op, string memory value) private pure returns (bool) {
        if (op == ConditionOp.GT) return value.precedes(text);
        if (op == ConditionOp.GE) return !text.precedes(value);
        if (op == ConditionOp.LT) return text.precedes(value);
        if (op == ConditionOp.LE) return !value.precedes(text);
        if (op == ConditionOp.EQ) return text.equals(value);
        if (op == ConditionOp.NE) return !text.equals(value);
        if (op == ConditionOp.STARTS_WITH) return text.startsWith(value);
        if (op == ConditionOp.ENDS_WITH) return text.endsWith(value);
        return text.contains(value);
    }
}
