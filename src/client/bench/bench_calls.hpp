// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Ethereum calls and transactions from which all workloads are built.
#pragma once

#include <functional>

#include "access/sdk/account.hpp"
#include "access/sdk/client.hpp"
#include "client/bench/bench_load.hpp"
#include "codec/abi.hpp"

namespace hanse::bench {

constexpr std::uint32_t kDecidedWithinMs = 30'000;

// Returns the selector of `signature`, followed by the encoded arguments.
Bytes contract_call(std::string_view signature, std::initializer_list<abi::Value> arguments);

// Calls a view function and returns the first word of its output.
Result<U256> call_for_number(sdk::Web3Client& client, const Address& contract, Bytes input);

// Signs an EIP-155 transaction, which nodes without EIP-1559 accept too.
Bytes sign_legacy(const sdk::Account& from, const sdk::Web3Order& order);

// Errors: execution_failed if the transaction was committed but failed, and those of the client.
Result<sdk::Web3Receipt> send_and_wait(sdk::Web3Client& client, const sdk::Account& from, const sdk::Web3Order& order,
                                       std::uint32_t timeout_ms = kDecidedWithinMs);

// Waits until a node has the block, because it may lag behind the node that returned a receipt. Errors: timeout.
Result<void> wait_for_block(const net::ServerUrl& url, BlockNumber number);

// Returns the JSON-RPC request that passes a signed transaction to `method`.
std::string wrap_transaction(BytesView transaction, std::string_view method);

// Signs a transaction and wraps it in a JSON-RPC request for `method`.
SignedTransaction sign_request(const sdk::Account& from, const sdk::Web3Order& order, std::string_view method);

// Calls `work` for each index below `count`, on all cores, and waits for the calls to finish.
void for_each_in_parallel(std::size_t count, const std::function<void(std::size_t)>& work);

}  // namespace hanse::bench
