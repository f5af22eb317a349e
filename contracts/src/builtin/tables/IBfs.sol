// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice A file of type "directory", "link" or "contract". If a link is listed by its own path, `ext` contains its
/// target (hex without 0x) and ABI.
struct BfsInfo {
    string name;
    string fileType;
    string[] ext;
}

/// @notice BFS, a tree of directories and links to contracts. Each table and link belongs to its creator.
interface IBfs {
    /// @notice Creates a directory and its parents under /apps, /tables or /usr.
    /// @param path An absolute path of up to 128 bytes and 6 levels.
    /// @return code 0, -53002 if the path is taken, -53003 if a parent is not a directory, or -53005 for a bad path.
    function mkdir(string calldata path) external returns (int32 code);

    /// @notice Creates an empty file, unless a file of that type exists at the path.
    /// @param path An absolute path of up to 128 bytes and 6 levels.
    /// @param fileType "directory", "link" or "contract".
    /// @return code As for `mkdir`, or -53006 for an unknown type.
    function touch(string calldata path, string calldata fileType) external returns (int32 code);

    /// @notice Creates or replaces the link /apps/NAME/VERSION to an existing contract.
    /// @param name The application's name, without "/".
    /// @param version The version, without "/".
    /// @param target The contract's address in hex.
    /// @param contractAbi The contract's JSON ABI; may be empty.
    /// @return code As for `mkdir`, or -51202 for an invalid target, name or version.
    function link(string calldata name, string calldata version, string calldata target, string calldata contractAbi)
        external
        returns (int32 code);

    /// @notice Creates or replaces a link. Adds the prefix "/apps/" if the path lacks it.
    /// @param path An absolute path of up to 128 bytes and 6 levels.
    /// @param target The contract's address in hex.
    /// @param contractAbi The contract's JSON ABI; may be empty.
    /// @return code As for `mkdir`, or -51202 for an invalid target, name or version.
    function link(string calldata path, string calldata target, string calldata contractAbi)
        external
        returns (int256 code);

    /// @notice Grants or revokes the right to change a table or link. Reverts unless the caller created it.
    /// @param path The absolute path, such as "/tables/prices".
    /// @param writer An account or contract, or zero for everyone.
    /// @param allowed Whether it may write.
    function setWriter(string calldata path, address writer, bool allowed) external;

    /// @notice Does nothing; exists for FISCO BCOS clients.
    /// @return code Always 0.
    function initBfs() external returns (int32 code);

    /// @notice Does nothing; exists for FISCO BCOS clients.
    /// @param version Ignored.
    /// @return code Always 0.
    function fixBfs(uint256 version) external returns (int32 code);

    /// @notice Rejects every caller; exists for FISCO BCOS clients.
    /// @param fromVersion Ignored.
    /// @param toVersion Ignored.
    /// @return code Always -50000.
    function rebuildBfs(uint256 fromVersion, uint256 toVersion) external returns (int32 code);

    /// @notice Lists the first 500 files of a directory, or describes a link.
    /// @param path An absolute path of up to 128 bytes and 6 levels.
    /// @return code 0, -53001 if the path does not exist, or -53005 for a bad path.
    /// @return files The files, ordered by name.
    function list(string calldata path) external view returns (int32 code, BfsInfo[] memory files);

    /// @notice Lists one page of a directory.
    /// @param path An absolute path of up to 128 bytes and 6 levels.
    /// @param offset The number of files to skip.
    /// @param limit The page size, capped at 500.
    /// @return remaining The number of files after this page, or a negative error code.
    /// @return files The files, ordered by name.
    function list(string calldata path, uint256 offset, uint256 limit)
        external
        view
        returns (int256 remaining, BfsInfo[] memory files);

    /// @notice Resolves a link.
    /// @param path An absolute path of up to 128 bytes and 6 levels.
    /// @return target The link's target, or zero if the path is not a link.
    function readlink(string calldata path) external view returns (address target);
}
