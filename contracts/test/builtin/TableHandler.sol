// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {BuiltIn, ITable} from "../../src/builtin/BuiltIn.sol";
import {
    Condition,
    ConditionOp,
    Entry,
    KeyOrder,
    Limit,
    TableInfo,
    UpdateField
} from "../../src/builtin/tables/TableTypes.sol";
import {Test} from "../Test.sol";

// Applies each change to a table and to a mapping. Keys range from -11 to 11, so they collide often.
contract TableHandler is Test {
    int8 private constant KEY_BOUND = 12;

    ITable private table;
    mapping(int8 key => string) private model;

    constructor() {
        BuiltIn.TABLE_MANAGER.createTable("stock", TableInfo(KeyOrder.Numerical, "id", _list("amount")));
        table = ITable(BuiltIn.TABLE_MANAGER.openTable("stock"));
        BuiltIn.BFS.link("handler", "1", BuiltIn.CAST.addrToString(address(this)), "");
    }

    function insert(int8 key, uint8 amount) external {
        key %= KEY_BOUND;
        table.insert(Entry(Strings.toStringSigned(key), _list(Strings.toString(amount))));
        if (!_exists(key)) model[key] = Strings.toString(amount);
    }

    function update(int8 key, uint8 amount) external {
        key %= KEY_BOUND;
        UpdateField[] memory changes = new UpdateField[](1);
        changes[0] = UpdateField("amount", Strings.toString(amount));
        table.update(Strings.toStringSigned(key), changes);
        if (_exists(key)) model[key] = changes[0].value;
    }

    function remove(int8 key) external {
        key %= KEY_BOUND;
        table.remove(Strings.toStringSigned(key));
        delete model[key];
    }

    function checkRows() external view {
        Condition[] memory all = new Condition[](1);
        all[0] = Condition(ConditionOp.GE, "id", "-100");
        Entry[] memory rows = table.select(all, Limit(0, 500));
        uint256 seen = 0;
        for (int8 key = -KEY_BOUND; key < KEY_BOUND; ++key) {
            if (!_exists(key)) continue;
            vm.assertEq(rows[seen].key, Strings.toStringSigned(key));
            vm.assertEq(rows[seen].fields[0], model[key]);
            ++seen;
        }
        vm.assertEq(rows.length, seen);
    }

    function _exists(int8 key) private view returns (bool) {
        return bytes(model[key]).length > 0;
    }

    function _list(string memory item) private pure returns (string[] memory list) {
        list = new string[](1);
        list[0] = item;
    }
}
