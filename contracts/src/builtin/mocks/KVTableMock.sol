// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IKVTable} from "../tables/IKVTable.sol";
import {MockText} from "./MockText.sol";
import {TableBase} from "./TableBase.sol";

/// @notice A working IKVTable.
contract KVTableMock is IKVTable, TableBase {
    mapping(string key => bool) private _exists;
    mapping(string key => string) private _values;

    /// @inheritdoc IKVTable
    function set(string calldata key, string calldata value) external returns (int32) {
        _checkWriter();
        MockText.checkKey(key);
        _exists[key] = true;
        _values[key] = value;
        return 1;
    }

    /// @inheritdoc IKVTable
    function get(string calldata key) external view returns (bool, string memory) {
        _checkIsTable();
        return (_exists[key], _values[key]);
    }
}
