// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// @notice What a seller offers. An address may belong to different owners in the two groups.
/// @param asset The ERC-20 token for sale, in the asset group.
/// @param amount The amount of `asset`.
/// @param currency The ERC-20 token that the buyer pays, in the payment group.
/// @param price The total amount of `currency`.
/// @param payee The seller's account in the payment group. It receives the price and may cancel the order.
/// @param buyer The only account in the payment group that may fill the order, or zero for any account.
/// @param deadline When the order expires, in Unix seconds on the payment group's clock. Milliseconds do not fit.
struct Terms {
    address asset;
    uint256 amount;
    address currency;
    uint256 price;
    address payee;
    address buyer;
    uint40 deadline;
}

/// @notice Terms that are bound to one deposit and one pair of contracts. The order's ID is the hash of all fields.
/// @param escrowIdentity The identity of the contract that has the deposit.
/// @param paymentIdentity The identity of the contract that decides the order.
/// @param number The number of earlier orders in the escrow.
/// @param seller The account in the asset group that made the deposit and receives a refund.
/// @param terms What the seller offers.
struct Order {
    bytes32 escrowIdentity;
    bytes32 paymentIdentity;
    uint256 number;
    address seller;
    Terms terms;
}

/// @notice What a contract knows about an order. `Filled` and `Cancelled` are final.
enum Status {
    Unknown,
    Open,
    Filled,
    Cancelled
}
