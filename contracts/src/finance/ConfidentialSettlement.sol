// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ConfidentialToken} from "./ConfidentialToken.sol";

/// @title Delivery against a confidential payment
/// @notice Exchanges an ERC-20 asset, such as a bond, for an encrypted amount of cash: both move or neither does.
/// 1. The buyer calls the cash token's `hold`, with the seller as the recipient and this contract as the settler.
/// 2. The buyer calls `propose` to name what the hold pays for.
/// 3. The seller decrypts the hold, approves this contract for the asset, and calls `settle`.
/// @dev The contract holds no tokens, has no administrator, and spends only the caller's approval. It cannot see the
/// price, so the seller must check it. Both parties must trust the two token contracts that they name.
contract ConfidentialSettlement {
    using SafeERC20 for IERC20;

    struct Terms {
        IERC20 asset;
        uint256 quantity;
    }

    /// @notice What each hold pays for. The quantity is 0 until the buyer proposes, and never changes afterwards.
    mapping(ConfidentialToken cash => mapping(uint256 holdId => Terms)) public termsOf;

    /// @notice A buyer named what a hold pays for.
    /// @param cash The cash token.
    /// @param holdId The hold.
    /// @param seller The hold's recipient.
    /// @param asset The asset.
    /// @param quantity The quantity of the asset.
    event Proposed(
        ConfidentialToken indexed cash, uint256 indexed holdId, address indexed seller, IERC20 asset, uint256 quantity
    );

    /// @notice The asset and the cash were exchanged.
    /// @param cash The cash token.
    /// @param holdId The hold.
    event Settled(ConfidentialToken indexed cash, uint256 indexed holdId);

    /// @notice A party returned the cash to the buyer.
    /// @param cash The cash token.
    /// @param holdId The hold.
    /// @param party The seller or the buyer.
    event Cancelled(ConfidentialToken indexed cash, uint256 indexed holdId, address indexed party);

    /// @notice The hold does not exist, has ended, or has another settler.
    error InvalidHold(uint256 holdId);
    /// @notice The caller is not the party that can do this.
    error Unauthorized(address caller);
    /// @notice The asset has no code, or the quantity is zero.
    error InvalidTerms();
    /// @notice The hold already has terms.
    error AlreadyProposed(uint256 holdId);
    /// @notice The buyer has proposed these other terms, or none if the quantity is 0.
    error TermsDiffer(IERC20 asset, uint256 quantity);

    /// @notice Binds terms to a hold. Only its sender can call this, once. The offer is firm until the hold's deadline.
    /// @param cash The cash token.
    /// @param holdId The hold. Read it from the `HoldCreated` event; never predict an ID.
    /// @param asset The asset that the caller buys.
    /// @param quantity The quantity of the asset.
    function propose(ConfidentialToken cash, uint256 holdId, IERC20 asset, uint256 quantity) external {
        (address buyer, address seller) = _partiesOf(cash, holdId);
        if (msg.sender != buyer) revert Unauthorized(msg.sender);
        if (termsOf[cash][holdId].quantity != 0) revert AlreadyProposed(holdId);
        if (address(asset).code.length == 0 || quantity == 0) revert InvalidTerms();
        termsOf[cash][holdId] = Terms(asset, quantity);
        emit Proposed(cash, holdId, seller, asset, quantity);
    }

    /// @notice Releases the cash to the caller and delivers the asset to the buyer. Only the hold's recipient can call
    /// this. Decrypt the hold first, because its amount can be anything, including zero.
    /// @param cash The cash token that the caller agreed to accept. Anyone can deploy an imitation.
    /// @param holdId The hold.
    /// @param asset The asset that the caller agreed to sell.
    /// @param quantity The quantity that the caller agreed to sell.
    function settle(ConfidentialToken cash, uint256 holdId, IERC20 asset, uint256 quantity) external {
        (address buyer, address seller) = _partiesOf(cash, holdId);
        if (msg.sender != seller) revert Unauthorized(msg.sender);
        Terms memory terms = termsOf[cash][holdId];
        if (terms.quantity == 0 || address(terms.asset) != address(asset) || terms.quantity != quantity) {
            revert TermsDiffer(terms.asset, terms.quantity);
        }
        emit Settled(cash, holdId);
        // The hold ends first, so that the asset's code cannot settle or cancel it again.
        cash.release(holdId);
        asset.safeTransferFrom(msg.sender, buyer, quantity);
    }

    /// @notice Returns the cash to the buyer. The seller can call this at any time, and the buyer until it proposes.
    /// After the deadline, anyone can call the cash token's own `cancel`.
    /// @param cash The cash token.
    /// @param holdId The hold.
    function cancel(ConfidentialToken cash, uint256 holdId) external {
        (address buyer, address seller) = _partiesOf(cash, holdId);
        bool isAllowed = msg.sender == seller || (msg.sender == buyer && termsOf[cash][holdId].quantity == 0);
        if (!isAllowed) revert Unauthorized(msg.sender);
        emit Cancelled(cash, holdId, msg.sender);
        cash.cancel(holdId);
    }

    function _partiesOf(ConfidentialToken cash, uint256 holdId) private view returns (address buyer, address seller) {
        ConfidentialToken.Hold memory held = cash.holdOf(holdId);
        if (held.settler != address(this)) revert InvalidHold(holdId);
        return (held.from, held.to);
    }
}
