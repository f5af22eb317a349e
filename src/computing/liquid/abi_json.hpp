// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the functions of a contract's ABI. Receipts depend on which texts are valid, so this uses no JSON library: an
// upgrade of the library could fork a chain.
#pragma once

#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::liquid {

constexpr std::size_t kAbiSizeMax = 256U << 10;
constexpr std::size_t kJsonDepthMax = 40;

// The types are checked only when a call is converted, so an unsupported type affects only its own function.
struct AbiFunction {
  std::string name;
  std::string inputs = "()";  // such as "(string,uint128)"
  std::string outputs = "()";

  std::string signature() const { return name + inputs; }
  bool operator==(const AbiFunction&) const = default;
};

struct Abi {
  std::string constructor_inputs = "()";
  std::vector<AbiFunction> functions;
};

// An empty text is an ABI without functions. The error gives the position of the first problem.
Result<Abi> parse_abi(std::string_view text);

}  // namespace hanse::liquid
