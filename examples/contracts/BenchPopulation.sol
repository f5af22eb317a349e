// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The contracts of `hanse bench run`. They have no access control and are for benchmarks only. After a change, run
// `./dev accept bench --write` to compile them into src/client/bench/population/contract_code.hpp.
pragma solidity ^0.8.24;

import {BenchToken} from "./BenchToken.sol";

// A token that creates accounts in bulk and records which senders have been used. Minting emits no events.
contract BenchPopulation is BenchToken {
    uint256 private constant TOKENS_EACH = 1e9;
    uint256 private constant RESERVE = 1e15;

    uint256 private accounts;
    uint256 private senders;
    uint256 private nextSender;
    uint256 private senderCoins;
    BenchPool[4] public pools;
    mapping(address => bool) private isPool;

    constructor() BenchToken(new address[](0), 0) {
        for (uint256 i = 0; i < pools.length; i++) {
            pools[i] = new BenchPool(RESERVE);
            isPool[address(pools[i])] = true;
            balanceOf[address(pools[i])] = RESERVE;
        }
        totalSupply = pools.length * RESERVE;
    }

    function status() external view returns (uint256, uint256, uint256, uint256) {
        return (accounts, senders, nextSender, senderCoins);
    }

    // Gives tokens and 1 wei each to addresses that are derived from their index. Nobody has their keys.
    function addAccounts(uint256 first, uint256 count) external payable {
        require(first == accounts);
        for (uint256 i = first; i < first + count; i++) {
            address account;
            assembly {
                mstore(0, i)
                account := shr(96, keccak256(0, 32))
            }
            fund(account, 1);
        }
        accounts += count;
        totalSupply += count * TOKENS_EACH;
    }

    // Funds addresses whose keys the load generator derives. Unused senders that have fewer coins are skipped.
    function addSenders(uint256 first, uint256 coins, address[] calldata added) external payable {
        require(first == senders);
        if (coins > senderCoins) nextSender = first;
        senderCoins = coins;
        for (uint256 i = 0; i < added.length; i++) fund(added[i], coins);
        senders += added.length;
        totalSupply += added.length * TOKENS_EACH;
    }

    function reserveSenders(uint256 first, uint256 count) external {
        require(first == nextSender && first + count <= senders);
        nextSender += count;
    }

    // Pools need no approval, because a sender signs only one transaction.
    function collect(address from, uint256 value) external {
        require(isPool[msg.sender]);
        _transfer(from, msg.sender, value);
    }

    function fund(address account, uint256 coins) private {
        balanceOf[account] += TOKENS_EACH;
        (bool paid,) = account.call{value: coins}("");
        require(paid);
    }
}

// A constant-product pool with a fee of 0.3%. It sells a token of its own for the population's token.
contract BenchPool {
    BenchPopulation private immutable base;
    BenchToken public immutable quote;
    uint128 private baseReserve;
    uint128 private quoteReserve;

    event Swap(address indexed sender, uint256 amountIn, uint256 amountOut);

    constructor(uint256 reserve) {
        address[] memory holders = new address[](1);
        holders[0] = address(this);
        base = BenchPopulation(msg.sender);
        quote = new BenchToken(holders, reserve);
        baseReserve = uint128(reserve);
        quoteReserve = uint128(reserve);
    }

    function swap(uint256 amountIn) external {
        uint256 amountOut = amountIn * 997 * quoteReserve / (uint256(baseReserve) * 1000 + amountIn * 997);
        base.collect(msg.sender, amountIn);
        quote.transfer(msg.sender, amountOut);
        baseReserve = uint128(base.balanceOf(address(this)));
        quoteReserve = uint128(quote.balanceOf(address(this)));
        emit Swap(msg.sender, amountIn, amountOut);
    }
}
