// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {BuiltIn} from "../BuiltIn.sol";
import {MockText} from "./MockText.sol";
import {SortedKeys} from "./SortedKeys.sol";

/// @notice The storage of BfsMock, by canonical path. Installing a mock runs no constructor, so the top-level
/// directories and the links in /sys are constants.
abstract contract FileTree {
    using MockText for string;
    using SortedKeys for SortedKeys.List;

    // A missing file has an empty type.
    struct File {
        string fileType;
        bool hasTarget;
        address target;
        string contractAbi;
    }

    struct SystemLink {
        string name;
        address target;
    }

    string internal constant DIRECTORY = "directory";
    string internal constant LINK = "link";

    mapping(string path => File) private _files;
    mapping(string path => SortedKeys.List) private _children;

    // Adds or replaces a file and creates its parents. Returns false if a parent is not a directory.
    function _put(string memory path, File memory file) internal returns (bool) {
        (string memory parent, string memory name) = _split(path);
        if (!_exists(parent)) {
            bool created = _put(parent, _emptyFile(DIRECTORY));
            if (!created) return false;
        }
        if (!_get(parent).fileType.equals(DIRECTORY)) return false;
        if (!_exists(path)) _children[parent].insert(name);
        _files[path] = file;
        return true;
    }

    function _exists(string memory path) internal view returns (bool) {
        return _get(path).fileType.size() > 0;
    }

    function _get(string memory path) internal view returns (File memory) {
        string[] memory roots = _roots();
        if (path.equals("/") || path.skip(1).indexIn(roots) < roots.length) return _emptyFile(DIRECTORY);
        if (path.startsWith("/sys/")) {
            SystemLink[13] memory links = _systemLinks();
            for (uint256 i = 0; i < links.length; ++i) {
                if (links[i].name.equals(path.skip(5))) return File(LINK, true, links[i].target, "");
            }
        }
        return _files[path];
    }

    function _listNames(string memory path) internal view returns (string[] memory names) {
        if (path.equals("/")) return _roots();
        if (!path.equals("/sys")) return _children[path].toArray();
        SystemLink[13] memory links = _systemLinks();
        names = new string[](links.length);
        for (uint256 i = 0; i < links.length; ++i) {
            names[i] = links[i].name;
        }
    }

    function _emptyFile(string memory fileType) internal pure returns (File memory) {
        return File(fileType, false, address(0), "");
    }

    function _split(string memory path) internal pure returns (string memory parent, string memory name) {
        uint256 slash = Bytes.lastIndexOf(bytes(path), "/");
        return (slash == 0 ? "/" : path.slice(0, slash), path.skip(slash + 1));
    }

    function _roots() private pure returns (string[] memory names) {
        names = new string[](4);
        names[0] = "apps";
        names[1] = "sys";
        names[2] = "tables";
        names[3] = "usr";
    }

    function _systemLinks() private pure returns (SystemLink[13] memory) {
        return [
            SystemLink("account_manager", address(BuiltIn.ACCOUNT_MANAGER)),
            SystemLink("auth", address(BuiltIn.CONTRACT_AUTH)),
            SystemLink("balance", address(BuiltIn.BALANCE)),
            SystemLink("bfs", address(BuiltIn.BFS)),
            SystemLink("cast_tools", address(BuiltIn.CAST)),
            SystemLink("consensus", address(BuiltIn.CONSENSUS)),
            SystemLink("crypto_tools", address(BuiltIn.CRYPTO)),
            SystemLink("dag_test", address(BuiltIn.DAG_TRANSFER)),
            SystemLink("kv_storage", address(BuiltIn.KV_TABLE_CODE)),
            SystemLink("sharding", address(BuiltIn.SHARDING)),
            SystemLink("status", address(BuiltIn.SYSTEM_CONFIG)),
            SystemLink("table_manager", address(BuiltIn.TABLE_MANAGER)),
            SystemLink("table_storage", address(BuiltIn.TABLE_CODE))
        ];
    }
}
