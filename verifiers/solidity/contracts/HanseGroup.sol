// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {Account, Claims, Log, Receipt, RowClaim, Transaction} from "./Claims.sol";
import {Epoch, Header, Headers, Sealer, SignedHeader} from "./Headers.sol";

/// Follows the members of one Hanse group of the standard suite, and answers what its proofs prove. It has no owner:
/// anybody may bring a change of members or a proof, and what does not hold reverts.
///
/// Each question names the epoch whose sealers it trusts. With `epoch()` former sealers have no say.
contract HanseGroup {
    struct SlotClaim {
        bytes32 slot;
        bytes[] nodes;
    }

    event EpochBegan(uint64 indexed epoch, uint64 firstBlock);

    error EpochNotFollowed(uint64 epoch);

    bytes private domain;
    Epoch[] private epochs;

    /// The values are those of the group's genesis; `genesisArguments` in arguments.mjs derives them.
    constructor(string memory chain, string memory group, Sealer[] memory sealers, bool isRaft) {
        domain = Headers.domainOf(chain, group);
        epochs.push(Headers.firstEpoch(sealers, isRaft));
    }

    /// The latest epoch that was followed: the `firstEpoch` to ask a node with.
    function epoch() public view returns (uint64) {
        return uint64(epochs.length - 1);
    }

    /// Ends the latest epoch with its last header.
    function follow(SignedHeader calldata last, bytes calldata nextConfig) external {
        Epoch memory next = Headers.nextEpoch(domain, header(epoch(), last), nextConfig);
        epochs.push(next);
        emit EpochBegan(next.number, next.firstBlock);
    }

    function header(uint64 inEpoch, SignedHeader calldata signed) public view returns (Header memory proven) {
        require(inEpoch <= epoch(), EpochNotFollowed(inEpoch));
        proven = Headers.check(domain, epochs[inEpoch], signed);
        require(inEpoch == epoch() || proven.number < epochs[inEpoch + 1].firstBlock, Headers.OtherEpoch());
    }

    function account(uint64 inEpoch, SignedHeader calldata signed, address owner, bytes[] calldata nodes, SlotClaim[] calldata slots)
        external view returns (Header memory proven, Account memory found, bytes32[] memory words)
    {
        proven = header(inEpoch, signed);
        found = Claims.account(proven, owner, nodes);
        words = wordsOf(found, slots);
    }

    /// Reverts unless the row is as the claim says.
    function row(uint64 inEpoch, SignedHeader calldata signed, RowClaim calldata claim) external view returns (Header memory proven) {
        proven = header(inEpoch, signed);
        Claims.checkRow(proven, claim);
    }

    /// It does not say whether the transaction succeeded; `receipt` with the same header and index does.
    function transaction(uint64 inEpoch, SignedHeader calldata signed, uint32 index, bytes[] calldata nodes)
        external view returns (Header memory proven, Transaction memory found)
    {
        proven = header(inEpoch, signed);
        found = Claims.transaction(proven, index, nodes);
    }

    function receipt(uint64 inEpoch, SignedHeader calldata signed, uint32 index, bytes[] calldata receiptNodes)
        external view returns (Header memory proven, Receipt memory found)
    {
        proven = header(inEpoch, signed);
        found = Claims.receipt(proven, index, receiptNodes);
    }

    /// The block's number, `index` and `place` identify the event.
    function log(uint64 inEpoch, SignedHeader calldata signed, uint32 index, bytes[] calldata receiptNodes, uint32 place)
        external view returns (Header memory proven, Log memory found)
    {
        proven = header(inEpoch, signed);
        found = Claims.log(proven, index, receiptNodes, place);
    }

    function wordsOf(Account memory owner, SlotClaim[] calldata slots) private pure returns (bytes32[] memory words) {
        words = new bytes32[](slots.length);
        for (uint256 i; i < slots.length; ++i) words[i] = Claims.word(owner, slots[i].slot, slots[i].nodes);
    }
}
