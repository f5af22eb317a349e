// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @title A shared list of purchase orders
/// @notice Any account can place an order. Only its buyer can confirm the delivery.
contract Orders {
    struct Order {
        address buyer;
        string item;
        uint32 quantity;
        bool isDelivered;
    }

    Order[] private _orders;

    event OrderPlaced(uint256 indexed id, address indexed buyer, string item, uint32 quantity);
    event OrderDelivered(uint256 indexed id);

    error EmptyOrder();
    error UnknownOrder(uint256 id);
    error NotTheBuyer(address account);
    error AlreadyDelivered(uint256 id);

    /// @notice Places an order with the caller as its buyer.
    function place(string calldata item, uint32 quantity) external {
        require(bytes(item).length > 0 && quantity > 0, EmptyOrder());
        emit OrderPlaced(_orders.length, msg.sender, item, quantity);
        _orders.push(Order(msg.sender, item, quantity, false));
    }

    /// @notice Records that the caller has received an order.
    function confirmDelivery(uint256 id) external {
        Order memory order = get(id);
        require(order.buyer == msg.sender, NotTheBuyer(msg.sender));
        require(!order.isDelivered, AlreadyDelivered(id));
        _orders[id].isDelivered = true;
        emit OrderDelivered(id);
    }

    /// @notice Returns the number of orders. Their IDs start at 0.
    function count() external view returns (uint256) {
        return _orders.length;
    }

    /// @notice Returns one order.
    function get(uint256 id) public view returns (Order memory) {
        require(id < _orders.length, UnknownOrder(id));
        return _orders[id];
    }
}
