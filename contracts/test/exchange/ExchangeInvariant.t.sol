// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {StorageProof} from "../../src/exchange/ExchangeSide.sol";
import {Status} from "../../src/exchange/Order.sol";
import {InvariantTest} from "../Test.sol";
import {Fixture} from "./Fixture.sol";

/// @notice Attempts each step on recent orders whatever their status, so the contracts must reject the invalid steps.
contract ExchangeHandler is Fixture {
    uint256 private constant UNIT_PRICE = 7;

    address private immutable owner = msg.sender;
    bytes32[] private ids;
    mapping(bytes32 id => bytes) private delayedProofs;

    /// @dev Every run starts with a filled, a cancelled and an open order.
    constructor() {
        prepare();
        openOrder(1, true);
        fill(ids[0]);
        openOrder(2, false);
        cancel(ids[1], PAYEE);
        openOrder(3, true);
    }

    function openOrder(uint64 amount, bool isListed) public {
        terms.amount = uint256(amount) + 1;
        terms.price = terms.amount * UNIT_PRICE;
        terms.deadline = uint40(block.timestamp + 300);
        ids.push(isListed ? openAndList() : open());
    }

    function listOrder(uint256 seed) external {
        payment.list(escrow.orderOf(pick(seed)), proofOf(escrow, pick(seed)));
    }

    function fillOrder(uint256 seed) external {
        fill(pick(seed));
    }

    function cancelOrder(uint256 seed, bool byPayee) external {
        cancel(pick(seed), byPayee ? PAYEE : address(this));
    }

    function relay(uint256 seed, bool isDelayed) external {
        bytes32 id = pick(seed);
        if (isDelayed) {
            delayedProofs[id] = abi.encode(proofOf(payment, id));
        } else {
            settle(id);
        }
    }

    function deliverDelayedProof(uint256 seed) external {
        escrow.settle(pick(seed), abi.decode(delayedProofs[pick(seed)], (StorageProof)));
    }

    function releaseOrder(uint256 seed) external {
        escrow.release(pick(seed));
    }

    function wait(uint8 duration, bool changesEpoch) external {
        vm.warp(block.timestamp + duration);
        if (changesEpoch) mock.follow();
    }

    /// @notice Completes every order without either party's help. The fuzzer's senders may not call it.
    function finish() external {
        require(msg.sender == owner);
        vm.warp(block.timestamp + 300);
        bytes32[] memory pending = escrow.pending(0, ids.length);
        for (uint256 i; i < pending.length; ++i) {
            if (statusOf(payment, pending[i]) <= Status.Open) cancel(pending[i], address(this));
            if (statusOf(escrow, pending[i]) == Status.Open) settle(pending[i]);
            escrow.release(pending[i]);
        }
        vm.assertEq(asset.balanceOf(SELLER) + asset.balanceOf(RECIPIENT), FUNDS);
        vm.assertEq(asset.balanceOf(RECIPIENT) * UNIT_PRICE, currency.balanceOf(PAYEE));
    }

    function checkBalances() external view {
        bytes32[] memory pending = escrow.pending(0, ids.length);
        uint256 locked;
        uint256 bought = asset.balanceOf(RECIPIENT);
        for (uint256 i; i < pending.length; ++i) {
            uint256 amount = escrow.orderOf(pending[i]).terms.amount;
            locked += amount;
            if (statusOf(payment, pending[i]) == Status.Filled) bought += amount;
        }
        vm.assertEq(asset.balanceOf(address(escrow)), locked);
        vm.assertEq(currency.balanceOf(PAYEE), bought * UNIT_PRICE);
    }

    function pick(uint256 seed) private view returns (bytes32) {
        return ids[ids.length - 1 - (seed % 3)];
    }
}

contract ExchangeInvariantTest is InvariantTest {
    ExchangeHandler private handler;

    function setUp() public {
        handler = new ExchangeHandler();
        targets.push(address(handler));
    }

    function invariant_EveryPaymentBuysExactlyOneDeposit() public view {
        handler.checkBalances();
    }

    function afterInvariant() public {
        handler.finish();
    }
}
