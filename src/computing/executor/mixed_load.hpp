// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: random transactions, to compare a block in parts with the same block in serial order.
#pragma once

#include "base/hex.hpp"
#include "base/prng.hpp"
#include "codec/abi.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/executor/token.hpp"
#include "computing/vm/assembler.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::executor {

inline std::vector<const Transaction*> pointers_to(const std::vector<Transaction>& transactions) {
  std::vector<const Transaction*> pointers;
  pointers.reserve(transactions.size());
  for (const Transaction& tx : transactions) pointers.push_back(&tx);
  return pointers;
}

inline bool is_bit_equal(const ExecutedBlock& a, const ExecutedBlock& b) {
  return a.header == b.header && a.header_hash == b.header_hash && a.run == b.run && a.receipts == b.receipts &&
         *a.diff == *b.diff && a.next_config == b.next_config;
}

// Transactions that read and write every kind of state. Each has a sender of its own, so they conflict only through
// the few subjects that they pick, of which some are missing and some are stored empty.
struct MixedLoad : Chain {
  static constexpr std::uint32_t kFirstContract = 900;
  Prng prng;
  std::uint32_t subject_count, contract_count = 0, next_sender = 1000;

  explicit MixedLoad(std::uint64_t seed) : prng(seed), subject_count(static_cast<std::uint32_t>(prng.between(2, 40))) {
    using namespace hanse::vm;
    for (std::uint32_t i = 0; i < subject_count; i += 2) state.put(address(i), {.balance = i % 4});
    const auto subject = [] { return Assembly().push(0).op({CALLDATALOAD}); };
    const Address hashes = *fixed_from_hex<Address::kSize>("0000f90827f1c53a10cb7a02335b175320002935");
    const auto forward_to = [&](std::uint32_t contract, std::uint64_t value) {
      return subject().push(0).op({MSTORE}).call(address(kFirstContract + contract), value, 32);
    };
    for (const Assembly& code : {
             subject().op({DUP1, SLOAD, ISZERO, SWAP1, SSTORE}),                         // toggles a slot
             subject().op({DUP1, SLOAD, CALLER, SWAP1, SSTORE, CALLER, SWAP1, SSTORE}),  // follows a pointer
             subject().op({BALANCE}).return_top(),
             subject().op({EXTCODEHASH}).push(0).op({MSTORE}).push(32).push(0).op({REVERT}),
             Assembly().op({COINBASE, BALANCE}).return_top(),
             subject().op({SELFDESTRUCT}),
             subject().push(0).push(0).push(0).op({CREATE2}).return_top(),
             Assembly()
                 .push(0)
                 .op({NUMBER})
                 .push(Bytes(32, 0xff))
                 .op({ADD, SWAP1, MSTORE})
                 .call(hashes, 0, 32)
                 .return_word(),
             forward_to(0, 1).return_top(),
             forward_to(1, 0).revert(),  // undoes what the callee wrote
             forward_to(8, 0).call(address(kFirstContract + 5), 0, 32).return_top(),
         })
      state.put_code(config.suite, address(kFirstContract + contract_count++), code.bytes, 500);
  }

  Bytes input_of(std::string_view signature, std::initializer_list<abi::Value> arguments) const {
    Bytes input = to_bytes(BytesView(hash_of(config.suite, as_bytes(signature))).first(4));
    hanse::append(input, abi::encode(arguments));
    return input;
  }

  Transaction any() {
    using namespace hanse::vm;
    const Address from = address(next_sender++);
    state.put(from, {.balance = 1'000'000'000});
    const auto picked = static_cast<std::uint32_t>(prng.below(subject_count));
    const Address subject = address(picked);
    const std::string name = std::to_string(picked + 1);
    switch (prng.below(16)) {
      case 0:
        return web3(from, std::nullopt, 0, token::deployment(3));
      case 1:
        return web3(from, std::nullopt, 0, Assembly().sstore(1, 1).push(BytesView(subject)).op({SELFDESTRUCT}).bytes,
                    1);
      case 2:
        return native(from, built_in(0x100c), input_of("userSave(string,uint256)", {name, U256(1)}));
      case 3:
        return native(from, built_in(0x100c), input_of("userBalance(string)", {name}));
      case 4:
        return native(from, built_in(0x1000), input_of("setValueByKey(string,string)", {"tx_count_limit", name}));
      case 5:
        return web3(subject, from, prng.below(2), {}, 1);
      case 6:
      case 7:
        return web3(from, subject, 0, {}, 1);
      default:
        return web3(from, address(kFirstContract + static_cast<std::uint32_t>(prng.below(contract_count))), 0,
                    token::padded(subject));
    }
  }
};

}  // namespace hanse::executor
