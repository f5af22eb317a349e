// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.24;

import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {ERC721URIStorage} from "@openzeppelin/contracts/token/ERC721/extensions/ERC721URIStorage.sol";

// One of its kind, and goods by number and amount.
contract Ship is ERC721URIStorage {
    constructor() ERC721("Hanse Ship", "SHIP") {}

    function build(address owner, uint256 id, string calldata uri) external {
        _safeMint(owner, id);
        _setTokenURI(id, uri);
    }
}

contract Cargo is ERC1155 {
    constructor() ERC1155("cargo/{id}.json") {}

    function load(address owner, uint256[] calldata ids, uint256[] calldata amounts) external {
        _mintBatch(owner, ids, amounts, "");
    }
}
