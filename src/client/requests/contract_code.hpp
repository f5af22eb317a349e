// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The init code of a contract as compilers write it: hex text (solc's .bin), JSON of one contract with `bytecode` or
// `evm.bytecode.object` and perhaps `abi` (Hardhat, Foundry, Truffle, Remix), or JSON of many (solc's combined and
// standard output, Hardhat's build-info).
#pragma once

#include <optional>
#include <string>

#include "base/bytes.hpp"
#include "base/result.hpp"
#include "crypto/suite.hpp"

namespace hanse::client {

struct ContractCode {
  Bytes init_code;
  std::string abi;          // JSON text; empty when the file has none
  std::string constructor = "()";  // its types by the ABI, as "(string,uint256)"
  std::optional<Suite> suite;      // known only for artifacts of `hanse contract compile`
};

// `contract` chooses among several, as "Token" or "contracts/Token.sol:Token"; empty: the one that has code. Errors:
// bad_encoding (libraries that were not linked are named as such), not_found (the text lists the contracts).
Result<ContractCode> parse_contract_code(std::string_view text, std::string_view contract = {});

struct ContractAbi {
  std::string json;         // without whitespace
  std::string constructor;  // its parameter types; empty if the ABI declares no constructor
};

// Accepts a JSON ABI, or an object with the ABI in its member `abi`. Errors: bad_encoding.
Result<ContractAbi> parse_contract_abi(std::string_view text);

// Returns the constructor's parameters with their names, such as "(string name,uint256 supply)".
std::string named_constructor(std::string_view abi);

// Returns a text such as "WrongStatus(2)" if the ABI declares the custom error in a revert's output.
std::optional<std::string> describe_custom_error(std::string_view abi, BytesView output);

}  // namespace hanse::client
