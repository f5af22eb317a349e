// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/bench_calls.hpp"

#include <thread>

#include "access/sdk/jsonrpc_text.hpp"
#include "base/cores.hpp"
#include "codec/json_writer.hpp"
#include "protocol/transaction.hpp"

namespace hanse::bench {

Bytes contract_call(std::string_view signature, std::initializer_list<abi::Value> arguments) {
  Bytes call = to_bytes(BytesView(keccak256(as_bytes(signature))).first(4));
  append(call, abi::encode(arguments));
  return call;
}

Result<U256> call_for_number(sdk::Web3Client& client, const Address& contract, Bytes input) {
  const Bytes output = TRY(client.call({.to = contract, .input = std::move(input)}));
  return abi::Reader(output).number();
}

Bytes sign_legacy(const sdk::Account& from, const sdk::Web3Order& order) {
  Transaction tx;
  tx.kind = TransactionKind::web3;
  tx.chain_id = order.chain_id;
  tx.nonce = order.nonce;
  tx.to = order.to;
  tx.value = order.value;
  tx.input = order.input;
  tx.gas_limit = order.gas_limit;
  tx.gas_price = order.fee;
  return sign_web3_transaction(from.key, tx);
}

Result<sdk::Web3Receipt> send_and_wait(sdk::Web3Client& client, const sdk::Account& from, const sdk::Web3Order& order,
                                       std::uint32_t timeout_ms) {
  const auto hash = TRY(client.send_raw(sign_legacy(from, order)));
  auto receipt = client.wait_receipt(hash, timeout_ms);
  if (receipt && !receipt->succeeded)
    return fail(Code::execution_failed, "a setup transaction failed: {}", receipt->json);
  return receipt;
}

Result<void> wait_for_block(const net::ServerUrl& url, BlockNumber number) {
  sdk::Web3Client client(url);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kDecidedWithinMs);
  while (std::chrono::steady_clock::now() < deadline) {
    const auto head = TRY(client.block_number());
    if (head >= number) return {};
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return fail(Code::timeout, "{} did not reach block {} within {} ms", url, number, kDecidedWithinMs);
}

std::string wrap_transaction(BytesView transaction, std::string_view method) {
  JsonWriter params(16 + 2 * transaction.size());
  params.begin_array().hex(transaction).end_array();
  return sdk::request_text(method, params.take());
}

SignedTransaction sign_request(const sdk::Account& from, const sdk::Web3Order& order, std::string_view method) {
  const Bytes bytes = sdk::sign_web3(from, order);
  return {wrap_transaction(bytes, method), sdk::web3_transaction_hash(bytes)};
}

void for_each_in_parallel(std::size_t count, const std::function<void(std::size_t)>& work) {
  const std::size_t thread_count = core_count();
  std::vector<std::jthread> threads;
  threads.reserve(thread_count);
  for (std::size_t thread = 0; thread < thread_count; ++thread) {
    threads.emplace_back([&, thread] {
      for (std::size_t i = thread; i < count; i += thread_count) work(i);
    });
  }
}

}  // namespace hanse::bench
