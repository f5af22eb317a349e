// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
pragma solidity ^0.8.27;

import {ExchangeEscrow} from "../../src/exchange/ExchangeEscrow.sol";
import {ExchangePayment} from "../../src/exchange/ExchangePayment.sol";
import {ExchangeSide, StorageProof} from "../../src/exchange/ExchangeSide.sol";
import {Order, Status, Terms} from "../../src/exchange/Order.sol";
import {Account} from "../../src/proofs/Claims.sol";
import {HanseGroup} from "../../src/proofs/HanseGroup.sol";
import {Header, SignedHeader} from "../../src/proofs/Headers.sol";
import {Test} from "../Test.sol";
import {OddToken} from "./OddToken.sol";

interface StorageVm {
    function load(address account, bytes32 slot) external view returns (bytes32);
}

/// @notice Its proofs are snapshots of real storage, valid for one account, slot and epoch.
/// tests/e2e/exchange.mjs uses the real verifier.
contract MockVerifier is Test {
    uint64 public epoch;

    error InvalidProof();

    function follow() external {
        ++epoch;
    }

    function prove(address owner, bytes32 slot) external view returns (StorageProof memory proof) {
        bytes32 word = StorageVm(address(vm)).load(owner, slot);
        proof.signed.header = abi.encode(keccak256(abi.encode(epoch, owner, slot)), word);
    }

    function account(
        uint64 inEpoch,
        SignedHeader memory signed,
        address owner,
        bytes[] memory,
        HanseGroup.SlotClaim[] memory slots
    ) external pure returns (Header memory header, Account memory found, bytes32[] memory words) {
        bytes32 subject;
        words = new bytes32[](1);
        (subject, words[0]) = abi.decode(signed.header, (bytes32, bytes32));
        require(subject == keccak256(abi.encode(inEpoch, owner, slots[0].slot)), InvalidProof());
        return (header, found, words);
    }
}

/// @notice A connected pair of contracts, with a funded seller and buyer.
abstract contract Fixture is Test {
    address internal constant SELLER = address(0xA1);
    address internal constant PAYEE = address(0xA2);
    address internal constant BUYER = address(0xB1);
    address internal constant RECIPIENT = address(0xB2);
    uint256 internal constant FUNDS = 1e30;
    uint40 internal constant DEADLINE = 1_800_000_000;

    MockVerifier internal mock = new MockVerifier();
    HanseGroup internal verifier = HanseGroup(address(mock));
    OddToken internal asset = new OddToken();
    OddToken internal currency = new OddToken();
    ExchangeEscrow internal escrow = new ExchangeEscrow(verifier);
    ExchangePayment internal payment = new ExchangePayment(verifier, address(escrow), escrow.IDENTITY());
    Terms internal terms = Terms(address(asset), 10, address(currency), 70, PAYEE, BUYER, DEADLINE);

    function prepare() internal {
        vm.warp(DEADLINE - 100);
        escrow.connect(address(payment), pairingProof(escrow));
        asset.mint(SELLER, FUNDS);
        currency.mint(BUYER, FUNDS);
        vm.prank(SELLER);
        asset.approve(address(escrow), type(uint256).max);
        vm.prank(BUYER);
        currency.approve(address(payment), type(uint256).max);
    }

    function open() internal returns (bytes32) {
        vm.prank(SELLER);
        return escrow.open(terms);
    }

    function openAndList() internal returns (bytes32 id) {
        id = open();
        payment.list(escrow.orderOf(id), proofOf(escrow, id));
    }

    function fill(bytes32 id) internal {
        vm.prank(BUYER);
        payment.fill(id, RECIPIENT);
    }

    function cancel(bytes32 id, address caller) internal {
        Order memory order = escrow.orderOf(id);
        vm.prank(caller);
        payment.cancel(order);
    }

    function settle(bytes32 id) internal {
        escrow.settle(id, proofOf(payment, id));
    }

    function pairingProof(ExchangeEscrow target) internal view returns (StorageProof memory) {
        return mock.prove(address(payment), target.pairingSlot(address(target), target.IDENTITY()));
    }

    function proofOf(ExchangeSide side, bytes32 id) internal view returns (StorageProof memory) {
        return mock.prove(address(side), side.orderSlot(id));
    }

    function statusOf(ExchangeSide side, bytes32 id) internal view returns (Status status) {
        (status,) = side.stateOf(id);
    }
}
