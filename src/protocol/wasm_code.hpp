// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The formats in which a WebAssembly module is deployed and stored (docs/reference/wasm.md).
//
//   init code     EF 57 00, module size, module, ABI size, ABI, constructor input; sizes are four big-endian bytes
//   account code  EF 57, interface, module
//
// A module on its own is also valid init code. EIP-3541 prevents EVM code from creating account code with this prefix.
#pragma once

#include <optional>
#include <string_view>

#include "base/bytes.hpp"

namespace hanse {

// The set of host functions that a module imports.
enum class WasmInterface : std::uint8_t { stylus = 1, liquid = 2 };

constexpr std::size_t kWasmModuleSizeMax = 1u << 20;
constexpr std::size_t kWasmInitCodeSizeMax = 2 * kWasmModuleSizeMax;

struct WasmDeployment {
  BytesView module;
  std::string_view abi;  // JSON; may be empty
  // Stylus: the constructor's selector and arguments, or nothing to skip the constructor. Liquid: the arguments.
  BytesView constructor_input;
};

bool has_wasm_magic(BytesView bytes);
// Checks only the prefix: malformed init code is accepted into a block and fails there.
bool is_wasm_init_code(BytesView input);
Bytes encode_wasm_init_code(const WasmDeployment& deployment);
// Returns views into `input`, or nothing if it is not well-formed WebAssembly init code.
std::optional<WasmDeployment> decode_wasm_init_code(BytesView input);
// Returns nothing if the account's code is not a WebAssembly contract.
std::optional<WasmInterface> wasm_interface_of(BytesView code);

}  // namespace hanse
