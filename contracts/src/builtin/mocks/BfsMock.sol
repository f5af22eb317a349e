// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {BuiltIn} from "../BuiltIn.sol";
import {BfsInfo, IBfs} from "../tables/IBfs.sol";
import {FileTree} from "./FileTree.sol";
import {MockText} from "./MockText.sol";

/// @notice A working IBfs. A link's target must be an address; the node also accepts a contract's path.
contract BfsMock is IBfs, FileTree {
    using MockText for string;

    uint256 private constant MAX_PAGE = 500;
    int32 private constant NOT_AUTHORISED = -50000;
    int32 private constant BAD_TARGET = -51202;
    int32 private constant NOT_FOUND = -53001;
    int32 private constant PATH_TAKEN = -53002;
    int32 private constant NOT_CREATED = -53003;
    int32 private constant BAD_PATH = -53005;
    int32 private constant BAD_TYPE = -53006;

    mapping(string path => address) private _owners;
    mapping(string path => mapping(address writer => bool)) private _writers;

    /// @notice Links a new table. Only TableManagerMock may call this; the node has no such function.
    /// @param path The table's canonical path.
    /// @param table The table's address.
    /// @param owner The table's creator.
    /// @return False if a parent is not a directory.
    function addTable(string memory path, address table, address owner) external returns (bool) {
        MockText.check(msg.sender == address(BuiltIn.TABLE_MANAGER), MockText.NO_FUNCTION);
        _owners[path] = owner;
        return _put(path, File(LINK, true, table, ""));
    }

    /// @notice Checks a path for TableManagerMock; the node has no such function.
    /// @param path A canonical path.
    /// @return True if a file of any type has this path.
    function exists(string memory path) external view returns (bool) {
        return _exists(path);
    }

    /// @notice Reverts unless an account may change a table or link; the node has no such function.
    /// @param path A canonical path.
    /// @param writer The account.
    function checkWriter(string memory path, address writer) public view {
        address owner = _owners[path];
        if (writer == owner || _writers[path][writer] || _writers[path][address(0)]) return;
        string memory rule = ", which has not allowed the caller to change it with BFS.setWriter";
        MockText.check(false, string.concat(path, " belongs to 0x", MockText.toHex(owner), rule));
    }

    /// @inheritdoc IBfs
    function setWriter(string memory path, address writer, bool allowed) external {
        path = path.canonicalPath();
        MockText.check(msg.sender == _owners[path], "only the creator of a table or link can set its writers");
        _writers[path][writer] = allowed;
    }

    /// @inheritdoc IBfs
    function mkdir(string memory path) external returns (int32) {
        if (path.startsWith("/shards/")) return NOT_CREATED;
        path = path.canonicalPath();
        return _exists(path) ? PATH_TAKEN : _create(path, _emptyFile(DIRECTORY));
    }

    /// @inheritdoc IBfs
    function touch(string memory path, string memory fileType) external returns (int32) {
        if (!fileType.equals(DIRECTORY) && !fileType.equals(LINK) && !fileType.equals("contract")) return BAD_TYPE;
        return _create(path.canonicalPath(), _emptyFile(fileType));
    }

    /// @inheritdoc IBfs
    function link(string memory name, string memory version, string memory target, string memory contractAbi)
        external
        returns (int32)
    {
        if (!_isContract(target) || name.contains("/") || version.contains("/")) return BAD_TARGET;
        name = name.trim();
        version = version.trim();
        if (name.size() == 0 || version.size() == 0) return BAD_PATH;
        return _link(string.concat("/apps/", name, "/", version), target, contractAbi);
    }

    /// @inheritdoc IBfs
    function link(string memory path, string memory target, string memory contractAbi) external returns (int256) {
        if (path.startsWith("/shards/")) return BAD_PATH;
        return _link(path.startsWith("/apps/") ? path : string.concat("/apps/", path), target, contractAbi);
    }

    /// @inheritdoc IBfs
    function list(string memory path) external view returns (int32, BfsInfo[] memory) {
        (int256 remaining, BfsInfo[] memory files) = list(path, 0, MAX_PAGE);
        return (remaining < 0 ? int32(remaining) : int32(0), files);
    }

    /// @inheritdoc IBfs
    function list(string memory path, uint256 offset, uint256 limit)
        public
        view
        returns (int256 remaining, BfsInfo[] memory files)
    {
        path = path.canonicalPath();
        if (path.size() == 0) return (BAD_PATH, files);
        File memory file = _get(path);
        if (file.fileType.equals(DIRECTORY)) return _listDirectory(path, offset, Math.min(limit, MAX_PAGE));
        if (!file.hasTarget) return (NOT_FOUND, files);
        (, string memory name) = _split(path);
        files = new BfsInfo[](1);
        files[0] = BfsInfo(name, file.fileType, new string[](2));
        files[0].ext[0] = MockText.toHex(file.target);
        files[0].ext[1] = file.contractAbi;
    }

    /// @inheritdoc IBfs
    function readlink(string memory path) external view returns (address) {
        return _get(path.canonicalPath()).target;
    }

    /// @inheritdoc IBfs
    function initBfs() external pure returns (int32) {
        return 0;
    }

    /// @inheritdoc IBfs
    function fixBfs(uint256) external pure returns (int32) {
        return 0;
    }

    /// @inheritdoc IBfs
    function rebuildBfs(uint256, uint256) external pure returns (int32) {
        return NOT_AUTHORISED;
    }

    function _create(string memory path, File memory file) private returns (int32) {
        if (!path.startsWith("/apps/") && !path.startsWith("/tables/") && !path.startsWith("/usr/")) return BAD_PATH;
        if (_exists(path)) return _get(path).fileType.equals(file.fileType) ? int32(0) : PATH_TAKEN;
        if (file.fileType.equals(LINK)) _owners[path] = msg.sender;
        return _put(path, file) ? int32(0) : NOT_CREATED;
    }

    function _link(string memory path, string memory target, string memory contractAbi) private returns (int32) {
        path = path.canonicalPath();
        if (path.size() == 0) return BAD_PATH;
        (bool valid, address account) = target.tryParseAddress();
        if (!valid) return BAD_TARGET;
        if (_exists(path) && !_get(path).fileType.equals(LINK)) return PATH_TAKEN;
        if (_exists(path)) checkWriter(path, msg.sender);
        else _owners[path] = msg.sender;
        return _put(path, File(LINK, true, account, contractAbi)) ? int32(0) : NOT_CREATED;
    }

    function _isContract(string memory target) private view returns (bool) {
        (bool valid, address account) = target.tryParseAddress();
        // The node does not accept built-in contracts as targets here.
        if (!valid || account <= address(BuiltIn.PROPOSAL_MANAGER)) return false;
        // A contract may link itself from its constructor. The origin only tells it apart from a plain account.
        // solhint-disable-next-line avoid-tx-origin
        return account.code.length > 0 || (account == msg.sender && msg.sender != tx.origin);
    }

    function _listDirectory(string memory path, uint256 offset, uint256 limit)
        private
        view
        returns (int256 remaining, BfsInfo[] memory files)
    {
        string[] memory names = _listNames(path);
        uint256 available = Math.saturatingSub(names.length, offset);
        files = new BfsInfo[](Math.min(available, limit));
        for (uint256 i = 0; i < files.length; ++i) {
            files[i] = _describeChild(path, names[offset + i]);
        }
        remaining = int256(available - files.length);
    }

    function _describeChild(string memory parent, string memory name) private view returns (BfsInfo memory info) {
        string memory path = string.concat(parent, parent.equals("/") ? "" : "/", name);
        info = BfsInfo(name, _get(path).fileType, new string[](5));
        info.ext[0] = "0";
        info.ext[1] = "0";
    }
}
