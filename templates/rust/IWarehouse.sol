// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

/// The contract's public interface. The Rust code takes its events and errors from here, and the tests their calls.
/// It is a contract with empty functions, because the ABI of a Solidity interface cannot declare a constructor.
contract IWarehouse {
    event Issued(uint64 indexed id, address indexed holder, uint64 quantity);
    event Transferred(uint64 indexed id, address indexed holder);
    event Withdrawn(uint64 indexed id, uint64 quantity);

    error NotOperator(address caller);
    error NotHolder(address caller);
    error InvalidHolder();
    error InvalidQuantity(uint64 quantity);

    /// Makes the deployer the operator. Without this declaration, a deployment would not run the Rust constructor.
    constructor() {}

    /// Issues a receipt for stored goods. Only the account that deployed the contract may call this.
    function issue(address holder, uint64 quantity) external returns (uint64 id) {}

    /// Gives the caller's receipt to another holder.
    function transfer(uint64 id, address holder) external {}

    /// Takes goods out of the warehouse. Withdrawing the last unit closes the receipt.
    function withdraw(uint64 id, uint64 quantity) external {}

    /// Returns zeros for an unknown or closed receipt.
    function receipt(uint64 id) external view returns (address holder, uint64 quantity) {}
}
