// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {BuiltIn} from "../BuiltIn.sol";
import {TableInfo} from "../tables/TableTypes.sol";
import {BfsMock} from "./BfsMock.sol";
import {MockText} from "./MockText.sol";

/// @notice The base of both table mocks. Each table is a clone whose immutable argument is its path, so creating a
/// table stays within the code size limit even without the optimizer.
abstract contract TableBase {
    /// @notice Rejects the functions of the other kind of table.
    fallback() external {
        MockText.check(false, MockText.NO_FUNCTION);
    }

    function _checkIsTable() internal view {
        bool isShared = address(this) == address(BuiltIn.TABLE_CODE) || address(this) == address(BuiltIn.KV_TABLE_CODE);
        MockText.check(!isShared, MockText.NO_TABLE);
    }

    function _checkWriter() internal view {
        _checkIsTable();
        BfsMock(address(BuiltIn.BFS)).checkWriter(string(Clones.fetchCloneArgs(address(this))), msg.sender);
    }

    function _schema() internal view returns (TableInfo memory) {
        _checkIsTable();
        return BuiltIn.TABLE_MANAGER.descWithKeyOrder(string(Clones.fetchCloneArgs(address(this))));
    }
}
