// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Test support: builds blocks and options.
#pragma once

#include "apps/export/mapping/group_mapper.hpp"
#include "base/hex.hpp"
#include "codec/abi.hpp"

namespace hanse::exporter::mapping {

inline Hash test_word(std::uint64_t number) { return U256(number).to_be(); }
inline Address test_address(std::uint64_t number) { return Address::of(BytesView(test_word(number)).last(20)); }

inline LogEntry test_log(std::uint64_t emitter, std::string_view signature, const std::vector<std::uint64_t>& topics,
                         Bytes data = {}, Suite suite = Suite::standard) {
  LogEntry log{test_address(emitter), {hash_of(suite, as_bytes(signature))}, std::move(data)};
  for (const std::uint64_t topic : topics) log.topics.push_back(test_word(topic));
  return log;
}

inline Transaction test_call(std::uint64_t contract, std::string_view signature, BytesView arguments,
                             Suite suite = Suite::standard) {
  Transaction call{.to = test_address(contract), .input = to_bytes(hash_of(suite, as_bytes(signature)))};
  call.input.resize(4);
  append(call.input, arguments);
  return call;
}

inline SourceBlock test_block(std::vector<Transaction> transactions, std::vector<Receipt> receipts) {
  return {.content = GroupBlock{.transactions = std::move(transactions), .receipts = std::move(receipts)}};
}

inline SourceBlock test_block(std::vector<LogEntry> logs) {
  return test_block({Transaction()}, {{.logs = std::move(logs)}});
}

// Returns options with the contract "c" at address 1.
inline MappingOptions test_options(const std::string& abi_text) {
  return {.contracts = {{.name = "c", .abis = {abi_text}, .addresses = {to_hex0x(test_address(1))}}}};
}

inline std::string cell_text(const Rows& rows, std::size_t row, std::size_t column) {
  if (rows.is_null(row, column)) return "null";
  if (is_stored_as_integer(rows.table().columns[column].type)) return std::to_string(rows.integer(row, column));
  return std::string(rows.text(row, column));
}

}  // namespace hanse::exporter::mapping
