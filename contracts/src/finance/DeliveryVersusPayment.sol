// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IERC721} from "@openzeppelin/contracts/token/ERC721/IERC721.sol";
import {ERC165Checker} from "@openzeppelin/contracts/utils/introspection/ERC165Checker.sol";
import {Clock} from "../time/Clock.sol";

/// @title Delivery against payment
/// @notice Exchanges an ERC-20, ERC-721 or ERC-1155 asset for ERC-20 cash in one transaction: both move or neither does.
/// @dev The contract holds no tokens and has no administrator. It spends an approval only for a trade that the tokens'
/// holder has offered or is settling. Both parties must trust the two token contracts that the terms name.
contract DeliveryVersusPayment {
    using SafeERC20 for IERC20;

    enum Standard {
        ERC20,
        ERC721,
        ERC1155
    }

    enum Status {
        None,
        Open,
        Settled,
        Cancelled
    }

    /// @dev `tokenId` is 0 for ERC-20, and `quantity` is 1 for ERC-721. `price` is the total for the whole quantity.
    /// `deadline` is the last Unix second in which the buyer can settle.
    struct Terms {
        address buyer;
        uint64 deadline;
        Standard standard;
        address asset;
        uint256 tokenId;
        uint256 quantity;
        IERC20 cash;
        uint256 price;
    }

    struct Trade {
        address seller;
        Status status;
        Terms terms;
    }

    /// @notice The number of trades. IDs start at 1.
    uint256 public tradeCount;

    mapping(uint256 id => Trade) private _trades;

    /// @notice A seller offered a trade.
    /// @param id The trade.
    /// @param seller The seller.
    /// @param buyer The only account that can settle.
    /// @param terms The terms.
    event Offered(uint256 indexed id, address indexed seller, address indexed buyer, Terms terms);

    /// @notice The asset and the cash were exchanged.
    /// @param id The trade.
    event Settled(uint256 indexed id);

    /// @notice An offer was withdrawn or declined.
    /// @param id The trade.
    /// @param party The seller or the buyer.
    event Cancelled(uint256 indexed id, address indexed party);

    /// @notice The buyer is the zero address or the seller.
    error InvalidBuyer(address buyer);
    /// @notice The token has no code, or the cash is an ERC-721 token.
    error InvalidToken(address token);
    /// @notice The quantity or the price is zero.
    error ZeroAmount();
    /// @notice The asset, its token ID or its quantity does not fit the declared standard.
    error InvalidAsset();
    /// @notice The deadline has passed.
    error Expired(uint64 deadline);
    /// @notice The trade does not exist, or is settled or cancelled.
    error NotOpen(uint256 id, Status status);
    /// @notice The caller is not the party that can do this.
    error Unauthorized(address caller);

    /// @notice Offers the caller's asset to one buyer. The asset is not reserved: the caller must hold it, and have
    /// approved this contract, when the buyer settles.
    /// @param terms The terms, which cannot change.
    /// @return id The trade.
    function offer(Terms calldata terms) public virtual returns (uint256 id) {
        if (terms.buyer == address(0) || terms.buyer == msg.sender) revert InvalidBuyer(terms.buyer);
        if (Clock.nowSeconds() > terms.deadline) revert Expired(terms.deadline);
        Clock.requireSeconds(terms.deadline);
        _checkTokens(terms);
        id = ++tradeCount;
        _trades[id] = Trade(msg.sender, Status.Open, terms);
        emit Offered(id, msg.sender, terms.buyer, terms);
    }

    /// @notice Pays the seller and delivers the asset. Only the buyer can call this, after approving the price.
    /// @param id An open trade. Read its terms with `getTrade` first; never predict an ID.
    function settle(uint256 id) public virtual {
        Trade storage trade = _openTrade(id);
        Terms memory terms = trade.terms;
        if (msg.sender != terms.buyer) revert Unauthorized(msg.sender);
        if (Clock.nowSeconds() > terms.deadline) revert Expired(terms.deadline);
        trade.status = Status.Settled;
        emit Settled(id);
        terms.cash.safeTransferFrom(msg.sender, trade.seller, terms.price);
        _deliver(trade.seller, terms);
    }

    /// @notice Cancels an offer. The seller or the buyer can call this.
    /// @param id An open trade.
    function cancel(uint256 id) public virtual {
        Trade storage trade = _openTrade(id);
        if (msg.sender != trade.seller && msg.sender != trade.terms.buyer) revert Unauthorized(msg.sender);
        trade.status = Status.Cancelled;
        emit Cancelled(id, msg.sender);
    }

    /// @notice Returns a trade. An expired offer keeps the status `Open`, but cannot be settled.
    /// @param id The trade.
    /// @return The trade, with the status `None` if it does not exist.
    function getTrade(uint256 id) public view returns (Trade memory) {
        return _trades[id];
    }

    function _deliver(address seller, Terms memory terms) private {
        if (terms.standard == Standard.ERC20) {
            // The seller authorised this transfer by calling `offer`.
            // slither-disable-next-line arbitrary-send-erc20
            IERC20(terms.asset).safeTransferFrom(seller, terms.buyer, terms.quantity);
        } else if (terms.standard == Standard.ERC721) {
            IERC721(terms.asset).safeTransferFrom(seller, terms.buyer, terms.tokenId);
        } else {
            IERC1155(terms.asset).safeTransferFrom(seller, terms.buyer, terms.tokenId, terms.quantity, "");
        }
    }

    function _checkTokens(Terms calldata terms) private view {
        if (terms.asset.code.length == 0) revert InvalidToken(terms.asset);
        if (address(terms.cash).code.length == 0) revert InvalidToken(address(terms.cash));
        // An ERC-721 token would read the price as a token ID, and take that token from the buyer.
        if (_isErc721(address(terms.cash))) revert InvalidToken(address(terms.cash));
        if (terms.quantity == 0 || terms.price == 0) revert ZeroAmount();
        if (!_matchesStandard(terms)) revert InvalidAsset();
    }

    // The seller chooses the standard. A token with a fallback function, such as wrapped ether, would accept a transfer
    // call of the wrong standard and deliver nothing. An ERC-721 token would read an ERC-20 quantity as a token ID.
    function _matchesStandard(Terms calldata terms) private view returns (bool) {
        if (terms.standard == Standard.ERC1155) {
            return ERC165Checker.supportsInterface(terms.asset, type(IERC1155).interfaceId);
        }
        bool isErc721 = _isErc721(terms.asset);
        if (terms.standard == Standard.ERC721) return isErc721 && terms.quantity == 1;
        return !isErc721 && terms.tokenId == 0;
    }

    function _isErc721(address token) private view returns (bool) {
        return ERC165Checker.supportsInterface(token, type(IERC721).interfaceId);
    }

    function _openTrade(uint256 id) private view returns (Trade storage trade) {
        trade = _trades[id];
        if (trade.status != Status.Open) revert NotOpen(id, trade.status);
    }
}
