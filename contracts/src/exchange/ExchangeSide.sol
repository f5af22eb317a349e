// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuard} from "@openzeppelin/contracts/utils/ReentrancyGuard.sol";
import {StorageSlot} from "@openzeppelin/contracts/utils/StorageSlot.sol";
import {HanseGroup} from "../proofs/HanseGroup.sol";
import {SignedHeader} from "../proofs/Headers.sol";
import {Order, Status} from "./Order.sol";

/// @notice A proof of one storage word. The contract that checks it chooses the account, the slot and the epoch.
/// @param signed A header of the other group, with its sealers' signatures.
/// @param accountNodes The trie nodes from the state root to the account.
/// @param slotNodes The trie nodes from the account's storage root to the slot.
struct StorageProof {
    SignedHeader signed;
    bytes[] accountNodes;
    bytes[] slotNodes;
}

/// @title The base of both contracts of a cross-group exchange
/// @notice Keeps one storage word for each order, and reads the other contract's words through proofs.
/// @dev An event can be proved only under the epoch of its block, so a contract that relies on events must either
/// trust former sealers or lose decisions when the epoch changes. Storage can be proved again under every later epoch.
abstract contract ExchangeSide is ReentrancyGuard {
    /// @notice The verifier that follows the other group.
    HanseGroup public immutable VERIFIER;

    /// @notice Identifies this deployment, even if another group has the same chain ID and contract address.
    bytes32 public immutable IDENTITY;

    /// @notice The order's status in this contract does not allow the call.
    error WrongStatus(bytes32 id, Status status);
    /// @notice The proof is valid, but the status in the other contract does not allow the call.
    error WrongProvenStatus(bytes32 id, Status status);
    /// @notice The caller may not perform this action.
    error Unauthorized(address caller);
    /// @notice The address is zero, or tokens sent to it would be lost.
    error InvalidAddress(address account);
    /// @notice The caller must first approve this contract for the amount.
    error NotApproved(address token, uint256 amount);
    /// @notice The transfer did not change both balances by exactly the amount.
    error InexactTransfer(address token);

    constructor(HanseGroup verifier) {
        VERIFIER = verifier;
        IDENTITY = keccak256(abi.encode(block.chainid, address(this), blockhash(block.number - 1)));
    }

    /// @notice Returns what this contract knows about an order.
    /// @param id The order's ID.
    /// @return status The order's status.
    /// @return recipient The buyer's account in the asset group if the order is filled, and zero otherwise.
    function stateOf(bytes32 id) public view returns (Status status, address recipient) {
        return _decodeState(StorageSlot.getBytes32Slot(orderSlot(id)).value);
    }

    /// @notice Computes an order's ID, which is the same in both groups.
    /// @param order The order.
    /// @return The ID.
    function idOf(Order memory order) public pure returns (bytes32) {
        return keccak256(abi.encode(order));
    }

    /// @notice Returns where both contracts store an order's state.
    /// @param id The order's ID.
    /// @return The storage slot to prove for `list` and `settle`.
    function orderSlot(bytes32 id) public pure returns (bytes32) {
        return keccak256(abi.encode("hanse.exchange.order", id));
    }

    /// @notice Returns where a payment contract stores its identity for the escrow that it serves.
    /// @param escrowAddress The escrow's address.
    /// @param escrowIdentity The escrow's identity.
    /// @return The storage slot to prove for `connect`.
    function pairingSlot(address escrowAddress, bytes32 escrowIdentity) public pure returns (bytes32) {
        return keccak256(abi.encode("hanse.exchange.pairing", escrowAddress, escrowIdentity));
    }

    function _setState(bytes32 id, Status status, address recipient) internal {
        StorageSlot.getUint256Slot(orderSlot(id)).value = (uint256(status) << 160) | uint160(recipient);
    }

    /// @dev Transfers the caller's tokens, and rejects tokens that charge either party a fee. The allowance query also
    /// rejects ERC-721 contracts, which have the same `transferFrom` but no `transfer` to return a deposit.
    function _collect(IERC20 token, address to, uint256 amount) internal {
        require(token.allowance(msg.sender, address(this)) >= amount, NotApproved(address(token), amount));
        uint256 senderBalance = token.balanceOf(msg.sender);
        uint256 recipientBalance = token.balanceOf(to);
        SafeERC20.safeTransferFrom(token, msg.sender, to, amount);
        // Both readings are from this call, so an earlier donation cannot change the difference.
        // slither-disable-next-line incorrect-equality
        require(token.balanceOf(msg.sender) + amount == senderBalance, InexactTransfer(address(token)));
        // The same applies to the recipient.
        // slither-disable-next-line incorrect-equality
        require(token.balanceOf(to) == recipientBalance + amount, InexactTransfer(address(token)));
    }

    function _requireStatus(bytes32 id, Status expected) internal view {
        (Status status,) = stateOf(id);
        // A status is an enum, not a balance or a time.
        // slither-disable-next-line incorrect-equality
        require(status == expected, WrongStatus(id, status));
    }

    /// @dev Returns a storage word of the other group. Only the verifier's latest epoch is accepted.
    function _provenWord(address owner, bytes32 slot, StorageProof calldata proof) internal view returns (bytes32) {
        HanseGroup.SlotClaim[] memory slots = new HanseGroup.SlotClaim[](1);
        slots[0] = HanseGroup.SlotClaim(slot, proof.slotNodes);
        // The header's age does not matter, and an account that does not exist has only zero words.
        // slither-disable-next-line unused-return
        (,, bytes32[] memory words) = VERIFIER.account(VERIFIER.epoch(), proof.signed, owner, proof.accountNodes, slots);
        return words[0];
    }

    function _decodeState(bytes32 word) internal pure returns (Status status, address recipient) {
        return (Status(uint256(word) >> 160), address(uint160(uint256(word))));
    }
}
